package secrets

import (
	"context"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

const (
	// WriteTimeout is how long a reconcile keeps trying to store a new key that exists only in memory. The attempt
	// continues even while the operator is shutting down.
	WriteTimeout = 20 * time.Second
	// storeRetry is the requeue delay after a new key could not be stored.
	storeRetry = 10 * time.Second
)

// Outbox writes the Secrets that contain the keys for one kind of custom resource. The server returns a new key only
// once, so if a Secret cannot be written, the Outbox keeps it in memory until a later attempt succeeds. All exported
// fields are required.
type Outbox struct {
	// Client writes the Secrets.
	Client client.Client
	// Live reads Secrets directly from the API server, bypassing the cache.
	Live client.Reader
	// Condition is the type of the status condition in which a failed write is reported.
	Condition string

	// held maps the namespaced name of a custom resource to the *heldSecret that is waiting to be written for it.
	held sync.Map
}

// heldSecret is a Secret with a new key that could not be written yet.
type heldSecret struct {
	owner types.UID
	// replaces is the Secret as it was when the new key was created, or nil if the Secret did not exist.
	replaces *corev1.Secret
	want     *corev1ac.SecretApplyConfiguration
}

// Write applies a Secret that does not contain a new key, and returns the result. live is the existing Secret, or nil
// if it does not exist.
func (o *Outbox) Write(ctx context.Context, live *corev1.Secret, want *corev1ac.SecretApplyConfiguration) (*corev1.Secret, error) {
	secret, err := apply.Secret(ctx, o.Client, live, want)
	return secret, status.Rejected(err, o.Condition, fmt.Sprintf("Secret %q", *want.Name))
}

// WriteKey applies a Secret that contains a new key. It ignores the cancellation of ctx, so that the key is stored even
// while the operator is shutting down. If the write fails, the Secret is kept in memory so that Flush can retry it.
func (o *Outbox) WriteKey(ctx context.Context, owner client.Object, live *corev1.Secret, want *corev1ac.SecretApplyConfiguration) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), WriteTimeout)
	defer cancel()
	if _, err := apply.Secret(ctx, o.Client, live, want); err != nil {
		o.held.Store(client.ObjectKeyFromObject(owner), &heldSecret{owner: owner.GetUID(), replaces: live, want: want})
		if apierrors.IsConflict(err) {
			return err
		}
		return NotStored(o.Condition, *want.Name, err)
	}
	o.Forget(client.ObjectKeyFromObject(owner))
	return nil
}

// Flush retries the write of a Secret that WriteKey could not store for the given resource. It discards the pending
// write instead if, in the meantime, the key in the Secret has changed, another client has created the Secret, or the
// resource has been recreated.
func (o *Outbox) Flush(ctx context.Context, owner client.Object) error {
	value, _ := o.held.Load(client.ObjectKeyFromObject(owner))
	held, found := value.(*heldSecret)
	if !found {
		return nil
	}
	live, err := Read(ctx, types.NamespacedName{Namespace: owner.GetNamespace(), Name: *held.want.Name}, o.Live)
	if err != nil {
		return err
	}
	unchanged := live == nil || (held.replaces != nil && live.UID == held.replaces.UID && Key(live) == Key(held.replaces))
	if held.owner == owner.GetUID() && unchanged {
		return o.WriteKey(ctx, owner, live, held.want)
	}
	o.Forget(client.ObjectKeyFromObject(owner))
	return nil
}

// Forget discards the Secret, if any, that is waiting to be written for the given resource.
func (o *Outbox) Forget(owner types.NamespacedName) { o.held.Delete(owner) }

// NotStored returns the status error to report when a new key could not be written to its Secret.
func NotStored(condition, secret string, cause error) error {
	e := status.Waiting(condition, v1alpha1.ReasonApplyFailed,
		"a new key exists only in the operator's memory because Secret %q cannot be written: %s. The operator keeps "+
			"retrying. Do not restart the operator until the key is stored",
		secret, status.Shorten(cause.Error())).Because(cause)
	e.After = storeRetry
	if status.IsQuota(cause.Error()) {
		e.Reason = v1alpha1.ReasonQuotaExceeded
	}
	return e
}
