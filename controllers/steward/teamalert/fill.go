package teamalert

import (
	"regexp"
	"slices"

	"github.com/prometheus/prometheus/promql/parser"
)

// namespaceTemplate matches {{ $labels.namespace }}, together with the white space that its trim markers remove.
var namespaceTemplate = regexp.MustCompile(`(\s*\{\{- |\{\{)\s*\$labels\.namespace\s*( -\}\}\s*|\}\})`)

// FillNamespace replaces {{ $labels.namespace }} in the texts of an alert that passed [Check]. Templates see only the
// labels of the query result, so the template would be empty after sum or absent. An expression that writes the label
// itself keeps its templates.
func FillNamespace(alert Alert, namespace string) Alert {
	filled := alert
	filled.Summary = namespaceTemplate.ReplaceAllLiteralString(alert.Summary, namespace)
	filled.Description = namespaceTemplate.ReplaceAllLiteralString(alert.Description, namespace)
	if filled == alert || writesNamespace(alert.Expr) {
		return alert
	}
	return filled
}

// writesNamespace reports whether an expression assigns the label namespace.
func writesNamespace(text string) (writes bool) {
	expr, _, err := parse(text)
	if err != nil {
		return false
	}
	parser.Inspect(expr, func(node parser.Node, _ []parser.Node) error {
		var args []string
		switch n := node.(type) {
		case *parser.Call:
			args = stringsOf(n.Args...)
		case *parser.AggregateExpr:
			args = stringsOf(n.Param)
		}
		// The first string argument of label_replace, label_join and count_values is the label that they write.
		writes = writes || slices.Index(args, namespaceLabel) == 0
		return nil
	})
	return writes
}
