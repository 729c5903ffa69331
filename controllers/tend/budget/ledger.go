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
	// dataDelay is how long a new day may have no data.
	dataDelay = time.Hour
	// MaxDays is the length of a ledger.
	MaxDays = 40
)

// Ledger has the daily costs of a namespace, the latest day first.
type Ledger struct {
	Namespace string
	Now       time.Time
	Days      []v1alpha1.Day
	// Unknown is why the cost of today is missing, and Gap why that of an earlier day is.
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
	case !closed && age >= dataDelay:
		l.Unknown = fmt.Errorf("OpenCost has no costs of %s today: nothing runs there, or its data is missing", l.Namespace)
	}
}

func sum(costs map[string]float64) (total float64) {
	for _, amount := range slices.Sorted(maps.Values(costs)) { // the order decides how it is rounded
		total += amount
	}
	return total
}
