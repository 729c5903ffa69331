// Package status is the way out of every reconcile: it turns what was found, or the
// [Error] that ended it, into conditions, Events and the time of the next reconcile, and
// writes the status only when it differs.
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

// Conditions that all kinds share.
const (
	ready       = "Ready"
	reconciling = "Reconciling"
	stalled     = "Stalled"
	paused      = "Paused"
	degraded    = "Degraded"
)

const (
	// stuckAfter is how long a deletion may fail before its reason is DeletionStuck.
	stuckAfter = 30 * time.Minute
	// outageRetry is the time between two attempts while a server does not answer. Its
	// return is watched, too.
	outageRetry = 30 * time.Second
	// conflictRetry gives the cache time to show the latest version.
	conflictRetry = 100 * time.Millisecond
	// lateSaveTimeout is the time for writing the status of a reconcile that has timed out.
	lateSaveTimeout = 10 * time.Second
)

// postponed is the logged outcome of a reconcile that is repeated shortly, because of a stale cache or a rate limit.
const postponed = "Postponed"

// Later ends a reconcile that must wait for its turn, and changes nothing.
type Later time.Duration

// Error implements error.
func (l Later) Error() string { return fmt.Sprintf("try again in %s", time.Duration(l)) }

// ErrStale ends a reconcile whose object is outdated: it was changed, deleted, replaced or paused meanwhile.
const ErrStale = Later(conflictRetry)

// Object is a custom resource with the status fields that all kinds have.
type Object interface {
	client.Object
	StatusFields() (conditions *[]metav1.Condition, observedGeneration *int64, reconciled *string)
}

// Reporter makes the Writers of the controllers. All exported fields are required.
type Reporter struct {
	Client   client.Client
	Live     client.Reader
	Recorder events.EventRecorder
	// Resync is the time between two reconciles of a settled object.
	Resync time.Duration
	// Domain is the prefix of the finalizer and of the annotations paused and reconcile.
	Domain string
	Now    func() time.Time
	// Namespaced is true if the operator has no ClusterRole. It then asks Discovery about its CRDs.
	Namespaced bool
	Discovery  rest.Interface

	// failures has a failure for the UID of each object whose last reconcile has ended with an unexplained error.
	failures sync.Map
	// refusals has a refusal for the UID of each object whose request a server has lately refused.
	refusals sync.Map
}

// Writer writes to one custom resource during one reconcile: its status, its finalizer
// and its Events. The status is changed in place.
type Writer struct {
	*Reporter
	obj Object
	// saved is the object as the API server has it, as far as we know.
	saved Object
	next  time.Duration
	// wasReady is true if the object was Ready with this spec when the reconcile began.
	wasReady bool
	// addedFinalizer is true once this reconcile has added the finalizer.
	addedFinalizer bool
	// outOfSync is true once the reconcile has seen that something is missing or differs.
	outOfSync bool
	// stillForced is true if what the annotation reconcile asks for has to be tried again.
	stillForced bool
	// dependents has the conditions that cannot be observed while another one fails, by its type.
	dependents map[string][]string
	// success is the condition Ready of a reconcile without errors.
	success metav1.Condition
	// reduced is the condition Degraded, or nil.
	reduced *metav1.Condition
	// warnings has the warnings that are shown, by condition.
	warnings map[string][]warning.Warning
}

// For returns the Writer for an object that was just read.
func (r *Reporter) For(obj Object) *Writer {
	w := &Writer{Reporter: r, obj: obj, saved: clone(obj), success: True(ready, ready, "everything is as the spec asks")}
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

// Paused reports whether all changes stop: by the annotation paused, or because a value of the object cannot be read.
func (w *Writer) Paused() bool { return w.PauseRequested() || decode.Check(w.obj) != nil }

// PauseRequested reports whether the object has the annotation paused.
func (w *Writer) PauseRequested() bool { return w.obj.GetAnnotations()[w.Domain+"/paused"] == "true" }

// Forced reports whether the annotation reconcile asks to read everything anew.
func (w *Writer) Forced() bool { return Forced(w.obj, w.Domain) }

// Forced reports whether the annotation reconcile of a domain has a request that the status does not answer yet.
// A missing annotation is no request.
func Forced(obj Object, domain string) bool {
	_, _, reconciled := obj.StatusFields()
	request := token(obj, domain)
	return request != "" && request != *reconciled
}

// KeepForced leaves the annotation reconcile unanswered, so that the next reconcile is forced too.
func (w *Writer) KeepForced() { w.stillForced = true }

// token is the value of the annotation reconcile as the status records it.
func token(obj Object, domain string) string {
	value := obj.GetAnnotations()[domain+"/reconcile"]
	return strings.ToValidUTF8(value[:min(len(value), 256)], "") // half a character would never equal its stored copy
}

// Deleting reports whether the object is being deleted.
func (w *Writer) Deleting() bool { return !w.obj.GetDeletionTimestamp().IsZero() }

// Refresh reads the object live, in place, before something is done for it. Changes of
// the status that were not saved are lost. An object that was deleted or paused meanwhile
// is an error, for which Finish begins again.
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

// RefreshSameSpec is Refresh for a reconcile that has followed the references of the spec already.
// It returns ErrStale if the spec has changed.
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

// CheckFresh returns ErrStale if the object has changed or gone since it was read. It is called before
// a step that an outdated cache must not cause.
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

// IsApplied reports whether the current generation was applied before.
func (w *Writer) IsApplied() bool {
	_, observed, _ := w.obj.StatusFields()
	return *observed == w.obj.GetGeneration()
}

// WasEverApplied reports whether any generation was applied.
func (w *Writer) WasEverApplied() bool {
	_, observed, _ := w.obj.StatusFields()
	return *observed > 0
}

// Save writes the status if it differs from what the API server has.
func (w *Writer) Save(ctx context.Context) error {
	if equality.Semantic.DeepEqual(w.obj, w.saved) {
		return nil
	}
	w.obj.SetManagedFields(nil) // the API server would decode them, and then ignore them
	err := w.Client.Status().Update(ctx, w.obj)
	switch {
	case apierrors.IsNotFound(err):
		return ErrStale
	case err != nil:
		return fmt.Errorf("update the status: %w", err)
	}
	w.saved = clone(w.obj)
	return nil
}

// SaveConditions sets conditions and writes the status, for a reconciler that does not own Ready.
func (w *Writer) SaveConditions(ctx context.Context, conditions ...metav1.Condition) error {
	for _, c := range conditions {
		w.set(c)
	}
	before, _, _ := w.saved.StatusFields()
	news := changes(*before, conditions)
	if err := w.Save(ctx); err != nil {
		return err
	}
	for _, c := range news {
		w.tell(c)
	}
	return nil
}

// RequeueAfter asks for another reconcile after d at the latest.
func (w *Writer) RequeueAfter(d time.Duration) {
	if d = max(d, time.Second); w.next == 0 || d < w.next {
		w.next = d
	}
}

// Applied records that the current generation was applied. Finish does so for a nil error.
func (w *Writer) Applied() {
	_, observed, _ := w.obj.StatusFields()
	*observed = w.obj.GetGeneration()
}

// OutOfSync records that something is missing or differs, so that the object does not stay
// Ready if an outage interrupts the repair.
func (w *Writer) OutOfSync() { w.outOfSync = true }

// Requires declares that some conditions can be observed only while another one holds. If that fails,
// and they are not reported again, they become Unknown with its reason.
func (w *Writer) Requires(condition string, dependents ...string) {
	w.dependents = map[string][]string{condition: dependents}
}

// Stopped records that nothing runs, and that this was asked for. Without errors, Ready is True
// with this reason: to kstatus, any other status is a change that has not ended.
func (w *Writer) Stopped(reason, message string) { w.success = True(ready, reason, message) }

// Degraded records that something serves with less than it should have. That does not affect Ready.
func (w *Writer) Degraded(reason, message string) { w.reduced = new(True(degraded, reason, message)) }

// Pause reports that nothing is done for a paused object, and why.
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

// Finish ends a reconcile. Errors become conditions, and Ready the first of them; the
// conditions that are given are those that are as they should be. What was not looked at
// stays as it was.
func (w *Writer) Finish(ctx context.Context, err error, good ...metav1.Condition) (ctrl.Result, error) {
	var later Later
	if errors.As(err, &later) {
		logging.SetOutcome(ctx, postponed)
		return ctrl.Result{RequeueAfter: time.Duration(later)}, nil
	}
	known, other := w.explain(err)
	if err == nil && w.Deleting() { // it is gone, or waits for another finalizer
		w.refusals.Delete(w.obj.GetUID())
		return ctrl.Result{}, nil
	}
	if other == nil && w.outlasts(known) {
		logging.SetOutcome(ctx, known[0].Reason)
		w.RequeueAfter(jitter(outageRetry))
		return ctrl.Result{RequeueAfter: w.next}, nil
	}
	w.setParts(known, good)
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

// explain returns the Errors in err, and what is left. What is left becomes an Error too if it lasts, and comes first, because
// it is often the cause of the others. A deletion that does not end always says why.
func (w *Writer) explain(err error) (known []*Error, other error) {
	known, other = found(err)
	lasting := w.lastingFailure(w.obj.GetUID(), other)
	switch {
	case w.Deleting() && other != nil && !apierrors.IsConflict(other):
		e := Unknown(ready, "ApplyFailed", "the clean-up fails: %s", Shorten(other.Error())).Because(other)
		return append(known, e), nil
	case lasting != "":
		e := Waiting(ready, "ApplyFailed", "the operator keeps failing to apply the spec: %s", lasting)
		return slices.Insert(known, 0, e), other
	}
	return known, other
}

// outlasts reports whether the errors are an outage during which the object stays Ready: it
// was so with this spec.
func (w *Writer) outlasts(known []*Error) bool {
	conditions, _, _ := w.obj.StatusFields()
	return len(known) > 0 && known[0].Outage && !w.outOfSync && !w.Deleting() && w.IsApplied() && meta.IsStatusConditionTrue(*conditions, ready)
}

// end writes the status, records what is new as Events, and returns the next reconcile.
func (w *Writer) end(ctx context.Context, known []*Error, other error) (ctrl.Result, error) {
	before, _, _ := w.saved.StatusFields()
	after, _, _ := w.obj.StatusFields()
	if c := meta.FindStatusCondition(*after, ready); c != nil {
		logging.SetOutcome(ctx, c.Reason)
	}
	reported := *after
	if len(*before) == 0 {
		reported = slices.DeleteFunc(slices.Clone(reported), isExpectedOfNewObject)
	}
	news := changes(*before, reported)
	if errors.Is(ctx.Err(), context.DeadlineExceeded) { // slow webhooks can use up the time of every reconcile
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), lateSaveTimeout)
		defer cancel()
	}
	if err := w.Save(ctx); err != nil {
		other = errors.Join(other, err)
		news = nil
	}
	for _, c := range news {
		w.tell(c)
	}
	for _, e := range known {
		switch {
		case e.After > 0:
			w.RequeueAfter(jitter(e.After))
		case e.cause != nil && !e.Stalled:
			other = errors.Join(other, e)
		}
	}
	switch {
	case errors.Is(other, ErrStale), apierrors.IsConflict(other):
		logging.SetOutcome(ctx, postponed)
		return ctrl.Result{RequeueAfter: conflictRetry}, nil
	case IsNamespaceTerminating(other): // no failure: the object is about to be deleted too
		w.RequeueAfter(outageRetry)
	case other != nil:
		return ctrl.Result{}, other
	}
	w.RequeueAfter(jitter(w.Resync))
	return ctrl.Result{RequeueAfter: w.next}, nil
}

// jitter changes d by up to a tenth.
func jitter(d time.Duration) time.Duration {
	return d - d/10 + rand.N(d/5+1) //nolint:gosec // spreads reconciles
}
