package remote

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Delete deletes the objects on terdut-server that belong to a custom resource that is being deleted. It leaves an
// object on the server in these cases:
//
//   - The status of another custom resource also refers to the object.
//   - The object was adopted, but the spec was never applied to it.
//   - [Desired.Keep] is set. An object that was replaced by a key rotation is still deleted, and so is an unrecorded
//     object that still has its provisional name.
func Delete(ctx context.Context, w *status.Writer, self client.Object, k Kind) error {
	r := &reconciler{Kind: k, w: w, self: self}
	if err := r.look(ctx, true); err != nil {
		return err
	}
	for _, o := range []*Object{r.unfinished, r.retiring, r.current} {
		if o == nil {
			continue
		}
		isLeftover := o != r.current && (o == r.retiring || o.Name == r.desired.Provisional)
		if r.desired.Keep && !isLeftover {
			continue
		}
		holders, err := r.Holders(ctx, *o)
		if err != nil {
			return err
		}
		if len(holders) > 0 {
			continue
		}
		if o == r.current && r.isAdoptionIncomplete() {
			w.Warning("Orphaned", "%s %q (ID %d) was not deleted from the server, because this resource's spec was "+
				"never applied to it",
				r.desired.Noun, o.Name, o.ID)
			continue
		}
		if err := r.Kind.Delete(ctx, *o); err != nil {
			return err
		}
		w.Event("Deleted", "deleted %s %q (ID %d)", r.desired.Noun, o.Name, o.ID)
	}
	return nil
}

// isAdoptionIncomplete reports whether the custom resource seems to have adopted an existing object on terdut-server
// without ever bringing it to the desired state. Deleting the resource at that point only cancels the adoption, so the
// object must stay on the server.
func (r *reconciler) isAdoptionIncomplete() bool {
	mayBeOlder := r.current.Name != r.desired.Provisional && r.current.CreatedAt.Before(r.self.GetCreationTimestamp().Time)
	return mayBeOlder && len(r.current.Differs) > 0 && !r.w.WasEverApplied()
}

// DeleteRecorded deletes the object on terdut-server that the given Record identifies. It is used to clean up after a
// resource has moved to another team. It leaves the object alone if the status of another custom resource refers to it.
//
// An interrupted creation can leave an unrecorded object with the provisional name in that team. DeleteRecorded deletes
// such objects too.
func DeleteRecorded(ctx context.Context, w *status.Writer, k Kind, record Record) error {
	objects, err := k.List(ctx, true)
	if err != nil {
		return err
	}
	desired, current := k.Desired(), k.Load().Current
	// The record of a rotated object has no name. Its successor may have the provisional name and a later deadline.
	mayDeleteUnfinished := desired.Provisional != "" && record.Name != ""
	for _, o := range objects {
		isUnfinished := mayDeleteUnfinished && o.Name == desired.Provisional && !current.is(&o, desired.Name)
		if !isUnfinished && !record.is(&o, record.Name) {
			continue
		}
		if err = deleteFromPreviousTeam(ctx, w, k, o); err != nil {
			return err
		}
	}
	return nil
}

func deleteFromPreviousTeam(ctx context.Context, w *status.Writer, k Kind, o Object) error {
	if holders, err := k.Holders(ctx, o); err != nil || len(holders) > 0 {
		return err
	}
	if err := k.Delete(ctx, o); err != nil {
		return err
	}
	w.Event("Deleted", "deleted %s %q (ID %d) of the previous team", k.Desired().Noun, o.Name, o.ID)
	return nil
}
