package budget

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

const (
	oneDay = 24 * time.Hour
	// readable is how far into the past OpenCost is queried. It is limited because Prometheus retains 15 days of data
	// by default.
	readable = 14 * oneDay
	// DataDelay is how long after midnight (UTC) it is normal for OpenCost to have no data for the new day.
	DataDelay = time.Hour
	// MaxDays is the maximum number of days that a Ledger keeps.
	MaxDays = 40
	// maxAmount is an upper bound for a valid daily cost, high enough for any currency. Much larger numbers would
	// exceed the length limit of the status fields.
	maxAmount = 1e15
)

// Ledger collects the daily costs of one namespace. Its Days are sorted with the most recent day first.
type Ledger struct {
	Namespace string
	Now       time.Time
	Days      []v1alpha1.Day
	// Unknown is the reason why today's cost is missing. Gap is the reason why the cost of an earlier day is missing,
	// or why a reported amount was ignored as invalid. Both are nil if there is no such problem.
	Unknown, Gap error
}

func (l *Ledger) find(day time.Time) (index int, found bool) {
	return slices.BinarySearchFunc(l.Days, day.Format(time.DateOnly), func(d v1alpha1.Day, date string) int {
		return cmp.Compare(date, d.Date)
	})
}

// Due returns the days whose costs must be read from OpenCost, starting with today. It goes back at most 14 days, and
// not before the given creation time. A day is skipped if its cost was recorded after the day ended. Days with a cost
// of zero are read again, because their data may arrive late.
func (l *Ledger) Due(created time.Time) (days []time.Time) {
	for day := l.Now.Truncate(oneDay); l.Now.Sub(day) < readable && !day.Before(created.Truncate(oneDay)); day = day.Add(-oneDay) {
		if i, found := l.find(day); !found || !l.Days[i].Closed || Number(l.Days[i].Amount) == 0 {
			days = append(days, day)
		}
	}
	return days
}

// Record updates the ledger with the result of querying OpenCost for one day. The costs parameter contains the cost of
// each namespace, and err is the error of the query.
func (l *Ledger) Record(day time.Time, costs map[string]float64, err error) {
	amount, found := costs[l.Namespace]
	age, date := l.Now.Sub(day), day.Format(time.DateOnly)
	switch closed := age >= oneDay; {
	// Report an invalid amount as a Gap. Setting Unknown would disable budget enforcement for as long as OpenCost
	// reports that amount.
	case found && !isCost(amount):
		l.Gap = fmt.Errorf("%s: OpenCost reports an implausible cost of %.4g for namespace %s", date, amount, l.Namespace)
	case found:
		entry := v1alpha1.Day{Date: date, Amount: money(amount), Closed: closed}
		if closed {
			entry.Others = money(sum(costs) - amount)
		}
		i, known := l.find(day)
		if !known {
			l.Days = slices.Insert(l.Days, i, entry)
		}
		l.Days[i] = entry
		l.Days = l.Days[:min(len(l.Days), MaxDays)]
	case err != nil && closed:
		l.Gap = fmt.Errorf("%s: %w", date, err)
	case err != nil:
		l.Unknown = err
	case !closed && age >= DataDelay:
		l.Unknown = fmt.Errorf("OpenCost reports no costs for namespace %s today. Either nothing is running there, "+
			"or OpenCost is missing data", l.Namespace)
	}
}

// isCost reports whether an amount is a plausible cost. OpenCost is known to report negative amounts.
func isCost(amount float64) bool { return amount >= 0 && amount < maxAmount }

// sum returns the total cost of all namespaces, ignoring amounts that are negative or implausibly large.
func sum(costs map[string]float64) (total float64) {
	// Sort the amounts to get a deterministic total, because floating-point rounding depends on the order of the
	// additions.
	for _, amount := range slices.Sorted(maps.Values(costs)) {
		if isCost(amount) {
			total += amount
		}
	}
	return total
}
