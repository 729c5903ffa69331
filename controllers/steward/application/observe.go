package application

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// part is a group of children with a condition.
type part struct {
	condition string
	role      role
	// observe is called when all its children are as rendered. It returns the message of a True
	// condition, or the problem, or neither if the Application does not have the part.
	observe func(*observer, context.Context) (string, error)
}

// parts are in the order in which they become the reason of Ready: causes first.
var parts = []part{
	{v1alpha1.ConditionDatabaseReady, required, (*observer).database},
	{v1alpha1.ConditionQueueReady, required, (*observer).queue},
	{v1alpha1.ConditionCacheReady, stoppable, (*observer).cache},
	{v1alpha1.ConditionMigrationReady, stoppable, (*observer).migration},
	{v1alpha1.ConditionWorkloadReady, stoppable, (*observer).workload},
	{v1alpha1.ConditionVolumeReady, required, (*observer).volume},
	{v1alpha1.ConditionWorkersReady, stoppable, (*observer).workers},
	{v1alpha1.ConditionJobsReady, stoppable, (*observer).jobs},
	{v1alpha1.ConditionRouteReady, required, (*observer).route},
	{v1alpha1.ConditionNetworkReady, required, (*observer).network},
	{v1alpha1.ConditionOnCallReady, required, (*observer).onCall},
	{v1alpha1.ConditionBackupReady, advisory, (*observer).backup},
	{v1alpha1.ConditionVolumeBackupReady, advisory, (*observer).volumeBackup},
	{v1alpha1.ConditionRestoreVerified, advisory, (*observer).restoreVerified},
	{v1alpha1.ConditionMonitoringReady, advisory, (*observer).monitoring},
}

// role says when a part counts for Ready.
type role int

const (
	// required parts count unless the Application is suspended.
	required role = iota
	// stoppable parts always count: a suspension waits for their pods to end.
	stoppable
	// advisory parts never count.
	advisory
)

// observer finds out how the parts are. It writes nothing.
type observer struct {
	*state
	choice       render.Choice
	results      results
	cached, live client.Reader
	// unlabeled has the pods of highly available caches.
	unlabeled client.Reader
	watches   *watches
	// degraded is why a part serves with fewer pods than it should have, or nil.
	degraded *status.Error
	// down is true if a part that has served does not.
	down bool
	// news are the warnings that the status does not have yet.
	news []string
}

// observe returns the conditions of all parts, and sets the other fields of the status. errs are
// problems that belong to no rendered child.
func (r *Reconciler) observe(ctx context.Context, w *status.Writer, s *state, done results, errs error) status.Findings {
	o := &observer{state: s, choice: render.Choose(s.app, s.inputs), results: done, cached: r.Client, live: r.Live, unlabeled: r.Unlabeled}
	o.watches = r.watches
	found := status.Findings{}
	if o.suspended() {
		w.Stopped(v1alpha1.ReasonSuspended, suspendedMessage)
	}
	o.announceMigration(w)
	for _, p := range parts {
		message, err := o.check(ctx, p)
		var problem *status.Error
		switch {
		case errors.As(err, &problem) && !o.countsForReady(p, problem):
			found.SetCondition(status.False(p.condition, problem.Reason, problem.Message))
			w.RequeueAfter(cmp.Or(problem.After, 2*w.Resync))
			if problem.Reason == v1alpha1.ReasonIdle {
				w.Stopped(problem.Reason, problem.Message)
			}
		case err != nil:
			found.Add(status.On(err, p.condition))
		case message != "":
			found.SetCondition(status.True(p.condition, v1alpha1.ReasonReady, message))
		case errs == nil: // else its data may still be there
			meta.RemoveStatusCondition(&s.app.Status.Conditions, p.condition)
		}
	}
	for _, warning := range o.news {
		w.Warning(v1alpha1.EventSpecWarning, "%s", warning)
	}
	if o.degraded != nil {
		w.Degraded(o.degraded.Reason, o.degraded.Message)
		w.RequeueAfter(pollInterval)
	}
	found.Add(o.rollback())
	found.Add(errs)
	o.answerBackupRequest(w)
	o.summarize(found.Err)
	if status.HasReason(found.Err, v1alpha1.ReasonRolloutFailed, v1alpha1.ReasonRolledBack, v1alpha1.ReasonRollbackRefused) {
		w.Applied() // tools that wait for this generation then fail at once
	}
	return found
}

// rollback returns the problem that an earlier revision is asked for, or nil. It does not matter while nothing runs.
func (o *observer) rollback() error {
	if o.choice.RollbackTo == 0 || o.app.Spec.Suspended {
		return nil
	}
	return status.RetryAfter(status.On(o.choice.Held, v1alpha1.ConditionReady), rollbackInterval)
}

// rollbackInterval is the time between two reconciles during a rollback. Secrets that only the earlier revision reads are not watched.
const rollbackInterval = 45 * time.Second

const suspendedMessage = "there are no pods, because spec.suspended is true or spec.workload.replicas is 0"

// suspended reports whether the spec stops all processes.
func (o *observer) suspended() bool {
	hasNoPods := o.wantsStopped(render.Deployment.Named(o.app.Name)) && len(o.app.Spec.GetWorkers())+len(o.app.Spec.GetJobs()) == 0
	return o.app.Spec.Suspended || hasNoPods && !render.RestoresVolume(o.app, o.inputs)
}

func isRequestedStop(problem *status.Error) bool {
	return problem.Reason == v1alpha1.ReasonSuspended || problem.Reason == v1alpha1.ReasonIdle
}

// check returns the first problem of the children of a part, or else what is observed, with all warnings.
func (o *observer) check(ctx context.Context, p part) (string, error) {
	var warnings []string
	for _, res := range o.results {
		if res.Condition != p.condition {
			continue
		}
		if res.err != nil {
			if err := explain(res.err, p); !o.excuses(err) {
				return "", err
			}
		}
		warnings = append(warnings, res.Warnings...)
	}
	message, err := p.observe(o, ctx)
	return strings.Join(append([]string{message}, warnings...), status.WarningSeparator), err
}

// excuses reports whether a child only waits, while the process that it belongs to is stopped, or a failed backup is replaced.
func (o *observer) excuses(err error) bool {
	problem, known := errors.AsType[*status.Error](err)
	if known && problem.Condition == v1alpha1.ConditionVolumeBackupReady {
		return problem.Reason == v1alpha1.ReasonProgressing
	}
	return known && o.suspended() && problem.Unwrap() == nil && !problem.Stalled &&
		slices.Contains([]string{v1alpha1.ConditionWorkloadReady, v1alpha1.ConditionWorkersReady, v1alpha1.ConditionJobsReady}, problem.Condition)
}

// explain turns the error of a child into a problem of its part, unless a retry may end it.
func explain(err error, p part) error {
	var problem *status.Error
	if !errors.As(status.On(status.Refused(err, p.condition, "an object of the application"), p.condition), &problem) {
		if p.role != advisory {
			return err
		}
		problem = status.Waiting(p.condition, v1alpha1.ReasonApplyFailed, "%s", status.Shorten(err.Error())).Because(err)
	}
	problem.Stalled = problem.Stalled || apierrors.IsInvalid(err)
	if p.role == advisory && problem.Unwrap() != nil || p.role != advisory && problem.Reason == v1alpha1.ReasonDependencyNotInstalled {
		problem.After = pollInterval
	}
	return problem
}

// countsForReady reports whether a problem keeps the Application from being Ready. A suspended one
// waits only for its pods to end, for its own writes, and for people.
func (o *observer) countsForReady(p part, problem *status.Error) bool {
	switch {
	case p.role == advisory, isRequestedStop(problem), cannotPage(problem):
		return false
	case problem.Reason == v1alpha1.ReasonJobFailed, problem.Reason == v1alpha1.ReasonJobNotStarted:
		return false
	case o.app.Spec.Suspended:
		return problem.Stalled || problem.Unwrap() != nil || p.role == stoppable
	}
	return true
}

// summarize sets the fields of the status that are no conditions.
func (o *observer) summarize(errs error) {
	out := &o.app.Status
	out.Effective, out.Children = render.Effective(&o.app.Spec), nil
	out.Revision = render.RevisionStatus(o.app, o.inputs, o.choice, o.deployment(o.app.Name))
	out.URL = render.URL(o.app, o.inputs)
	out.Database, out.Protected = o.databaseStatus(), o.protected()
	out.Volume = render.VolumeStatus(o.app, o.inputs)
	if database := render.Database(o.app); database.Managed && o.inputs.Database != nil {
		out.Effective.DataDeletionPolicy = database.Policy(o.inputs.Database.Annotations)
	}
	for _, res := range o.results {
		if res.ours && res.Lifecycle != render.Once && !res.Obsolete {
			out.Children = append(out.Children, res.String())
		}
	}
	out.Phase = o.phase(errs)
}

func (o *observer) phase(errs error) string {
	switch {
	case status.IsStalled(errs):
		return "Failed"
	case o.suspended():
		return "Suspended"
	case errs == nil && o.degraded != nil:
		return "Degraded"
	case errs == nil:
		return "Ready"
	case o.down:
		return "Down"
	}
	return "Provisioning"
}
