package teamalert

import (
	"fmt"
	"slices"
	"strings"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql/parser"
	"k8s.io/apimachinery/pkg/util/sets"
)

// absentNeedsNamespace reports whether an expression matches the result of absent with series that have the namespace
// label. In plain PromQL, such series never match.
// Without the label, "absent(a) and on (namespace) b" would never fire, and
// "sum without (pod) (a) == 0 or absent(b)" could return two series that collide as alerts.
func absentNeedsNamespace(expr parser.Expr) (found bool) {
	parser.Inspect(expr, func(node parser.Node, _ []parser.Node) error {
		join, ok := node.(*parser.BinaryExpr)
		if !ok || !comparesNamespace(join) {
			return nil
		}
		left, right := namespaceSourcesOf(join.LHS), namespaceSourcesOf(join.RHS)
		if (left.absent && right.series) || (left.series && right.absent) {
			found = true
		}
		return nil
	})
	return found
}

// checkAbsentJoins rejects an expression that needs the namespace label on the result of absent, but also matches that
// result with series that lack the label. That match would never succeed.
func checkAbsentJoins(expr parser.Expr) (err error) {
	if !absentNeedsNamespace(expr) {
		return nil
	}
	parser.Inspect(expr, func(node parser.Node, _ []parser.Node) error {
		join, ok := node.(*parser.BinaryExpr)
		if !ok || join.Op == parser.LOR || !comparesNamespace(join) {
			return nil
		}
		left, right := namespaceSourcesOf(join.LHS), namespaceSourcesOf(join.RHS)
		if (left.absent && right == namespaceSources{}) || (right.absent && left == namespaceSources{}) {
			err = fmt.Errorf("the two sides of %q can never match, because the absent() side has a namespace label "+
				"and the other side has no labels: write %q", join.Op.String(), join.Op.String()+" on ()")
		}
		return nil
	})
	return err
}

// comparesNamespace reports whether a binary operation matches two vectors by labels that include the namespace label.
func comparesNamespace(join *parser.BinaryExpr) bool {
	if join.VectorMatching == nil {
		return false
	}
	isListed := slices.Contains(join.VectorMatching.MatchingLabels, namespaceLabel)
	return isListed == join.VectorMatching.On
}

// namespaceSources says where the namespace label in the result of an expression can come from.
type namespaceSources struct {
	// series is true if the result can have the label in plain PromQL.
	series bool
	// absent is true if the result can come from a call of absent that has the label only if the operator adds it.
	absent bool
}

// namespaceSourcesOf follows the namespace label from the selectors of an expression to its result.
func namespaceSourcesOf(node parser.Node) namespaceSources {
	operands := parser.Children(node)
	switch n := node.(type) {
	case *parser.VectorSelector:
		return namespaceSources{series: true}
	case *parser.Call:
		if isAbsent(n) {
			return namespaceSourcesOfAbsent(n.Args[0])
		}
		if n.Type() == parser.ValueTypeScalar {
			return namespaceSources{}
		}
	case *parser.AggregateExpr:
		keepsAllLabels := n.Op == parser.TOPK || n.Op == parser.BOTTOMK
		if !keepsAllLabels && slices.Contains(n.Grouping, namespaceLabel) == n.Without {
			return namespaceSources{}
		}
	case *parser.BinaryExpr:
		if n.Op == parser.LAND || n.Op == parser.LUNLESS {
			operands = []parser.Node{n.LHS}
		}
	}

	var all namespaceSources
	for _, operand := range operands {
		sources := namespaceSourcesOf(operand)
		all.series = all.series || sources.series
		all.absent = all.absent || sources.absent
	}
	return all
}

// namespaceSourcesOfAbsent is [namespaceSourcesOf] for a call of absent with the given argument. The result has labels
// only if the argument is a selector.
func namespaceSourcesOfAbsent(argument parser.Expr) namespaceSources {
	switch n := withoutParentheses(argument).(type) {
	case *parser.MatrixSelector:
		return namespaceSourcesOfAbsent(n.VectorSelector)
	case *parser.VectorSelector:
		hasLabel := slices.ContainsFunc(n.LabelMatchers, func(m *labels.Matcher) bool {
			return m.Name == namespaceLabel && m.Type == labels.MatchEqual
		})
		return namespaceSources{series: hasLabel, absent: !hasLabel}
	}
	return namespaceSources{}
}

// isArgumentOfAbsent reports whether the selector with the given ancestors is the argument of absent or
// absent_over_time. It looks through parentheses around the selector, as Prometheus does.
func isArgumentOfAbsent(path []parser.Node) bool {
	for _, ancestor := range slices.Backward(path) {
		switch n := ancestor.(type) {
		case *parser.ParenExpr, *parser.MatrixSelector:
			continue
		case *parser.Call:
			return isAbsent(n)
		}
		return false
	}
	return false
}

func isAbsent(call *parser.Call) bool {
	return call.Func.Name == "absent" || call.Func.Name == "absent_over_time"
}

// printExpression returns the text of an expression, and leaves its syntax tree unusable.
//
// The PromQL printer sorts the matchers of a selector. If the argument of absent has several matchers for one label,
// their order determines whether the result has that label. Such a selector is therefore printed separately, in place of
// a metric name that occurs nowhere else in the text.
func printExpression(expr parser.Expr) string {
	sorted := expr.String()
	unused := "m"
	for strings.Contains(sorted, unused) {
		unused += unused
	}
	var replacements []string
	parser.Inspect(expr, func(node parser.Node, path []parser.Node) error {
		selector, isSelector := node.(*parser.VectorSelector)
		if !isSelector || !isArgumentOfAbsent(path) {
			return nil
		}
		if text, repeatsLabel := printInOrder(selector); repeatsLabel {
			selector.Name = fmt.Sprintf("%s_%d_", unused, len(replacements))
			selector.LabelMatchers = nil
			replacements = append(replacements, selector.Name, text)
		}
		return nil
	})
	return strings.NewReplacer(replacements...).Replace(expr.String())
}

func printInOrder(selector *parser.VectorSelector) (text string, repeatsLabel bool) {
	names := sets.New[string]()
	var matchers []string
	for _, m := range selector.LabelMatchers {
		if m.Name != nameLabel || selector.Name == "" {
			names.Insert(m.Name)
			matchers = append(matchers, m.String())
		}
	}
	return selector.Name + "{" + strings.Join(matchers, ",") + "}", names.Len() < len(matchers)
}
