package teamalert

import (
	"regexp"
	"slices"

	"github.com/prometheus/prometheus/promql/parser"
)

// namespaceTemplate matches the template {{ $labels.namespace }}. If the template has trim markers ("{{-" or "-}}"),
// the match includes the surrounding white space that they remove.
var namespaceTemplate = regexp.MustCompile(`(\s*\{\{- |\{\{)\s*\$labels\.namespace\s*( -\}\}\s*|\}\})`)

// FillNamespace replaces {{ $labels.namespace }} with the namespace in the summary and the description of an alert that
// has passed [Check]. Prometheus expands templates with only the labels of the query result. Functions such as sum and
// absent drop the namespace label, so the template would otherwise be empty.
//
// The alert is returned unchanged if its expression sets the namespace label itself.
func FillNamespace(alert Alert, namespace string) Alert {
	filled := alert
	filled.Summary = namespaceTemplate.ReplaceAllLiteralString(alert.Summary, namespace)
	filled.Description = namespaceTemplate.ReplaceAllLiteralString(alert.Description, namespace)
	if filled == alert || writesNamespace(alert.Expr) {
		return alert
	}
	return filled
}

// writesNamespace reports whether a PromQL expression sets the namespace label, for example with label_replace.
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
