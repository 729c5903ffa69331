package teamalert

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql/parser"
)

const (
	nameLabel      = "__name__"
	namespaceLabel = "namespace"
)

// confineSelector validates a selector, and adds a matcher for the Application's namespace unless the selector already
// has one. It rejects any other matcher on the namespace label. The path parameter lists the selector's ancestors in
// the syntax tree.
func (c *checker) confineSelector(selector *parser.VectorSelector, path []parser.Node) error {
	equality := labels.Matcher{Type: labels.MatchEqual, Name: namespaceLabel, Value: c.namespace}
	literalRegexp := labels.Matcher{Type: labels.MatchRegexp, Name: namespaceLabel, Value: regexp.QuoteMeta(c.namespace)}
	var isConfined bool
	for _, m := range selector.LabelMatchers {
		if err := checkLabels(m.Name); err != nil {
			return err
		}
		if m.Name != namespaceLabel {
			continue
		}
		if written := m.String(); written != equality.String() && written != literalRegexp.String() {
			return fmt.Errorf("an alert can query only its own namespace (%s), so it cannot use %s. Remove that "+
				"matcher. To alert on another namespace, ask the platform team to create the alert",
				c.namespace, written)
		}
		isConfined = true
	}
	if err := c.checkMetric(metricOf(selector)); err != nil {
		return err
	}

	// absent and absent_over_time copy the equality matchers of their argument into the labels of their result. An
	// added namespace label would change which series that result matches in "or", "and" and "unless". For these
	// functions, the namespace is therefore matched with a regular expression, which is not copied. The exception is an
	// expression that needs the label: see [absentNeedsNamespace].
	own := &equality
	if isArgumentOfAbsent(path) && !c.absentNeedsNamespace {
		own = &literalRegexp
	}
	if !isConfined {
		selector.LabelMatchers = append(selector.LabelMatchers, own)
	}
	return nil
}

// checkMetric validates the metric name of a selector, and counts the selector toward maxSelectors.
func (c *checker) checkMetric(metric string) error {
	c.selectors++
	switch {
	case metric == "":
		return errors.New(`the selector has no metric name: add one, as in up{job="shop"}`)
	case metric == "ALERTS", metric == "ALERTS_FOR_STATE":
		return fmt.Errorf("the metric %s is not allowed, because an alert that queries it can keep creating new "+
			"series from its own result. To depend on another alert, repeat that alert's expression", metric)
	case c.selectors > maxSelectors:
		return fmt.Errorf("the expression has more than %d selectors: split it into several alerts", maxSelectors)
	}
	return nil
}

// metricOf returns the name of the metric that a selector reads. It returns "" if the selector can match more than one
// metric name.
func metricOf(selector *parser.VectorSelector) (metric string) {
	for _, m := range selector.LabelMatchers {
		if m.Name == nameLabel && m.Type == labels.MatchEqual {
			metric = cmp.Or(metric, m.Value)
		}
	}
	return metric
}
