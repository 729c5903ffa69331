package application

import (
	"cmp"
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// backupRequestInterval is the time between two looks at a requested backup, for which somebody waits. Backups are not watched.
const backupRequestInterval = 5 * time.Second

// readRequestedBackup reads the Backup of a request while that has no result.
func (r *Reconciler) readRequestedBackup(ctx context.Context, s *state) error {
	if !render.BacksUpDatabase(s.app) {
		return nil
	}
	ref := render.RequestedBackup(s.app)
	return cmp.Or(r.loadObject(ctx, s, ref, r.Live), decode(s.owned(ref), &s.inputs.RequestedBackup))
}

// answerBackupRequest sets status.backup. Objects are rendered from the saved one, so each change needs another reconcile.
func (o *observer) answerBackupRequest(w *status.Writer) {
	next := render.NextBackupStatus(o.app, o.inputs, o.backupRefusals())
	switch {
	case next == nil:
	case !equality.Semantic.DeepEqual(next, o.app.Status.Backup):
		w.RequeueAfter(0)
	case next.CompletionTime == nil:
		w.RequeueAfter(backupRequestInterval)
	}
	o.app.Status.Backup = next
}

// backupRefusals returns why the objects of backups were refused, or belong to others.
func (o *observer) backupRefusals() map[render.Ref]string {
	if o.app.Status.Backup == nil {
		return nil
	}
	refusals := map[render.Ref]string{}
	for _, ref := range []render.Ref{render.RequestedBackup(o.app), render.VolumeBackupJob(o.app)} {
		res := o.results.find(ref)
		if res == nil {
			continue
		}
		problem, known := errors.AsType[*status.Error](status.Refused(res.err, "", ref.String()))
		if known && (res.conflict || problem.Unwrap() != nil) {
			refusals[ref] = problem.Message
		}
	}
	return refusals
}
