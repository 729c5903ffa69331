package status

import (
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Announcements declares how the conditions of a module become Events. Ready is recorded as a Normal Event when it
// becomes True. Any other condition is recorded as a Warning Event when it reports a new problem, except as declared
// here.
type Announcements struct {
	// Progress lists the reasons, besides Progressing, that describe work in progress. They are treated like Waits, and
	// cause no Event in the first status of a resource.
	Progress []string
	// Waits lists the reasons that describe an expected wait. They cause a Normal Event, and their errors are neither
	// logged as failures nor retried with backoff.
	Waits []string
	// Intended lists the reasons, besides Paused, of states that a user requested. They cause a Normal Event.
	Intended []string
	// CommonAtFirst maps a condition type to a reason that causes no Event in the first status of a resource.
	CommonAtFirst map[string]string
	// Alarms maps the types of the conditions that report a problem while they are True, and do not affect Ready, to the
	// Event that announces the end of that problem.
	Alarms map[string]Recovery
}

// Recovery describes the Normal Event that follows the removal of an alarm condition.
type Recovery struct {
	Reason string
	// Format is the format of the message. Its argument is the last reason of the condition.
	Format string
}

func (a *Announcements) isProgress(reason string) bool {
	return reason == progressing || slices.Contains(a.Progress, reason)
}

func (a *Announcements) isWait(reason string) bool {
	return a.isProgress(reason) || slices.Contains(a.Waits, reason)
}

func (a *Announcements) isIntended(reason string) bool {
	return reason == paused || slices.Contains(a.Intended, reason)
}

func (a *Announcements) isAlarm(condition string) bool {
	_, found := a.Alarms[condition]
	return found
}

// isHealthy reports whether a condition is True, and is of a type for which True is the healthy state.
func (a *Announcements) isHealthy(c metav1.Condition) bool {
	isNegative := slices.Contains([]string{reconciling, stalled, degraded, paused}, c.Type) || a.isAlarm(c.Type)
	return c.Status == metav1.ConditionTrue && !isNegative
}

// isExpectedOfNewObject reports whether a condition is so common in the first status of an object that it needs no
// Event.
func (a *Announcements) isExpectedOfNewObject(c metav1.Condition) bool {
	return a.isProgress(c.Reason) || a.CommonAtFirst[c.Type] == c.Reason
}

// changes compares the given conditions with the saved status, and returns the conditions that need an Event: Ready when
// it becomes True, and each new problem. If several conditions have the same reason, only the first condition is
// returned.
func (w *Writer) changes(after []metav1.Condition) []metav1.Condition {
	before, _, _ := w.saved.StatusFields()
	was, is := warning.Of(w.saved), warning.Of(w.obj)
	var out []metav1.Condition
	seen := map[string]bool{}
	for _, c := range after {
		old := meta.FindStatusCondition(*before, c.Type)
		startHasEnded := was.Has(c.Type, warning.NormalAtFirst) && !is.Has(c.Type, warning.NormalAtFirst)
		isSame := old != nil && old.Status == c.Status && old.Reason == c.Reason && !startHasEnded
		if isSame || c.Type == reconciling {
			continue
		}
		if (w.Announce.isHealthy(c) && c.Type != ready) || seen[c.Reason] {
			continue
		}
		seen[c.Reason] = true
		out = append(out, c)
	}
	return out
}

// tellSaved records changed conditions as Events after an attempt to write the status. After a failed attempt, the next
// reconcile finds the same changes. However, a write whose response was lost may have succeeded, so an alarm is
// recorded in that case too: a repeated Warning is better than none.
func (w *Writer) tellSaved(news []metav1.Condition, saveErr error) {
	isRejected := errors.Is(saveErr, ErrStale) || apierrors.IsConflict(saveErr)
	for _, c := range news {
		if saveErr == nil || (w.Announce.isAlarm(c.Type) && !isRejected) {
			w.tell(c)
		}
	}
}

// tell records a condition as an Event. The Event is Normal if the object is ready, is in a state that a user
// requested, or is waiting for an ordinary step of its start or update. Otherwise it is a Warning.
func (w *Writer) tell(c metav1.Condition) {
	warnings := warning.Of(w.obj)
	// If the message is too long for an Event, drop the appended warnings first.
	if len(c.Message) > maxMessage {
		c.Message = warnings.TrimFrom(c.Message)
	}
	// An alarm does not affect Ready, so being Ready does not end its start.
	mayStart := !w.wasReady || w.Announce.isAlarm(c.Type)
	waits := w.Announce.isWait(c.Reason) || (mayStart && warnings.Has(c.Type, warning.NormalAtFirst))
	isReady := c.Type == ready && c.Status == metav1.ConditionTrue
	if w.Announce.isIntended(c.Reason) || isReady || waits {
		w.Event(c.Reason, "%s", c.Message)
		return
	}
	w.Warning(c.Reason, "%s", c.Message)
}

// tellRecoveries records a Normal Event for each alarm that had been announced with a Warning, and is no longer in the
// status that was just written.
func (w *Writer) tellRecoveries() {
	before, _, _ := w.saved.StatusFields()
	after, _, _ := w.obj.StatusFields()
	for _, old := range *before {
		recovery, isAlarm := w.Announce.Alarms[old.Type]
		if !isAlarm || meta.FindStatusCondition(*after, old.Type) != nil {
			continue
		}
		if !warning.Of(w.saved).Has(old.Type, warning.NormalAtFirst) && !w.Announce.isIntended(old.Reason) {
			w.Event(recovery.Reason, recovery.Format, old.Reason)
		}
	}
}
