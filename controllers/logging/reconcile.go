package logging

import (
	"context"
	"errors"
	"time"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// outcomeKey is the context key of the *string that holds the outcome of the current reconcile.
type outcomeKey struct{}

// Reconciles wraps a reconciler so that it logs one line per reconcile at the debug level. The line contains the
// outcome, the duration and the time until the next reconcile. The outcome is "Error" if the reconcile failed.
// Otherwise it is the value passed to [SetOutcome], which defaults to "Done".
func Reconciles(next reconcile.Reconciler) reconcile.Reconciler {
	return reconcile.Func(func(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
		log := logr.FromContextOrDiscard(ctx).V(debug)
		if !log.Enabled() {
			return run(ctx, next, request)
		}
		outcome := "Done"
		started := time.Now()
		result, err := run(context.WithValue(ctx, outcomeKey{}, &outcome), next, request)
		duration := time.Since(started).Round(time.Microsecond)

		requeue := "none"
		if result.RequeueAfter > 0 {
			requeue = result.RequeueAfter.Round(time.Millisecond).String()
		}
		if err != nil { // controller-runtime logs the error itself.
			outcome = "Error"
			requeue = "backoff"
		}
		log.Info("Reconciled", "outcome", outcome, "duration", duration.String(), "requeue", requeue)
		return result, err
	})
}

// run calls a reconciler. It drops the error of a reconcile that the operator's shutdown has interrupted, because
// controller-runtime would log it as a failure.
func run(ctx context.Context, next reconcile.Reconciler, request reconcile.Request) (reconcile.Result, error) {
	result, err := next.Reconcile(ctx, request)
	if errors.Is(ctx.Err(), context.Canceled) && errors.Is(err, context.Canceled) {
		return reconcile.Result{}, nil
	}
	return result, err
}

// SetOutcome sets the outcome that [Reconciles] logs for the current reconcile.
func SetOutcome(ctx context.Context, outcome string) {
	if target, ok := ctx.Value(outcomeKey{}).(*string); ok {
		*target = outcome
	}
}
