package operatorkey

import (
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

// pendingKey is a new API key for the operator that has not been written to the Secret yet.
type pendingKey struct {
	apiKey
	// response and problem are set instead of the key if the bootstrap response could not be parsed. They contain the
	// raw response and the parse error.
	response, problem string
	// issuer is the server's host, and rotated is the value of the TerdutServer's `rotate` annotation, at the time when
	// the key was created.
	issuer, rotated string
	// replaces is the key that the Secret contained when the new key was created.
	replaces string
	// isOtherDatabase is true if the server's data shows that the replaced key belongs to another database.
	isOtherDatabase bool
	// rotation is true if the replaced key still works. That key is then revoked after the grace period.
	rotation bool
	grace    time.Duration
	// reason and message describe the Event to record once the key has been stored.
	reason, message string
	isWarning       bool
}

// replace writes a new key to the Secret, and retries for up to secrets.WriteTimeout. The server returns a key only
// once, so the key stays in memory until a write succeeds.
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
	// Ignore the timeout error, because the error from the last attempt is more informative.
	_ = wait.PollUntilContextTimeout(context.WithoutCancel(ctx), time.Second, secrets.WriteTimeout, true, attempt)
	return k.explainPending(ring.name, err)
}

// StorePending retries storing a new API key that an earlier reconcile could not write to the Secret. It does nothing
// if there is no such key.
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

// store makes one attempt to write a pending key to the Secret. Another instance of the operator may have stored a
// different key in the meantime. In that case, a pending key from a bootstrap overwrites the stored key, whereas a
// pending key that the operator created itself is revoked.
func (k *Keeper) store(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring, next *pendingKey) error {
	if err := k.refresh(ctx, server, ring); err != nil {
		return err
	}
	// The Secret already contains the key if an earlier attempt succeeded, but the API server's response was lost.
	alreadyStored := next.key != "" && ring.key == next.key
	if !alreadyStored {
		if next.source == sourceMinted && ring.key != "" && ring.key != next.replaces {
			k.pending.Delete(ring.name)
			return k.revoke(ctx, server, ring.key, next.retire(k.Now()))
		}
		filled := ring.with(next, server, k.Now())
		if err := k.write(ctx, server, &filled); err != nil {
			return err
		}
		*ring = filled
	}
	k.pending.Delete(ring.name)
	switch {
	case next.isWarning:
		w.Warning(next.reason, "%s", next.message)
	case next.reason != "":
		w.Event(next.reason, "%s", next.message)
	}
	return nil
}

// with returns a copy of the keyring in which the given new key is the current key. The replaced key becomes the
// previous key, unless it belongs to another database.
func (r *keyring) with(next *pendingKey, server *v1alpha1.TerdutServer, now time.Time) keyring {
	out := *r
	out.retiring = slices.Clone(r.retiring)
	hostChanged := r.issuer != "" && r.issuer != next.issuer
	switch {
	// After a bootstrap or a change of host, the operator is talking to a different database. The IDs of the keys that
	// await revocation would refer to unrelated keys there, so they stay with the database that the server has left.
	case next.source == sourceBootstrap || hostChanged || next.isOtherDatabase:
		out.switchTo(&database{}, server, now)
		if out.earlier.key != "" {
			out.since = now.UTC().Format(time.RFC3339)
		}
	case next.rotation && r.id != 0 && r.source != sourceProvided:
		out.retiring = append(out.retiring, r.retire(now.Add(next.grace)))
	}
	if next.rotation && next.grace == 0 {
		out.endGrace(now)
	}
	if out.key != "" {
		out.previous, out.previousSource = out.key, out.source
	}
	out.apiKey = next.apiKey
	out.issuer, out.issued, out.rotated = next.issuer, now.UTC().Format(time.RFC3339), next.rotated
	out.attempt, out.response, out.problem = "", next.response, next.problem
	if next.source == sourceBootstrap {
		out.bootstrapped = now.UTC().Format(time.RFC3339Nano)
	}
	return out
}

// endGrace ends the grace period of all replaced keys, so that they are due for revocation immediately.
func (d *database) endGrace(now time.Time) {
	for i := range d.retiring {
		if d.retiring[i].RevokeAfter.After(now) {
			d.retiring[i].RevokeAfter = metav1.NewTime(now.Truncate(time.Second))
		}
	}
}
