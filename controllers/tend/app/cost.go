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

// CostTimeout limits the total time that one reconcile spends on requests to OpenCost. It is long because a query can
// take minutes in a large cluster.
const CostTimeout = 3 * time.Minute

// CostReconciler maintains status.costStatus and the CostKnown condition of each App. It runs as a separate controller,
// so that a slow OpenCost does not delay other work on Apps. All fields are required.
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
			"the AppClass does not exist, so costs are not read and the budget is not enforced"))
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

// update reads the sandbox's costs from OpenCost, sets status.costStatus in memory, and returns the CostKnown
// condition. If the App has no budget, it removes both from the status instead.
func (r *CostReconciler) update(ctx context.Context, app *v1alpha1.App, class *v1alpha1.AppClass) []metav1.Condition {
	limit := sandbox.Caps(app, class).MonthlyCost
	if limit == "" {
		app.Status.CostStatus = nil
		meta.RemoveStatusCondition(&app.Status.Conditions, v1alpha1.ConditionCostKnown)
		return nil
	}
	if class.Spec.Cost == nil {
		app.Status.CostStatus = nil
		return []metav1.Condition{status.False(v1alpha1.ConditionCostKnown, v1alpha1.ReasonTelemetryMissing,
			"the budget is not enforced, because AppClass "+class.Name+" does not measure costs. Ask the platform team to "+
				"set its cost field, or remove the budget")}
	}
	ctx, cancel := context.WithTimeout(ctx, CostTimeout)
	defer cancel()
	before, now := ptr.Deref(app.Status.CostStatus, v1alpha1.CostStatus{}), r.Status.Now().UTC()
	ledger := budget.Ledger{Namespace: v1alpha1.NamespaceName(app.Name), Now: now, Days: budget.ValidDays(before.Days)}
	for _, day := range ledger.Due(app.CreationTimestamp.Time) {
		costs, err := r.readDay(ctx, class.Spec.Cost.URL, day, now)
		ledger.Record(day, costs, err)
		if err != nil && ledger.Unknown != nil {
			// The query failed and today's cost is unknown. Assume that OpenCost is down, and skip the earlier days.
			break
		}
	}
	cost := budget.Next(&before, ledger.Days, limit, ledger.Unknown == nil, now)
	known := budget.Condition(cost, cmp.Or(ledger.Unknown, ledger.Gap))
	app.Status.CostStatus = cost
	if sandbox.StopsForCost(app, budget.Over(cost, class, now), now) {
		// The sandbox Reconciler suspends the sandbox when it sees this state.
		cost.State = v1alpha1.CostSuspended
	}
	return []metav1.Condition{known}
}

// readDay returns the costs of all namespaces on one day. Shortly after midnight, a healthy OpenCost may not report any
// costs for the new day yet. readDay does not treat that as an error, provided that OpenCost reports costs for the
// previous day.
func (r *CostReconciler) readDay(ctx context.Context, server string, day, now time.Time) (map[string]float64, error) {
	costs, err := r.Costs.Day(ctx, server, day)
	if errors.Is(err, opencost.ErrNoCosts) && now.Sub(day) < budget.DataDelay {
		_, err = r.Costs.Day(ctx, server, day.AddDate(0, 0, -1))
	}
	return costs, err
}

// warn records a warning Event if the sandbox's cost has reached 75%, 90% or 100% of its budget since the previous
// status.
func (r *CostReconciler) warn(app *v1alpha1.App, before *v1alpha1.CostStatus) {
	cost, none := app.Status.CostStatus, v1alpha1.CostStatus{}
	if percent := budget.Crossed(ptr.Deref(before, none), ptr.Deref(cost, none)); percent > 0 {
		warnOwner(r.Status, app, v1alpha1.EventBudgetWarning, "the sandbox has spent %d%% of its budget of %s for %s",
			percent, cost.Limit, cost.Month)
	}
}
