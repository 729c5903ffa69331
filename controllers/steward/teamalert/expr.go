package teamalert

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/prometheus/prometheus/promql/parser"
)

// oldest names the oldest Prometheus version that the operator is tested with. Every accepted alert must load in this
// version, because a single invalid rule prevents Prometheus from loading the rules of all teams.
const oldest = "Prometheus 2.42"

// operations lists the PromQL operators and functions that an alert may use. Each of them exists both in the [oldest]
// supported Prometheus version and in Prometheus 3.
var operations = strings.Fields(`
	+ - * / % ^ == != < <= > >= and or unless atan2
	avg bottomk count count_values group max min quantile stddev stdvar sum topk
	absent_over_time avg_over_time count_over_time last_over_time max_over_time min_over_time present_over_time
	quantile_over_time stddev_over_time stdvar_over_time sum_over_time
	changes delta deriv idelta increase irate predict_linear rate resets
	histogram_count histogram_fraction histogram_quantile histogram_sum
	abs ceil clamp clamp_max clamp_min exp floor ln log10 log2 round sgn sqrt
	acos acosh asin asinh atan atanh cos cosh deg pi rad sin sinh tan tanh
	day_of_month day_of_week day_of_year days_in_month hour minute month time timestamp year
	absent label_join label_replace scalar sort sort_desc vector`)

var labelName = regexp.MustCompile("^" + label + "$")

// checker is a parser.Visitor that validates the nodes of one PromQL expression and restricts its selectors to a
// namespace.
type checker struct {
	text, namespace string
	// absentNeedsNamespace is the result of the function [absentNeedsNamespace] for the whole expression.
	absentNeedsNamespace bool
	// selectors and labelCopies are running totals for the expression, which are compared with maxSelectors and
	// maxLabelCopies.
	selectors, labelCopies int
	// patterns collects the regular expressions from the expression's label matchers and label_replace calls.
	patterns []pattern
}

// confine validates a PromQL expression and rewrites it so that every selector reads only the given namespace. The
// result uses syntax that the [oldest] supported Prometheus version accepts. When evaluated on the series of that
// namespace, it returns the same result as the original expression. [absentNeedsNamespace] describes the one
// exception.
func confine(text, namespace string) (string, error) {
	expr, patterns, err := parse(text)
	if err != nil {
		return "", err
	}
	if err = cmp.Or(checkResult(expr), checkAbsentJoins(expr)); err != nil {
		return "", withPosition(text, 0, err)
	}
	c := &checker{
		text:                 text,
		namespace:            namespace,
		absentNeedsNamespace: absentNeedsNamespace(expr),
		labelCopies:          1,
		patterns:             patterns,
	}
	if err = parser.Walk(c, expr, nil); err != nil {
		return "", err
	}
	if err = checkPatternsCached(text, c.patterns); err != nil {
		return "", err
	}
	return printExpression(expr), nil
}

// checkResult rejects an expression whose result would make the alert fire always or never. The result must be an
// instant vector, and must not come from a comparison with the bool modifier.
func checkResult(expr parser.Expr) error {
	if expr.Type() != parser.ValueTypeVector {
		return fmt.Errorf("the result is a %s, and an alert needs an instant vector: write a comparison such as "+
			"rate(errors_total[5m]) > 0", parser.DocumentedType(expr.Type()))
	}
	if comparison, ok := withoutParentheses(expr).(*parser.BinaryExpr); ok && comparison.ReturnBool {
		return errors.New("the bool modifier makes the alert fire even if the comparison is false: remove bool")
	}
	return nil
}

// Visit implements parser.Visitor. It checks one node, and adds the node's position to any error.
func (c *checker) Visit(node parser.Node, path []parser.Node) (parser.Visitor, error) {
	if node == nil {
		return c, nil
	}
	if err := c.checkNode(node, path); err != nil {
		return nil, withPosition(c.text, int(node.PositionRange().Start), err)
	}
	return c, nil
}

// checkNode checks one node of the syntax tree, but not its children. The path parameter lists the node's ancestors.
func (c *checker) checkNode(node parser.Node, path []parser.Node) error {
	if len(path) >= maxDepth {
		return fmt.Errorf("the expression is nested more than %d levels deep: split it into several alerts", maxDepth)
	}
	switch n := node.(type) {
	case *parser.VectorSelector:
		if n.Anchored || n.Smoothed {
			return fmt.Errorf("the modifiers \"anchored\" and \"smoothed\" are not available in %s, the oldest "+
				"supported version: write the alert without them", oldest)
		}
		return cmp.Or(c.confineSelector(n, path), checkOffset(n.OriginalOffset), checkLiteral(n.OriginalOffsetExpr))
	case *parser.MatrixSelector:
		return cmp.Or(checkLiteral(n.RangeExpr), checkRange(n.Range, path))
	case *parser.SubqueryExpr:
		return cmp.Or(checkLiteral(n.RangeExpr, n.StepExpr, n.OriginalOffsetExpr), checkOffset(n.OriginalOffset), checkSubquery(n, path))
	case *parser.Call:
		return cmp.Or(checkOperation(n.Func.Name), c.checkLabelFunction(n))
	case *parser.AggregateExpr:
		return cmp.Or(checkOperation(n.Op.String()), checkGrouping(n.Grouping), checkLabels(stringsOf(n.Param)...))
	case *parser.BinaryExpr:
		return checkBinary(n)
	case *parser.NumberLiteral:
		// PromQL accepts a duration in place of a number. Make the printer write it as a number of seconds, for example
		// 3600 for 1h.
		n.Duration = false
		return nil
	case *parser.ParenExpr, *parser.UnaryExpr, *parser.StringLiteral:
		return nil
	}
	return fmt.Errorf("the expression uses syntax that is not available in %s, the oldest supported version: write "+
		"the alert without that syntax", oldest)
}

// checkLabelFunction validates the arguments of label_replace and label_join. The parser does not check them, so
// Prometheus would report a mistake only when it evaluates the rule.
func (c *checker) checkLabelFunction(call *parser.Call) error {
	switch args := stringsOf(call.Args...); call.Func.Name {
	case "label_replace":
		target, replacement := args[0], args[1]
		c.patterns = append(c.patterns, pattern{text: args[3], offset: int(call.PosRange.Start)})
		return cmp.Or(checkLabels(target), c.countCopies(strings.Count(replacement, "$")))
	case "label_join":
		target, sources := args[0], args[2:]
		return cmp.Or(checkLabels(target), checkLabels(sources...), c.countCopies(len(sources)))
	}
	return nil
}

func checkBinary(expr *parser.BinaryExpr) error {
	// Reject "Inf ^ x". The PromQL printer would add another plus sign before Inf each time the expression is checked.
	// A rule that is kept after an invalid edit is checked in every reconcile, so it would never stop changing.
	if base, ok := expr.LHS.(*parser.NumberLiteral); ok && expr.Op == parser.POW && math.IsInf(base.Val, 1) {
		return errors.New("the ^ operator needs parentheses around Inf on its left side: write (Inf)")
	}
	matching := cmp.Or(expr.VectorMatching, &parser.VectorMatching{})
	return cmp.Or(checkOperation(expr.Op.String()), checkGrouping(matching.MatchingLabels), checkGrouping(matching.Include))
}

func checkOperation(name string) error {
	if !slices.Contains(operations, name) {
		return fmt.Errorf("%s, the oldest supported version, has no function or operator named %s: write the alert "+
			"without it", oldest, name)
	}
	return nil
}

func checkLabels(names ...string) error {
	for _, name := range names {
		if !labelName.MatchString(name) {
			return fmt.Errorf("%s does not accept the label %q: in a label name, use only letters, digits and "+
				"underscores", oldest, name)
		}
	}
	return nil
}

// checkGrouping validates the label names that follow a keyword such as "by" or "on". It rejects the names inf, nan and
// without, which PromQL reads as keywords in that position unless they are quoted.
func checkGrouping(names []string) error {
	for _, name := range names {
		if slices.Contains([]string{"inf", "nan", "without"}, strings.ToLower(name)) {
			return fmt.Errorf("%s reads the label name %q as a keyword: rename the label with label_replace",
				oldest, name)
		}
	}
	return checkLabels(names...)
}

// checkLiteral rejects durations that are computed by an expression, such as [5m*2]. The parser leaves the DurationExpr
// of a literal duration nil.
func checkLiteral(durations ...*parser.DurationExpr) error {
	if cmp.Or(durations...) != nil {
		return fmt.Errorf("%s does not support arithmetic in a duration: write a fixed duration such as 10m", oldest)
	}
	return nil
}

// stringsOf returns the values of those arguments that are string literals, in order.
func stringsOf(args ...parser.Expr) (values []string) {
	for _, arg := range args {
		if literal, ok := withoutParentheses(arg).(*parser.StringLiteral); ok {
			values = append(values, literal.Val)
		}
	}
	return values
}

func withoutParentheses(expr parser.Expr) parser.Expr {
	if parentheses, ok := expr.(*parser.ParenExpr); ok {
		return withoutParentheses(parentheses.Expr)
	}
	return expr
}
