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
	// WriteTimeout is how long a reconcile tries to store a key that exists nowhere else, also while the process ends.
	WriteTimeout = 20 * time.Second
	// storeRetry is the time until the next reconcile tries again.
	storeRetry = 10 * time.Second
)

// Outbox writes the Secrets with the keys of one kind of resource. The server shows a key once,
// so a Secret that cannot be written is held in memory until it can. The exported fields are
// required.
type Outbox struct {
	Client client.Client
	Live   client.Reader
	// Condition is the type of the condition that reports a failure.
	Condition string

	// held has a heldSecret by the name of its resource.
	held sync.Map
}

type heldSecret struct {
	owner types.UID
	// replaces is the Secret as it was when the key was made, or nil.
	replaces *corev1.Secret
	want     *corev1ac.SecretApplyConfiguration
}

// Write applies a Secret that has no new key, and returns it. live is nil if there is none.
func (o *Outbox) Write(ctx context.Context, live *corev1.Secret, want *corev1ac.SecretApplyConfiguration) (*corev1.Secret, error) {
	secret, err := apply.Secret(ctx, o.Client, live, want)
	return secret, status.Refused(err, o.Condition, fmt.Sprintf("Secret %q", *want.Name))
}

// WriteKey applies a Secret with a new key, also while the process ends. If that fails, it
// holds the Secret for Flush.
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

// Flush writes the Secret that is held for a resource. It is dropped if the Secret has got
// another key or was made by somebody else meanwhile.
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
	unchanged := live == nil || held.replaces != nil && live.UID == held.replaces.UID && Key(live) == Key(held.replaces)
	if held.owner == owner.GetUID() && unchanged {
		return o.WriteKey(ctx, owner, live, held.want)
	}
	o.Forget(client.ObjectKeyFromObject(owner))
	return nil
}

// Forget drops what is held for a resource.
func (o *Outbox) Forget(owner types.NamespacedName) { o.held.Delete(owner) }

// NotStored returns the error for a new key that could not be written to its Secret.
func NotStored(condition, secret string, cause error) error {
	e := status.Waiting(condition, v1alpha1.ReasonApplyFailed,
		"a new key is only in the operator's memory, because Secret %q cannot be written: %s. "+
			"The operator tries again: do not restart it until then", secret, status.Shorten(cause.Error())).Because(cause)
	e.After = storeRetry
	if status.IsQuota(cause.Error()) {
		e.Reason = v1alpha1.ReasonQuotaExceeded
	}
	return e
}
