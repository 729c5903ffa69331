package app

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// applyPerimeter applies the network policies of the class, and deletes those that it no longer has.
// It returns the policies of others that may open the perimeter.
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
			case rendered[name]:
			case metav1.GetControllerOf(policy) != nil: // an Application has one for its cache
				opens, checkErr := r.opensPerimeter(ctx, policy)
				if checkErr != nil {
					return nil, checkErr
				}
				if opens {
					foreign = append(foreign, name)
				}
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

// opensPerimeter reports whether a policy may permit traffic from or to anything outside of its namespace.
// Only a NetworkPolicy can be seen not to.
func (r *Reconciler) opensPerimeter(ctx context.Context, metadata *metav1.PartialObjectMetadata) (bool, error) {
	if metadata.GroupVersionKind() != sandbox.PolicyKinds["NetworkPolicy"] {
		return true, nil
	}
	policy := &networkingv1.NetworkPolicy{}
	switch err := r.Live.Get(ctx, client.ObjectKeyFromObject(metadata), policy); {
	case apierrors.IsNotFound(err):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("read NetworkPolicy %s: %w", client.ObjectKeyFromObject(metadata), err)
	}
	entersFromOutside := func(rule networkingv1.NetworkPolicyIngressRule) bool { return reachOutside(rule.From) }
	leavesToOutside := func(rule networkingv1.NetworkPolicyEgressRule) bool { return reachOutside(rule.To) }
	return slices.ContainsFunc(policy.Spec.Ingress, entersFromOutside) || slices.ContainsFunc(policy.Spec.Egress, leavesToOutside), nil
}

// reachOutside reports whether the peers of a rule may be outside of its namespace. No peers means all.
func reachOutside(peers []networkingv1.NetworkPolicyPeer) bool {
	return len(peers) == 0 || slices.ContainsFunc(peers, func(peer networkingv1.NetworkPolicyPeer) bool {
		return peer.NamespaceSelector != nil || peer.IPBlock != nil
	})
}

// observeRoutes sets status.url to the first host name that is routed into the sandbox. It returns an error for
// a route outside of the domain, which may be older than the admission policy, and a warning if it cannot see all routes.
func (r *Reconciler) observeRoutes(ctx context.Context, box sandbox.Sandbox) (unchecked warning.Warning, failed error) {
	routes, err := list(ctx, r.Live, route.Kind, client.InNamespace(box.Name()))
	if err != nil {
		return unchecked, err
	}
	ingresses := &networkingv1.IngressList{}
	if box.Class.Spec.Domain != "" { // else there is nothing to check, and the request is saved
		switch err = r.Live.List(ctx, ingresses, client.InNamespace(box.Name())); {
		case apierrors.IsForbidden(err):
			unchecked = warning.Hint(
				"Ingresses are not checked, because the operator may not list them: ask the platform team to update its role")
		case err != nil:
			return unchecked, fmt.Errorf("list Ingress: %w", err)
		}
	}
	box.App.Status.URL = ""
	observe := func(name, scheme string, hosts []string) {
		if len(hosts) > 0 && hosts[0] != "" && box.App.Status.URL == "" {
			box.App.Status.URL = scheme + hosts[0]
		}
		failed = cmp.Or(failed, box.CheckRoute(name, hosts))
	}
	for i := range routes {
		observe("HTTPRoute "+routes[i].GetName(), "https://", route.Hostnames(&routes[i]))
	}
	for i := range ingresses.Items {
		ingress := &ingresses.Items[i]
		scheme := "http://"
		if len(ingress.Spec.TLS) > 0 {
			scheme = "https://"
		}
		observe("Ingress "+ingress.Name, scheme, route.Hostnames(ingress))
	}
	return unchecked, failed
}
