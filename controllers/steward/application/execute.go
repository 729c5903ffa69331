package application

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// executor writes and deletes the children of one Application during one reconcile.
type executor struct {
	reader   *live.Reader
	w        *status.Writer
	batch    *apply.Batch
	outdated outdatedKinds
	app      *v1alpha1.Application
	snap     *live.Snapshot
}

func (r *Reconciler) newExecutor(w *status.Writer, batch *apply.Batch, app *v1alpha1.Application, snap *live.Snapshot) *executor {
	return &executor{reader: r.reader, w: w, batch: batch, outdated: r.outdated, app: app, snap: snap}
}

// executeSteps performs the steps in order. A failed step blocks only the children that depend on it. The function
// returns one result for each rendered child, and the errors of all other steps.
func (x *executor) executeSteps(ctx context.Context, steps []decide.Step) (done child.Results, errs error) {
	keeper := retention.Keeper{App: x.app, Status: x.w}
	done = make(child.Results, 0, len(steps))
	x.app.Status.Retained = nil
	if database := spec.Database(x.app).Ref; !decide.Destroys(steps, database) {
		errs = keeper.CancelDeletion(ctx, x.snap.Owned(database))
	}
	for i := range steps {
		var err error
		switch step := &steps[i]; step.Verb {
		case decide.Apply:
			res := x.apply(ctx, done.CheckNeeds(step.Child))
			done = append(done, res)
			// The child's name, or the name of an object that it depends on, is taken by another owner. If the child
			// belongs to the Application, delete it so that it cannot act on the other owner's object.
			if res.Conflict && child.IsDisposable(res.Child) {
				err = x.prune(ctx, res.Ref)
			}
		case decide.Prune:
			err = x.prune(ctx, step.Ref)
		case decide.Keep:
			// The child stays unchanged.
		case decide.Drain:
			x.w.RequeueAfter(status.PollInterval)
		case decide.TakeBack:
			err = keeper.TakeBack(ctx, step.Service, x.snap.Owned(step.Ref))
		case decide.Destroy:
			err = status.RetryAfter(keeper.Delete(ctx, step.Service, x.snap.Owned(step.Ref)), status.PollInterval)
		case decide.Retain:
			if err = keeper.Retain(ctx, step.Service, x.snap.Owned(step.Ref), step.Users); err == nil {
				x.app.Status.Retained = append(x.app.Status.Retained, step.String())
			}
		}
		errs = errors.Join(errs, err)
	}
	return done, errors.Join(errs, keeper.ReleaseVolume(ctx, x.snap.Owned(spec.Volume(x.app).Ref)))
}

// prune deletes a child if it exists and belongs to the Application.
func (x *executor) prune(ctx context.Context, ref kinds.Ref) error {
	object := x.snap.Children[ref]
	if object == nil {
		return nil
	}
	change, err := x.batch.Delete(ctx, ref.Kind.Kind, object)
	switch {
	case ref.Kind == kinds.Revision && apierrors.IsForbidden(err):
		return nil
	case change != nil && ref.Kind != kinds.Revision:
		change.RecordEvent(x.w)
	}
	return err
}
