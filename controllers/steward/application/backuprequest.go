package application

import (
	"cmp"
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// backupRequestInterval is the time between two looks at a requested backup, for which somebody waits. Backups are not watched.
const backupRequestInterval = 5 * time.Second

// readRequestedBackup reads the Backup of a request while that has no result.
func readRequestedBackup(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, backupFacts *render.BackupFacts) error {
	if !render.BacksUpDatabase(app) {
		return nil
	}
	ref := render.RequestedBackup(app)
	return cmp.Or(reader.Load(ctx, app, snap, ref, reader.API), live.Decode(snap.Owned(ref), &backupFacts.RequestedBackup))
}

// answerBackupRequest sets status.backup. Objects are rendered from the saved one, so each change needs another reconcile.
func answerBackupRequest(w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, dbFacts *database.Facts, backupFacts *render.BackupFacts, rep *report.Report) {
	next := render.NextBackupStatus(app, snap, dbFacts, backupFacts, backupRefusals(app, rep))
	switch {
	case next == nil:
	case !equality.Semantic.DeepEqual(next, app.Status.Backup):
		w.RequeueAfter(0)
	case next.CompletionTime == nil:
		w.RequeueAfter(backupRequestInterval)
	}
	app.Status.Backup = next
}

// backupRefusals returns why the objects of backups were refused, or belong to others.
func backupRefusals(app *v1alpha1.Application, rep *report.Report) map[kinds.Ref]string {
	if app.Status.Backup == nil {
		return nil
	}
	refusals := map[kinds.Ref]string{}
	for _, ref := range []kinds.Ref{render.RequestedBackup(app), spec.VolumeBackupJob(app)} {
		res := rep.Results.Find(ref)
		if res == nil {
			continue
		}
		problem, known := errors.AsType[*status.Error](status.Refused(res.Err, "", ref.String()))
		if known && (res.Conflict || problem.Unwrap() != nil) {
			refusals[ref] = problem.Message
		}
	}
	return refusals
}
