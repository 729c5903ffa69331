package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/plural"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// provision applies the quotas, network policies, data ConfigMap and pull Secret of the sandbox. The blocked parameter
// is true if an earlier step of the reconcile failed. Argo CD and the owner are only granted access if neither an
// earlier step nor one of these objects failed. Former owners are removed and unused objects are deleted regardless of
// such failures.
func (r *Reconciler) provision(ctx context.Context, w *status.Writer, box sandbox.Sandbox, blocked bool) (found status.Findings) {
	// A limit that is too high does not block access, because the AppClass's limit is used instead.
	found.Add(sandbox.CheckCaps(box.App, box.Class))

	exceeded, quotaErr := r.applyQuota(ctx, w, box)
	limits, tooSmall := sandbox.Describe(sandbox.Caps(box.App, box.Class))
	w.Note(v1alpha1.ConditionCapsEnforced, append(exceeded, tooSmall)...)
	found.Report(quotaErr, ready(v1alpha1.ConditionCapsEnforced, limits))

	foreign, perimeterErr := r.applyPerimeter(ctx, w, box)
	unchecked, routesErr := r.observeRoutes(ctx, box)
	applied := plural.Count(len(box.Class.Spec.Policies), "network policy is applied", "network policies are applied")
	w.Note(v1alpha1.ConditionPerimeterReady, unchecked)
	found.Report(cmp.Or(perimeterErr, box.CheckPolicies(foreign)), ready(v1alpha1.ConditionPerimeterReady, applied))

	wiringErr := errors.Join(r.apply(ctx, w, box.App, v1alpha1.ConditionAccessReady, box.Data()), r.applyPullSecret(ctx, w, box))
	found.Add(wiringErr)

	found.Merge(r.grantOrRevoke(ctx, w, box, blocked || cmp.Or(quotaErr, perimeterErr, wiringErr) != nil))

	found.Add(r.pruneUnused(ctx, w, box))
	found.Add(r.prunePullSecrets(ctx, w, box))
	found.Add(r.pruneProjects(ctx, w, box, ptr.Deref(box.Class.Spec.ArgoCD, v1alpha1.ArgoCD{}).Namespace))
	found.Add(routesErr)
	return found
}

// applyQuota applies the sandbox's ResourceQuotas and LimitRange. It returns an error until the status of each quota
// shows the desired limits, because Kubernetes does not enforce a quota before then. The returned warnings name the
// quotas that the current usage exceeds, and the PriorityClasses that are only tolerated.
func (r *Reconciler) applyQuota(ctx context.Context, w *status.Writer, box sandbox.Sandbox) ([]warning.Warning, error) {
	var applied []*corev1ac.ResourceQuotaApplyConfiguration
	var failed error
	// Continue after an error, so that a mistake in one quota does not prevent the others from being applied.
	put := func(quota *corev1ac.ResourceQuotaApplyConfiguration) {
		if quota == nil {
			return
		}
		err := r.apply(ctx, w, box.App, v1alpha1.ConditionCapsEnforced, quota)
		if err == nil {
			applied = append(applied, quota)
		}
		failed = cmp.Or(failed, err)
	}
	put(box.Quota(box.Hard()))
	priorities, exceeded, err := r.priorityQuota(ctx, w, box)
	put(priorities)
	// This write usually gives Kubernetes the time to enforce the quotas above before they are read.
	failed = cmp.Or(failed, err, r.apply(ctx, w, box.App, v1alpha1.ConditionCapsEnforced, box.LimitRange()))
	// The extra quota comes last, because it counts ephemeral storage only for pods that have the LimitRange's default.
	put(box.ExtraQuota())
	for _, quota := range applied {
		live, waiting := r.readEnforced(ctx, quota)
		exceeded = append(exceeded, box.QuotaWarnings(live)...)
		failed = cmp.Or(failed, waiting)
	}
	return exceeded, failed
}

// readEnforced reads a ResourceQuota from the API server. It returns an error if the quota's status does not show the
// desired limits yet, which means that they are not enforced.
func (r *Reconciler) readEnforced(ctx context.Context, desired *corev1ac.ResourceQuotaApplyConfiguration) (*corev1.ResourceQuota, error) {
	key := client.ObjectKey{Namespace: *desired.Namespace, Name: *desired.Name}
	quota := &corev1.ResourceQuota{}
	if err := r.Live.Get(ctx, key, quota); err != nil {
		return nil, fmt.Errorf("read ResourceQuota %s: %w", key, err)
	}
	for name, limit := range *desired.Spec.Hard {
		if inForce, found := quota.Status.Hard[name]; !found || inForce.Cmp(limit) != 0 {
			return nil, status.RetryAfter(status.Waiting(v1alpha1.ConditionCapsEnforced, v1alpha1.ReasonProgressing,
				"waiting for Kubernetes to enforce ResourceQuota %s", key.Name), status.PollInterval)
		}
	}
	return quota, nil
}

// pruneUnused deletes the data ConfigMap and the ResourceQuota for extraCaps if the AppClass no longer sets the
// corresponding fields.
func (r *Reconciler) pruneUnused(ctx context.Context, w *status.Writer, box sandbox.Sandbox) (errs error) {
	for _, o := range []struct {
		kind, name string
		live       client.Object
		wanted     bool
	}{
		{"ConfigMap", v1alpha1.DataConfigMap, &corev1.ConfigMap{}, box.Data() != nil},
		{"ResourceQuota", sandbox.ExtraQuotaName, &corev1.ResourceQuota{}, box.ExtraQuota() != nil},
	} {
		if o.wanted {
			continue
		}
		err := r.Client.Get(ctx, client.ObjectKey{Namespace: box.Name(), Name: o.name}, o.live)
		if err == nil && owns(box.App, o.live) && o.live.GetDeletionTimestamp() == nil {
			err = r.delete(ctx, w, o.kind, o.live)
		}
		errs = errors.Join(errs, client.IgnoreNotFound(err))
	}
	return errs
}
