package migration

import (
	"cmp"
	"context"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// End cleans up the migration of an Application that is being deleted. It returns an error as long as the migration is
// running, and deletes the Job afterwards. Garbage collection would not delete the Job if the database is retained,
// because the database is its second owner.
func End(ctx context.Context, reader *live.Reader, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) error {
	// Load the Job first, because readAttempt takes it from the snapshot.
	loadErr := reader.Load(ctx, app, snap, spec.MigrationJob(app), reader.API)
	readErr := readAttempt(ctx, reader, app, snap)
	if err := cmp.Or(loadErr, readErr); err != nil {
		return err
	}
	switch attempt := snap.Migration; {
	case attempt.Running():
		return runningProblem(app, snap)
	case attempt.Job != nil:
		return apply.Delete(ctx, w.Client, attempt.Job, apply.Background)
	}
	return nil
}
