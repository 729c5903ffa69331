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

// applyPerimeter applies the AppClass's network policies to the sandbox, and deletes the policies that were removed
// from the AppClass. It returns the names of any other policies in the sandbox that may allow additional traffic.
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
		// Continue after an error, because one of the remaining policies may block traffic that is currently allowed.
		failed = cmp.Or(failed, err)
		rendered[policy.Kind+" "+policy.Name] = true
	}
	if failed != nil {
		// Do not delete old policies while a current one could not be applied. An old policy may be the only one that
		// denies traffic.
		return nil, failed
	}
	return r.prunePolicies(ctx, w, box.Name(), rendered)
}

// prunePolicies deletes the network policies that the operator created for the sandbox but no longer renders. It
// returns the names of the foreign policies, which do not come from the AppClass and may allow additional traffic.
func (r *Reconciler) prunePolicies(
	ctx context.Context, w *status.Writer, namespace string, rendered map[string]bool,
) (foreign []string, err error) {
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
			if rendered[name] {
				continue
			}
			switch {
			// A policy that is owned by a controller can be legitimate. For example, an Application has one for its
			// cache. Only report such a policy if it allows traffic across the namespace boundary.
			case metav1.GetControllerOf(policy) != nil:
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

// opensPerimeter reports whether a network policy may allow traffic from or to peers outside its namespace. It can only
// analyze a standard NetworkPolicy, and returns true for any other kind.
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

// reachOutside reports whether the peers of a NetworkPolicy rule may include anything outside the policy's namespace.
// An empty list of peers matches everything.
func reachOutside(peers []networkingv1.NetworkPolicyPeer) bool {
	return len(peers) == 0 || slices.ContainsFunc(peers, func(peer networkingv1.NetworkPolicyPeer) bool {
		return peer.NamespaceSelector != nil || peer.IPBlock != nil
	})
}

// observeRoutes checks the HTTPRoutes and Ingresses in the sandbox, and sets status.url from the first one that has a
// hostname.
//
// It returns an error for a route with a hostname outside the sandbox's domain. The admission policy rejects such
// routes, but a route may have been created before the policy was installed. It returns a warning if the
// operator is not permitted to list Ingresses.
func (r *Reconciler) observeRoutes(ctx context.Context, box sandbox.Sandbox) (unchecked warning.Warning, failed error) {
	routes, err := list(ctx, r.Live, route.Kind, client.InNamespace(box.Name()))
	if err != nil {
		return unchecked, err
	}
	ingresses := &networkingv1.IngressList{}
	err = r.Live.List(ctx, ingresses, client.InNamespace(box.Name()))
	if err != nil && !apierrors.IsForbidden(err) {
		return unchecked, fmt.Errorf("list Ingress: %w", err)
	}
	if err != nil {
		unchecked = warning.Hint(
			"the hostnames of Ingresses are not checked, because the operator is not permitted to list " +
				"Ingresses. Ask the platform team to update the operator's role")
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
