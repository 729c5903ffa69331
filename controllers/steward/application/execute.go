package application

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
)

// execute carries out the steps. One that fails holds back only the children that need it. It returns what has become of
// the rendered children, and the problems of the others.
func (r *Reconciler) execute(
	ctx context.Context, w *status.Writer, s *state, batch *apply.Batch, steps []decide.Step,
) (done results, errs error) {
	keeper := retention.Keeper{App: s.app, Status: w}
	s.app.Status.Retained = nil
	errs = r.separateRetained(ctx, w, s)
	for i := range steps {
		var err error
		switch step := &steps[i]; step.Verb {
		case decide.Apply, decide.Wait, decide.Replace:
			res := r.apply(ctx, w, s, batch, done.admit(step.Child))
			done = append(done, res)
			if res.conflict && isDisposable(res.Child) { // it would act on an object of others
				err = r.prune(ctx, w, s, res.Ref)
			}
		case decide.Prune:
			err = r.prune(ctx, w, s, step.Ref)
		case decide.Keep:
		case decide.Drain:
			w.RequeueAfter(pollInterval)
		case decide.TakeBack:
			err = keeper.TakeBack(ctx, step.Service, s.own(step.Ref))
		case decide.Destroy:
			err = status.RetryAfter(keeper.Delete(ctx, step.Service, s.own(step.Ref)), pollInterval)
		case decide.Retain:
			if err = keeper.Retain(ctx, step.Service, s.own(step.Ref), step.Users); err == nil {
				s.app.Status.Retained = append(s.app.Status.Retained, step.String())
			}
		}
		errs = errors.Join(errs, err)
	}
	errs = errors.Join(errs, keeper.ReleaseVolume(ctx, s.own(render.Volume(s.app).Ref)))
	return done, errors.Join(errs, r.monitorRetained(ctx, s), r.stopRuns(ctx, s, done), r.endRuns(ctx, w, s))
}

// prune deletes a child if it exists and is ours.
func (r *Reconciler) prune(ctx context.Context, w *status.Writer, s *state, ref render.Ref) error {
	object := s.existing[ref]
	if object == nil {
		return nil
	}
	change, err := r.Applier.PruneOne(ctx, ref.Kind.Kind, object)
	switch {
	case ref.Kind == render.Revision && apierrors.IsForbidden(err):
		return nil
	case change != nil && ref.Kind != render.Revision:
		change.Tell(w)
	}
	return err
}
