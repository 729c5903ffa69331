package status

import "time"

// PollInterval is the time between two reconciles while a resource waits for a change in the cluster that the operator
// does not watch.
const PollInterval = 15 * time.Second

// Conflict returns a stalled Error about a Kubernetes object that belongs to another owner and is in the way. The caches
// hold mostly the operator's own objects, so no event reports that such an object was deleted or corrected. The resource
// is therefore polled for as long as its reconcile returns this error.
//
// Use [Stalled] for a conflict on a terdut-server, which must not be queried this often.
func Conflict(condition, reason, format string, args ...any) *Error {
	conflict := Stalled(condition, reason, format, args...)
	conflict.After = PollInterval
	return conflict
}
