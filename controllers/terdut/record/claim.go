package record

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
)

// claim ranks how strongly a custom resource is entitled to the name in its spec. If two resources request the same
// name on a server, the one with the greater claim wins.
type claim int

const (
	noClaim claim = iota
	// creating means that the resource has created its object on the server, but the object still has its temporary
	// name.
	creating
	// holding means that the resource's object on the server had the requested name when the operator last saw it.
	holding
)

func claimOf(resource Resource) claim {
	switch recorded := Of(resource); {
	case recorded == nil || resource.GetDeletionTimestamp() != nil:
		return noClaim
	case remote.SameName(recorded.Name, wantedName(resource)):
		return holding
	case recorded.Name == provisionalName(resource):
		return creating
	}
	return noClaim
}

// Claimant returns another custom resource that requests the same name on the server and has a stronger claim to it. It
// returns nil if there is no such resource.
//
// The search is skipped in the first reconcile of a resource. Otherwise every new TerdutTeam would have to scan all the
// other TerdutTeams of its server.
func (r *Recorder) Claimant(ctx context.Context) (client.Object, error) {
	own := claimOf(r.Resource)
	if own == holding || Ready(r.Resource).Reason == "" {
		return nil, nil
	}
	candidates := InTeam(TeamOf(r.Resource))
	if team, isTeam := r.Resource.(*v1alpha1.TerdutTeam); isTeam {
		candidates = OnServer(ServerOf(team))
	}
	others, err := r.others(ctx, candidates, client.UnsafeDisableDeepCopy)
	for _, other := range others {
		if wantedName(other) == wantedName(r.Resource) && claimOf(other) > own {
			return other, nil
		}
	}
	return nil, err
}

// Successor returns another TerdutTeam in the same namespace that is waiting to take over this TerdutTeam's team on the
// server. A successor requests the same team name, has no team of its own yet, is not being deleted, and allows
// adoption. The result is nil if there is no successor.
func Successor(ctx context.Context, cache client.Reader, team *v1alpha1.TerdutTeam) (*v1alpha1.TerdutTeam, error) {
	recorded := Of(team)
	if recorded == nil {
		return nil, nil
	}
	sameName := client.MatchingFields{byWanted: recorded.Server + "/" + recorded.Name}
	waiting, err := List(ctx, cache, team, client.InNamespace(team.Namespace), sameName)
	for _, other := range waiting {
		if other.UID != team.UID && other.DeletionTimestamp == nil && other.Spec.AdoptionPolicy != v1alpha1.AdoptionNever {
			return other, nil
		}
	}
	return nil, err
}
