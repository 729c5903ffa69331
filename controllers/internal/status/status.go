// Package status reports the result of a reconcile. It turns the findings and errors of the reconcile into status
// conditions, Events and the time of the next reconcile, in the same way for every kind.
//
// Start reading at [Writer.Finish]. A controller obtains a [Writer] from [Reporter.For] and ends the reconcile with
// Finish. Problems that users should see are returned as an [Error], which names the condition that reports it. The
// code calls these errors "known". All other errors are unexpected, and are retried with backoff.
//
// The status is only written when it has changed, and every write triggers another reconcile. Conditions and their
// messages must therefore stay the same for as long as the state of the resource does.
package status

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/logging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// The condition types that all of the operator's custom resources share.
const (
	ready       = "Ready"
	reconciling = "Reconciling"
	stalled     = "Stalled"
	paused      = "Paused"
	degraded    = "Degraded"
)

// progressing is the reason for work in progress that all of the operator's custom resources share.
const progressing = "Progressing"

const (
	// stuckAfter is how long the deletion of a resource may be blocked before its Degraded condition reports the reason
	// DeletionStuck.
	stuckAfter = 30 * time.Minute
	// outageRetry is the interval between retries while a terdut-server is unavailable. A watch also triggers a
	// reconcile when the server recovers.
	outageRetry = 30 * time.Second
	// waitRetry is the interval between retries of an expected wait that has a cause and no delay of its own.
	waitRetry = 30 * time.Second
	// conflictRetry is the delay before a reconcile is retried after a conflict. It gives the cache time to catch up
	// with the API server.
	conflictRetry = 100 * time.Millisecond
	// lateSaveTimeout is the extra time allowed for writing the status after a reconcile has exceeded its deadline.
	lateSaveTimeout = 10 * time.Second
)

// postponed is the outcome that is logged for a reconcile that will be repeated shortly because of a stale cache or a
// rate limit.
const postponed = "Postponed"

// Later is an error that postpones a reconcile, for example because of a rate limit. [Writer.Finish] requeues the
// resource after the given duration and leaves its status unchanged.
type Later time.Duration

// Error implements error.
func (l Later) Error() string { return fmt.Sprintf("try again in %s", time.Duration(l)) }

// ErrStale means that the reconcile is working with outdated data, for example because its resource was changed,
// deleted, replaced or paused after it was read. The reconcile is retried after a short delay.
const ErrStale = Later(conflictRetry)

// Object is a custom resource that exposes the status fields shared by all of the operator's kinds.
type Object interface {
	client.Object
	StatusFields() (conditions *[]metav1.Condition, observedGeneration *int64, reconciled *string)
	StatusWarnings() *[]warning.Entry
}

// Reporter holds the clients and settings that a controller needs to report the status of its resources. It creates a
// [Writer] for each reconcile. All exported fields are required.
type Reporter struct {
	// Client writes the status and the finalizers.
	Client client.Client
	// Live reads directly from the API server, bypassing the cache.
	Live client.Reader
	// Recorder records Events.
	Recorder events.EventRecorder
	// Resync is the interval between periodic reconciles of a resource that is up to date.
	Resync time.Duration
	// Domain is the prefix of the finalizer name and of the `paused` and `reconcile` annotations.
	Domain string
	// Now returns the current time.
	Now func() time.Time
	// Namespaced is true if the operator has no ClusterRole. It cannot read CRDs in that case, so it uses API discovery
	// to detect that a CRD is being deleted.
	Namespaced bool
	// Discovery is a client for the API server's discovery endpoints.
	Discovery rest.Interface
	// Announce declares how the conditions become Events.
	Announce Announcements

	// failures tracks the resources whose last reconcile failed with an unexpected error. It maps the UID of a resource
	// to a failure value.
	failures sync.Map
	// rejections stores the requests that a terdut-server has recently rejected. It maps the UID of a resource to a
	// rejection value.
	rejections sync.Map
}

// Writer updates the status and the finalizer of one custom resource during one reconcile, and records Events for it.
// It modifies the status of the caller's object in place.
type Writer struct {
	*Reporter
	obj Object
	// saved is a copy of the resource as it was last read from or written to the API server.
	saved Object
	next  time.Duration
	// wasReady is true if the resource was Ready at its current generation when the reconcile began.
	wasReady bool
	// addedFinalizer is true if the finalizer was added during this reconcile.
	addedFinalizer bool
	// outOfSync is true if this reconcile has found that the actual state differs from the desired state.
	outOfSync bool
	// stillForced is true if the work requested through the `reconcile` annotation is unfinished, so that the request
	// must not be marked as handled yet.
	stillForced bool
	// dependents maps a condition type to the conditions that cannot be checked while that condition has an error.
	dependents map[string][]string
	// success is the Ready condition to set if the reconcile finishes without errors.
	success metav1.Condition
	// degradedCondition is the Degraded condition to set. It is nil if the resource is not degraded.
	degradedCondition *metav1.Condition
	// warnings maps a condition type to its warnings.
	warnings map[string][]warning.Warning
	// starting lists the condition types that were passed to [Writer.AtFirst].
	starting []string
}

// For returns a Writer for one reconcile of obj. Call it right after reading obj, before modifying it.
func (r *Reporter) For(obj Object) *Writer {
	w := &Writer{Reporter: r, obj: obj, saved: clone(obj), success: True(ready, ready,
		"the actual state matches the spec")}
	conditions, _, _ := obj.StatusFields()
	w.wasReady = w.IsApplied() && meta.IsStatusConditionTrue(*conditions, ready)
	return w
}

func clone(obj Object) Object {
	out, ok := obj.DeepCopyObject().(Object)
	if !ok {
		panic(fmt.Sprintf("%T copies itself as another type", obj))
	}
	return out
}

// Paused reports whether the operator must not make any changes for the resource. That is the case if the `paused`
// annotation is set, or if the resource contains a value that could not be decoded.
func (w *Writer) Paused() bool { return w.PauseRequested() || decode.Check(w.obj) != nil }

// PauseRequested reports whether the resource's `paused` annotation is set to "true".
func (w *Writer) PauseRequested() bool { return w.obj.GetAnnotations()[w.Domain+"/paused"] == "true" }

// Forced reports whether a user has requested a full reconcile by changing the `reconcile` annotation. Such a reconcile
// should read the current state instead of relying on cached results.
func (w *Writer) Forced() bool { return Forced(w.obj, w.Domain) }

// Forced reports whether a user has requested a full reconcile that has not been handled yet. That is the case if the
// `reconcile` annotation of the given API domain differs from the value recorded in the status. A missing or empty
// annotation is not a request.
func Forced(obj Object, domain string) bool {
	_, _, reconciled := obj.StatusFields()
	request := token(obj, domain)
	return request != "" && request != *reconciled
}

// KeepForced prevents the request in the `reconcile` annotation from being marked as handled, so that [Writer.Forced]
// is still true in the next reconcile.
func (w *Writer) KeepForced() { w.stillForced = true }

// token returns the value of the `reconcile` annotation in the form in which it is stored in the status, truncated to
// 256 bytes.
func token(obj Object, domain string) string {
	value := obj.GetAnnotations()[domain+"/reconcile"]
	// Truncation can split a multi-byte character. Remove the invalid bytes, or the value would never equal its copy in
	// the status.
	return strings.ToValidUTF8(value[:min(len(value), 256)], "")
}

// Deleting reports whether the resource is being deleted.
func (w *Writer) Deleting() bool { return !w.obj.GetDeletionTimestamp().IsZero() }

// Refresh reads the resource from the API server and updates it in place, which discards unsaved changes to its status.
// Call it before acting on a resource that came from the cache.
//
// It returns ErrStale, which makes [Writer.Finish] retry the reconcile, if the resource was deleted, replaced or paused
// in the meantime. A pause is ignored if the resource was already being deleted.
func (w *Writer) Refresh(ctx context.Context) error {
	uid, deleting := w.obj.GetUID(), w.Deleting()
	err := w.Live.Get(ctx, client.ObjectKeyFromObject(w.obj), w.obj)
	switch {
	case apierrors.IsNotFound(err):
		return ErrStale
	case err != nil:
		return fmt.Errorf("read the object: %w", err)
	case w.obj.GetUID() != uid, w.Deleting() != deleting, w.Paused() && !deleting:
		return ErrStale
	}
	w.saved = clone(w.obj)
	return nil
}

// RefreshSameSpec is like [Writer.Refresh], but also returns ErrStale if the spec has changed. Use it if the reconcile
// has already resolved the references in the old spec.
func (w *Writer) RefreshSameSpec(ctx context.Context) error {
	generation := w.obj.GetGeneration()
	if err := w.Refresh(ctx); err != nil {
		return err
	}
	if w.obj.GetGeneration() != generation {
		return ErrStale
	}
	return nil
}

// CheckFresh returns ErrStale if the resource has been changed or deleted since it was read. Call it before an action
// that must not be based on a stale cache.
func (w *Writer) CheckFresh(ctx context.Context) error {
	live := clone(w.saved)
	switch err := w.Live.Get(ctx, client.ObjectKeyFromObject(live), live); {
	case client.IgnoreNotFound(err) != nil:
		return fmt.Errorf("read the object: %w", err)
	case err != nil, live.GetResourceVersion() != w.saved.GetResourceVersion():
		return ErrStale
	}
	return nil
}

// IsApplied reports whether the current spec has already been applied, meaning that status.observedGeneration equals
// the resource's generation.
func (w *Writer) IsApplied() bool {
	_, observed, _ := w.obj.StatusFields()
	return *observed == w.obj.GetGeneration()
}

// WasEverApplied reports whether any generation of the resource's spec has been applied successfully.
func (w *Writer) WasEverApplied() bool {
	_, observed, _ := w.obj.StatusFields()
	return *observed > 0
}

// Save writes the status if the resource has changed in memory since it was last read or saved. It returns ErrStale if
// the resource no longer exists.
func (w *Writer) Save(ctx context.Context) error {
	w.pruneWarnings()
	// DeepEqual does not distinguish an empty list of warnings from the missing list of an earlier operator version.
	if equality.Semantic.DeepEqual(w.obj, w.saved) && slices.Equal(warning.Of(w.obj), warning.Of(w.saved)) {
		return nil
	}
	// Omit managedFields from the request, because the API server would spend time decoding them and then ignore them.
	w.obj.SetManagedFields(nil)
	err := w.Client.Status().Update(ctx, w.obj)
	switch {
	case apierrors.IsNotFound(err):
		return ErrStale
	case err != nil:
		return fmt.Errorf("update the status: %w", err)
	}
	w.tellRecoveries()
	w.saved = clone(w.obj)
	return nil
}

// SaveConditions sets the given conditions, writes the status, and records Events for the relevant changes. Unlike
// [Writer.Finish], it does not compute the Ready condition, so it suits a reconciler that only manages some of a
// resource's conditions.
func (w *Writer) SaveConditions(ctx context.Context, conditions ...metav1.Condition) error {
	var written []metav1.Condition
	for _, c := range conditions {
		written = append(written, w.set(c))
	}
	news := w.changes(written)
	err := w.Save(ctx)
	w.tellSaved(news, err)
	return err
}

// RequeueAfter schedules another reconcile after at most d. The shortest requested delay is used, with a minimum of one
// second.
func (w *Writer) RequeueAfter(d time.Duration) {
	if d = max(d, time.Second); w.next == 0 || d < w.next {
		w.next = d
	}
}

// Applied sets status.observedGeneration to the current generation of the resource. [Writer.Finish] does this
// automatically if the reconcile returns no error.
func (w *Writer) Applied() {
	_, observed, _ := w.obj.StatusFields()
	*observed = w.obj.GetGeneration()
}

// OutOfSync records that the actual state differs from the desired state. Normally a resource stays Ready during a
// terdut-server outage. After this call it does not, because an outage would leave the difference uncorrected.
func (w *Writer) OutOfSync() { w.outOfSync = true }

// Requires declares that the dependent conditions can only be checked while the given condition is met. If that
// condition has an error, each dependent condition that is in the status and was not reported in this reconcile becomes
// Unknown, with the reason of that error. A second call replaces the first.
func (w *Writer) Requires(condition string, dependents ...string) {
	w.dependents = map[string][]string{condition: dependents}
}

// Stopped records that the resource's workloads were stopped on purpose. If the reconcile has no errors, the Ready
// condition is True with the given reason and message. Ready must be True because kstatus treats any other status as a
// change that is still in progress.
func (w *Writer) Stopped(reason, message string) { w.success = True(ready, reason, message) }

// Degraded sets the Degraded condition, to report that the resource is working with reduced capacity or functionality.
// It does not affect the Ready condition.
func (w *Writer) Degraded(reason, message string) {
	w.degradedCondition = new(True(degraded, reason, message))
}

// Pause ends the reconcile of a paused resource. It reports in the status why no changes are made: either the `paused`
// annotation is set, or the resource contains a value that could not be decoded.
func (w *Writer) Pause(ctx context.Context) (ctrl.Result, error) {
	if err := Unreadable(w.obj, "changes are not applied"); err != nil && !w.PauseRequested() {
		w.KeepForced()
		return w.Finish(ctx, err)
	}
	message := w.markPaused()
	if !w.IsApplied() {
		w.set(metav1.Condition{Type: ready, Status: metav1.ConditionUnknown, Reason: paused, Message: message})
	}
	return w.end(ctx, nil, nil)
}

// Finish ends a reconcile. It updates the conditions, writes the status, records Events, and returns the result for
// controller-runtime.
//
// Each [Error] in err sets its own condition, and the first one also determines the Ready condition. The good parameter
// contains the remaining conditions, which do not affect Ready. Conditions that the reconcile did not report keep their
// previous values, except as declared with [Writer.Requires].
//
// The status is not written in these cases:
//
//   - err is a [Later], which only requeues the resource.
//   - The resource is being deleted, and the cleanup has succeeded.
//   - The resource is Ready, and stays Ready during a terdut-server outage.
func (w *Writer) Finish(ctx context.Context, err error, good ...metav1.Condition) (ctrl.Result, error) {
	var later Later
	if errors.As(err, &later) {
		logging.SetOutcome(ctx, postponed)
		return ctrl.Result{RequeueAfter: time.Duration(later)}, nil
	}
	known, other := w.explain(err)
	// The cleanup is complete. The resource is either gone or waiting for another controller's finalizer, so there is
	// no status to report.
	if err == nil && w.Deleting() {
		w.rejections.Delete(w.obj.GetUID())
		return ctrl.Result{}, nil
	}
	if other == nil && w.staysReadyInOutage(known) {
		logging.SetOutcome(ctx, known[0].Reason)
		w.RequeueAfter(jitter(outageRetry))
		return ctrl.Result{RequeueAfter: w.next}, nil
	}
	w.setObservedConditions(known, good)
	if err == nil {
		w.Applied()
	}
	if other == nil && !w.stillForced {
		_, _, reconciled := w.obj.StatusFields()
		*reconciled = token(w.obj, w.Domain)
	}
	if other == nil || len(known) > 0 {
		w.summarize(known)
	}
	return w.end(ctx, known, other)
}

// explain splits err into the errors of type [Error], which are shown in the status, and the remaining unexpected
// errors.
//
// If unexpected errors persist across reconciles, explain adds an Error for them too. That Error comes first, because
// it is often the cause of the others. During a deletion, any unexpected error except a conflict is converted
// immediately, so that the status always shows why the deletion is blocked.
func (w *Writer) explain(err error) (known []*Error, other error) {
	known, other = splitErrors(err)
	lasting := w.lastingFailure(w.obj.GetUID(), other)
	switch {
	case w.Deleting() && other != nil && !apierrors.IsConflict(other):
		e := Unknown(ready, "ApplyFailed", "the cleanup before deletion failed: %s", Shorten(other.Error())).Because(other)
		return append(known, e), nil
	case lasting != "":
		e := Waiting(ready, "ApplyFailed", "the operator keeps failing to apply the spec: %s", lasting)
		return slices.Insert(known, 0, e), other
	}
	return known, other
}

// staysReadyInOutage reports whether the resource should stay Ready despite the errors. That is the case if the first
// error is a terdut-server outage and the resource is Ready at its current generation. It does not apply if the
// resource is being deleted or is known to be out of sync.
func (w *Writer) staysReadyInOutage(known []*Error) bool {
	conditions, _, _ := w.obj.StatusFields()
	return len(known) > 0 && known[0].Outage && !w.outOfSync && !w.Deleting() &&
		w.IsApplied() && meta.IsStatusConditionTrue(*conditions, ready)
}

// end writes the status, records Events for the conditions that have changed, and returns the result that schedules the
// next reconcile.
func (w *Writer) end(ctx context.Context, known []*Error, other error) (ctrl.Result, error) {
	before, _, _ := w.saved.StatusFields()
	after, _, _ := w.obj.StatusFields()
	if c := meta.FindStatusCondition(*after, ready); c != nil {
		logging.SetOutcome(ctx, c.Reason)
	}
	reported := *after
	if len(*before) == 0 {
		reported = slices.DeleteFunc(slices.Clone(reported), w.Announce.isExpectedOfNewObject)
	}
	news := w.changes(reported)
	// Write the status even if the reconcile has timed out. Slow admission webhooks can make every reconcile exceed its
	// deadline, and the status would then never be updated.
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), lateSaveTimeout)
		defer cancel()
	}
	saveErr := w.Save(ctx)
	w.tellSaved(news, saveErr)
	if saveErr != nil {
		other = errors.Join(other, saveErr)
	}
	for _, e := range known {
		switch {
		case e.After > 0:
			w.RequeueAfter(jitter(e.After))
		// controller-runtime would log and count a returned error as a failure.
		case e.cause != nil && w.Announce.isWait(e.Reason):
			w.RequeueAfter(jitter(waitRetry))
		case e.cause != nil && !e.Stalled:
			other = errors.Join(other, e)
		}
	}
	switch {
	case errors.Is(other, ErrStale), apierrors.IsConflict(other):
		logging.SetOutcome(ctx, postponed)
		return ctrl.Result{RequeueAfter: conflictRetry}, nil
	// This is not a failure: the namespace is being deleted, so the resource will soon be deleted too.
	case IsNamespaceTerminating(other):
		w.RequeueAfter(outageRetry)
	case other != nil:
		return ctrl.Result{}, other
	}
	w.RequeueAfter(jitter(w.Resync))
	return ctrl.Result{RequeueAfter: w.next}, nil
}

// jitter randomly lengthens or shortens d by up to 10%.
func jitter(d time.Duration) time.Duration {
	return d - d/10 + rand.N(d/5+1) //nolint:gosec // spreads reconciles
}
