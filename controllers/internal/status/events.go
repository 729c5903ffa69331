package status

import (
	"fmt"
	"hash/fnv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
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
	message = strings.ToValidUTF8(message[:min(len(message), maxMessage)], "")
	// The recorder merges Events that differ only in their message, and keeps the first message. To keep such Events
	// separate, each one refers to a related object that is derived from a hash of its message.
	sum := fnv.New32a()
	_, _ = sum.Write([]byte(message)) // never fails
	related := &corev1.ObjectReference{FieldPath: fmt.Sprintf("message-%08x", sum.Sum32())}
	recorder.Eventf(obj, related, eventType, reason, "Reconcile", "%s", message)
}

// Shorten prepares the output of another program for use in a message. It joins all lines into one and limits the
// length.
func Shorten(text string) string {
	return truncate(strings.Join(strings.Fields(text), " "), maxForeign)
}

func truncate(text string, length int) string {
	if runes := []rune(text); len(runes) > length {
		return string(runes[:length-1]) + "…"
	}
	return text
}

// IsQuota reports whether an error message of the API server means that a ResourceQuota rejected the request.
func IsQuota(message string) bool {
	return strings.Contains(message, "exceeded quota") || strings.Contains(message, "failed quota")
}
