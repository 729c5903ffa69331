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

// A part that lacks pods is in one of three states:
//
//	new       it has not had all of them yet     its condition is False
//	degraded  it has had them, and still serves  its condition is True, and so is Degraded
//	down      it has had them, and does not      its condition is False, and the phase is Down

// Shortage describes a part that lacks pods.
type Shortage struct {
	// Condition is the type of the part's condition.
	Condition string
	// Serves is true if the part does its work all the same.
	Serves bool
	// Changing is true if it is on its way to a new spec.
	Changing bool
	// Unused is true if it has never had a ready pod, although an earlier object of its name may have.
	Unused bool
	// State is a sentence about the part.
	State string
	// Cause is the problem that its pods show, or nil.
	Cause *status.Error
}

// ClassifyShortage returns the message of a degraded part, or the problem of a part that is new or down.
func (rep *Report) ClassifyShortage(app *v1alpha1.Application, s Shortage) (string, error) {
	problem := status.Waiting("", "", "%s", s.State)
	problem.After = status.PollInterval // pods are not watched
	if s.Cause != nil {
		problem.Reason = s.Cause.Reason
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
	if problem.Reason != v1alpha1.ReasonNodeLost { // hasServed remembers it by one of these two
		problem.Reason = v1alpha1.ReasonNotReady
	}
	rep.Down = true
	return "", problem
}

// degrade records that a part is degraded. The first cause is reported, unless it only says that pods are starting.
func (rep *Report) degrade(problem *status.Error) {
	if rep.Degraded == nil || rep.Degraded.Reason == v1alpha1.ReasonProgressing {
		rep.Degraded = problem
	}
}

// isApplied reports whether the Application has been Ready with this spec.
func isApplied(app *v1alpha1.Application) bool {
	return app.Status.ObservedGeneration == app.Generation
}

// UnreadyReason returns the reason for a child that is not ready and gives no cause: Progressing while the spec is new,
// and NotReady afterwards.
func UnreadyReason(app *v1alpha1.Application) string {
	if isApplied(app) {
		return v1alpha1.ReasonNotReady
	}
	return v1alpha1.ReasonProgressing
}

// hasServed reports whether a part has had all its pods, and was neither changed nor stopped since.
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

// ServesWith returns the sentence that says how many instances of a service are ready.
func ServesWith(name fmt.Stringer, ready, wanted int) string {
	return fmt.Sprintf("%s serves with %d of %d instances", name, ready, wanted)
}
