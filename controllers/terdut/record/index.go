package record

import (
	"context"
	"errors"
	"fmt"
	"reflect"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// Names of the field indexes that Index adds to the informer cache.
const (
	// byServer indexes TerdutTeams by the namespace/name of their TerdutServer.
	byServer = "server"
	// byWanted indexes the TerdutTeams that have no team on the server yet, by their TerdutServer and the team name
	// that they request.
	byWanted = "wanted"
	// byTeam indexes escalation rules, dead man's switches and alert sources by the name of their TerdutTeam.
	byTeam = "team"
	// byObject indexes custom resources by the server-side object that is recorded in their status.
	byObject = "object"
	// byReason indexes custom resources by the reason of their Ready condition.
	byReason = "reason"
)

// Index registers this package's field indexes with the informer cache. Call it once, before the manager starts.
func Index(ctx context.Context, indexer client.FieldIndexer) error {
	var errs []error
	index := func(kind Resource, name string, key func(Resource) string) {
		err := indexer.IndexField(ctx, kind, name, func(o client.Object) []string {
			if value := key(o.(Resource)); value != "" {
				return []string{value}
			}
			return nil
		})
		if err != nil {
			errs = append(errs, fmt.Errorf("index %T by %s: %w", kind, name, err))
		}
	}
	teams := &v1alpha1.TerdutTeam{}
	index(teams, byServer, func(team Resource) string { return ServerOf(team.(*v1alpha1.TerdutTeam)).String() })
	index(teams, byWanted, func(team Resource) string { return wantedKey(team.(*v1alpha1.TerdutTeam)) })
	for _, kind := range MemberKinds() {
		index(kind, byTeam, func(member Resource) string { return TeamOf(member).Name })
	}
	for _, kind := range append(MemberKinds(), teams) {
		index(kind, byObject, Key)
		index(kind, byReason, func(resource Resource) string { return Ready(resource).Reason })
	}
	return errors.Join(errs...)
}

// Key returns a string that identifies the server-side object recorded in a resource's status. It returns "" if no
// object is recorded.
func Key(resource Resource) string {
	recorded := Of(resource)
	if recorded == nil {
		return ""
	}
	return objectKey(PlaceOf(resource), recorded.ID)
}

func objectKey(place Place, id int64) string {
	return fmt.Sprintf("%s/%d/%d", place.Server, place.TeamID, id)
}

// wantedKey returns the byWanted index key of a TerdutTeam, which consists of its server and the requested team name.
// It returns "" if the status already records a team.
func wantedKey(team *v1alpha1.TerdutTeam) string {
	if Of(team) != nil {
		return ""
	}
	return ServerOf(team).String() + "/" + team.Spec.DisplayName
}

// OnServer returns a list option that selects the TerdutTeams that refer to the given TerdutServer. It only works with
// the cached client.
func OnServer(server types.NamespacedName) client.ListOption {
	return client.MatchingFields{byServer: server.String()}
}

// InTeam returns a list option that selects the escalation rules, dead man's switches or alert sources that refer to
// the given TerdutTeam. It only works with the cached client.
func InTeam(team types.NamespacedName) client.ListOption {
	return &client.ListOptions{Namespace: team.Namespace, FieldSelector: fields.OneTermEqualSelector(byTeam, team.Name)}
}

// At returns a list option that selects the TerdutTeams whose status records the given server-side team. Two
// TerdutTeams match while one is handing the team over to the other. The option only works with the cached client.
func At(place Place) client.ListOption {
	return client.MatchingFields{byObject: objectKey(place, place.TeamID)}
}

// WithReason returns a list option that selects the resources whose Ready condition has the given reason. It only works
// with the cached client.
func WithReason(reason string) client.ListOption { return client.MatchingFields{byReason: reason} }

// List lists the custom resources that have the same type as the kind argument. It returns an empty result if the CRD
// is not installed.
func List[T Resource](ctx context.Context, from client.Reader, kind T, options ...client.ListOption) ([]T, error) {
	list := newList(kind)
	if err := from.List(ctx, list, options...); err != nil && !apply.NotServed(err) {
		return nil, fmt.Errorf("list %s resources: %w", KindOf(kind), err)
	}
	resources := make([]T, 0, meta.LenList(list))
	err := meta.EachListItem(list, func(item runtime.Object) error {
		resources = append(resources, item.(T))
		return nil
	})
	return resources, err
}

// KindOf returns the name of a resource's kind, such as TerdutTeam.
func KindOf(resource Resource) string { return reflect.TypeOf(resource).Elem().Name() }
