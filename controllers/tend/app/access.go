package app

import (
	"context"
	"fmt"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// grantOrRevoke gives Argo CD and the App's owner access to the sandbox.
//
// The blocked parameter is true if an earlier provisioning step failed. The owner then gets no new access, but former
// owners still lose theirs. The Argo CD AppProject is then only applied if the sandbox is suspended, so that it blocks
// syncs.
func (r *Reconciler) grantOrRevoke(ctx context.Context, w *status.Writer, box sandbox.Sandbox, blocked bool) (found status.Findings) {
	if !blocked || box.Stop != "" {
		found.Add(r.applyProject(ctx, w, box))
	}
	if blocked || found.Err != nil || sandbox.Owner(box.App) == "" {
		found.Merge(r.revoke(ctx, w, box))
	} else {
		found.Merge(r.grant(ctx, w, box))
	}
	return found
}

// grant applies the RoleBinding that gives the App's owner access to the sandbox, and reports the AccessReady
// condition.
func (r *Reconciler) grant(ctx context.Context, w *status.Writer, box sandbox.Sandbox) (found status.Findings) {
	err := r.apply(ctx, w, box.App, v1alpha1.ConditionAccessReady, box.Binding(box.Subjects()))
	if err == nil {
		err = r.checkOwnerRole(ctx)
	}
	found.Report(err, ready(v1alpha1.ConditionAccessReady, sandbox.Owner(box.App)+" may use the sandbox"))
	return found
}

// checkOwnerRole returns an error if the ClusterRole for sandbox owners does not exist. This needs a separate check,
// because Kubernetes accepts a RoleBinding that refers to a missing role.
func (r *Reconciler) checkOwnerRole(ctx context.Context) error {
	if err := r.Live.Get(ctx, client.ObjectKey{Name: sandbox.OwnerRole}, &rbacv1.ClusterRole{}); apierrors.IsNotFound(err) {
		return notInstalled(v1alpha1.ConditionAccessReady, "the chart's ClusterRole "+sandbox.OwnerRole)
	} else if err != nil {
		return fmt.Errorf("read ClusterRole %s: %w", sandbox.OwnerRole, err)
	}
	return nil
}

// revoke removes former owners of the App from the sandbox's RoleBinding. It never adds a subject.
func (r *Reconciler) revoke(ctx context.Context, w *status.Writer, box sandbox.Sandbox) (found status.Findings) {
	live := &rbacv1.RoleBinding{}
	err := r.Live.Get(ctx, client.ObjectKey{Namespace: box.Name(), Name: sandbox.BindingName}, live)
	if client.IgnoreNotFound(err) != nil {
		return status.Findings{Err: fmt.Errorf("read RoleBinding %s: %w", sandbox.BindingName, err)}
	}
	kept := slices.DeleteFunc(box.Subjects(), func(s rbacv1.Subject) bool { return !slices.Contains(live.Subjects, s) })
	switch {
	case sandbox.Owner(box.App) == "":
		found.Add(status.Stalled(v1alpha1.ConditionAccessReady, v1alpha1.ReasonOwnerUnknown,
			"the App has no owner, so no user has been given access to the sandbox. Set spec.owner.user"))
	// All current owners are already in the RoleBinding, so grant does not add any subject.
	case len(kept) == len(box.Subjects()):
		return r.grant(ctx, w, box)
	default:
		found.SetCondition(status.False(v1alpha1.ConditionAccessReady, v1alpha1.ReasonProgressing,
			"the owner will be given access when the rest of the sandbox is ready"))
	}
	if err == nil {
		found.Add(r.apply(ctx, w, box.App, v1alpha1.ConditionAccessReady, box.Binding(kept)))
	}
	return found
}
