package route

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	networkingv1 "k8s.io/api/networking/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// readOtherRoutes reads the other routes and Applications that share a hostname with the Application. It reads only
// from the cache.
func readOtherRoutes(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, now time.Time, facts *Facts) error {
	for _, hostname := range app.Spec.Route.Hostnames {
		// List the Application's namespace separately, because a user who runs a plan may not have permission to list
		// routes in all namespaces.
		nearby, err := routesOf(ctx, reader, hostname, client.InNamespace(app.Namespace))
		if err != nil {
			return err
		}
		everywhere, err := routesOf(ctx, reader, hostname)
		if err != nil {
			return err
		}
		var served []string
		for _, own := range nearby {
			if own.GetName() == app.Name {
				served = append(served, route.BackendPrefixes(own)...)
			}
		}
		nearby = slices.DeleteFunc(nearby, func(other client.Object) bool { return other.GetName() == app.Name })
		elsewhere := slices.DeleteFunc(everywhere, func(other client.Object) bool { return other.GetNamespace() == app.Namespace })
		for _, other := range slices.Concat(nearby, elsewhere) {
			described := describeOtherRoute(app, hostname, other)
			described.OwnPrefixes = served
			facts.OtherRoutes = append(facts.OtherRoutes, described)
		}

		others := &v1alpha1.ApplicationList{}
		err = reader.Cached.List(ctx, others,
			client.InNamespace(app.Namespace), client.MatchingFields{ByHostname: hostname}, client.UnsafeDisableDeepCopy)
		if err != nil {
			return fmt.Errorf("list the Applications that use hostname %s: %w", hostname, err)
		}
		for i := range others.Items {
			other := &others.Items[i]
			isKnown := slices.ContainsFunc(facts.Siblings, func(s Sibling) bool { return s.Name == other.Name })
			if other.Name != app.Name && other.DeletionTimestamp == nil && !isKnown {
				facts.Siblings = append(facts.Siblings, siblingOf(other, nearby, now))
			}
		}
	}
	// The cache returns objects in no particular order. Sort them, because status messages name the first one and
	// should be stable.
	slices.SortStableFunc(facts.Siblings, func(a, b Sibling) int { return strings.Compare(a.Name, b.Name) })
	slices.SortStableFunc(facts.OtherRoutes, func(a, b OtherRoute) int { return strings.Compare(a.Hostname+a.Name, b.Hostname+b.Name) })
	return nil
}

func describeOtherRoute(app *v1alpha1.Application, hostname string, other client.Object) OtherRoute {
	n := OtherRoute{
		Hostname:   hostname,
		Proxies:    route.ProxiesOf(other),
		Prefixes:   route.BackendPrefixes(other),
		IsAccepted: route.IsAccepted(other),
	}
	if other.GetNamespace() != app.Namespace {
		return n
	}
	n.Name = other.GetName()
	n.Kind = kinds.HTTPRoute.Kind
	if _, isIngress := other.(*networkingv1.Ingress); isIngress {
		n.Kind = kinds.Ingress.Kind
	}
	n.IsOfApplication = live.ControllerOf(other) != nil
	return n
}

func siblingOf(other *v1alpha1.Application, routes []client.Object, now time.Time) Sibling {
	sibling := Sibling{Name: other.Name, Claims: claimsOf(other), IsProtected: len(protectionOf(other.Spec.Route)) > 0}
	// A suspended Application counts as serving all of its paths, so that it keeps them and other Applications do not
	// wait for it to become ready.
	if other.Spec.Suspended {
		sibling.Serves = sibling.Claims
		return sibling
	}
	for _, r := range routes {
		if r.GetName() == other.Name && hasBeenReady(other, r.GetCreationTimestamp().Time, now) {
			sibling.Serves = append(sibling.Serves, route.BackendPrefixes(r)...)
		}
	}
	return sibling
}
