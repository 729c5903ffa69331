// Package budget adds up the daily costs of a sandbox, compares them with its monthly budget, and decides whether they
// are reliable enough to suspend the sandbox. It does not use a client or read the clock.
package budget

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

const (
	// confirmedAfter is how long a sandbox must have been over budget before it is suspended. The costs are read from
	// OpenCost again during this time.
	confirmedAfter = 15 * time.Minute
	// plausible and leastDays protect against wrong prices, which can be off by a factor of 100 after an upgrade. A day
	// with doubtful prices counts as at most plausible times the sandbox's median daily cost. leastDays is the minimum
	// number of days with costs that is needed to compute a median.
	plausible, leastDays = 5, 3
	// priceJump is the threshold for doubting a day's prices. They are doubted if the rest of the cluster cost more
	// than priceJump times its own daily median on that day.
	priceJump = 2
)

// Next returns the new cost status of a sandbox, computed from its previous status and its daily costs. If known is
// false, today's cost could not be read, and the state is set to unknown.
//
// The status records when the cost first reached 75%, 90% and 100% of the budget. Each of these timestamps is set only
// once, until a new month begins or the limit is raised above the amount spent.
func Next(was *v1alpha1.CostStatus, days []v1alpha1.Day, limit string, known bool, now time.Time) *v1alpha1.CostStatus {
	next := was.DeepCopy()
	next.Days, next.Month, next.Limit = days, now.Format("2006-01"), limit
	spent := 0.0
	for _, day := range days {
		if day.Date[:len(next.Month)] == next.Month {
			spent += Number(day.Amount)
		}
	}
	// A raised limit only resets the timestamps if it is above the amount already spent. Otherwise, an owner could
	// postpone a suspension indefinitely by raising the limit in small steps.
	if next.Month != was.Month || Number(limit) > max(Number(was.Limit), spent) {
		next.Warning75At, next.Warning90At, next.ExceededAt = nil, nil, nil
	}
	next.Spent, next.State = money(spent), v1alpha1.CostNormal
	for _, level := range []struct {
		part  float64
		state v1alpha1.CostState
		at    **metav1.Time
	}{
		{0.75, v1alpha1.CostWarning75, &next.Warning75At},
		{0.9, v1alpha1.CostWarning90, &next.Warning90At},
		{1, v1alpha1.CostExceeded, &next.ExceededAt},
	} {
		if spent < level.part*Number(limit) {
			break
		}
		next.State = level.state
		if *level.at == nil {
			*level.at = ptr.To(metav1.NewTime(now))
		}
	}
	if !known {
		next.State = v1alpha1.CostUnknown
	}
	return next
}

// believable reports whether the budget would still be used up after discounting the days on which OpenCost's prices
// may have been wrong.
//
// A day counts in full if the cost of the other namespaces on that day is known and is at most priceJump times its
// median. Any other day is capped at a multiple of the sandbox's median daily cost.
func believable(cost *v1alpha1.CostStatus) bool {
	usual := median(cost.Days, func(d v1alpha1.Day) string { return d.Amount })
	usualOthers := median(cost.Days, func(d v1alpha1.Day) string { return d.Others })
	counted := 0.0
	for _, day := range cost.Days {
		if !strings.HasPrefix(day.Date, cost.Month) {
			continue
		}
		if others := Number(day.Others); others > 0 && others <= priceJump*usualOthers {
			counted += Number(day.Amount)
		} else {
			counted += min(Number(day.Amount), plausible*usual)
		}
	}
	return counted >= Number(cost.Limit)
}

// median returns the median of the positive amounts that the amount function selects from the days. It returns 0 if
// there are fewer than leastDays such amounts.
func median(days []v1alpha1.Day, amount func(v1alpha1.Day) string) float64 {
	var amounts []float64
	for _, day := range days {
		if value := Number(amount(day)); value > 0 {
			amounts = append(amounts, value)
		}
	}
	if len(amounts) < leastDays {
		return 0
	}
	slices.Sort(amounts)
	return amounts[len(amounts)/2]
}

// Over reports whether a sandbox must be suspended for exceeding its budget. All of these must be true:
//   - The AppClass sets onExceeded to Suspend.
//   - The budget has been exceeded for at least 15 minutes.
//   - The budget is still exceeded after discounting days with doubtful prices.
func Over(cost *v1alpha1.CostStatus, class *v1alpha1.AppClass, now time.Time) bool {
	return cost != nil && class.Spec.Cost != nil && class.Spec.Cost.OnExceeded == v1alpha1.Suspend &&
		cost.State == v1alpha1.CostExceeded && now.Sub(cost.ExceededAt.Time) >= confirmedAfter && believable(cost)
}

// IsSpent reports whether the recorded costs have used up the budget. It compares the amounts instead of checking the
// state. The state can be unknown during a suspension, because OpenCost reports no costs for a day on which nothing
// runs.
func IsSpent(cost *v1alpha1.CostStatus) bool {
	return cost != nil && Number(cost.Spent) >= Number(cost.Limit)
}

// money formats an amount with two decimal places.
func money(amount float64) string { return strconv.FormatFloat(amount, 'f', 2, 64) }

// Number parses an amount from an App's cost status or from a validated spec. It returns 0 for an empty string.
func Number(text string) float64 {
	value, _ := strconv.ParseFloat(text, 64)
	return value
}

// Crossed returns the highest budget threshold (75, 90 or 100 percent) that was newly reached between two cost
// statuses. It returns 0 if no threshold was newly reached.
func Crossed(before, after v1alpha1.CostStatus) int {
	isNew := func(old, mark *metav1.Time) bool { return mark != nil && !mark.Equal(old) }
	switch {
	case isNew(before.ExceededAt, after.ExceededAt):
		return 100
	case isNew(before.Warning90At, after.Warning90At):
		return 90
	case isNew(before.Warning75At, after.Warning75At):
		return 75
	}
	return 0
}

// Condition returns the CostKnown condition for a cost status. The missing parameter is the reason why some costs could
// not be read, or nil if all were read. It must not be nil if the state is unknown.
func Condition(cost *v1alpha1.CostStatus, missing error) metav1.Condition {
	const known = v1alpha1.ConditionCostKnown
	switch {
	case cost.State == v1alpha1.CostUnknown:
		return status.False(known, v1alpha1.ReasonTelemetryMissing,
			"the budget is not enforced while costs are unknown: "+status.Shorten(missing.Error()))
	case cost.State == v1alpha1.CostExceeded && !believable(cost):
		return status.False(known, v1alpha1.ReasonPricingSuspect, fmt.Sprintf(
			"the budget is exceeded but not enforced, because the costs may be wrong. Either some days cost more "+
				"than %d times the usual amount, or fewer than %d days have costs to compare. Check the prices in "+
				"OpenCost",
			plausible, leastDays))
	case missing != nil:
		return status.False(known, v1alpha1.ReasonTelemetryMissing,
			"some costs are missing, so only the days with known costs count toward the budget: "+status.Shorten(missing.Error()))
	}
	return status.True(known, v1alpha1.ReasonReady, "costs are read from OpenCost")
}
