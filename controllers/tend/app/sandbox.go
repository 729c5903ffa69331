package app

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// readNamespace returns the namespace of the sandbox, or nil. One that belongs to anybody else is an error.
func (p *pass) readNamespace(ctx context.Context) (*corev1.Namespace, error) {
	name, live := p.box().Name(), &corev1.Namespace{}
	switch err := p.Live.Get(ctx, client.ObjectKey{Name: name}, live); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read Namespace %s: %w", name, err)
	case live.Annotations[v1alpha1.AnnotationApp] != sandbox.Reference(p.app):
		return nil, status.Stalled(v1alpha1.ConditionNamespaceReady, v1alpha1.ReasonNamespaceTaken,
			"Namespace %s exists and does not belong to this App: delete it, choose another name for the App, or hand it over with the annotation %s=%s",
			name, v1alpha1.AnnotationApp, sandbox.Reference(p.app))
	case live.DeletionTimestamp != nil:
		return nil, terminating(live)
	}
	return live, nil
}

// claimNamespace applies the namespace, and returns an error unless it exists and is ours.
func (p *pass) claimNamespace(ctx context.Context) error {
	live, err := p.readNamespace(ctx)
	if err != nil {
		return err
	}
	if live != nil && live.Annotations[apply.OwnerAnnotation] == "" { // it was handed over
		before := live.DeepCopy()
		live.Annotations[apply.OwnerAnnotation] = "App/" + p.app.Name
		if err = p.Client.Patch(ctx, live, client.MergeFrom(before)); err != nil {
			return fmt.Errorf("take over Namespace %s: %w", live.Name, err)
		}
	}
	if err = p.apply(ctx, v1alpha1.ConditionNamespaceReady, p.box().Namespace()); err != nil && live == nil {
		return err
	}
	p.addBlocking(err)
	p.Holds(status.True(v1alpha1.ConditionNamespaceReady, v1alpha1.ReasonReady, "Namespace "+p.box().Name()+" exists"))
	return nil
}

// addBlocking records the error of a step that must succeed before anybody gets rights.
func (p *pass) addBlocking(err error) {
	p.Add(err)
	p.blocked = p.blocked || err != nil
}

// provision applies what is in the namespace. Argo CD and the owner get rights only when all steps
// before them have succeeded. Whatever stops or revokes runs in any case.
func (p *pass) provision(ctx context.Context) {
	p.addBlocking(p.caps(ctx))
	p.addBlocking(p.perimeter(ctx))
	p.addBlocking(p.apply(ctx, v1alpha1.ConditionAccessReady, p.box().Data()))
	p.addBlocking(p.pullSecret(ctx))
	p.addBlocking(p.project(ctx))
	p.Add(p.access(ctx))
	p.Add(p.pruneData(ctx))
	p.Add(p.prunePullSecrets(ctx))
	p.Add(p.pruneProjects(ctx, ptr.Deref(p.class.Spec.ArgoCD, v1alpha1.ArgoCD{}).Namespace))
	p.Add(p.routes(ctx))
}

// perimeter keeps the network policies of the class, and deletes those that it does not have any
// more. A policy that was made by hand may open the perimeter, and is reported.
func (p *pass) perimeter(ctx context.Context) error {
	namespace, rendered := v1alpha1.NamespaceName(p.app.Name), map[string]bool{}
	var failed error
	for _, policy := range p.class.Spec.Policies {
		config, err := p.box().Policy(policy)
		if err == nil {
			err = p.apply(ctx, v1alpha1.ConditionPerimeterReady, config)
		}
		if apply.NotServed(err) {
			err = missing(v1alpha1.ConditionPerimeterReady, policy.Kind)
		}
		failed = cmp.Or(failed, err) // a later policy may close an opening
		rendered[policy.Kind+" "+policy.Name] = true
	}
	if failed != nil {
		return failed // a retired policy stays: it may be all that denies traffic
	}
	foreign, err := p.prune(ctx, namespace, rendered)
	if err != nil {
		return err
	}
	if len(foreign) > 0 {
		p.Add(status.Stalled(v1alpha1.ConditionPerimeterReady, v1alpha1.ReasonForeignPolicy,
			"%s in the sandbox was not made by the operator and may open the perimeter: delete it, or add it to AppClass %s", strings.Join(foreign, ", "), p.class.Name))
		return nil
	}
	p.Holds(status.True(v1alpha1.ConditionPerimeterReady, v1alpha1.ReasonReady, fmt.Sprintf("%d network policies are in force", len(rendered))))
	return nil
}

// prune deletes the policies that are not rendered any more, and returns those of others.
func (p *pass) prune(ctx context.Context, namespace string, rendered map[string]bool) (foreign []string, err error) {
	for _, kind := range sandbox.PolicyKinds {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		if err = p.Live.List(ctx, list, client.InNamespace(namespace)); apply.NotServed(err) {
			continue
		} else if err != nil {
			return nil, fmt.Errorf("list %s in %s: %w", kind.Kind, namespace, err)
		}
		for i := range list.Items {
			policy := &list.Items[i]
			policy.SetGroupVersionKind(kind)
			name := kind.Kind + " " + policy.Name
			switch {
			case rendered[name], metav1.GetControllerOf(policy) != nil: // an Application has one for its cache
			case policy.Labels[v1alpha1.LabelGeneratedBy] != v1alpha1.GeneratedBy:
				foreign = append(foreign, name)
			default:
				if err = p.remove(ctx, kind.Kind, policy); err != nil {
					return nil, err
				}
			}
		}
	}
	slices.Sort(foreign)
	return foreign, nil
}

// caps keeps quota and defaults. It returns an error until the quota is in force: one without a
// status admits everything.
func (p *pass) caps(ctx context.Context) error {
	caps, namespace := sandbox.Caps(p.app, p.class), v1alpha1.NamespaceName(p.app.Name)
	p.Add(sandbox.CheckCaps(p.app, p.class)) // and nothing is held back: else its owner could escape the budget
	desired := p.box().Quota(p.box().Hard())
	err := p.apply(ctx, v1alpha1.ConditionCapsEnforced, desired, p.box().LimitRange())
	if err != nil {
		return err
	}
	quota := &corev1.ResourceQuota{}
	if err = p.Live.Get(ctx, client.ObjectKey{Namespace: namespace, Name: sandbox.QuotaName}, quota); err != nil {
		return fmt.Errorf("read ResourceQuota %s/%s: %w", namespace, sandbox.QuotaName, err)
	}
	for name, limit := range *desired.Spec.Hard {
		if inForce, found := quota.Status.Hard[name]; !found || inForce.Cmp(limit) != 0 {
			e := status.Waiting(v1alpha1.ConditionCapsEnforced, v1alpha1.ReasonProgressing, "ResourceQuota %s is not in force yet", sandbox.QuotaName)
			e.After = pollInterval
			return e
		}
	}
	p.Holds(status.True(v1alpha1.ConditionCapsEnforced, v1alpha1.ReasonReady, sandbox.Describe(caps)))
	return nil
}

// routes sets status.url to the first host name that is routed into the sandbox. It returns an error for
// a route outside of the domain, which may be older than the admission policy.
func (p *pass) routes(ctx context.Context) error {
	routes, err := list(ctx, p.Live, route.Kind, client.InNamespace(p.box().Name()))
	if err != nil {
		return err
	}
	p.app.Status.URL = ""
	for _, r := range routes {
		hosts, _, _ := unstructured.NestedStringSlice(r.Object, "spec", "hostnames")
		if len(hosts) > 0 && p.app.Status.URL == "" {
			p.app.Status.URL = "https://" + hosts[0]
		}
		err = cmp.Or(err, p.box().CheckRoute(r.GetName(), hosts))
	}
	return err
}

// remove deletes an object that the class no longer has.
func (p *pass) remove(ctx context.Context, kind string, o client.Object) error {
	switch err := p.Client.Delete(ctx, o, client.Preconditions{UID: new(o.GetUID())}); {
	case err == nil:
		p.w.Event("Deleted", "deleted %s %s", kind, o.GetName())
	case !apierrors.IsNotFound(err):
		return fmt.Errorf("delete %s %s: %w", kind, o.GetName(), err)
	}
	return nil
}
