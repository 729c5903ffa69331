package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// provision applies the objects in the namespace. Argo CD and the owner get rights only when all steps
// before them have succeeded; blocked says that an earlier one has failed. Revoking and pruning run in any case.
func (r *Reconciler) provision(ctx context.Context, w *status.Writer, box sandbox.Sandbox, blocked bool) (found status.Findings) {
	found.Add(sandbox.CheckCaps(box.App, box.Class)) // not blocking: the limits of the class apply

	quotaErr := r.applyQuota(ctx, w, box)
	found.Report(quotaErr, ready(v1alpha1.ConditionCapsEnforced, sandbox.Describe(sandbox.Caps(box.App, box.Class))))

	foreign, perimeterErr := r.applyPerimeter(ctx, w, box)
	found.Report(cmp.Or(perimeterErr, box.CheckPolicies(foreign)),
		ready(v1alpha1.ConditionPerimeterReady, fmt.Sprintf("%d network policies are applied", len(box.Class.Spec.Policies))))

	wiringErr := errors.Join(r.apply(ctx, w, box.App, v1alpha1.ConditionAccessReady, box.Data()), r.applyPullSecret(ctx, box))
	found.Add(wiringErr)

	found.Merge(r.grantOrRevoke(ctx, w, box, blocked || cmp.Or(quotaErr, perimeterErr, wiringErr) != nil))

	found.Add(r.pruneData(ctx, w, box))
	found.Add(r.prunePullSecrets(ctx, w, box))
	found.Add(r.pruneProjects(ctx, w, box, ptr.Deref(box.Class.Spec.ArgoCD, v1alpha1.ArgoCD{}).Namespace))
	found.Add(r.observeRoutes(ctx, box))
	return found
}

// applyQuota applies the ResourceQuota and the LimitRange. It returns an error until the quota has a status:
// without one, it admits everything.
func (r *Reconciler) applyQuota(ctx context.Context, w *status.Writer, box sandbox.Sandbox) error {
	desired, quota := box.Quota(box.Hard()), &corev1.ResourceQuota{}
	if err := r.apply(ctx, w, box.App, v1alpha1.ConditionCapsEnforced, desired, box.LimitRange()); err != nil {
		return err
	}
	if err := r.Live.Get(ctx, client.ObjectKey{Namespace: box.Name(), Name: sandbox.QuotaName}, quota); err != nil {
		return fmt.Errorf("read ResourceQuota %s/%s: %w", box.Name(), sandbox.QuotaName, err)
	}
	for name, limit := range *desired.Spec.Hard {
		if inForce, found := quota.Status.Hard[name]; !found || inForce.Cmp(limit) != 0 {
			return status.RetryAfter(status.Waiting(v1alpha1.ConditionCapsEnforced, v1alpha1.ReasonProgressing,
				"ResourceQuota %s is not in force yet", sandbox.QuotaName), pollInterval)
		}
	}
	return nil
}

// pruneData deletes the ConfigMap of a data gateway that the class no longer has.
func (r *Reconciler) pruneData(ctx context.Context, w *status.Writer, box sandbox.Sandbox) error {
	data := &corev1.ConfigMap{}
	err := r.Client.Get(ctx, client.ObjectKey{Namespace: box.Name(), Name: v1alpha1.DataConfigMap}, data)
	if err != nil || box.Class.Spec.Data != nil || !owns(box.App, data) || data.DeletionTimestamp != nil {
		return client.IgnoreNotFound(err)
	}
	return r.delete(ctx, w, "ConfigMap", data)
}
