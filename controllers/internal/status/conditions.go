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
		w.set(e.condition())
	}
	conditions, _, _ := w.obj.StatusFields()
	summary, isPaused := w.summary(known), w.PauseRequested() && !w.Deleting()
	if w.degradedCondition != nil {
		summary = append(summary, *w.degradedCondition)
	}
	for _, t := range []string{reconciling, stalled, paused, degraded} {
		isOver := meta.FindStatusCondition(*conditions, t) != nil && meta.FindStatusCondition(summary, t) == nil
		if isOver && (t != paused || !isPaused) {
			meta.RemoveStatusCondition(conditions, t)
		}
	}
	for _, c := range summary {
		part := c.Type
		if i := slices.IndexFunc(known, func(e *Error) bool { return e.Message == c.Message }); i >= 0 {
			// Show the warnings of the condition that this message came from, because one of them may explain the
			// error.
			part = known[i].Condition
		}
		w.setWithWarnings(c, w.warnings[part])
	}
	if isPaused {
		w.markPaused()
	}
}

// summary returns the Ready condition, which reflects the first error if there is one. If there are errors, it also
// returns one of these conditions:
//
//   - Degraded, if the resource is being deleted.
//   - Stalled, if any error needs manual intervention.
//   - Reconciling otherwise.
func (w *Writer) summary(known []*Error) []metav1.Condition {
	if len(known) == 0 {
		return []metav1.Condition{w.success}
	}
	first := known[0].condition()
	first.Type = ready
	if w.Deleting() {
		reason, since := known[0].Reason, w.Now().Sub(w.obj.GetDeletionTimestamp().Time)
		if since >= stuckAfter {
			reason = "DeletionStuck"
		}
		return []metav1.Condition{first, True(degraded, reason, known[0].Message)}
	}
	for _, e := range known {
		if e.Stalled {
			return []metav1.Condition{first, True(stalled, e.Reason, e.Message)}
		}
	}
	return []metav1.Condition{first, True(reconciling, "Progressing", first.Message)}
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

// set sets a condition with the resource's current generation as its observedGeneration, and appends the warnings for
// that condition to its message.
func (w *Writer) set(c metav1.Condition) { w.setWithWarnings(c, w.warnings[c.Type]) }

func (w *Writer) setWithWarnings(c metav1.Condition, warnings []warning.Warning) {
	conditions, _, _ := w.obj.StatusFields()
	c.ObservedGeneration, c.LastTransitionTime = w.obj.GetGeneration(), metav1.NewTime(w.Now())
	c.Message = warning.Append(truncate(c.Message, maxMessage), warnings...)
	meta.SetStatusCondition(conditions, c)
	slices.SortFunc(*conditions, func(a, b metav1.Condition) int { return cmp.Compare(rank(a.Type), rank(b.Type)) })
}

// rank returns the sort key of a condition type. Ready comes first, and the other types follow alphabetically.
func rank(conditionType string) string {
	if conditionType == ready {
		return ""
	}
	return conditionType
}
