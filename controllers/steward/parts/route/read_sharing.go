package route

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// readSharing reads what the route waits for when requests move between it and another route of the namespace. It reads
// nothing for an existing route that keeps its paths.
func readSharing(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	var dropped []route.Path
	if len(snap.Routes) > 0 {
		dropped = slices.DeleteFunc(slices.Clone(snap.Routes[0]), func(path route.Path) bool { return claims(app, path.Prefix) })
		if len(dropped) == 0 {
			return nil
		}
	}
	var neighbours []client.Object
	for _, hostname := range app.Spec.Route.Hostnames {
		routes, err := routesOf(ctx, reader, hostname, client.InNamespace(app.Namespace))
		if err != nil {
			return err
		}
		neighbours = append(neighbours, routes...)
	}
	facts.SharesHostname = slices.ContainsFunc(neighbours, func(other client.Object) bool { return other.GetName() != app.Name })
	if len(dropped) == 0 {
		return nil
	}

	for _, hostname := range app.Spec.Route.Hostnames {
		others := &v1alpha1.ApplicationList{}
		err := reader.Cached.List(ctx, others, client.InNamespace(app.Namespace), client.MatchingFields{ByHostname: hostname})
		if err != nil {
			return fmt.Errorf("list the Applications of %s: %w", hostname, err)
		}
		for i := range others.Items {
			other := &others.Items[i]
			for _, path := range dropped {
				if maySucceed(app, other, path.Prefix) && !serves(other, path.Prefix, neighbours, snap) {
					facts.Handovers = append(facts.Handovers, Handover{Path: path, Successor: other.Name})
				}
			}
		}
	}
	return nil
}

// serves reports whether the route of another Application has a prefix, and has been ready for long enough.
func serves(other *v1alpha1.Application, prefix string, routes []client.Object, snap *live.Snapshot) bool {
	return slices.ContainsFunc(routes, func(r client.Object) bool {
		hasPath := r.GetName() == other.Name && hasSamePrefix(route.PathsOf(r), prefix)
		return hasPath && hasBeenReady(other, r.GetCreationTimestamp().Time, snap.Now)
	})
}
