package record

import (
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
)

// When a server is connected to an empty database, each resource replaces its lost object and overwrites its record.
// The lost object is kept in status.earlier, in case the server returns to the earlier database. Package operatorkey
// decides which database that is, and status.earlier follows its decision.

// maxObjects is the maximum length of status.former and of status.earlier.objects.
const maxObjects = 100

// Earlier returns the object that a resource used in the server's earlier database. It returns nil if there is none, or
// if the status was copied from another resource.
func Earlier(resource Resource) *v1alpha1.FormerObject {
	earlier := resource.RemoteStatus().Earlier
	if earlier == nil || len(earlier.Objects) == 0 {
		return nil
	}
	if last := &earlier.Objects[len(earlier.Objects)-1]; last.OwnerUID == resource.GetUID() {
		return last
	}
	return nil
}

// IsEarlierOutdated reports whether status.earlier refers to a database that the operator no longer remembers, usually
// because the server has returned to it. The caller must then bypass the cached lists and call [Recorder.Follow].
func (r *Recorder) IsEarlierOutdated(ctx context.Context, server *v1alpha1.TerdutServer) bool {
	if Earlier(r.Resource) == nil {
		return false
	}
	database, err := terdut.EarlierDatabase(ctx, r.Cache, server)
	return err != nil || database != r.Resource.RemoteStatus().Earlier.Database
}

// Follow updates a resource's records after the server has changed its database. The listed objects must come from a
// fresh request.
//
// If the resource's object is lost, Follow remembers it in status.earlier. If the object in status.earlier is listed
// again, it becomes the current object, and the result is true.
func (r *Recorder) Follow(
	ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, k remote.Kind, listed []remote.Object,
) (returned bool, err error) {
	state := k.Load()
	isPresent := state.IsListed(listed, k.Desired().Name)
	if Earlier(r.Resource) == nil && (isPresent || len(objectsOf(r.Resource)) == 0) {
		return false, nil
	}
	// The operator may have stored the key of the new database a moment ago, so do not use the cache.
	database, err := terdut.EarlierDatabase(ctx, w.Live, server)
	if err != nil {
		return false, err
	}
	var before *v1alpha1.EarlierObjects
	if Earlier(r.Resource) != nil {
		before = r.Resource.RemoteStatus().Earlier
	}
	seen := sighting{state: state, isPresent: isPresent, hasChanged: before == nil || before.Database != database}
	if seen.mayHaveReturned() {
		if seen.regained, err = r.findEarlier(ctx, k, listed); err != nil {
			return false, err
		}
	}
	next := seen.decide(w.Now())
	if !next.forget {
		return false, nil
	}
	r.Resource.RemoteStatus().Earlier = nil
	if next.remember {
		remember(r.Resource, database)
	}
	if next.store != nil {
		k.Store(*next.store)
	}
	if seen.regained != nil {
		w.Event(v1alpha1.EventAdopted, "%s %q (ID %d) is on the server again, because the server has returned to its "+
			"earlier database", k.Desired().Noun, seen.regained.Name, seen.regained.ID)
	}
	r.discard(before)
	if before == nil && r.Resource.RemoteStatus().Earlier == nil {
		return false, nil
	}
	// Save the status now, because the caller is about to create a replacement or to use the regained object.
	return seen.regained != nil, w.Save(ctx)
}

// sighting is what [Recorder.Follow] has read about a resource's objects.
type sighting struct {
	state remote.State
	// isPresent is true if the server lists the current object.
	isPresent bool
	// hasChanged is true if status.earlier is empty, or refers to another database than the operator remembers.
	hasChanged bool
	// regained is the object from status.earlier, if the server lists it again.
	regained *remote.Object
}

// decision describes how a resource's records change. The zero value changes nothing.
type decision struct {
	// forget clears status.earlier, and remember then fills it with the records from before the change.
	forget, remember bool
	// store is the new state. It is nil if the records stay as they are.
	store *remote.State
}

// mayHaveReturned reports whether the object from status.earlier should be looked for. After a change of the database,
// it takes precedence over an object that resembles the current one.
func (s sighting) mayHaveReturned() bool { return !s.isPresent || s.hasChanged }

func (s sighting) decide(now time.Time) decision {
	if !s.hasChanged && s.regained == nil {
		return decision{}
	}
	next := decision{forget: true, remember: !s.isPresent && s.hasChanged}
	switch {
	case s.regained != nil:
		object := &remote.Record{ID: s.regained.ID, CreatedAt: s.regained.CreatedAt, Name: s.regained.Name}
		s.state.Current = object
		if s.regained.KeyLost {
			// The object's key was rotated in the meantime, so replace the object without a grace period.
			s.state = remote.State{Retiring: object, DeleteAfter: now, Rotated: s.state.Rotated}
		}
		next.store = &s.state
	// Without creation times, an object that seems to be present may be one with the same ID in the other database. Store
	// it again to record its team.
	case s.isPresent:
		next.store = &s.state
	}
	return next
}

// findEarlier returns the listed object that the resource used in the earlier database, unless another resource has
// recorded it since. Both the ID and the creation time must be known and match, because every database hands out the
// same IDs, and anyone can choose a name.
func (r *Recorder) findEarlier(ctx context.Context, k remote.Kind, listed []remote.Object) (*remote.Object, error) {
	earlier := Earlier(r.Resource)
	if earlier == nil || earlier.CreatedAt == nil || earlier.Server != r.Place.Server {
		return nil, nil
	}
	i := slices.IndexFunc(listed, func(o remote.Object) bool {
		return o.ID == earlier.ID && !o.CreatedAt.IsZero() && remote.SameTime(o.CreatedAt, earlier.CreatedAt.Time)
	})
	if i < 0 {
		return nil, nil
	}
	if holders, err := k.Holders(ctx, listed[i]); err != nil || len(holders) > 0 {
		return nil, err
	}
	return &listed[i], nil
}

// discard schedules the deletion of a member's objects from the earlier database, other than the one that it uses now.
// These are objects that were already waiting to be deleted, or that are in a team that the member has left since. An
// object without a creation time is left alone, because its ID may belong to another object.
func (r *Recorder) discard(earlier *v1alpha1.EarlierObjects) {
	if _, isTeam := r.Resource.(*v1alpha1.TerdutTeam); isTeam || earlier == nil {
		return
	}
	remoteStatus, current := r.Resource.RemoteStatus(), Of(r.Resource)
	for _, o := range earlier.Objects {
		isCurrent := current != nil && current.ID == o.ID && remote.SameTime(Time(current.CreatedAt), Time(o.CreatedAt))
		if !isCurrent && o.CreatedAt != nil && len(remoteStatus.Former) < maxObjects {
			remoteStatus.Former = append(remoteStatus.Former, o)
		}
	}
}

// RememberWithTeam copies a member's records to status.earlier if they are in a team that a TerdutTeam of the same
// namespace has left behind in the earlier database. It only changes the status in memory.
func RememberWithTeam(ctx context.Context, cache client.Reader, member Resource) error {
	teams, err := List(ctx, cache, &v1alpha1.TerdutTeam{}, client.InNamespace(member.GetNamespace()))
	for _, team := range teams {
		left := Earlier(team)
		wasInTeam := left != nil && Of(team) != nil && FormerPlace(left) == PlaceOf(member)
		if wasInTeam && Earlier(member) == nil && Of(member).CreatedAt.Before(Of(team).CreatedAt) {
			remember(member, team.Status.Earlier.Database)
		}
	}
	return err
}

// remember copies a resource's records to status.earlier. It does nothing if the operator remembers no earlier database,
// because the objects were then deleted on the server or lost in a restore.
func remember(resource Resource, database string) {
	if objects := objectsOf(resource); database != "" && len(objects) > 0 {
		resource.RemoteStatus().Earlier = &v1alpha1.EarlierObjects{
			Database: database, Objects: objects[max(0, len(objects)-maxObjects):],
		}
	}
}

// objectsOf returns all objects in a resource's status. The last one is the current object or, in the middle of a move,
// the object that the resource has just left.
func objectsOf(resource Resource) []v1alpha1.FormerObject {
	objects := slices.Clone(resource.RemoteStatus().Former)
	current := Of(resource)
	if current == nil {
		return objects
	}
	object := v1alpha1.FormerObject{Server: current.Server, TeamID: current.TeamID, OwnerUID: current.OwnerUID}
	if source, isSource := resource.(*v1alpha1.TerdutAlertSource); isSource {
		for old := source.Status.Retiring; old != nil; old = old.Earlier {
			retiring := object
			retiring.ID, retiring.CreatedAt, retiring.DeleteAfter = old.ID, old.CreatedAt, new(old.DeleteAfter)
			objects = append(objects, retiring)
		}
	}
	object.ID, object.CreatedAt, object.Name = current.ID, current.CreatedAt, current.Name
	return append(objects, object)
}
