package status

import (
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// lastingAfter is how long the reconciles of a resource must keep failing with unexpected errors before the error is
// shown in the resource's status.
const lastingAfter = 10 * time.Second

// failure tracks consecutive reconciles of one resource that have failed with an unexpected error, meaning an error
// that is not of type [Error].
type failure struct {
	// since is the time of the first error, or the time at which the text field was last updated.
	since time.Time
	// text is the error message to show in the status. It is empty until the failures have lasted for lastingAfter.
	text string
}

// lastingFailure tracks the unexpected errors of a resource across reconciles. It returns the error message to show in
// the status once every reconcile has failed for the duration lastingAfter, and an empty string until then. A nil
// error, or one caused by a terminating namespace, resets the tracking.
//
// The returned message changes at most once per lastingAfter. Error messages can contain a port or an ID that differs
// on each attempt, and every status update triggers another reconcile.
func (r *Reporter) lastingFailure(object types.UID, err error) string {
	if err == nil || IsNamespaceTerminating(err) {
		r.failures.Delete(object)
		return ""
	}
	now := r.Now()
	stored, _ := r.failures.LoadOrStore(object, failure{since: now})
	current := stored.(failure)
	if now.Sub(current.since) >= lastingAfter {
		current = failure{since: now, text: Shorten(err.Error())}
		r.failures.Store(object, current)
	}
	return current.text
}
