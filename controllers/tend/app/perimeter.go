package app

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// applyPerimeter applies the network policies of the class, and deletes those that it no longer has.
// It returns the policies that were made by hand.
func (r *Reconciler) applyPerimeter(ctx context.Context, w *status.Writer, box sandbox.Sandbox) (foreign []string, failed error) {
	rendered := map[string]bool{}
	for _, policy := range box.Class.Spec.Policies {
		config, err := box.Policy(policy)
		if err == nil {
			err = r.apply(ctx, w, box.App, v1alpha1.ConditionPerimeterReady, config)
		}
		if apply.NotServed(err) {
			err = notInstalled(v1alpha1.ConditionPerimeterReady, policy.Kind)
		}
		failed = cmp.Or(failed, err) // continue: a later policy may close an opening
		rendered[policy.Kind+" "+policy.Name] = true
	}
	if failed != nil {
		return nil, failed // a retired policy stays: it may be the only one that denies traffic
	}
	return r.prunePolicies(ctx, w, box.Name(), rendered)
}

// prunePolicies deletes the policies that are not rendered any more, and returns those of others.
func (r *Reconciler) prunePolicies(ctx context.Context, w *status.Writer, namespace string, rendered map[string]bool) (foreign []string, err error) {
	for _, kind := range sandbox.PolicyKinds {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		if err = r.Live.List(ctx, list, client.InNamespace(namespace)); apply.NotServed(err) {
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
				if err = r.delete(ctx, w, kind.Kind, policy); err != nil {
					return nil, err
				}
			}
		}
	}
	slices.Sort(foreign)
	return foreign, nil
}

// observeRoutes sets status.url to the first host name that is routed into the sandbox. It returns an error for
// a route outside of the domain, which may be older than the admission policy.
func (r *Reconciler) observeRoutes(ctx context.Context, box sandbox.Sandbox) error {
	routes, err := list(ctx, r.Live, route.Kind, client.InNamespace(box.Name()))
	if err != nil {
		return err
	}
	box.App.Status.URL = ""
	for _, o := range routes {
		hosts, _, _ := unstructured.NestedStringSlice(o.Object, "spec", "hostnames")
		if len(hosts) > 0 && box.App.Status.URL == "" {
			box.App.Status.URL = "https://" + hosts[0]
		}
		err = cmp.Or(err, box.CheckRoute(o.GetName(), hosts))
	}
	return err
}
