package operatorkey

import (
	"cmp"
	"context"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
)

// pendingKey is a new key of the operator that is not in the Secret yet.
type pendingKey struct {
	apiKey
	// answer and problem take the place of the key if a bootstrap could not be read.
	answer, problem string
	// issuer and rotated are the TerdutServer's host and annotation rotate when the key was made.
	issuer, rotated string
	// replaces is the key that the Secret had then.
	replaces string
	// rotation is true if that key still works. It is revoked after the grace period.
	rotation bool
	grace    time.Duration
	// reason and message are the Event for when it is stored.
	reason, message string
}

// replace puts a new key into the Secret. The server shows a key once, so it is held in memory
// until that has succeeded.
func (k *Keeper) replace(
	ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring, next *pendingKey,
) (err error) {
	next.replaces = ring.key
	next.issuer = terdut.Host(server)
	next.rotated = v1alpha1.Token(server, v1alpha1.AnnotationRotate)
	k.pending.Store(ring.name, next)
	attempt := func(ctx context.Context) (bool, error) {
		err = k.store(ctx, w, server, ring, next)
		return !k.isPending(ring.name), nil
	}
	// If the time runs out, the error of the last attempt says more.
	_ = wait.PollUntilContextTimeout(context.WithoutCancel(ctx), time.Second, secrets.WriteTimeout, true, attempt)
	return k.explainPending(ring.name, err)
}

// StorePending stores a key of the operator that an earlier reconcile could not.
func (k *Keeper) StorePending(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer) error {
	ring := parseKeyring(server, nil)
	next, pending := k.pending.Load(ring.name)
	if !pending {
		return nil
	}
	return k.explainPending(ring.name, k.store(ctx, w, server, ring, next.(*pendingKey)))
}

func (k *Keeper) isPending(name types.NamespacedName) bool {
	_, pending := k.pending.Load(name)
	return pending
}

func (k *Keeper) explainPending(name types.NamespacedName, err error) error {
	if k.isPending(name) {
		return secrets.NotStored(v1alpha1.ConditionBootstrapped, name.Name, err)
	}
	return err
}

// store is one attempt to store a pending key. If another instance has stored a key meanwhile,
// a bootstrap's key is written all the same, and a minted key is revoked.
func (k *Keeper) store(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring, next *pendingKey) error {
	if err := k.refresh(ctx, server, ring); err != nil {
		return err
	}
	switch {
	case next.key != "" && ring.key == next.key: // the answer to the write was lost
	case next.source == sourceMinted && ring.key != "" && ring.key != next.replaces:
		k.pending.Delete(ring.name)
		return k.revoke(ctx, server, ring.key, next.retire(k.Now()))
	default:
		filled := ring.with(next, k.Now())
		if err := k.write(ctx, server, &filled); err != nil {
			return err
		}
		*ring = filled
	}
	k.pending.Delete(ring.name)
	if next.reason != "" {
		w.Event(next.reason, "%s", next.message)
	}
	return nil
}

// with returns the keyring with a new key.
func (r *keyring) with(next *pendingKey, now time.Time) keyring {
	out := *r
	out.retiring = slices.Clone(r.retiring)
	switch {
	case next.source == sourceBootstrap || r.issuer != "" && r.issuer != next.issuer: // another database has other keys under these IDs
		out.retiring = nil
	case next.rotation && r.id != 0 && r.source != sourceProvided:
		out.retiring = append(out.retiring, r.retire(now.Add(next.grace)))
	}
	if next.rotation && next.grace == 0 {
		out.endGrace(now)
	}
	out.apiKey, out.previous = next.apiKey, cmp.Or(r.key, r.previous)
	out.issuer, out.issued, out.rotated = next.issuer, now.UTC().Format(time.RFC3339), next.rotated
	out.attempt, out.answer, out.problem = "", next.answer, next.problem
	if next.source == sourceBootstrap {
		out.bootstrapped = now.UTC().Format(time.RFC3339Nano)
	}
	return out
}

// endGrace makes all retiring keys due.
func (r *keyring) endGrace(now time.Time) {
	for i := range r.retiring {
		if r.retiring[i].RevokeAfter.After(now) {
			r.retiring[i].RevokeAfter = metav1.NewTime(now.Truncate(time.Second))
		}
	}
}
