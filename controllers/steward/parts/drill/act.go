package drill

import (
	"context"
	"errors"

	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// driller reads, creates and deletes the objects of an Application's restore drills during one reconcile.
type driller struct {
	reader *live.Reader
	app    *v1alpha1.Application
	Facts
	// found contains the objects that were read into Facts, so that they can be deleted later.
	found map[kinds.Ref]client.Object
}

// Advance performs the next step of the Application's restore drills and updates status.drill. It does not return
// errors, because they must not affect the rest of the Application. Instead it logs them and requeues the Application.
func Advance(
	ctx context.Context, reader *live.Reader, w *status.Writer, batch *apply.Batch, app *v1alpha1.Application, snap *live.Snapshot,
) Decision {
	if !concernsDrills(ctx, reader, app, snap) {
		return Decision{}
	}
	d := &driller{reader: reader, app: app, found: map[kinds.Ref]client.Object{}}
	d.Facts = Facts{Source: sourceOf(app, snap), Now: snap.Now, Retry: snap.Retry}
	decision, err := d.step(ctx, w, batch, snap)
	switch {
	case child.IsStale(err):
		w.RequeueAfter(0)
	case status.IsNamespaceTerminating(err):
		// Nothing can be created in a namespace that is being deleted, so do not retry.
	case err != nil:
		logf.FromContext(ctx).Error(err, "take the next step of a restore drill")
		w.RequeueAfter(status.PollInterval)
	case decision.Busy:
		w.RequeueAfter(status.PollInterval)
	}

	if err != nil && decision.Status == nil {
		// Leave status.drill in place, so that the next reconcile still looks for objects to delete.
		return decision
	}
	app.Status.Drill = decision.Status
	if drills := decision.Status; drills != nil && drills.Due != nil && drills.Due.After(d.Now) {
		w.RequeueAfter(drills.Due.Sub(d.Now))
	}
	return decision
}

// step reads the drill's objects, decides what to do next, and deletes or creates objects accordingly. The returned
// Decision is valid even if the error is not nil.
func (d *driller) step(ctx context.Context, w *status.Writer, batch *apply.Batch, snap *live.Snapshot) (Decision, error) {
	if err := d.read(ctx); err != nil {
		return unchanged(d.app, d.Facts), err
	}
	decision := decide(d.app, d.Facts)
	if len(decision.Delete) == 0 && decision.Create == nil {
		return decision, nil
	}
	// Make sure that the cached Application is current before writing. Acting on an outdated status could recreate the
	// objects of a finished drill, or delete those of the next one.
	if err := w.CheckFresh(ctx); err != nil {
		return decision, err
	}
	for _, ref := range decision.Delete {
		if err := apply.Delete(ctx, w.Client, d.found[ref], apply.Background); err != nil {
			return decision, err
		}
	}
	if decision.Create == nil {
		return decision, nil
	}
	ref := *decision.Create
	limitRanges, err := d.reader.LimitRanges(ctx, d.app)
	if err != nil {
		return decision, err
	}
	_, err = batch.ApplyExact(ctx, render(d.app, snap, ref, runName(decision.Status.Running), limitRanges), nil)
	if err == nil || child.IsStale(err) {
		return decision, err
	}
	rejection, isRejection := errors.AsType[*status.Error](status.Rejected(err, "", ref.String()))
	// Handle every other failure to create the object, such as an unreachable admission webhook, like a rejection.
	if !isRejection {
		rejection = status.Waiting("", v1alpha1.ReasonApplyFailed, "%s cannot be created: %s", ref, status.Shorten(err.Error()))
	}
	return afterRejection(d.app, d.Facts, rejection), nil
}
