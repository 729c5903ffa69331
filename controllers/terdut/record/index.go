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

// The indexes of the cache.
const (
	// byServer finds TerdutTeams by the namespace/name of their TerdutServer.
	byServer = "server"
	// byWanted finds the TerdutTeams without a team by their server and the name that they want.
	byWanted = "wanted"
	// byTeam finds rules, switches and sources by the name of their TerdutTeam.
	byTeam = "team"
	// byObject finds resources by the object that they have recorded.
	byObject = "object"
	// byReason finds resources by the reason of their condition Ready.
	byReason = "reason"
)

// Index adds the indexes to the cache. It is called once, before the manager starts.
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

// Key returns a text that identifies the object that a resource has recorded, or "".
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

// wantedKey returns the server and the wanted name of a TerdutTeam that has no team yet, or "".
func wantedKey(team *v1alpha1.TerdutTeam) string {
	if Of(team) != nil {
		return ""
	}
	return ServerOf(team).String() + "/" + team.Spec.DisplayName
}

// OnServer selects the cached TerdutTeams that refer to a TerdutServer.
func OnServer(server types.NamespacedName) client.ListOption {
	return client.MatchingFields{byServer: server.String()}
}

// InTeam selects the cached rules, switches or sources that refer to a TerdutTeam.
func InTeam(team types.NamespacedName) client.ListOption {
	return &client.ListOptions{Namespace: team.Namespace, FieldSelector: fields.OneTermEqualSelector(byTeam, team.Name)}
}

// At selects the cached TerdutTeams that have recorded a team. There are two during a handover.
func At(place Place) client.ListOption {
	return client.MatchingFields{byObject: objectKey(place, place.TeamID)}
}

// WithReason selects the cached resources whose condition Ready has a reason.
func WithReason(reason string) client.ListOption { return client.MatchingFields{byReason: reason} }

// List returns the resources that have the same kind as an example. Without the CRD there are none.
func List[T Resource](ctx context.Context, from client.Reader, kind T, options ...client.ListOption) ([]T, error) {
	list := newList(kind)
	if err := from.List(ctx, list, options...); err != nil && !apply.NotServed(err) {
		return nil, fmt.Errorf("list the kind %s: %w", KindOf(kind), err)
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
