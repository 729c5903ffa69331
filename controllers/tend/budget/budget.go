// Package budget adds up the daily costs of a sandbox, and compares them with its budget. It has no
// client and no clock.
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
	// confirmedAfter is how long a sandbox is over budget before it is stopped. Costs are read
	// anew meanwhile.
	confirmedAfter = 15 * time.Minute
	// plausible is how many times the median day a day counts at most, and leastDays the number of
	// days that a median needs: prices may be wrong by a factor of 100 after an upgrade.
	plausible, leastDays = 5, 3
	// priceJump is how many times their median the other namespaces must cost for prices to be in doubt.
	priceJump = 2
)

// Next returns the cost of a month from the costs of its days. Each mark is set once for a
// month and a limit.
func Next(was *v1alpha1.CostStatus, days []v1alpha1.Day, limit string, known bool, now time.Time) *v1alpha1.CostStatus {
	next := was.DeepCopy()
	next.Days, next.Month, next.Limit = days, now.Format("2006-01"), limit
	spent := 0.0
	for _, day := range days {
		if day.Date[:len(next.Month)] == next.Month {
			spent += Number(day.Amount)
		}
	}
	// A limit that is raised again and again, and is spent all the same, begins nothing anew.
	if next.Month != was.Month || Number(limit) > max(Number(was.Limit), spent) {
		next.Warning75At, next.Warning90At, next.ExceededAt = nil, nil, nil
	}
	next.Spent, next.State = money(spent), v1alpha1.CostNormal
	for _, level := range []struct {
		part  float64
		state v1alpha1.CostState
		at    **metav1.Time
	}{{0.75, v1alpha1.CostWarning75, &next.Warning75At}, {0.9, v1alpha1.CostWarning90, &next.Warning90At}, {1, v1alpha1.CostExceeded, &next.ExceededAt}} {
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

// believable reports whether the budget is spent even if prices were wrong on some days. A day counts in
// full if the other namespaces cost about the usual, and else at most some times the median day.
func believable(cost *v1alpha1.CostStatus) bool {
	usual := median(cost.Days, func(d v1alpha1.Day) string { return d.Amount })
	usualOthers := median(cost.Days, func(d v1alpha1.Day) string { return d.Others })
	counted := 0.0
	for _, day := range cost.Days {
		switch others := Number(day.Others); {
		case !strings.HasPrefix(day.Date, cost.Month):
		case others > 0 && others <= priceJump*usualOthers:
			counted += Number(day.Amount)
		default:
			counted += min(Number(day.Amount), plausible*usual)
		}
	}
	return counted >= Number(cost.Limit)
}

// median returns the median of the positive amounts, or 0 if there are too few.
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

// Over reports whether the sandbox has to be stopped for its cost.
func Over(cost *v1alpha1.CostStatus, class *v1alpha1.AppClass, now time.Time) bool {
	return cost != nil && class.Spec.Cost != nil && class.Spec.Cost.OnExceeded == v1alpha1.Suspend &&
		cost.State == v1alpha1.CostExceeded && now.Sub(cost.ExceededAt.Time) >= confirmedAfter && believable(cost)
}

// IsSpent reports whether the budget is spent by what is known. While a sandbox is stopped, OpenCost
// knows no costs of today.
func IsSpent(cost *v1alpha1.CostStatus) bool {
	return cost != nil && Number(cost.Spent) >= Number(cost.Limit)
}

// money formats an amount.
func money(amount float64) string { return strconv.FormatFloat(amount, 'f', 2, 64) }

// Number parses what money or a validated spec has written. Empty is 0.
func Number(text string) float64 {
	value, _ := strconv.ParseFloat(text, 64)
	return value
}

// Crossed returns the highest mark that is new, in percent, or 0.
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

// Condition returns the condition CostKnown. missing says why costs could not be read, or is nil.
func Condition(cost *v1alpha1.CostStatus, missing error) metav1.Condition {
	const known = v1alpha1.ConditionCostKnown
	switch {
	case cost.State == v1alpha1.CostUnknown:
		return status.False(known, v1alpha1.ReasonTelemetryMissing, "nothing is enforced while costs are unknown: "+status.Shorten(missing.Error()))
	case cost.State == v1alpha1.CostExceeded && !believable(cost):
		return status.False(known, v1alpha1.ReasonPricingSuspect, fmt.Sprintf(
			"the budget is spent by days that cost more than %d times the usual, or in fewer than %d days: look at the prices of OpenCost", plausible, leastDays))
	case missing != nil:
		return status.False(known, v1alpha1.ReasonTelemetryMissing, "only the days that are known count: "+status.Shorten(missing.Error()))
	}
	return status.True(known, v1alpha1.ReasonReady, "costs are read from OpenCost")
}
