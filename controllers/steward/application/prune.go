package application

import (
	"context"
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// prune deletes the children that were not rendered, and those that would act on an object of others.
func (r *Reconciler) prune(ctx context.Context, w *status.Writer, s *state, done results) (errs error) {
	for _, kind := range render.Kinds {
		if !r.watches.has(kind) || holdsData(kind) {
			continue
		}
		_, list := cachedAs(kind)
		keep := func(name string) bool { return s.keeps(kind.Named(name), done) }
		pruned, err := r.Applier.PruneKind(ctx, s.app, kind.Kind, list, keep, client.MatchingFields{byController: string(s.app.UID)})
		for i := range pruned {
			pruned[i].Tell(w)
		}
		errs = errors.Join(errs, err)
	}
	return errors.Join(errs, r.stopRuns(ctx, s, done))
}

// keeps reports whether an existing child stays.
func (s *state) keeps(ref render.Ref, done results) bool {
	if res := done.find(ref); res != nil {
		return !res.conflict || !isDisposable(res.Child)
	}
	return s.stillNeeds(ref, done)
}

// stillNeeds reports whether a child that is not rendered any more is in use.
func (s *state) stillNeeds(ref render.Ref, done results) bool {
	if ref.Name == render.Cache(s.app).Name {
		return !s.app.Spec.Suspended && render.Held(s.app, s.inputs)
	}
	if ref == render.ImageCheck(s.app) {
		return false
	}
	switch database, migration := render.Database(s.app), s.inputs.Migration; ref.Kind {
	case render.ConfigMap: // old pods cannot start without their files
		return migration.Running() || slices.ContainsFunc(done, s.mayHaveOldPods)
	case render.Job: // the last successful one stays for its log; one that was not read is new
		return migration.Job == nil || migration.Running() || migration.Is(s.inputs.LastMigration())
	case render.ScheduledBackup: // it goes with the database
		return !database.Managed && s.own(database.Ref) != nil
	}
	return false
}

// mayHaveOldPods reports whether a process may have or start pods with an earlier template.
func (s *state) mayHaveOldPods(res result) bool {
	switch o := s.own(res.Ref).(type) {
	case *appsv1.Deployment:
		return res.err != nil || !pods.RolledOut(o)
	case *batchv1.CronJob:
		return res.err != nil || len(o.Status.Active) > 0
	}
	return res.Ref == render.Migration(s.app) // while the migration is rendered, the others are held
}
