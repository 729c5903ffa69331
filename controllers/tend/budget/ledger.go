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
	// readable is how far back OpenCost can be asked: Prometheus keeps 15 days by default.
	readable = 14 * oneDay
	// DataDelay is how long a new day may have no data.
	DataDelay = time.Hour
	// MaxDays is the length of a ledger.
	MaxDays = 40
	// maxAmount is more than a day costs in any currency. The status has no room for much longer numbers.
	maxAmount = 1e15
)

// Ledger has the daily costs of a namespace, the latest day first.
type Ledger struct {
	Namespace string
	Now       time.Time
	Days      []v1alpha1.Day
	// Unknown is why the cost of today is missing. Gap is why that of an earlier day is, or why an amount does not count.
	Unknown, Gap error
}

func (l *Ledger) find(day time.Time) (index int, found bool) {
	return slices.BinarySearchFunc(l.Days, day.Format(time.DateOnly), func(d v1alpha1.Day, date string) int { return cmp.Compare(date, d.Date) })
}

// Due returns the days to read, beginning with today. A day without costs is read again, because its data may come late.
func (l *Ledger) Due(created time.Time) (days []time.Time) {
	for day := l.Now.Truncate(oneDay); l.Now.Sub(day) < readable && !day.Before(created.Truncate(oneDay)); day = day.Add(-oneDay) {
		if i, found := l.find(day); !found || !l.Days[i].Closed || Number(l.Days[i].Amount) == 0 {
			days = append(days, day)
		}
	}
	return days
}

// Record enters the costs of all namespaces on a day, or the failure to read them.
func (l *Ledger) Record(day time.Time, costs map[string]float64, err error) {
	amount, found := costs[l.Namespace]
	age, date := l.Now.Sub(day), day.Format(time.DateOnly)
	switch closed := age >= oneDay; {
	case found && !isCost(amount): // not Unknown, which would turn off the budget for as long as it lasts
		l.Gap = fmt.Errorf("%s: OpenCost reports a cost of %.4g for %s, which cannot be right", date, amount, l.Namespace)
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
		l.Unknown = fmt.Errorf("OpenCost has no costs of %s today: nothing runs there, or its data is missing", l.Namespace)
	}
}

// isCost reports whether an amount can be a cost. OpenCost is known to report negative ones.
func isCost(amount float64) bool { return amount >= 0 && amount < maxAmount }

// sum adds up the amounts that can be costs.
func sum(costs map[string]float64) (total float64) {
	for _, amount := range slices.Sorted(maps.Values(costs)) { // the order decides how it is rounded
		if isCost(amount) {
			total += amount
		}
	}
	return total
}
