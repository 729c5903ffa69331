// Package release implements the `release` command, which removes the operator's finalizers after the operator has been
// uninstalled. It is a last resort for when the operator was removed before its custom resources, which would otherwise
// be stuck in deletion forever.
package release

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/plural"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/server"
)

// Kinds lists all kinds that can have one of the operator's finalizers. The finalizer of a custom resource is named
// after its API group.
var Kinds = []schema.GroupVersionKind{
	steward.SchemeGroupVersion.WithKind("Application"),
	tend.SchemeGroupVersion.WithKind("App"),
	v1alpha1.SchemeGroupVersion.WithKind("TerdutAlertSource"),
	v1alpha1.SchemeGroupVersion.WithKind("TerdutDeadmanSwitch"),
	v1alpha1.SchemeGroupVersion.WithKind("TerdutEscalationRule"),
	v1alpha1.SchemeGroupVersion.WithKind("TerdutTeam"),
	v1alpha1.SchemeGroupVersion.WithKind("TerdutServer"),
	// Operator version 0.1 put the terdut module's finalizer on the Secret that contains the operator's API key.
	corev1.SchemeGroupVersion.WithKind("Secret"),
}

// Options configures [Run].
type Options struct {
	// Namespaces lists the namespaces to process. If it is empty, all namespaces are processed. Otherwise, Apps are
	// skipped because they are cluster-scoped.
	Namespaces []string
	// DryRun prints the affected objects without modifying them.
	DryRun bool
	// Lease is the name prefix of the operator's leader election Leases. Run fails if such a Lease is held, because a
	// running operator would add the finalizers again.
	Lease string
	// Force skips the check for held Leases. This is useful if the running operator only watches other namespaces.
	Force bool
	// Out receives one line for each object whose finalizer is removed, and a summary.
	Out io.Writer
}

// Run removes the operator's finalizers from all of its custom resources. It does not delete anything in the cluster or
// on a terdut-server. If an object cannot be updated, Run continues with the next one, and returns all errors at the
// end.
func Run(ctx context.Context, c client.Client, o Options) error {
	if len(o.Namespaces) == 0 {
		o.Namespaces = []string{metav1.NamespaceAll}
	}
	if !o.Force {
		if err := checkLease(ctx, c, o); err != nil {
			return err
		}
	}
	var errs []error
	released := 0
	for _, kind := range Kinds {
		for _, namespace := range o.Namespaces {
			// Skip Apps when only some namespaces are selected. Apps are cluster-scoped, so the client would ignore the
			// namespace and list all of them.
			if kind.Kind == "App" && namespace != metav1.NamespaceAll {
				continue
			}
			n, err := releaseKind(ctx, c, kind, namespace, o)
			released += n
			// Ignore a Forbidden error for Secrets, so that the command can be used without permission to access them.
			if kind.Kind != "Secret" || !apierrors.IsForbidden(err) {
				errs = append(errs, err)
			}
		}
	}
	if o.DryRun {
		printLine(o.Out, "the finalizers of %s would be removed", plural.Count(released, "object", "objects"))
	} else {
		printLine(o.Out, "removed the finalizers of %s; nothing was deleted on the terdut-servers",
			plural.Count(released, "object", "objects"))
	}
	return errors.Join(errs...)
}

// releaseKind removes the operator's finalizers from all objects of one kind in a namespace. It returns the number of
// affected objects.
func releaseKind(
	ctx context.Context, c client.Client, kind schema.GroupVersionKind, namespace string, o Options,
) (released int, err error) {
	domain := cmp.Or(kind.Group, v1alpha1.Domain)
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	err = c.List(ctx, list, client.InNamespace(namespace))
	if meta.IsNoMatchError(err) || apierrors.IsNotFound(err) {
		printLine(o.Out, "skipped %s because its CRD is not installed", kind.Kind)
		return 0, nil
	}
	if err != nil {
		return 0, fmt.Errorf("list %s objects: %w", kind.Kind, err)
	}
	var errs []error
	for i := range list.Items {
		obj := &list.Items[i]
		if !status.HasFinalizer(obj, domain) {
			continue
		}
		name := fmt.Sprintf("%s %s/%s", kind.Kind, obj.Namespace, obj.Name)
		// The items of a list do not have their kind set.
		obj.SetGroupVersionKind(kind)
		if !o.DryRun {
			if err := removeFinalizer(ctx, c, obj, domain); err != nil {
				errs = append(errs, fmt.Errorf("remove the finalizer of %s: %w", name, err))
				continue
			}
		}
		released++
		printLine(o.Out, "%s", name)
	}
	return released, errors.Join(errs...)
}

func removeFinalizer(ctx context.Context, c client.Client, obj *metav1.PartialObjectMetadata, domain string) error {
	isServer := obj.Kind == "TerdutServer"
	err := retry.RetryOnConflict(retry.DefaultRetry, func() error {
		if err := c.Get(ctx, client.ObjectKeyFromObject(obj), obj); err != nil {
			return err
		}
		// Some objects of a TerdutServer have an extra owner reference that protects them from garbage collection, so
		// that the finalizer can delete them. Remove that reference, so that the garbage collector deletes them
		// instead.
		if isServer {
			applier := &apply.Applier{Client: c, Live: c}
			if err := applier.For(obj).Unpin(ctx, server.ChildKinds...); err != nil && !apierrors.IsForbidden(err) {
				return err
			}
		}
		return apply.Patch(ctx, c, obj, func(o *metav1.PartialObjectMetadata) { status.RemoveFinalizers(o, domain) })
	})
	return client.IgnoreNotFound(err)
}

// checkLease returns an error if one of the operator's Leases is held, which means that an operator is running. If
// listing Leases is forbidden, it only prints a warning.
func checkLease(ctx context.Context, c client.Client, o Options) error {
	leases := &coordinationv1.LeaseList{}
	err := c.List(ctx, leases)
	if apierrors.IsForbidden(err) {
		printLine(o.Out, "not permitted to list Leases, so a running operator cannot be detected. Make sure that no "+
			"operator is running")
		return nil
	}
	if err != nil {
		return fmt.Errorf("list leases: %w", err)
	}
	for i := range leases.Items {
		if lease := &leases.Items[i]; strings.HasPrefix(lease.Name, o.Lease) && isHeld(&lease.Spec) {
			return fmt.Errorf("an operator is running and would add the finalizers again (%s holds Lease %s/%s). "+
				"Delete the custom resources and let the operator clean up, or stop the operator. Use --force if it "+
				"only watches other namespaces",
				*lease.Spec.HolderIdentity, lease.Namespace, lease.Name)
		}
	}
	return nil
}

func isHeld(lease *coordinationv1.LeaseSpec) bool {
	if lease.HolderIdentity == nil || *lease.HolderIdentity == "" || lease.RenewTime == nil || lease.LeaseDurationSeconds == nil {
		return false
	}
	return time.Since(lease.RenewTime.Time) < time.Duration(*lease.LeaseDurationSeconds)*time.Second
}

func printLine(out io.Writer, format string, args ...any) {
	_, _ = fmt.Fprintf(out, format+"\n", args...)
}
