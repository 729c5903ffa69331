package teamalert

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/prometheus/prometheus/promql/parser"
)

// These limits bound the cost of a single PromQL expression. They are documented in docs/reference/alerts.md.
const (
	maxDepth     = 25
	maxSelectors = 20
	maxRangeDays = 31
	minStep      = 10 * time.Second
	// maxSteps is the largest number of steps in a subquery. It is enough for one week at a step of one minute.
	maxSteps = 11000
	// maxReadDays limits how many days of samples a range reads in total. The total is the length of the range,
	// multiplied by the number of steps of the enclosing subqueries.
	maxReadDays    = 366
	maxRegexpSize  = 2000
	maxLabelCopies = 256
)

const (
	day = 24 * time.Hour
	// defaultStep is the step that is assumed for a subquery that does not specify one. It equals the Prometheus
	// operator's default evaluation interval.
	defaultStep = 30 * time.Second
)

// checkRange checks the length of a range against the limits, taking the enclosing subqueries into account. The path
// parameter lists the ancestors of the range in the syntax tree.
func checkRange(length time.Duration, path []parser.Node) error {
	outerLength, steps := subqueriesIn(path)
	switch {
	case length < time.Second:
		return errors.New("the range is less than a second: use a range such as 5m")
	case length > maxRangeDays*day-outerLength:
		return fmt.Errorf("this range and the ranges of the enclosing subqueries add up to more than %dd: shorten them",
			maxRangeDays)
	case length > maxReadDays*day/time.Duration(steps):
		return fmt.Errorf("the subquery reads too much data. It has %d steps, and each step reads the whole range, "+
			"so the total is more than %dd: shorten the range, or use a longer step",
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
		return fmt.Errorf("the subquery has more than %d steps: use a longer step. In a nested subquery, the steps "+
			"also cover the ranges of the outer subqueries", maxSteps)
	}
	return nil
}

// subqueriesIn returns the sum of the ranges of the nested subqueries in path, and the number of steps of the innermost
// one. The steps of nested subqueries do not multiply, because Prometheus evaluates the innermost subquery only once,
// over the combined range.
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

// checkOffset rejects an offset that is so short that it would be printed as 0s, or so long that it may overflow. The
// [oldest] supported Prometheus version would fail to load a rule with such an offset.
func checkOffset(offset time.Duration) error {
	if offset != 0 && (offset.Abs() < time.Second || offset.Abs() > maxReadDays*day) {
		return fmt.Errorf("the offset is out of range: use an offset between 1s and %dd", maxReadDays)
	}
	return nil
}

// countCopies accounts for a label_replace or label_join call that concatenates the given number of values into one
// label. It returns an error if the calls in the expression exceed maxLabelCopies. The counts are multiplied, because
// nested calls can make a label value grow exponentially.
func (c *checker) countCopies(values int) error {
	c.labelCopies *= max(values, 1)
	if c.labelCopies > maxLabelCopies {
		return fmt.Errorf("the label_replace and label_join calls could build a very long label. Together, they can "+
			"repeat a label value more than %d times in the result: join fewer values in these calls", maxLabelCopies)
	}
	return nil
}
