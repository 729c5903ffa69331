package apply

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Propagation policies for [Delete]. Both also delete dependent objects, such as the pods of a Job. With Foreground,
// the Job remains until its pods are gone.
const (
	Background = client.PropagationPolicy(metav1.DeletePropagationBackground)
	Foreground = client.PropagationPolicy(metav1.DeletePropagationForeground)
)

// Patch calls the given function to modify the object in place, and sends the difference as a merge patch with
// optimistic locking. It sends no request if nothing changed. It returns a conflict error if the object has changed
// since it was read. If the object no longer exists, the error matches both NotFound and [status.ErrStale].
func Patch[T client.Object](ctx context.Context, c client.Client, object T, change func(T)) error {
	before := object.DeepCopyObject().(T)
	change(object)
	return PatchFrom(ctx, c, before, object)
}

// PatchFrom is like [Patch], but for a caller that has already modified a copy of the object. It sends the difference
// between the original and the modified copy.
func PatchFrom(ctx context.Context, c client.Client, before, changed client.Object) error {
	return lockedPatch(c, before, changed, func(patch client.Patch) error { return c.Patch(ctx, changed, patch) })
}

// PatchStatusFrom is like [PatchFrom], but patches the status subresource.
func PatchStatusFrom(ctx context.Context, c client.Client, before, changed client.Object) error {
	return lockedPatch(c, before, changed, func(patch client.Patch) error { return c.Status().Patch(ctx, changed, patch) })
}

// lockedPatch passes a merge patch with optimistic locking to the write function. It does nothing if the two versions
// of the object are equal.
func lockedPatch(c client.Client, before, changed client.Object, write func(client.Patch) error) error {
	if equality.Semantic.DeepEqual(before, changed) {
		return nil
	}
	err := write(client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	if apierrors.IsNotFound(err) {
		err = fmt.Errorf("%w: %w", err, status.ErrStale)
	}
	return writeError(c, "patch", before, err)
}

// Create creates an object exactly as the configuration describes it, without adding an owner. It returns a conflict
// error if the object exists.
func Create(ctx context.Context, c client.Client, config runtime.ApplyConfiguration) error {
	want, err := toUnstructured(config)
	if err != nil {
		return err
	}
	return wrapApplyError(want, sendNew(ctx, c, want))
}

// Delete deletes an object. A UID precondition ensures that it never deletes a newer object with the same name. It
// returns nil if the object no longer exists.
func Delete(ctx context.Context, c client.Client, object client.Object, options ...client.DeleteOption) error {
	options = append([]client.DeleteOption{client.Preconditions{UID: new(object.GetUID())}}, options...)
	err := c.Delete(ctx, object.DeepCopyObject().(client.Object), options...)
	return writeError(c, "delete", object, client.IgnoreNotFound(err))
}

// IfUnchanged returns preconditions that make [Delete] fail with a conflict if the object has changed since it was
// read.
func IfUnchanged(object client.Object) client.Preconditions {
	return client.Preconditions{UID: new(object.GetUID()), ResourceVersion: new(object.GetResourceVersion())}
}

// Evict evicts a pod through the Eviction API. It returns a conflict error if the pod has changed since it was read.
func Evict(ctx context.Context, c client.Client, pod *corev1.Pod) error {
	unchanged := metav1.Preconditions(IfUnchanged(pod))
	eviction := &policyv1.Eviction{DeleteOptions: &metav1.DeleteOptions{Preconditions: &unchanged}}
	return writeError(c, "evict", pod, c.SubResource("eviction").Create(ctx, pod, eviction))
}

// writeError wraps err with the verb of the request and the kind and name of the object. It returns nil if err is nil.
func writeError(c client.Client, verb string, object client.Object, err error) error {
	if err == nil {
		return nil
	}
	// This lookup only fails for a kind that is not registered with the client, and err already reports that.
	kind, _ := c.GroupVersionKindFor(object)
	return fmt.Errorf("%s %s %s: %w", verb, kind.Kind, object.GetName(), err)
}
