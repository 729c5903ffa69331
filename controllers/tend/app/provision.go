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
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// provision applies the objects in the namespace. Argo CD and the owner get rights only when all steps
// before them have succeeded; blocked says that an earlier one has failed. Revoking and pruning run in any case.
func (r *Reconciler) provision(ctx context.Context, w *status.Writer, box sandbox.Sandbox, blocked bool) (found status.Findings) {
	found.Add(sandbox.CheckCaps(box.App, box.Class)) // not blocking: the limits of the class apply

	exceeded, quotaErr := r.applyQuota(ctx, w, box)
	limits := sandbox.Describe(sandbox.Caps(box.App, box.Class))
	found.Report(quotaErr, ready(v1alpha1.ConditionCapsEnforced, warning.Append(limits, exceeded...)))

	foreign, perimeterErr := r.applyPerimeter(ctx, w, box)
	unchecked, routesErr := r.observeRoutes(ctx, box)
	applied := status.Count(len(box.Class.Spec.Policies), "network policy is applied", "network policies are applied")
	applied = warning.Append(applied, unchecked)
	found.Report(cmp.Or(perimeterErr, box.CheckPolicies(foreign)), ready(v1alpha1.ConditionPerimeterReady, applied))

	wiringErr := errors.Join(r.apply(ctx, w, box.App, v1alpha1.ConditionAccessReady, box.Data()), r.applyPullSecret(ctx, box))
	found.Add(wiringErr)

	found.Merge(r.grantOrRevoke(ctx, w, box, blocked || cmp.Or(quotaErr, perimeterErr, wiringErr) != nil))

	found.Add(r.pruneUnused(ctx, w, box))
	found.Add(r.prunePullSecrets(ctx, w, box))
	found.Add(r.pruneProjects(ctx, w, box, ptr.Deref(box.Class.Spec.ArgoCD, v1alpha1.ArgoCD{}).Namespace))
	found.Add(routesErr)
	return found
}

// applyQuota applies the ResourceQuotas and the LimitRange. It returns an error until each quota has a status:
// without one, it admits everything. The warnings name the quotas that are below what is used.
func (r *Reconciler) applyQuota(ctx context.Context, w *status.Writer, box sandbox.Sandbox) ([]warning.Warning, error) {
	caps := box.Quota(box.Hard())
	if err := r.apply(ctx, w, box.App, v1alpha1.ConditionCapsEnforced, caps, box.LimitRange()); err != nil {
		return nil, err
	}
	live, failed := r.readEnforced(ctx, caps)
	exceeded := box.QuotaWarnings(live)
	for _, quota := range []*corev1ac.ResourceQuotaApplyConfiguration{box.ExtraQuota(), box.PriorityQuota()} {
		if quota == nil {
			continue
		}
		err := r.apply(ctx, w, box.App, v1alpha1.ConditionCapsEnforced, quota)
		if err == nil {
			live, err = r.readEnforced(ctx, quota)
			exceeded = append(exceeded, box.QuotaWarnings(live)...)
		}
		failed = cmp.Or(failed, err) // continue: a mistake in one quota must not lift another
	}
	return exceeded, failed
}

// readEnforced returns a quota, or an error until its status has the desired limits.
func (r *Reconciler) readEnforced(ctx context.Context, desired *corev1ac.ResourceQuotaApplyConfiguration) (*corev1.ResourceQuota, error) {
	key := client.ObjectKey{Namespace: *desired.Namespace, Name: *desired.Name}
	quota := &corev1.ResourceQuota{}
	if err := r.Live.Get(ctx, key, quota); err != nil {
		return nil, fmt.Errorf("read ResourceQuota %s: %w", key, err)
	}
	for name, limit := range *desired.Spec.Hard {
		if inForce, found := quota.Status.Hard[name]; !found || inForce.Cmp(limit) != 0 {
			return nil, status.RetryAfter(status.Waiting(v1alpha1.ConditionCapsEnforced, v1alpha1.ReasonProgressing,
				"ResourceQuota %s is not in force yet", key.Name), status.PollInterval)
		}
	}
	return quota, nil
}

// pruneUnused deletes the objects for the fields that the class no longer has.
func (r *Reconciler) pruneUnused(ctx context.Context, w *status.Writer, box sandbox.Sandbox) (errs error) {
	for _, o := range []struct {
		kind, name string
		live       client.Object
		wanted     bool
	}{
		{"ConfigMap", v1alpha1.DataConfigMap, &corev1.ConfigMap{}, box.Data() != nil},
		{"ResourceQuota", sandbox.ExtraQuotaName, &corev1.ResourceQuota{}, box.ExtraQuota() != nil},
		{"ResourceQuota", sandbox.PriorityQuotaName, &corev1.ResourceQuota{}, box.PriorityQuota() != nil},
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
