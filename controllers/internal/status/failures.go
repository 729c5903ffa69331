package status

import (
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// lastingAfter is how long reconciles may fail with unexplained errors before the status says so.
const lastingAfter = 10 * time.Second

// failure describes an unbroken series of reconciles of one object that have ended with an unexplained error.
type failure struct {
	// since is the time of the first error, or of the last change of text.
	since time.Time
	// text is the error that is reported, or "" while the series is too short.
	text string
}

// lastingFailure records the unexplained error of this reconcile, which may be nil. It returns the text of the error once all
// reconciles have failed for a while, and "" until then.
//
// The text changes at most once in lastingAfter: it may contain a port or an ID, and each new status starts a reconcile.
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
