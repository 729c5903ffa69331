package status

import (
	"errors"
	"fmt"
	"hash/fnv"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/phrase"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

const (
	// maxMessage limits the length of messages. In a condition, it applies separately to the main message and to each
	// warning, and counts characters. In an Event, it applies to the whole message and counts bytes, as the API server
	// does.
	maxMessage = 1024
	// maxForeign is the maximum number of characters that a message quotes from the output of another program.
	maxForeign = 300
)

// Event records a Normal Event about an action of the operator.
func (w *Writer) Event(reason, format string, args ...any) {
	Emit(w.Recorder, w.obj, corev1.EventTypeNormal, reason, fmt.Sprintf(format, args...))
}

// Warning records a Warning Event about something that may need a user's attention.
func (w *Writer) Warning(reason, format string, args ...any) {
	Emit(w.Recorder, w.obj, corev1.EventTypeWarning, reason, fmt.Sprintf(format, args...))
}

// Emit records an Event about any object, and truncates the message to the length that the API server accepts.
func Emit(recorder events.EventRecorder, obj runtime.Object, eventType, reason, message string) {
	// If the message is too long, drop the appended warnings first. Each of them is also recorded as a separate Event.
	if len(message) > maxMessage {
		message, _ = warning.Cut(message)
	}
	message = strings.ToValidUTF8(message[:min(len(message), maxMessage)], "")
	// The recorder merges Events that differ only in their message, and keeps the first message. To keep such Events
	// separate, each one refers to a related object that is derived from a hash of its message.
	sum := fnv.New32a()
	_, _ = sum.Write([]byte(message)) // never fails
	related := &corev1.ObjectReference{FieldPath: fmt.Sprintf("message-%08x", sum.Sum32())}
	recorder.Eventf(obj, related, eventType, reason, "Reconcile", "%s", message)
}

// negative lists the condition types of all modules for which True is not the healthy state.
var negative = []string{reconciling, stalled, degraded, paused, cannotPage}

// changes returns the changed conditions that should be recorded as Events: Ready when it becomes True, and each new
// problem. If several conditions have the same reason, only the first is returned.
func changes(before, after []metav1.Condition) []metav1.Condition {
	var out []metav1.Condition
	seen := map[string]bool{}
	for _, c := range after {
		old := meta.FindStatusCondition(before, c.Type)
		isSame := old != nil && old.Status == c.Status && old.Reason == c.Reason && (isStarting(c) || !isStarting(*old))
		if isSame || c.Type == reconciling {
			continue
		}
		good := c.Status == metav1.ConditionTrue && !slices.Contains(negative, c.Type)
		if (good && c.Type != ready) || seen[c.Reason] {
			continue
		}
		seen[c.Reason] = true
		out = append(out, c)
	}
	return out
}

// isExpectedOfNewObject reports whether a condition is so common in the first status of an object that it needs no
// Event. Every new object is still in progress, and every Application lacks monitoring if the Prometheus operator is
// not installed.
func isExpectedOfNewObject(c metav1.Condition) bool {
	lacksMonitoring := c.Type == "MonitoringReady" && c.Reason == "DependencyNotInstalled"
	return lacksMonitoring || isProgress(c.Reason)
}

func isProgress(reason string) bool {
	return strings.HasSuffix(reason, "Progress") || reason == "Progressing"
}

// isWait reports whether a reason describes an expected wait rather than a failure.
func isWait(reason string) bool { return strings.HasPrefix(reason, "Waiting") || isProgress(reason) }

// isStarting reports whether a condition describes a wait that is normal while an object starts.
func isStarting(c metav1.Condition) bool { return strings.Contains(c.Message, phrase.NormalAtFirst) }

// intended lists the reasons of states that a user requested. These states are recorded as Normal Events.
var intended = []string{paused, "Suspended", "Requested", "Idle", "InReview", "UnmanagedPolicy"}

// tellSaved records changed conditions as Events after an attempt to write the status. After a failed attempt, the next
// reconcile finds the same changes. However, a write whose response was lost may have succeeded, so CannotPage is
// recorded in that case too: a repeated Warning is better than none.
func (w *Writer) tellSaved(news []metav1.Condition, saveErr error) {
	isRejected := errors.Is(saveErr, ErrStale) || apierrors.IsConflict(saveErr)
	for _, c := range news {
		if saveErr == nil || (c.Type == cannotPage && !isRejected) {
			w.tell(c)
		}
	}
}

// tell records a condition as an Event. The Event is Normal if the object is ready, is in a state that a user
// requested, or is waiting for an ordinary step of its start or update. Otherwise it is a Warning.
func (w *Writer) tell(c metav1.Condition) {
	// A team becomes Ready before its escalation rule can be applied, so being Ready does not end its start.
	mayStart := !w.wasReady || c.Type == cannotPage
	waits := isWait(c.Reason) || (isStarting(c) && mayStart)
	isReady := c.Type == ready && c.Status == metav1.ConditionTrue
	if slices.Contains(intended, c.Reason) || isReady || waits {
		w.Event(c.Reason, "%s", c.Message)
		return
	}
	w.Warning(c.Reason, "%s", c.Message)
}

// tellRecovery records a Normal Event if the status that was just written no longer has a CannotPage condition that had
// been announced with a Warning. That condition does not affect Ready, so no other Event marks its end.
func (w *Writer) tellRecovery() {
	before, _, _ := w.saved.StatusFields()
	after, _, _ := w.obj.StatusFields()
	old := meta.FindStatusCondition(*before, cannotPage)
	if old == nil || isStarting(*old) || slices.Contains(intended, old.Reason) {
		return
	}
	if meta.FindStatusCondition(*after, cannotPage) == nil {
		w.Event("PagingRestored", "the problem that kept alerts from paging anyone (%s) has ended", old.Reason)
	}
}

// Shorten prepares the output of another program for use in a message. It joins all lines into one and limits the
// length.
func Shorten(text string) string {
	return truncate(strings.Join(strings.Fields(text), " "), maxForeign)
}

func truncate(text string, length int) string {
	if runes := []rune(text); len(runes) > length {
		return string(runes[:length-1]) + phrase.Truncated
	}
	return text
}

// IsQuota reports whether an error message of the API server means that a ResourceQuota rejected the request.
func IsQuota(message string) bool {
	return strings.Contains(message, "exceeded quota") || strings.Contains(message, "failed quota")
}
