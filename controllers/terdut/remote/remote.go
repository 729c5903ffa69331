// Package remote synchronizes an object on terdut-server, such as a team, a dead man's switch or an integration, with
// the custom resource that describes it. The server's REST API has no labels or owner references, so an object can only
// be identified by its ID, name and creation time. The resource stores these in its status, and is then said to have
// recorded the object.
//
// Start reading at [Reconcile]. It compares the objects on the server with the spec, takes one step, and repeats until
// nothing is left to do. The following rules make it safe for the operator to crash, or for a response to be lost,
// between any two steps:
//
//   - A new object is created under a provisional name that contains the UID of the resource, and is only renamed once
//     its ID is in the status. An object that was created but not recorded is called unfinished, and is found again by
//     that name.
//   - Both the recorded ID and the recorded creation time must match, because a server that was restored from a backup
//     reuses IDs.
//   - If two resources have recorded the same object, it belongs to the older resource.
//   - If the server loses an object, its name stays reserved for the resource that recorded it.
//
// Some kinds cannot be renamed, so their objects are created under the final name. For these kinds, an unrecorded
// object counts as unfinished if it matches the spec in every field.
package remote

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

const (
	// synced is the type of the condition in which this package reports all of its errors.
	synced       = "Synced"
	invalid      = "Invalid"
	nameConflict = "NameConflict"

	// maxSteps limits the number of steps in one reconcile, in case the object on the server never reaches the desired
	// state.
	maxSteps = 12
)

// Reconcile brings the object on terdut-server to the state that the custom resource describes. It sends no requests if
// the cached list of the server's objects shows that there is nothing to do.
func Reconcile(ctx context.Context, w *status.Writer, self client.Object, k Kind) error {
	r := &reconciler{Kind: k, w: w, self: self}
	if err := r.look(ctx, w.Forced()); err != nil {
		return err
	}
	if r.next() == nil {
		return r.result(ctx)
	}
	if r.current == nil || r.current.KeyLost || r.outdated() {
		w.OutOfSync()
	}
	// The checks so far used cached data, so read the custom resource and the server's objects again before making
	// changes. A resource without the finalizer does not need to be read, because the patch that adds the finalizer
	// before the first step fails if the resource is stale.
	if w.HasFinalizer() {
		if err := w.RefreshSameSpec(ctx); err != nil {
			return err
		}
	}
	if err := r.look(ctx, true); err != nil {
		return err
	}
	return r.converge(ctx)
}

// errUnsettled is the cause of the error that is returned when a reconcile reaches maxSteps. Giving that error a cause
// ensures that it is retried with backoff.
var errUnsettled = errors.New("the object on the server still differs from its desired state after several updates")

// converge runs one step at a time until there is nothing left to do on terdut-server. It returns an error if that
// takes maxSteps steps or more.
func (r *reconciler) converge(ctx context.Context) error {
	for range maxSteps {
		step := r.next()
		if step == nil {
			return r.result(ctx)
		}
		if err := r.addFinalizer(ctx); err != nil {
			return err
		}
		if err := step(ctx); err != nil {
			return err
		}
		if err := r.find(ctx); err != nil {
			return err
		}
	}
	return status.Unknown(synced, "UnexpectedAnswer",
		"%s %q still differs from the spec although the server accepted %d changes. "+status.CheckServer,
		r.desired.Noun, r.desired.Name, maxSteps).Because(errUnsettled)
}

// addFinalizer adds the finalizer if it is missing. It returns status.ErrStale if the patch fails because the custom
// resource was changed or deleted.
func (r *reconciler) addFinalizer(ctx context.Context) error {
	err := r.w.AddFinalizer(ctx)
	if apierrors.IsConflict(err) || apierrors.IsNotFound(err) {
		return status.ErrStale
	}
	return err
}

// reconciler holds the state of one reconcile. Its *Object fields point to elements of the objects slice, and are nil
// if terdut-server has no such object.
type reconciler struct {
	Kind
	w       *status.Writer
	self    client.Object
	desired Desired
	state   State
	objects []Object

	// current is the object that the custom resource's status refers to.
	current *Object
	// unfinished is an object that was created for the custom resource, but is not recorded in its status.
	unfinished *Object
	retiring   *Object
	// sameName is an object, other than the recorded one, that has the desired name. holder is the other custom
	// resource whose status refers to that object. If holder is set but sameName is nil, the name is reserved for
	// holder, which is about to recreate its object.
	sameName *Object
	holder   client.Object
	// named is true if the last create or update in this reconcile requested the desired name from terdut-server.
	named bool
}

// look lists the objects on terdut-server and identifies those that belong to the custom resource or have its desired
// name. If the fresh parameter is false, the list may come from a cache.
func (r *reconciler) look(ctx context.Context, fresh bool) (err error) {
	if r.objects, err = r.List(ctx, fresh); err != nil {
		return err
	}
	return r.find(ctx)
}

// find goes through the listed objects and sets the current, unfinished, retiring, sameName and holder fields of the
// reconciler.
func (r *reconciler) find(ctx context.Context) error {
	r.desired, r.state = r.Desired(), r.Load()
	r.current, r.unfinished, r.retiring, r.sameName, r.holder = nil, nil, nil, nil, nil
	for i := range r.objects {
		o := &r.objects[i]
		if !r.concerns(o) {
			continue
		}
		holder, err := r.olderHolder(ctx, o)
		if err != nil {
			return err
		}
		switch {
		case r.state.Retiring.is(o, r.desired.Name):
			r.retiring = o
			if o.Name == r.desired.Name {
				r.sameName = o
			}
		case r.state.Current.is(o, r.desired.Name) && holder == nil:
			r.current = o
		case holder == nil && r.madeForUs(o):
			r.unfinished = o
		case o.Name == r.desired.Name:
			r.sameName, r.holder = o, holder
		}
	}
	return r.findClaimant(ctx)
}

// findClaimant sets r.holder if no object on terdut-server has the desired name, but the name is reserved for another
// custom resource.
func (r *reconciler) findClaimant(ctx context.Context) (err error) {
	hasName := r.current != nil && r.current.Name == r.desired.Name
	if r.sameName == nil && !hasName && !r.w.Deleting() {
		r.holder, err = r.Claimant(ctx)
	}
	return err
}

func (r *reconciler) concerns(o *Object) bool {
	return r.madeForUs(o) || o.Name == r.desired.Name ||
		r.state.Current.is(o, r.desired.Name) || r.state.Retiring.is(o, r.desired.Name)
}

// madeForUs reports whether an object on terdut-server was created for this custom resource, regardless of whether the
// status refers to it.
func (r *reconciler) madeForUs(o *Object) bool {
	return o.Ours || (r.desired.Provisional != "" && o.Name == r.desired.Provisional)
}

// olderHolder returns another custom resource whose claim to the object takes precedence, and nil if there is none. If
// this resource's status refers to the object, only an older resource with the same reference takes precedence.
// Otherwise any resource that refers to the object does.
func (r *reconciler) olderHolder(ctx context.Context, o *Object) (client.Object, error) {
	holders, err := r.Holders(ctx, *o)
	if err != nil {
		return nil, err
	}
	recorded := r.state.Current.is(o, r.desired.Name)
	for _, h := range holders {
		if !recorded || Older(h, r.self) {
			return h, nil
		}
	}
	return nil, nil
}

// renamed reports whether the current object's name on terdut-server differs from the desired name. A difference is
// ignored if the server merely normalized the desired name when it stored it, for example by trimming spaces or
// changing case.
func (r *reconciler) renamed() bool {
	actual := r.current.Name
	folded := (r.named || r.w.IsApplied()) && actual == r.state.Current.Name && SameName(actual, r.desired.Name)
	return actual != r.desired.Name && !folded
}

// taken reports whether the desired name is unavailable, because an object that does not belong to this resource has it
// or because it is reserved for another resource.
func (r *reconciler) taken() bool {
	return r.holder != nil || (r.sameName != nil && r.sameName != r.retiring)
}

// next returns the next step towards the desired state. It returns nil if the object is up to date, or if progress is
// blocked by a name conflict or by a request that the server recently rejected.
func (r *reconciler) next() func(context.Context) error {
	switch {
	case r.unfinished != nil && (r.unfinished.KeyLost || (r.current != nil && !r.current.KeyLost)):
		return r.deleteUnfinished
	case r.unfinished != nil:
		return r.recordUnfinished
	case r.current != nil:
		return r.nextForCurrent()
	case r.mayRecreateDespiteConflict():
		return r.create
	case r.taken() && r.holder != nil:
		return nil
	case r.taken():
		return r.adopt
	case r.state.Current == nil && r.w.Rejection(synced) != nil:
		return nil
	}
	return r.create
}

// nextForCurrent returns the next step for a custom resource whose recorded object exists on terdut-server. It returns
// nil if there is no step to take.
func (r *reconciler) nextForCurrent() func(context.Context) error {
	rotate := r.rotationDue()
	switch {
	case r.current.KeyLost && r.retiring != nil && r.retiring.Ours:
		return r.deleteCurrent
	case r.state.Retiring != nil && (rotate || r.expired()):
		return r.deleteRetired
	case rotate:
		return r.retire
	case r.retiring != nil && r.sameName == r.retiring:
		return r.renameRetired
	case r.outdated() && r.w.Rejection(synced) == nil:
		return r.update
	}
	return nil
}

func (r *reconciler) rotationDue() bool {
	return r.current.KeyLost || r.desired.Rotate != r.state.Rotated
}

func (r *reconciler) outdated() bool { return len(r.current.Differs) > 0 || r.canRename() }

// expired reports whether the object that was replaced in a key rotation can be cleaned up, because its grace period is
// over or it no longer exists.
func (r *reconciler) expired() bool {
	return r.retiring == nil || !r.w.Now().Before(r.state.DeleteAfter)
}

func (r *reconciler) canRename() bool { return r.renamed() && !r.taken() }

// result returns the outcome of the reconcile once there are no more steps to take. That is nil if the object is in the
// desired state, and otherwise an error that explains what blocks it.
func (r *reconciler) result(ctx context.Context) error {
	// The object exists, so the finalizer must have been removed by a user or another controller. Add it again.
	if r.current != nil && !r.w.HasFinalizer() {
		if err := r.addFinalizer(ctx); err != nil {
			return err
		}
	}
	if r.state.Retiring != nil {
		r.w.RequeueAfter(r.state.DeleteAfter.Sub(r.w.Now()))
	}
	if r.taken() && (r.current == nil || r.renamed()) && !r.mayKeepProvisionalName() {
		return r.conflict()
	}
	if r.current != nil && r.state.Current.Name != r.current.Name {
		r.state.Current.Name = r.current.Name
		r.Store(r.state)
	}
	if r.current == nil || r.outdated() {
		// A recently rejected request is blocking progress. If that rejection has expired in the meantime, return
		// ErrStale to retry.
		return cmp.Or(r.w.Rejection(synced), error(status.ErrStale))
	}
	return nil
}

// remember stores err if terdut-server rejected the request as invalid, so that the request is not sent again before
// the next resync.
func (r *reconciler) remember(err error) {
	if status.HasReason(err, invalid) {
		r.w.RememberRejection(synced, err)
	}
}

func (r *reconciler) conflict() error {
	who := "it was not created by this resource"
	if r.holder != nil && r.holder.GetNamespace() == r.self.GetNamespace() {
		who = fmt.Sprintf("it belongs to %q in this namespace", r.holder.GetName())
	} else if r.holder != nil {
		who = "it belongs to a resource in another namespace"
	}
	return status.Stalled(synced, nameConflict,
		"the server already has another %s with the name %q, and %s. Choose another name. To swap two names, give "+
			"one of the resources a temporary name first",
		r.desired.Noun, r.desired.Name, who)
}

// deleteUnfinished deletes an object that was created but never recorded in the status. It is used if the object's key
// is lost, or if the resource already has a working object.
func (r *reconciler) deleteUnfinished(ctx context.Context) error {
	return r.delete(ctx, r.unfinished)
}

// deleteCurrent deletes the current object so that a new one can be created. It is used when a key rotation failed to
// store the new key. The previous object must not be deleted instead, because its key is still in use.
func (r *reconciler) deleteCurrent(ctx context.Context) error {
	return r.delete(ctx, r.current)
}

func (r *reconciler) delete(ctx context.Context, o *Object) error {
	if err := r.Delete(ctx, *o); err != nil {
		return err
	}
	id := o.ID
	r.objects = slices.DeleteFunc(r.objects, func(o Object) bool { return o.ID == id })
	return nil
}

// recordUnfinished records in the status an object that was created for the custom resource but not recorded yet.
//
// If the status refers to a different object whose key is lost, the status predates the last key rotation. That older
// object is then marked as retiring, and is deleted after the grace period.
func (r *reconciler) recordUnfinished(ctx context.Context) error {
	if r.current != nil {
		r.state.Retiring, r.state.DeleteAfter = r.state.Current, r.w.Now().Add(r.desired.Grace)
	}
	return r.record(ctx, *r.unfinished)
}

// record saves a reference to the object in the custom resource's status, which makes it the resource's current object.
func (r *reconciler) record(ctx context.Context, o Object) error {
	r.state.Current = &Record{ID: o.ID, CreatedAt: o.CreatedAt, Name: o.Name}
	r.state.Rotated = r.desired.Rotate
	r.Store(r.state)
	return r.w.Save(ctx)
}

// adopt takes over the existing object on terdut-server that has the desired name. It returns a stalled error if
// several objects have that name, because it cannot tell which one is meant.
func (r *reconciler) adopt(ctx context.Context) error {
	isNamesake := func(o Object) bool { return o.Name == r.sameName.Name && o.ID != r.sameName.ID }
	if slices.ContainsFunc(r.objects, isNamesake) {
		return status.Stalled(synced, nameConflict,
			"the server has more than one %s with the name %q, so the operator cannot tell which one to adopt. Give "+
				"each a unique name, both on the server and in its manifest",
			r.desired.Noun, r.desired.Name)
	}
	if err := r.Adopt(ctx, *r.sameName); err != nil {
		return err
	}
	r.w.Event("Adopted", "adopted the existing %s %q (ID %d)", r.desired.Noun, r.sameName.Name, r.sameName.ID)
	r.sameName.KeyLost = false
	return r.record(ctx, *r.sameName)
}

func (r *reconciler) create(ctx context.Context) error {
	name := r.desired.Provisional
	if name == "" {
		name = r.desired.Name
	}
	// The previous object was replaced before it received its final name, so it still occupies the provisional name.
	// Rename it first.
	if r.retiring != nil && r.retiring.Name == name {
		return r.renameRetired(ctx)
	}
	o, err := r.Create(ctx, name)
	r.remember(err)
	if o.ID == 0 {
		return err
	}
	r.objects, r.named = append(r.objects, o), name == r.desired.Name
	if err == nil {
		if r.state.Current != nil && r.w.IsApplied() {
			r.w.Warning("DriftCorrected", "%s %q (ID %d) was missing on the server, so the operator created it again "+
				"(ID %d)",
				r.desired.Noun, r.desired.Name, r.state.Current.ID, o.ID)
		} else {
			r.w.Event("Created", "created %s %q (ID %d)", r.desired.Noun, r.desired.Name, o.ID)
		}
	}
	// The object exists even if Create also returned an error, so record it in either case.
	return errors.Join(err, r.record(ctx, o))
}

// deleteRetired deletes the object that was replaced in a key rotation, if it still exists, and removes it from the
// status.
func (r *reconciler) deleteRetired(ctx context.Context) error {
	if r.retiring != nil {
		if err := r.delete(ctx, r.retiring); err != nil {
			return err
		}
		r.w.Event("Revoked", "deleted the previous %s (ID %d): its key no longer works", r.desired.Noun, r.state.Retiring.ID)
	}
	r.state.Retiring, r.state.DeleteAfter = nil, time.Time{}
	r.Store(r.state)
	return r.w.Save(ctx)
}

// retire starts a key rotation by marking the current object as retiring, so that a later step creates its replacement.
// The key of the old object keeps working until the grace period is over.
func (r *reconciler) retire(ctx context.Context) error {
	until := r.w.Now().Add(r.desired.Grace)
	r.w.Event("Rotated", "replacing %s %q (ID %d) to rotate its key. The old key works until %s",
		r.desired.Noun, r.desired.Name, r.current.ID, until.UTC().Format(time.RFC3339))
	r.state.Retiring, r.state.DeleteAfter, r.state.Current = r.state.Current, until, nil
	r.Store(r.state)
	return r.w.Save(ctx)
}

// renameRetired renames the object that was replaced in a key rotation, so that the new object can take its name.
//
// It then lists the objects again, in case another operator instance has already performed the next step. This step
// does not write the status, so there is no write conflict that would reveal the other instance.
func (r *reconciler) renameRetired(ctx context.Context) error {
	if err := r.change(ctx, r.retiring, retiredName(r.retiring.ID)); err != nil {
		return err
	}
	return r.look(ctx, true)
}

func (r *reconciler) update(ctx context.Context) error {
	name, fields := r.desired.Name, r.current.Differs
	if r.canRename() {
		fields = append([]string{"name"}, fields...)
	}
	if r.taken() {
		name = r.current.Name
	}
	before := *r.current
	// The status still has the provisional name, possibly because the response to an earlier rename was lost. Record
	// the actual name now, because the update below may never succeed.
	if r.state.Current.Name == r.desired.Provisional {
		r.state.Current.Name = before.Name
		r.Store(r.state)
	}
	if err := r.change(ctx, r.current, name); err != nil {
		return err
	}
	r.named = name == r.desired.Name
	if before.Name == r.desired.Provisional {
		// Giving a new object its final name is part of creating it, so no Event is recorded.
		return nil
	}
	switch {
	case r.w.IsApplied() && !before.Respelled:
		r.w.Warning("DriftCorrected", "%s %q was changed directly on the server, so the operator restored these "+
			"fields: %s",
			r.desired.Noun, r.desired.Name, strings.Join(fields, ", "))
	case r.current.ID != before.ID:
		r.w.Event("Updated", "updated %s of %s %q by replacing the object on the server (new ID %d, previous ID %d)",
			strings.Join(fields, ", "), r.desired.Noun, r.desired.Name, r.current.ID, before.ID)
	default:
		r.w.Event("Updated", "updated %s of %s %q", strings.Join(fields, ", "), r.desired.Noun, r.desired.Name)
	}
	return nil
}

// change updates an object on terdut-server, and overwrites o with the result. If the update replaced the object with
// one that has a new ID, change saves the new ID in the status.
func (r *reconciler) change(ctx context.Context, o *Object, name string) error {
	id := o.ID
	now, err := r.Update(ctx, *o, name)
	r.remember(err)
	if now.ID == 0 {
		return err
	}
	*o = now
	if now.ID == id {
		if o == r.current || (r.state.Current != nil && r.state.Current.ID == id) {
			r.state.Current.Name = now.Name
			r.Store(r.state)
		}
		return err
	}
	return errors.Join(err, r.record(ctx, now))
}
