package app

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/budget"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

const (
	// readable is how far back OpenCost can be asked: Prometheus keeps 15 days by default.
	readable = 14 * 24 * time.Hour
	// dataDelay is how long a new day may have no data.
	dataDelay = time.Hour
	maxDays   = 40
)

// cost brings the cost of the sandbox up to date, and tells when it comes near the budget.
func (p *pass) cost(ctx context.Context) {
	limit := sandbox.Caps(p.app, p.class).MonthlyCost
	if p.class.Spec.Cost == nil || limit == "" {
		p.app.Status.CostStatus = nil
		p.drop(v1alpha1.ConditionCostKnown)
		return
	}
	was, now := ptr.Deref(p.app.Status.CostStatus, v1alpha1.CostStatus{}), p.Status.Now().UTC()
	days, err := p.days(ctx, was.Days, now)
	next := budget.Next(&was, days, limit, err == nil, now)
	p.app.Status.CostStatus = next
	switch {
	case err != nil:
		p.report(v1alpha1.ConditionCostKnown, false, v1alpha1.ReasonTelemetryMissing, "nothing is enforced while costs are unknown: %s", status.Shorten(err.Error()))
	case next.State == v1alpha1.CostExceeded && !budget.Believable(next):
		p.report(v1alpha1.ConditionCostKnown, false, v1alpha1.ReasonPricingSuspect,
			"the budget is spent by days that cost more than %d times the usual, or in fewer than %d days: look at the prices of OpenCost", budget.Plausible, budget.LeastDays)
	default:
		p.report(v1alpha1.ConditionCostKnown, true, v1alpha1.ReasonReady, "costs are read from OpenCost")
	}
	for _, mark := range []struct {
		before, after *metav1.Time
		percent       int
	}{{was.ExceededAt, next.ExceededAt, 100}, {was.Warning90At, next.Warning90At, 90}, {was.Warning75At, next.Warning75At, 75}} {
		if mark.after != nil && !mark.after.Equal(mark.before) {
			p.tellOwner(v1alpha1.EventBudgetWarning, "%d %% of the budget of %s for %s are spent", mark.percent, limit, next.Month)
			return // the highest one says it all
		}
	}
}

// tellOwner records a warning for the platform team, and one where the owner looks.
func (p *pass) tellOwner(reason, format string, args ...any) {
	p.w.Warning(reason, format, args...)
	quota := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: v1alpha1.NamespaceName(p.app.Name), Name: sandbox.QuotaName}}
	status.Emit(p.Status.Recorder, quota, corev1.EventTypeWarning, reason, fmt.Sprintf(format, args...))
}

// days returns the costs of the last days, with those of today and of days that were not read
// after their end. With an error, it returns what is known.
func (p *pass) days(ctx context.Context, known []v1alpha1.Day, now time.Time) (days []v1alpha1.Day, err error) {
	namespace, today, first := v1alpha1.NamespaceName(p.app.Name), now.Truncate(24*time.Hour), p.app.CreationTimestamp.UTC().Truncate(24*time.Hour)
	days = slices.Clone(known)
	for day := today; err == nil && now.Sub(day) < readable && !day.Before(first); day = day.Add(-24 * time.Hour) {
		date := day.Format(time.DateOnly)
		at := slices.IndexFunc(days, func(d v1alpha1.Day) bool { return d.Date == date })
		if at < 0 {
			at, days = len(days), append(days, v1alpha1.Day{Date: date, Amount: budget.Money(0)})
		} else if days[at].Closed {
			continue
		}
		var costs map[string]float64
		if costs, err = p.Costs.Day(ctx, p.class.Spec.Cost.URL, day); err != nil {
			break
		}
		if amount, found := costs[namespace]; found {
			days[at].Amount = budget.Money(amount)
		} else if now.Sub(day) >= dataDelay && day.Equal(today) {
			err = fmt.Errorf("OpenCost has no costs of %s today: nothing runs there, or its data is missing", namespace)
		}
		days[at].Closed = day.Before(today)
	}
	slices.SortFunc(days, func(a, b v1alpha1.Day) int { return cmp.Compare(b.Date, a.Date) })
	return days[:min(len(days), maxDays)], err
}
