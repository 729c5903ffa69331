// Package record tracks which custom resource manages which object on a terdut-server.
//
// The operator cannot label objects on the server. Instead, each custom resource stores the identity of its object in
// status.remote, which this package calls its record. Indexes on the informer cache provide the reverse lookup, from an
// object to the resources that have recorded it.
package record

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// Resource is a custom resource that manages an object on a terdut-server: a TerdutTeam, TerdutEscalationRule,
// TerdutDeadmanSwitch or TerdutAlertSource.
type Resource interface {
	status.Object
	RemoteStatus() *v1alpha1.RemoteStatus
}

// Of returns the identity of the server-side object that is recorded in a resource's status. It returns nil if nothing
// is recorded, or if the status was copied from another resource, which it detects by the owner UID.
func Of(resource Resource) *v1alpha1.RemoteIdentity {
	if recorded := resource.RemoteStatus().Remote; recorded != nil && recorded.OwnerUID == resource.GetUID() {
		return recorded
	}
	return nil
}

// Place identifies a team on a terdut-server.
type Place struct {
	// Server is the namespace/name of the TerdutServer.
	Server string
	// TeamID is the ID of the team on that server.
	TeamID int64
}

// PlaceOf returns the server and team that contain a resource's object, according to the resource's status. It returns
// the zero value if no object is recorded.
func PlaceOf(resource Resource) Place {
	recorded := Of(resource)
	if recorded == nil {
		return Place{}
	}
	return Place{Server: recorded.Server, TeamID: recorded.TeamID}
}

// FormerPlace returns the server and team that contain an object that was left behind when a resource's teamRef
// changed.
func FormerPlace(former *v1alpha1.FormerObject) Place {
	return Place{Server: former.Server, TeamID: former.TeamID}
}

// ServerKey returns the namespace and the name of the TerdutServer.
func (p Place) ServerKey() types.NamespacedName {
	namespace, name, _ := strings.Cut(p.Server, "/")
	return types.NamespacedName{Namespace: namespace, Name: name}
}

// IsListed reports whether the team recorded in a status is in the server's list of teams. A matching ID is not enough,
// because a server that was restored from a backup may have given the ID to another tenant's team. The creation time
// must therefore match as well. If either creation time is unknown, the names are compared instead.
func IsListed(recorded *v1alpha1.RemoteIdentity, teams []terdutapi.Team) bool {
	team := terdut.FindTeam(teams, recorded.ID)
	switch {
	case team == nil:
		return false
	case recorded.CreatedAt == nil || team.CreatedAt == nil:
		// Operator version 0.1 did not record the name, so an empty name matches any team.
		return recorded.Name == "" || recorded.Name == team.Name
	}
	return remote.SameTime(Time(recorded.CreatedAt), Created(team.CreatedAt))
}

// HasPolicyOf reports whether the status of a TerdutEscalationRule records the escalation policy of the given team. A
// policy has no ID of its own, so the rule records the ID and creation time of the team instead. The result is false if
// team is nil.
func HasPolicyOf(rule *v1alpha1.TerdutEscalationRule, team *v1alpha1.RemoteIdentity) bool {
	recorded := Of(rule)
	if recorded == nil || team == nil {
		return false
	}
	return recorded.Server == team.Server && recorded.TeamID == team.ID && remote.SameTime(Time(recorded.CreatedAt), Time(team.CreatedAt))
}

// IsIn reports whether the server-side object of an escalation rule, a dead man's switch or an alert source belongs to
// the team that is recorded in the TerdutTeam's status. An object that is older than the team does not count. It
// belonged to an earlier team with the same ID, which the server has lost.
func IsIn(member Resource, team *v1alpha1.TerdutTeam) bool {
	return Of(member) != nil && PlaceOf(member) == PlaceOf(team) && !Of(member).CreatedAt.Before(Of(team).CreatedAt)
}

// HasStayed reports whether the teamRef of a TerdutEscalationRule still names the TerdutTeam for which the rule
// recorded its escalation policy. It returns false for other kinds. It also returns false if an operator version before
// 0.7 wrote the status, because those versions did not record the name of the TerdutTeam.
func HasStayed(resource Resource) bool {
	rule, isRule := resource.(*v1alpha1.TerdutEscalationRule)
	return isRule && Of(rule) != nil && Of(rule).Name == rule.Spec.TeamRef.Name
}

// Recorder reads and updates status.remote of one custom resource. It implements the methods of remote.Kind that are
// the same for all kinds.
type Recorder struct {
	// Resource is the custom resource that is being reconciled.
	Resource Resource
	// Place is the server and team that should contain the resource's object. Its TeamID is 0 if the object is itself a
	// team.
	Place Place
	// Cache is used to look up other resources of the same kind.
	Cache client.Reader
}

// Provisional returns a temporary name, specific to this resource, for an object on the server. Teams and integrations
// are created under this name, and renamed after their ID has been saved in the status. A dead man's switch uses the
// name for the stand-in that covers for it while it is being replaced.
func (r *Recorder) Provisional() string { return provisionalName(r.Resource) }

// HasProvisionalName reports whether the server-side object recorded in a resource's status still has the temporary name under
// which it was created.
func HasProvisionalName(resource Resource) bool {
	recorded := Of(resource)
	return recorded != nil && recorded.Name != wantedName(resource) && recorded.Name == provisionalName(resource)
}

func provisionalName(resource Resource) string {
	return cmp.Or(legacyProvisionalName(resource), "new-"+string(resource.GetUID())[:8])
}

// Load returns the server-side object that is recorded in the resource's status.
func (r *Recorder) Load() remote.State {
	recorded := Of(r.Resource)
	if recorded == nil {
		return remote.State{}
	}
	return remote.State{Current: &remote.Record{ID: recorded.ID, CreatedAt: Time(recorded.CreatedAt), Name: recorded.Name}}
}

// Store records the server-side object in the resource's status. It also removes the object from status.former, so that
// an object that is in use again is not deleted. It only changes the resource in memory, so the caller must save the
// status.
func (r *Recorder) Store(state remote.State) {
	// The caller may have reloaded the resource since ResetDefaultedDeletion set this field in memory.
	if _, checked := deletionFields(r.Resource); checked != nil {
		*checked = true
	}
	remoteStatus, object := r.Resource.RemoteStatus(), state.Current
	if object == nil {
		remoteStatus.Remote = nil
		return
	}
	remoteStatus.Remote = &v1alpha1.RemoteIdentity{
		Server: r.Place.Server, TeamID: cmp.Or(r.Place.TeamID, object.ID),
		ID: object.ID, CreatedAt: MetaTime(object.CreatedAt), Name: object.Name, OwnerUID: r.Resource.GetUID(),
	}
	remoteStatus.Former = slices.DeleteFunc(remoteStatus.Former, func(former v1alpha1.FormerObject) bool {
		return FormerPlace(&former) == r.Place && former.ID == object.ID &&
			remote.SameTime(Time(former.CreatedAt), object.CreatedAt)
	})
	clearLegacyPendingCreate(r.Resource)
}

// Holders returns the other resources of the same kind, in any namespace, whose status records the given server-side
// object.
func (r *Recorder) Holders(ctx context.Context, object remote.Object) ([]client.Object, error) {
	place := Place{Server: r.Place.Server, TeamID: cmp.Or(r.Place.TeamID, object.ID)}
	others, err := r.others(ctx, client.MatchingFields{byObject: objectKey(place, object.ID)})
	var holders []client.Object
	for _, other := range others {
		if remote.SameTime(Time(Of(other).CreatedAt), object.CreatedAt) {
			holders = append(holders, other)
		}
	}
	return holders, err
}

// others lists the resources of the same kind as r.Resource, excluding r.Resource itself.
func (r *Recorder) others(ctx context.Context, options ...client.ListOption) ([]Resource, error) {
	all, err := List(ctx, r.Cache, r.Resource, options...)
	return slices.DeleteFunc(all, func(other Resource) bool { return other.GetUID() == r.Resource.GetUID() }), err
}

// Time converts a timestamp from a status to a time.Time. It returns the zero time for nil.
func Time(t *metav1.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return t.Time
}

// MetaTime converts a time to a status timestamp, truncated to whole seconds. It returns nil for the zero time.
func MetaTime(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return &metav1.Time{Time: t.Truncate(time.Second)}
}

// Created dereferences the creation time in a response from the server. It returns the zero time if the response
// omitted the creation time.
func Created(t *time.Time) time.Time { return ptr.Deref(t, time.Time{}) }
