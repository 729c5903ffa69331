package app

import (
	"cmp"
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/budget"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/opencost"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// CostTimeout ends the requests to OpenCost of one reconcile. The query of a large cluster takes minutes.
const CostTimeout = 3 * time.Minute

// CostReconciler keeps status.costStatus and the condition CostKnown. It has workers of its own, so
// that a slow OpenCost delays nothing else. All fields are required.
type CostReconciler struct {
	Client client.Client
	Status *status.Reporter
	Costs  *opencost.Cache
}

// Reconcile implements reconcile.Reconciler.
func (r *CostReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	app := &v1alpha1.App{}
	err := r.Client.Get(ctx, req.NamespacedName, app)
	w := r.Status.For(app)
	hasNamespace := meta.IsStatusConditionTrue(app.Status.Conditions, v1alpha1.ConditionNamespaceReady)
	if err != nil || w.PauseRequested() || w.Deleting() || !hasNamespace {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	before := app.Status.CostStatus
	class := &v1alpha1.AppClass{}
	switch err = r.Client.Get(ctx, client.ObjectKey{Name: app.Spec.ClassRef.Name}, class); {
	case err == nil:
		err = w.SaveConditions(ctx, r.update(ctx, app, class)...)
	case apierrors.IsNotFound(err) && before != nil:
		err = w.SaveConditions(ctx, status.False(v1alpha1.ConditionCostKnown, v1alpha1.ReasonClassNotFound,
			"costs are not read without the AppClass, so the budget is not enforced"))
	default:
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if apierrors.IsConflict(err) || errors.Is(err, status.ErrStale) {
		return w.Finish(ctx, status.ErrStale)
	} else if err != nil {
		return ctrl.Result{}, err
	}
	r.warn(app, before)
	return ctrl.Result{RequeueAfter: r.Status.Resync}, nil
}

// update sets status.costStatus, and returns the condition CostKnown if the App has a budget.
func (r *CostReconciler) update(ctx context.Context, app *v1alpha1.App, class *v1alpha1.AppClass) []metav1.Condition {
	limit := sandbox.Caps(app, class).MonthlyCost
	if class.Spec.Cost == nil || limit == "" {
		app.Status.CostStatus = nil
		meta.RemoveStatusCondition(&app.Status.Conditions, v1alpha1.ConditionCostKnown)
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, CostTimeout)
	defer cancel()
	before, now := ptr.Deref(app.Status.CostStatus, v1alpha1.CostStatus{}), r.Status.Now().UTC()
	ledger := budget.Ledger{Namespace: v1alpha1.NamespaceName(app.Name), Now: now, Days: budget.ValidDays(before.Days)}
	for _, day := range ledger.Due(app.CreationTimestamp.Time) {
		costs, err := r.readDay(ctx, class.Spec.Cost.URL, day, now)
		if ledger.Record(day, costs, err); err != nil && ledger.Unknown != nil {
			break // OpenCost is down
		}
	}
	cost := budget.Next(&before, ledger.Days, limit, ledger.Unknown == nil, now)
	known := budget.Condition(cost, cmp.Or(ledger.Unknown, ledger.Gap))
	app.Status.CostStatus = cost
	if sandbox.StopsForCost(app, budget.Over(cost, class, now), now) {
		cost.State = v1alpha1.CostSuspended // the other reconciler acts on it
	}
	return []metav1.Condition{known}
}

// readDay returns the costs of all namespaces on a day. Shortly after midnight, a working OpenCost may not have any
// costs for the new day yet. That is not an error as long as it has costs for the previous day.
func (r *CostReconciler) readDay(ctx context.Context, server string, day, now time.Time) (map[string]float64, error) {
	costs, err := r.Costs.Day(ctx, server, day)
	if errors.Is(err, opencost.ErrNoCosts) && now.Sub(day) < budget.DataDelay {
		_, err = r.Costs.Day(ctx, server, day.AddDate(0, 0, -1))
	}
	return costs, err
}

// warn records an Event if the cost has crossed a mark.
func (r *CostReconciler) warn(app *v1alpha1.App, before *v1alpha1.CostStatus) {
	cost, none := app.Status.CostStatus, v1alpha1.CostStatus{}
	if percent := budget.Crossed(ptr.Deref(before, none), ptr.Deref(cost, none)); percent > 0 {
		warnOwner(r.Status, app, v1alpha1.EventBudgetWarning, "%d %% of the budget of %s for %s are spent", percent, cost.Limit, cost.Month)
	}
}
