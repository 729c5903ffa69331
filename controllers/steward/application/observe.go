package application

import (
	"cmp"
	"context"
	"errors"
	"strings"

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
	// advisory is true if it does not count for Ready.
	advisory bool
	// observe is called when all its children are as rendered. It returns the message of a True
	// condition, or the problem, or neither if the Application does not have the part.
	observe func(*observer, context.Context) (string, error)
}

// parts are in the order in which they become the reason of Ready: causes first.
var parts = []part{
	{v1alpha1.ConditionDatabaseReady, false, (*observer).database},
	{v1alpha1.ConditionQueueReady, false, (*observer).queue},
	{v1alpha1.ConditionCacheReady, false, (*observer).cache},
	{v1alpha1.ConditionWorkloadReady, false, (*observer).workload},
	{v1alpha1.ConditionRouteReady, false, (*observer).route},
	{v1alpha1.ConditionOnCallReady, false, (*observer).onCall},
	{v1alpha1.ConditionBackupReady, true, (*observer).backup},
	{v1alpha1.ConditionMonitoringReady, true, (*observer).monitoring},
}

// observer finds out how the parts are. It writes nothing.
type observer struct {
	*state
	results      results
	cached, live client.Reader
}

// observe returns the conditions of all parts, and sets the other fields of the status. errs are
// problems that belong to no rendered child.
func (r *Reconciler) observe(ctx context.Context, w *status.Writer, s *state, done results, errs error) status.Findings {
	o, found := &observer{state: s, results: done, cached: r.Client, live: r.Live}, status.Findings{}
	if s.suspended() {
		w.Stopped(v1alpha1.ReasonSuspended, suspendedMessage)
	}
	for _, p := range parts {
		message, err := o.check(ctx, p)
		var problem *status.Error
		switch {
		case errors.As(err, &problem) && !o.countsForReady(p, problem):
			found.Holds(status.False(p.condition, problem.Reason, problem.Message))
			w.RequeueAfter(cmp.Or(problem.After, 2*w.Resync))
			if problem.Reason == v1alpha1.ReasonIdle {
				w.Stopped(problem.Reason, problem.Message)
			}
		case err != nil:
			found.Add(status.On(err, p.condition))
		case message != "":
			found.Holds(status.True(p.condition, v1alpha1.ReasonReady, message))
		case errs == nil: // else its data may still be there
			meta.RemoveStatusCondition(&s.app.Status.Conditions, p.condition)
		}
	}
	found.Add(errs)
	o.summarize(found.Err)
	return found
}

const suspendedMessage = "there are no pods, because spec.suspended is true or spec.workload.replicas is 0"

func (s *state) suspended() bool {
	return s.app.Spec.Suspended || s.wantsStopped(render.Deployment.Named(s.app.Name))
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
	return strings.Join(append([]string{message}, warnings...), "; "), err
}

// excuses reports whether a child only waits, while the workload that it belongs to is stopped.
func (o *observer) excuses(err error) bool {
	var problem *status.Error
	return o.suspended() && errors.As(err, &problem) && problem.Condition == v1alpha1.ConditionWorkloadReady && problem.Unwrap() == nil && !problem.Stalled
}

// explain turns the error of a child into a problem of its part, unless a retry may end it.
func explain(err error, p part) error {
	var problem *status.Error
	if !errors.As(status.On(status.Refused(err, p.condition, "an object of the application"), p.condition), &problem) {
		if !p.advisory {
			return err
		}
		problem = status.Waiting(p.condition, v1alpha1.ReasonApplyFailed, "%s", status.Shorten(err.Error())).Because(err)
	}
	problem.Stalled = problem.Stalled || apierrors.IsInvalid(err)
	if p.advisory && problem.Unwrap() != nil || !p.advisory && problem.Reason == v1alpha1.ReasonDependencyNotInstalled {
		problem.After = pollInterval
	}
	return problem
}

// countsForReady reports whether a problem keeps the Application from being Ready. A suspended one
// waits only for its pods to end, for its own writes, and for people.
func (o *observer) countsForReady(p part, problem *status.Error) bool {
	switch {
	case p.advisory, problem.Reason == v1alpha1.ReasonSuspended, problem.Reason == v1alpha1.ReasonIdle:
		return false
	case o.app.Spec.Suspended:
		return problem.Stalled || problem.Unwrap() != nil || p.condition == v1alpha1.ConditionWorkloadReady || p.condition == v1alpha1.ConditionCacheReady
	}
	return true
}

// summarize sets the fields of the status that are no conditions.
func (o *observer) summarize(errs error) {
	out := &o.app.Status
	out.Effective, out.Children = render.Effective(&o.app.Spec), nil
	if database := render.Database(o.app); database.Managed && o.inputs.Database != nil {
		out.Effective.DataDeletionPolicy = database.Policy(o.inputs.Database.Annotations)
	}
	for _, res := range o.results {
		if res.ours && res.Lifecycle != render.Once {
			out.Children = append(out.Children, res.String())
		}
	}
	switch {
	case status.IsStalled(errs):
		out.Phase = "Failed"
	case o.suspended():
		out.Phase = "Suspended"
	case errs == nil:
		out.Phase = "Ready"
	default:
		out.Phase = "Provisioning"
	}
}
