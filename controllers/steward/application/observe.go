package application

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/adoption"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/backup"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cache"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/isolation"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/migration"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/queue"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// part describes how to observe one aspect of an Application, such as its database, and which condition reports the
// result.
type part struct {
	condition string
	// stoppable is true if a suspended Application becomes Ready only after the pods of this part have terminated.
	stoppable bool
	// observe checks the health of the part. It is not called if one of the part's children has an error, unless that
	// error is a harmless wait (see isExpectedWait). It returns the message for a True condition, or an error that
	// describes the problem. If the Application does not use the part, it returns an empty message and no error.
	observe func() (string, error)
}

// parts lists the parts to observe. The first problem in this order becomes the reason of the Ready condition, so
// likely causes, such as the database, come before the parts that depend on them.
func parts(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	choice *rollout.Choice, facts *Facts, rep *report.Report,
) []part {
	return []part{
		{condition: v1alpha1.ConditionDatabaseReady,
			observe: func() (string, error) { return database.Status(ctx, reader, app, snap, &facts.Database, rep) }},
		{condition: v1alpha1.ConditionQueueReady,
			observe: func() (string, error) { return queue.Status(ctx, reader, app, snap, rep) }},
		{condition: v1alpha1.ConditionCacheReady, stoppable: true,
			observe: func() (string, error) { return cache.Status(ctx, reader, app, snap, choice, rep) }},
		{condition: v1alpha1.ConditionMigrationReady, stoppable: true,
			observe: func() (string, error) { return migration.Status(ctx, reader, app, snap, choice, rep) }},
		{condition: v1alpha1.ConditionWorkloadReady, stoppable: true,
			observe: func() (string, error) { return process.WorkloadStatus(ctx, reader, app, snap, choice, rep) }},
		{condition: v1alpha1.ConditionVolumeReady,
			observe: func() (string, error) { return volume.Status(app, snap, rep) }},
		{condition: v1alpha1.ConditionWorkersReady, stoppable: true,
			observe: func() (string, error) { return process.WorkersStatus(ctx, reader, app, snap, choice, rep) }},
		{condition: v1alpha1.ConditionJobsReady, stoppable: true,
			observe: func() (string, error) { return process.JobsStatus(app, snap, rep) }},
		{condition: v1alpha1.ConditionRouteReady,
			observe: func() (string, error) { return route.Status(app, snap, choice, &facts.Route, rep) }},
		{condition: v1alpha1.ConditionNetworkReady,
			observe: func() (string, error) { return isolation.Status(app, snap, rep) }},
		{condition: v1alpha1.ConditionOnCallReady,
			observe: func() (string, error) { return monitoring.OnCallStatus(app, snap, rep) }},
		{condition: v1alpha1.ConditionBackupReady,
			observe: func() (string, error) { return backup.DatabaseStatus(app, snap, &facts.Backup) }},
		{condition: v1alpha1.ConditionVolumeBackupReady,
			observe: func() (string, error) { return backup.VolumeStatus(app, snap) }},
		{condition: v1alpha1.ConditionKeyBackupReady,
			observe: func() (string, error) { return backup.KeysStatus(app, snap, &facts.Keys) }},
		{condition: v1alpha1.ConditionRestoreVerified,
			observe: func() (string, error) { return drill.Status(&facts.Drill) }},
		{condition: v1alpha1.ConditionMonitoringReady,
			observe: func() (string, error) { return monitoring.Status(app, rep) }},
	}
}

// observe is the last phase of a reconcile. It returns the conditions of all parts, and sets the remaining status
// fields. The errs argument contains the errors of this reconcile that do not belong to a rendered child.
func observe(
	ctx context.Context, reader *live.Reader, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot,
	facts *Facts, done child.Results, errs error,
) status.Findings {
	choice := facts.choice.AfterWrites(app, snap)
	rep := &report.Report{Results: done, Warnings: done.Warnings()}
	found := status.Findings{}
	if rep.IsSuspended(app) {
		w.Stopped(v1alpha1.ReasonSuspended, report.SuspendedMessage(app))
	}
	database.Announce(w, app, snap)
	migration.Announce(w, app, snap, choice)
	backup.RequeueForKeyAlert(w, app, snap, &facts.Keys)
	for _, p := range parts(ctx, reader, app, snap, choice, facts, rep) {
		message, err := p.state(app, snap, rep)
		var problem *status.Error
		switch {
		case errors.As(err, &problem) && !countsForReady(app, p, problem):
			found.SetCondition(status.False(p.condition, problem.Reason, problem.Message))
			w.AtFirst(p.condition, problem.Starting)
			w.RequeueAfter(cmp.Or(problem.After, 2*w.Resync))
			if problem.Reason == v1alpha1.ReasonIdle {
				w.Stopped(problem.Reason, problem.Message)
			}
		case err != nil:
			found.Add(status.On(err, p.condition))
		case message != "", len(rep.Warnings[p.condition]) > 0:
			found.SetCondition(status.True(p.condition, v1alpha1.ReasonReady, message))
		case errs == nil && meta.FindStatusCondition(app.Status.Conditions, p.condition) != nil:
			// The part is no longer used, so remove its condition. This is skipped after an error, because the part's
			// data may still exist. It is also skipped if the condition is absent, because RemoveStatusCondition always
			// copies all conditions.
			meta.RemoveStatusCondition(&app.Status.Conditions, p.condition)
		}
	}
	warn(w, rep.Warnings)
	process.RequeueForAutoscalers(w, app, snap)
	// Claims that the operator did not create are not watched.
	if len(snap.UnusableClaims) > 0 {
		w.RequeueAfter(status.PollInterval)
	}
	if rep.Degraded != nil {
		w.Degraded(rep.Degraded.Reason, rep.Degraded.Message)
		w.AtFirst(v1alpha1.ConditionDegraded, rep.Degraded.Starting)
		w.RequeueAfter(status.PollInterval)
	}
	found.Add(choice.RollbackProblem(app))
	found.Add(errs)
	backup.UpdateRequestStatus(w, app, snap, &facts.Database, &facts.Backup, rep)
	summarize(app, snap, choice, &facts.Route, rep, found.Err)
	if status.HasReason(found.Err, v1alpha1.ReasonRolloutFailed, v1alpha1.ReasonRolledBack, v1alpha1.ReasonRollbackRefused) {
		// Advance observedGeneration, so that tools that wait for this generation report the failure immediately.
		w.Applied()
	}
	return found
}

// warn passes the warnings of each condition to the status writer, in a stable order.
func warn(w *status.Writer, warnings map[string][]warning.Warning) {
	for _, condition := range slices.Sorted(maps.Keys(warnings)) {
		w.Warn(condition, v1alpha1.EventSpecWarning, warnings[condition]...)
	}
}

// state returns the first error among the part's children that is not a harmless wait (see isExpectedWait). If there is
// none, it returns the result of the part's observe function.
func (p part) state(app *v1alpha1.Application, snap *live.Snapshot, rep *report.Report) (string, error) {
	for i := range rep.Results {
		res := &rep.Results[i]
		if res.Condition != p.condition || res.Err == nil || adoption.AwaitsNewPods(app, snap, res) {
			continue
		}
		if err := problemOfPart(res.Err, p); !isExpectedWait(app, rep, err) {
			return "", err
		}
	}
	return p.observe()
}

// isExpectedWait reports whether the error of a child is a harmless wait that should not appear in its condition. That
// is the case while a restic Job is being replaced, and while the process that the child belongs to is stopped.
func isExpectedWait(app *v1alpha1.Application, rep *report.Report, err error) bool {
	problem, known := errors.AsType[*status.Error](err)
	if known && (problem.Condition == v1alpha1.ConditionVolumeBackupReady || problem.Condition == v1alpha1.ConditionKeyBackupReady) {
		return problem.Reason == v1alpha1.ReasonProgressing
	}
	if known && problem.Reason == v1alpha1.ReasonProgressing && !app.Spec.Suspended {
		// The Application is not suspended, so report work in progress. A database cutover, for example, continues even
		// if no pods run.
		return false
	}
	processes := []string{v1alpha1.ConditionWorkloadReady, v1alpha1.ConditionWorkersReady, v1alpha1.ConditionJobsReady}
	return known && rep.IsSuspended(app) && problem.Unwrap() == nil && !problem.Stalled &&
		slices.Contains(processes, problem.Condition)
}

// problemOfPart converts the error of a child into a status.Error on the part's condition. A transient error is
// returned unchanged, so that it is retried with backoff, unless the condition is only advisory.
func problemOfPart(err error, p part) error {
	isAdvisory := v1alpha1.IsAdvisory(p.condition)
	var problem *status.Error
	if !errors.As(status.On(status.Rejected(err, p.condition, "an object of the application"), p.condition), &problem) {
		if !isAdvisory {
			return err
		}
		problem = status.Waiting(p.condition, v1alpha1.ReasonApplyFailed, "%s", status.Shorten(err.Error())).Because(err)
	}
	problem.Stalled = problem.Stalled || apierrors.IsInvalid(err)
	isRejected := isAdvisory && problem.Unwrap() != nil
	lacksKind := !isAdvisory && problem.Reason == v1alpha1.ReasonDependencyNotInstalled
	if isRejected || lacksKind {
		problem.After = status.PollInterval
	}
	return problem
}

// countsForReady reports whether a problem prevents the Application from being Ready. For a suspended Application, only
// three kinds of problem count: pods that have not terminated yet, failed requests, and problems that a user must fix.
func countsForReady(app *v1alpha1.Application, p part, problem *status.Error) bool {
	switch {
	case !v1alpha1.CountsForReady(p.condition, problem.Reason):
		return false
	case app.Spec.Suspended:
		return problem.Stalled || problem.Unwrap() != nil || p.stoppable
	}
	return true
}

// summarize sets the status fields other than the conditions, such as the phase, the URL and the list of children.
func summarize(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, routeFacts *route.Facts, rep *report.Report, errs error,
) {
	out := &app.Status
	out.Effective = spec.Effective(app)
	out.Effective.BackupSchedule = snap.BackupSchedule(app)
	out.Children = nil
	out.Revision = choice.Status(app, snap, snap.OwnedDeployment(app.Name))
	out.URL = route.URL(app, snap, routeFacts)
	out.Database = database.Summary(app, snap)
	out.Protected = guard.ProtectedData(app, snap)
	out.Volume = backup.VolumeSummary(app, snap)
	if database := spec.Database(app); database.Managed && snap.Database != nil {
		out.Effective.DataDeletionPolicy = database.Policy(snap.Database.Annotations)
	}
	for _, res := range rep.Results {
		if res.Ours && res.Lifecycle != child.Once && !res.Obsolete {
			out.Children = append(out.Children, res.String())
		}
	}
	out.Phase = phaseOf(app, rep, errs)
}

func phaseOf(app *v1alpha1.Application, rep *report.Report, errs error) string {
	switch {
	case status.IsStalled(errs):
		return "Failed"
	case rep.IsSuspended(app):
		return "Suspended"
	case errs == nil && rep.Degraded != nil:
		return "Degraded"
	case errs == nil:
		return "Ready"
	case rep.Down:
		return "Down"
	}
	return "Provisioning"
}
