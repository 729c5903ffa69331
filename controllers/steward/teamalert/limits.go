package teamalert

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/prometheus/prometheus/promql/parser"
)

// The limits of one expression. docs/reference/alerts.md lists them.
const (
	maxDepth     = 25
	maxSelectors = 20
	maxRangeDays = 31
	minStep      = 10 * time.Second
	// maxSteps permits a week in steps of a minute.
	maxSteps = 11000
	// maxReadDays limits a range times the steps of the subqueries around it.
	maxReadDays    = 366
	maxRegexpSize  = 2000
	maxLabelCopies = 256
)

const (
	day = 24 * time.Hour
	// defaultStep is the step of a subquery without one: the default evaluation interval of the Prometheus operator.
	defaultStep = 30 * time.Second
)

// checkRange checks a range, together with the subqueries among its ancestors.
func checkRange(length time.Duration, path []parser.Node) error {
	outerLength, steps := subqueriesIn(path)
	switch {
	case length < time.Second:
		return errors.New("the range is less than a second: use a range such as 5m")
	case length > maxRangeDays*day-outerLength:
		return fmt.Errorf("the range, with the subqueries around it, is more than %dd: shorten it", maxRangeDays)
	case length > maxReadDays*day/time.Duration(steps):
		return fmt.Errorf("the range is read in %d steps, which is more than %dd in all: shorten it, or use a longer step",
			steps, maxReadDays)
	}
	return nil
}

func checkSubquery(subquery *parser.SubqueryExpr, path []parser.Node) error {
	if subquery.Step != 0 && subquery.Step < minStep {
		return fmt.Errorf("the step of the subquery is less than %s: use a longer step", minStep)
	}
	if err := checkRange(subquery.Range, path); err != nil {
		return err
	}
	if _, steps := subqueriesIn(append(slices.Clone(path), subquery)); steps > maxSteps {
		return fmt.Errorf("the subquery, with the subqueries around it, has more than %d steps: use a longer step", maxSteps)
	}
	return nil
}

// subqueriesIn returns the sum of the ranges of nested subqueries, and the number of steps of the innermost subquery.
// Prometheus evaluates it once, over that whole length.
func subqueriesIn(path []parser.Node) (length time.Duration, steps int64) {
	steps = 1
	for _, node := range path {
		if subquery, ok := node.(*parser.SubqueryExpr); ok {
			length += subquery.Range
			steps = max(int64(length/cmp.Or(subquery.Step, defaultStep)), 1)
		}
	}
	return length, steps
}

// checkOffset refuses the offsets that are printed as 0s or may overflow, which the [oldest] release would not load.
func checkOffset(offset time.Duration) error {
	if offset != 0 && (offset.Abs() < time.Second || offset.Abs() > maxReadDays*day) {
		return fmt.Errorf("the offset is out of range: use 1s to %dd", maxReadDays)
	}
	return nil
}

// countCopies notes a function that joins some values into a label. Nested calls can make a label grow exponentially.
func (c *checker) countCopies(values int) error {
	c.labelCopies *= max(values, 1)
	if c.labelCopies > maxLabelCopies {
		return fmt.Errorf("label_replace and label_join could copy a value more than %d times: join fewer values", maxLabelCopies)
	}
	return nil
}
