package record

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
)

// claim is the right of a resource to the name in its spec. The greater claim wins.
type claim int

const (
	noClaim claim = iota
	// creating means that the resource's object still has the provisional name.
	creating
	// holding means that the resource's object had the name when it was last seen.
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

// Claimant returns another resource that wants the same name and has a better claim to it, or nil. It returns nil in the first
// reconcile of a resource, or else each new team would read all other teams of its server.
func (r *Recorder) Claimant(ctx context.Context) (client.Object, error) {
	own := claimOf(r.Resource)
	if own == holding || Ready(r.Resource).Reason == "" {
		return nil, nil
	}
	neighbours := InTeam(TeamOf(r.Resource))
	if team, isTeam := r.Resource.(*v1alpha1.TerdutTeam); isTeam {
		neighbours = OnServer(ServerOf(team))
	}
	others, err := r.others(ctx, neighbours, client.UnsafeDisableDeepCopy)
	for _, other := range others {
		if wantedName(other) == wantedName(r.Resource) && claimOf(other) > own {
			return other, nil
		}
	}
	return nil, err
}

// Successor returns another TerdutTeam of the namespace that waits for the team that this one has recorded, or nil.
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
