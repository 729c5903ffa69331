package status

import "time"

// rejection records that a terdut-server rejected a request that the operator made for a resource, so that the request
// is not repeated immediately.
type rejection struct {
	err        error
	condition  string
	generation int64
	until      time.Time
}

// RememberRejection stores the error with which a terdut-server rejected a request, for one resync interval. Reporting
// the error in the status triggers another reconcile, which must not repeat the request. The error is only kept in
// memory. A new operator version may send a corrected request, so it should try again after a restart.
func (w *Writer) RememberRejection(condition string, err error) {
	w.rejections.Store(w.obj.GetUID(), rejection{err, condition, w.obj.GetGeneration(), w.Now().Add(w.Resync)})
}

// Rejection returns the error that [Writer.RememberRejection] stored for the given condition, and schedules a reconcile for
// when that error expires. It returns nil if the request may be sent again. That is the case after one resync interval,
// after an operator restart, and when the spec or the `reconcile` annotation changes.
func (w *Writer) Rejection(condition string) error {
	stored, _ := w.rejections.Load(w.obj.GetUID())
	rejected, found := stored.(rejection)
	if !found || rejected.condition != condition {
		return nil
	}
	wait := rejected.until.Sub(w.Now())
	if wait <= 0 || rejected.generation != w.obj.GetGeneration() || w.Forced() {
		w.rejections.Delete(w.obj.GetUID())
		return nil
	}
	w.RequeueAfter(wait)
	return rejected.err
}
