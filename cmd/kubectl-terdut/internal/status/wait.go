package status

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

// Interval is the time between two polls of the cluster while a command waits or watches.
const Interval = time.Second

// Waiter polls the cluster until resources reach a state. All fields except HideWarnings are required.
type Waiter struct {
	Client            client.Client
	Interval, Timeout time.Duration
	// Progress is called after each poll that does not end the wait, with a description of what is still pending.
	Progress func(string)
	// HideWarnings omits the warnings of a resource from that description.
	HideWarnings bool
}

// UntilReady waits until all selected resources are ready. It fails immediately if a resource needs user action because
// it is stalled or paused. It returns the last report that it read, even with an error. The report is nil if no read
// succeeded.
func (w Waiter) UntilReady(ctx context.Context, s Selection) (*Report, error) {
	var last *Report
	// With a short timeout, do not wait for possible restarts, because the wait could then time out although everything
	// is ready.
	awaitsRestarts := w.Timeout > restartDelay+2*w.Interval
	began := time.Now()
	err := w.Poll(ctx, func(ctx context.Context) (string, error) {
		// Decide this before reading, so that the wait does not end on a report that is older than the delay.
		isEarly := time.Since(began) < restartDelay
		report, err := Load(ctx, w.Client, s)
		// Do not retry if the first read fails, because the user may have selected the wrong cluster.
		if err != nil && last == nil {
			return "", PermanentErrorf("%w", err)
		}
		if err != nil {
			return "", err
		}
		last = report
		awaited, err := report.awaited(w.HideWarnings)
		if awaited != "" || err != nil || !awaitsRestarts {
			return awaited, err
		}
		apps := report.runningApplications()
		if isEarly {
			if awaited = awaitedRestart(ctx, w.Client, apps); awaited != "" {
				return awaited, nil
			}
		}
		return awaitedDatabase(ctx, w.Client, apps, began.Add(-recentChange))
	})
	return last, err
}

// UntilHandled waits until the operator has handled a request that was made by annotation. It returns the latest
// version of the resource.
func (w Waiter) UntilHandled(ctx context.Context, r *resource.Resource, request resource.Request) (*resource.Resource, error) {
	err := w.Poll(ctx, func(ctx context.Context) (string, error) {
		now, err := resource.Get(ctx, w.Client, r.Object)
		if err != nil {
			return "", err
		}
		switch r = now; {
		case !r.Awaits(request):
			return "", nil
		case resource.IsPaused(r.Object):
			return "", PermanentErrorf("the request was recorded on %s, but %s", r.Key(), r.PausedNote())
		case r.IsReady():
			return r.Key() + ": the operator has not handled the request yet", nil
		}
		return r.Key() + ": the operator has not handled the request yet; " + describeReady(r), nil
	})
	return r, err
}

type permanentError struct{ error }

func (e permanentError) Unwrap() error { return e.error }

// PermanentErrorf returns a formatted error that is marked as permanent, so that polling stops immediately instead of retrying.
func PermanentErrorf(format string, args ...any) error {
	return permanentError{fmt.Errorf(format, args...)}
}

// IsTransient reports whether an error from reading the cluster may be transient, such as an API server outage.
func IsTransient(err error) bool {
	_, isPermanent := errors.AsType[permanentError](err)
	isMissing := apierrors.IsNotFound(err) || meta.IsNoMatchError(err) ||
		errors.Is(err, ErrNothing) || errors.Is(err, resource.ErrNotInstalled)
	return !isPermanent && !isMissing && !apierrors.IsForbidden(err) && !apierrors.IsUnauthorized(err)
}

// PollFunc is a function that polls the cluster once, and describes what is still pending. It returns "" when the wait is
// over.
type PollFunc = func(context.Context) (awaited string, err error)

// Poll calls the `look` function repeatedly until nothing is pending. It retries after transient errors. It returns an
// error if a call fails permanently, the timeout expires or the context is canceled.
func (w Waiter) Poll(ctx context.Context, look PollFunc) error {
	pending, err := w.poll(ctx, look)
	if pending != "" {
		return cmp.Or(ctx.Err(), fmt.Errorf("timed out after %s: %s. Increase --timeout, or run kubectl terdut doctor",
			w.Timeout, pending))
	}
	return err
}

// Await polls like [Waiter.Poll], for commands that write their own timeout message. If the timeout expires or the user
// presses Ctrl-C, it returns a description of what is still pending, and a nil error.
func Await(ctx context.Context, out *terminal.Output, interval, timeout time.Duration, look PollFunc) (pending string, err error) {
	defer out.Clear()
	progress := func(text string) { out.Progress("%s", text) }
	return Waiter{Interval: interval, Timeout: timeout, Progress: progress}.poll(ctx, look)
}

func (w Waiter) poll(ctx context.Context, look PollFunc) (pending string, _ error) {
	// Do not put the deadline into the context of the polls. Requests have their own timeout, and a Timeout of 0 must
	// still poll once.
	deadline := time.After(w.Timeout)
	for {
		switch awaited, err := look(ctx); {
		case err == nil && awaited != "":
			pending = awaited
		case err == nil, !IsTransient(err):
			return "", err
		case errors.Is(err, context.Canceled), errors.Is(err, context.Cause(ctx)):
			return cmp.Or(pending, "interrupted"), nil
		default:
			pending = "the API server is not responding: " + oneLine(err.Error())
		}
		w.Progress(pending)
		select {
		case <-time.After(w.Interval):
			// Poll again.
		case <-deadline:
			return pending, nil
		case <-ctx.Done():
			return pending, nil
		}
	}
}

// awaited describes the first resource that is not ready yet or that has a pending reconcile request. It returns "" if
// there is nothing to wait for.
//
// It returns a permanent error if a resource is not ready and is paused or stalled. However, a stalled resource is
// still waited for while the operator has yet to handle a spec change or a reconcile request, because either may
// resolve the failure.
func (r *Report) awaited(hideWarnings bool) (string, error) {
	all := resource.Flatten(r.Roots)
	var first string
	ready := 0
	for _, o := range all {
		stalled := o.TrueCondition(v1alpha1.ConditionStalled)
		switch isPaused := resource.IsPaused(o.Object); {
		case o.IsReady() && (isPaused || !o.Awaits(resource.Reconcile)):
			ready++
		case isPaused:
			return "", PermanentErrorf("%s is not ready, and %s", o.Key(), o.PausedNote())
		case o.IsOutdated():
			first = cmp.Or(first, o.Key()+": the operator has not handled the last change yet")
		case o.Awaits(resource.Reconcile):
			first = cmp.Or(first, o.Key()+": the operator has not handled the reconcile request yet")
		case stalled != nil:
			return "", PermanentErrorf("%s needs manual action (%s): %s", o.Key(), stalled.Reason, stalled.Message)
		case hideWarnings:
			first = cmp.Or(first, o.Key()+": "+o.Ready().Reason+": "+oneLine(o.Warnings.TrimFrom(o.Ready().Message)))
		default:
			first = cmp.Or(first, o.Key()+": "+describeReady(o))
		}
	}
	if first != "" && len(all) > 1 {
		return fmt.Sprintf("%d of %d are ready; %s", ready, len(all), first), nil
	}
	return first, nil
}

func describeReady(r *resource.Resource) string {
	return r.Ready().Reason + ": " + oneLine(r.Ready().Message)
}
