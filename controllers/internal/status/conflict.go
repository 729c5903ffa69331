package status

import "time"

// PollInterval is the time between two reconciles while a resource waits for a change in the cluster that the operator
// does not watch.
const PollInterval = 15 * time.Second

// Conflict returns a stalled Error for a Kubernetes object that blocks the reconcile because it belongs to another
// owner. The operator's caches mostly contain its own objects, so no watch event arrives when the conflicting object is
// deleted or fixed. The error therefore requeues the resource every [PollInterval].
//
// Use [Stalled] for a conflict on a terdut-server, which must not be queried this often.
func Conflict(condition, reason, format string, args ...any) *Error {
	conflict := Stalled(condition, reason, format, args...)
	conflict.After = PollInterval
	return conflict
}
