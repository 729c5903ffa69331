package report

import (
	"cmp"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// A part of an Application that is short of ready pods is in one of three states:
//   - New: it has never had all of its pods. Its condition is False.
//   - Degraded: it had all of its pods before and still works. Its condition is True, and the Degraded condition is
//     True as well.
//   - Down: it had all of its pods before and no longer works. Its condition is False, and the Application's phase is
//     Down.

// Shortage describes a database, cache or queue that has fewer ready pods than it should have.
type Shortage struct {
	// Condition is the type of the status condition that reports on the service.
	Condition string
	// Serves is true if the service still works despite the missing pods.
	Serves bool
	// Changing is true if the service is in the middle of applying a new spec.
	Changing bool
	// Unused is true if the service's current object has never had a ready pod, even if an earlier object with the same
	// name had one.
	Unused bool
	// State is a sentence that describes the current state of the service, for use in the condition's message.
	State string
	// Cause is the problem that was found in the status of the service's pods. It is nil if none was found.
	Cause *status.Error
}

// ClassifyShortage determines whether a service that is short of ready pods is still starting, degraded or down, and
// records the last two states in the report. It returns a condition message for a degraded service, and an error in the
// other two cases.
func (rep *Report) ClassifyShortage(app *v1alpha1.Application, s Shortage) (string, error) {
	problem := status.Waiting("", "", "%s", s.State)
	// Pods are not watched, so their state has to be polled.
	problem.After = status.PollInterval
	if s.Cause != nil {
		problem.Reason, problem.Starting = s.Cause.Reason, s.Cause.Starting
		problem.Message += ": " + s.Cause.Message
	}
	switch {
	case s.Unused, !hasServed(app, s.Condition), s.Changing && !isApplied(app):
		problem.Reason = cmp.Or(problem.Reason, UnreadyReason(app))
		return "", problem
	case s.Serves:
		problem.Reason = cmp.Or(problem.Reason, v1alpha1.ReasonNotReady)
		rep.degrade(problem)
		return s.State, nil
	}
	// The reason must be NodeLost or NotReady. In the next reconcile, hasServed relies on these two reasons to
	// recognize a service that is down rather than new.
	if problem.Reason != v1alpha1.ReasonNodeLost {
		problem.Reason = v1alpha1.ReasonNotReady
	}
	rep.Down = true
	return "", problem
}

// degrade records that a part of the Application is degraded. If several parts are degraded, the first cause is
// reported. The exception is a cause with the reason Progressing, which only means that pods are starting and is
// replaced by the next one.
func (rep *Report) degrade(problem *status.Error) {
	if rep.Degraded == nil || rep.Degraded.Reason == v1alpha1.ReasonProgressing {
		rep.Degraded = problem
	}
}

// isApplied reports whether the Application has been Ready at least once with its current spec.
func isApplied(app *v1alpha1.Application) bool {
	return app.Status.ObservedGeneration == app.Generation
}

// UnreadyReason returns the condition reason for a child object that is not ready and reports no specific cause. The
// reason is Progressing until the Application has been Ready with its current spec, and NotReady after that.
func UnreadyReason(app *v1alpha1.Application) string {
	if isApplied(app) {
		return v1alpha1.ReasonNotReady
	}
	return v1alpha1.ReasonProgressing
}

// hasServed reports whether the part with the given condition type had all of its pods at some point, and has been
// neither reconfigured nor stopped since then. It infers this from the Application's previous status.
func hasServed(app *v1alpha1.Application, condition string) bool {
	c := meta.FindStatusCondition(app.Status.Conditions, condition)
	if c == nil {
		return false
	}
	wasDown := c.Reason == v1alpha1.ReasonNotReady || c.Reason == v1alpha1.ReasonNodeLost
	return isApplied(app) || c.Status == metav1.ConditionTrue || wasDown
}

// CountReady returns the number of pods that are ready.
func CountReady(members []corev1.Pod) (ready int) {
	for i := range members {
		if pods.IsReady(&members[i]) {
			ready++
		}
	}
	return ready
}

// ServesWith returns a message that states how many instances of a data service are ready.
func ServesWith(name fmt.Stringer, ready, wanted int) string {
	return fmt.Sprintf("%s serves with %d of %d instances", name, ready, wanted)
}
