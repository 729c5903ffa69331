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

// oldest is the oldest tested release. One rule that Prometheus cannot load keeps it from loading the rules of all teams.
const oldest = "Prometheus 2.42"

// operations are the operators and functions of the [oldest] release that Prometheus 3 still has.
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

// checker checks and rewrites the nodes of one expression.
type checker struct {
	text, namespace string
	// joinsByNamespace is the result of [joinsByNamespace] for the whole expression.
	joinsByNamespace bool
	// selectors and labelCopies are what the expression has used of its limits.
	selectors, labelCopies int
	// patterns are the regular expressions of its matchers and of label_replace.
	patterns []pattern
}

// confine returns an expression whose selectors read only one namespace, in the syntax of the [oldest] release. On the
// series of that namespace, it has the same result as the original, apart from the exception in [joinsByNamespace].
func confine(text, namespace string) (string, error) {
	expr, patterns, err := parse(text)
	if err != nil {
		return "", err
	}
	if err = checkResult(expr); err != nil {
		return "", at(text, 0, err)
	}
	c := &checker{text: text, namespace: namespace, joinsByNamespace: joinsByNamespace(expr), labelCopies: 1, patterns: patterns}
	if err = parser.Walk(c, expr, nil); err != nil {
		return "", err
	}
	if err = checkPatternsCached(text, c.patterns); err != nil {
		return "", err
	}
	return expr.String(), nil
}

// checkResult refuses a result with which an alert would always fire, or never.
func checkResult(expr parser.Expr) error {
	if expr.Type() != parser.ValueTypeVector {
		return fmt.Errorf("the result is a %s, and an alert needs an instant vector: write a comparison such as "+
			"rate(errors_total[5m]) > 0", parser.DocumentedType(expr.Type()))
	}
	if comparison, ok := withoutParentheses(expr).(*parser.BinaryExpr); ok && comparison.ReturnBool {
		return errors.New("the alert would fire even if the comparison is false: remove bool")
	}
	return nil
}

// Visit implements parser.Visitor.
func (c *checker) Visit(node parser.Node, path []parser.Node) (parser.Visitor, error) {
	if node == nil {
		return c, nil
	}
	if err := c.checkNode(node, path); err != nil {
		return nil, at(c.text, int(node.PositionRange().Start), err)
	}
	return c, nil
}

// checkNode checks a node without its children. path has its ancestors.
func (c *checker) checkNode(node parser.Node, path []parser.Node) error {
	if len(path) >= maxDepth {
		return fmt.Errorf("the expression is nested more than %d deep: split it into several alerts", maxDepth)
	}
	switch n := node.(type) {
	case *parser.VectorSelector:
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
		n.Duration = false // prints 1h as 3600
		return nil
	case *parser.ParenExpr, *parser.UnaryExpr, *parser.StringLiteral:
		return nil
	}
	return fmt.Errorf("%s lacks this syntax: write the alert without it", oldest)
}

// checkLabelFunction checks the arguments of label_replace and label_join, which Prometheus does only when it evaluates them.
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
	// The printer would add a plus sign in each check, so a kept rule would never settle.
	if base, ok := expr.LHS.(*parser.NumberLiteral); ok && expr.Op == parser.POW && math.IsInf(base.Val, 1) {
		return errors.New("a power of Inf needs parentheses: write (Inf)")
	}
	matching := cmp.Or(expr.VectorMatching, &parser.VectorMatching{})
	return cmp.Or(checkOperation(expr.Op.String()), checkGrouping(matching.MatchingLabels), checkGrouping(matching.Include))
}

func checkOperation(name string) error {
	if !slices.Contains(operations, name) {
		return fmt.Errorf("%s lacks %s: write the alert without it", oldest, name)
	}
	return nil
}

func checkLabels(names ...string) error {
	for _, name := range names {
		if !labelName.MatchString(name) {
			return fmt.Errorf("%s refuses the label %q: use letters, digits and underscores", oldest, name)
		}
	}
	return nil
}

// checkGrouping checks the labels after a keyword such as by or on. Three words would need quotes there.
func checkGrouping(names []string) error {
	for _, name := range names {
		if slices.Contains([]string{"inf", "nan", "without"}, strings.ToLower(name)) {
			return fmt.Errorf("%s takes the label %q for a keyword: rename it with label_replace", oldest, name)
		}
	}
	return checkLabels(names...)
}

// checkLiteral refuses computed durations. The argument for a literal duration is nil.
func checkLiteral(durations ...*parser.DurationExpr) error {
	if cmp.Or(durations...) != nil {
		return fmt.Errorf("%s cannot compute a duration: write it out, such as 10m", oldest)
	}
	return nil
}

// stringsOf returns the values of the arguments that are strings.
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
