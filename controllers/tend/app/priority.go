package app

import (
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

var priorityKind = schedulingv1.SchemeGroupVersion.WithKind("PriorityClass")

// priorityQuota returns the quota that limits the PriorityClasses of a sandbox. If its AppClass lists none, it allows
// the cluster's default class. The sandbox then also keeps the classes that were allowed so far and are still in use,
// because its pods could otherwise not be replaced. The warnings name those classes.
//
// The quota is nil if the operator may not look up the default class, without which no pod might be admitted.
func (r *Reconciler) priorityQuota(
	ctx context.Context, w *status.Writer, box sandbox.Sandbox,
) (*corev1ac.ResourceQuotaApplyConfiguration, []warning.Warning, error) {
	if listed := box.Class.Spec.PriorityClasses; listed != nil {
		return box.PriorityQuota(*listed), nil, nil
	}
	if isWatched, err := r.watches.Ensure(ctx, priorityKind); err != nil {
		return nil, nil, err
	} else if !isWatched {
		w.RequeueAfter(status.PollInterval)
		return nil, []warning.Warning{warning.Data("the operator lacks an RBAC permission: it may not list " +
			"PriorityClasses. It therefore cannot limit the priority of the sandbox's pods. Ask the platform team to " +
			"update the role of the tend module")}, nil
	}
	classes := &schedulingv1.PriorityClassList{}
	if err := r.Client.List(ctx, classes); err != nil {
		return nil, nil, fmt.Errorf("list PriorityClasses: %w", err)
	}
	defaults := sets.New[string]()
	for i := range classes.Items {
		if classes.Items[i].GlobalDefault {
			defaults.Insert(classes.Items[i].Name)
		}
	}
	kept, err := r.keptPriorities(ctx, box, defaults)
	if err != nil {
		return nil, nil, err
	}
	quota := box.PriorityQuota(sets.List(defaults.Union(kept)))
	if len(kept) == 0 {
		return quota, nil, nil
	}
	unlisted := warning.Hint("the sandbox still uses PriorityClass %s, which AppClass %s does not allow. Remove "+
		"priorityClassName from its workloads, or ask the platform team to allow the class in the AppClass's "+
		"priorityClasses",
		strings.Join(sets.List(kept), ", "), box.Class.Name)
	return quota, []warning.Warning{unlisted}, nil
}

// keptPriorities returns the PriorityClasses, other than the defaults, that the sandbox uses and that its existing quota
// allows. Without that quota, every class was allowed.
func (r *Reconciler) keptPriorities(ctx context.Context, box sandbox.Sandbox, defaults sets.Set[string]) (sets.Set[string], error) {
	if box.IsNew {
		return nil, nil
	}
	quota := &corev1.ResourceQuota{}
	switch err := r.Client.Get(ctx, client.ObjectKey{Namespace: box.Name(), Name: sandbox.PriorityQuotaName}, quota); {
	case apierrors.IsNotFound(err):
		used, listErr := r.usedPriorities(ctx, box)
		return used.Difference(defaults), listErr
	case err != nil:
		return nil, fmt.Errorf("read ResourceQuota %s: %w", sandbox.PriorityQuotaName, err)
	case quota.Spec.ScopeSelector == nil:
		return nil, nil
	}
	allowed := sets.New[string]()
	for _, expression := range quota.Spec.ScopeSelector.MatchExpressions {
		allowed.Insert(expression.Values...)
	}
	if defaults.IsSuperset(allowed) {
		return nil, nil
	}
	used, err := r.usedPriorities(ctx, box)
	return used.Intersection(allowed).Difference(defaults), err
}

// usedPriorities returns the PriorityClasses of the sandbox's pods, and of the pod templates of its workloads.
func (r *Reconciler) usedPriorities(ctx context.Context, box sandbox.Sandbox) (sets.Set[string], error) {
	used, pods := sets.New[string](), &corev1.PodList{}
	if err := r.Live.List(ctx, pods, client.InNamespace(box.Name())); err != nil {
		return nil, fmt.Errorf("list the pods in %s: %w", box.Name(), err)
	}
	for i := range pods.Items {
		used.Insert(pods.Items[i].Spec.PriorityClassName)
	}
	for _, w := range sandbox.Workloads {
		objects, err := list(ctx, r.Live, w.Kind, client.InNamespace(box.Name()))
		if err != nil {
			return nil, err
		}
		for i := range objects {
			used.Insert(w.PriorityClass(&objects[i]))
		}
	}
	return used.Delete(""), nil
}
