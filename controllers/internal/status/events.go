package status

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/phrase"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

const (
	// maxMessage is the length of a warning or of the message before it in characters, and of an Event in bytes, as the API server counts.
	maxMessage = 1024
	// maxForeign is the length of a text from another program.
	maxForeign = 300
)

// Event records something that the operator did.
func (w *Writer) Event(reason, format string, args ...any) {
	Emit(w.Recorder, w.obj, corev1.EventTypeNormal, reason, fmt.Sprintf(format, args...))
}

// Warning records something that a person may have to look at.
func (w *Writer) Warning(reason, format string, args ...any) {
	Emit(w.Recorder, w.obj, corev1.EventTypeWarning, reason, fmt.Sprintf(format, args...))
}

// Emit records an Event about any object.
func Emit(recorder events.EventRecorder, obj runtime.Object, eventType, reason, message string) {
	if len(message) > maxMessage { // the warnings have Events of their own
		message, _ = warning.Cut(message)
	}
	message = strings.ToValidUTF8(message[:min(len(message), maxMessage)], "")
	// The recorder counts Events that differ only in their message as one, with the first
	// message. A different related object keeps them apart.
	sum := fnv.New32a()
	_, _ = sum.Write([]byte(message)) // never fails
	related := &corev1.ObjectReference{FieldPath: fmt.Sprintf("message-%08x", sum.Sum32())}
	recorder.Eventf(obj, related, eventType, reason, "Reconcile", "%s", message)
}

// changes returns the conditions that are worth an Event: Ready when it becomes True, and
// each new trouble, once for each reason.
func changes(before, after []metav1.Condition) []metav1.Condition {
	var out []metav1.Condition
	seen := map[string]bool{}
	for _, c := range after {
		old := meta.FindStatusCondition(before, c.Type)
		isSame := old != nil && old.Status == c.Status && old.Reason == c.Reason && (isStarting(c) || !isStarting(*old))
		if isSame || c.Type == reconciling {
			continue
		}
		good := c.Status == metav1.ConditionTrue && c.Type != stalled && c.Type != degraded && c.Type != paused
		if good && c.Type != ready || seen[c.Reason] {
			continue
		}
		seen[c.Reason] = true
		out = append(out, c)
	}
	return out
}

// isExpectedOfNewObject reports whether a condition is not worth an Event in the first status of an object. Every new
// object is in progress, and in a cluster without the Prometheus operator every Application lacks monitoring.
func isExpectedOfNewObject(c metav1.Condition) bool {
	lacksMonitoring := c.Type == "MonitoringReady" && c.Reason == "DependencyNotInstalled"
	return lacksMonitoring || isProgress(c)
}

func isProgress(c metav1.Condition) bool {
	return strings.HasSuffix(c.Reason, "Progress") || c.Reason == "Progressing"
}

func isStarting(c metav1.Condition) bool { return strings.Contains(c.Message, phrase.NormalAtFirst) }

// intended are the reasons of states that somebody has asked for.
var intended = []string{paused, "Suspended", "Requested", "Idle", "InReview", "UnmanagedPolicy"}

// tell records a condition as an Event. What an ordinary start waits for is no warning.
func (w *Writer) tell(c metav1.Condition) {
	waits := strings.HasPrefix(c.Reason, "Waiting") || isProgress(c) || isStarting(c) && !w.wasReady
	if slices.Contains(intended, c.Reason) || c.Type == ready && c.Status == metav1.ConditionTrue || waits {
		w.Event(c.Reason, "%s", c.Message)
		return
	}
	w.Warning(c.Reason, "%s", c.Message)
}

// Shorten returns a text of another program on one line and of limited length.
func Shorten(text string) string {
	return truncate(strings.Join(strings.Fields(text), " "), maxForeign)
}

func truncate(text string, length int) string {
	if runes := []rune(text); len(runes) > length {
		return string(runes[:length-1]) + phrase.Truncated
	}
	return text
}

// IsQuota reports whether a refusal of the API server is about a quota.
func IsQuota(message string) bool {
	return strings.Contains(message, "exceeded quota") || strings.Contains(message, "failed quota")
}
