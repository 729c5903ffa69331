package status

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// setObservedConditions sets the conditions that the reconcile reported, except for those whose type also has an error.
// It then handles the conditions that could not be checked because a prerequisite failed (see [Writer.Requires]). Those
// that are already in the status become Unknown.
func (w *Writer) setObservedConditions(known []*Error, good []metav1.Condition) {
	// Skip the conditions that have an error, because summarize sets them later. Setting a condition to two different
	// statuses would update its lastTransitionTime on every reconcile.
	fails := func(t string) bool {
		return slices.ContainsFunc(known, func(e *Error) bool { return e.Condition == t })
	}
	for _, c := range good {
		if !fails(c.Type) {
			w.set(c)
		}
	}
	conditions, _, _ := w.obj.StatusFields()
	for _, e := range known {
		for _, t := range w.dependents[e.Condition] {
			if !fails(t) && meta.FindStatusCondition(good, t) == nil && meta.FindStatusCondition(*conditions, t) != nil {
				w.set(metav1.Condition{
					Type: t, Status: metav1.ConditionUnknown, Reason: e.Reason,
					Message: "cannot be checked because of the problem in the " + e.Condition + " condition",
				})
			}
		}
	}
}

// summarize sets the condition of each given error, and the Ready condition. It also adds or removes the Reconciling,
// Stalled, Paused and Degraded conditions, which are only present while they are True.
func (w *Writer) summarize(known []*Error) {
	// Use only the last error for each condition type. Setting a condition to two different statuses would update its
	// lastTransitionTime on every reconcile.
	last := map[string]*Error{}
	for _, e := range known {
		last[e.Condition] = e
	}
	for _, e := range last {
		w.setFrom(e.condition(), e)
	}
	conditions, _, _ := w.obj.StatusFields()
	summary, isPaused := w.setSummary(known), w.PauseRequested() && !w.Deleting()
	for _, t := range []string{reconciling, stalled, paused, degraded} {
		isOver := meta.FindStatusCondition(*conditions, t) != nil && !slices.Contains(summary, t)
		if isOver && (t != paused || !isPaused) {
			meta.RemoveStatusCondition(conditions, t)
		}
	}
	if isPaused {
		w.markPaused()
	}
}

// setSummary sets the Ready condition, which reflects the first error if there is one, and the condition that was
// passed to [Writer.Degraded]. It returns the types of the conditions other than Ready that it has set.
func (w *Writer) setSummary(known []*Error) (types []string) {
	if len(known) == 0 {
		w.set(w.success)
	} else {
		first := known[0].condition()
		first.Type = ready
		w.setFrom(first, known[0])
		types = append(types, w.setFrom(w.outlook(known)).Type)
	}
	if w.degradedCondition != nil {
		types = append(types, w.set(*w.degradedCondition).Type)
	}
	return types
}

// outlook returns the condition that accompanies a Ready condition with errors, and the error that it reports:
//
//   - Degraded, if the resource is being deleted.
//   - Stalled, if any error needs manual intervention.
//   - Reconciling otherwise.
func (w *Writer) outlook(known []*Error) (metav1.Condition, *Error) {
	first := known[0]
	if w.Deleting() {
		reason, since := first.Reason, w.Now().Sub(w.obj.GetDeletionTimestamp().Time)
		if since >= stuckAfter {
			reason = "DeletionStuck"
		}
		return True(degraded, reason, first.Message), first
	}
	for _, e := range known {
		if e.Stalled {
			return True(stalled, e.Reason, e.Message), e
		}
	}
	return True(reconciling, progressing, first.Message), first
}

// markPaused sets the Paused condition and removes the Reconciling condition. It returns the message of the Paused
// condition.
func (w *Writer) markPaused() string {
	conditions, _, _ := w.obj.StatusFields()
	message := fmt.Sprintf("reconciliation is paused by the %s/paused annotation. Remove the annotation to resume", w.Domain)
	w.set(True(paused, paused, message))
	meta.RemoveStatusCondition(conditions, reconciling)
	return message
}

// set sets a condition with the resource's current generation as its observedGeneration, together with its warnings.
// It returns the condition as it was set.
func (w *Writer) set(c metav1.Condition) metav1.Condition {
	return w.setFrom(c, &Error{Condition: c.Type, Starting: slices.Contains(w.starting, c.Type)})
}

// setFrom is like set for a condition that reports an error. The message shows the warnings of the error's own
// condition, because one of them may explain the error.
func (w *Writer) setFrom(c metav1.Condition, source *Error) metav1.Condition {
	w.storeWarnings(c.Type, source.Starting && c.Type != reconciling)
	conditions, _, _ := w.obj.StatusFields()
	c.ObservedGeneration, c.LastTransitionTime = w.obj.GetGeneration(), metav1.NewTime(w.Now())
	c.Message = warning.Append(truncate(c.Message, maxMessage), w.warnings[source.Condition]...)
	meta.SetStatusCondition(conditions, c)
	slices.SortFunc(*conditions, func(a, b metav1.Condition) int { return cmp.Compare(rank(a.Type), rank(b.Type)) })
	return c
}

// rank returns the sort key of a condition type. Ready comes first, and the other types follow alphabetically.
func rank(conditionType string) string {
	if conditionType == ready {
		return ""
	}
	return conditionType
}
