package teamalert

import (
	"errors"
	"slices"
	"strings"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql/parser"
	"github.com/prometheus/prometheus/util/strutil"
)

// placeholder stands in for the regular expression of a matcher while the parser runs.
const placeholder = `"a"`

// pattern is a regular expression and its byte offset in a PromQL expression.
type pattern struct {
	text   string
	offset int
}

// parse parses an expression without compiling the regular expressions of its matchers, which can take seconds or
// exhaust the operator's memory. It returns them unchecked, except for those that match the label namespace.
//
// The matchers in the result have their original values, but their Matches method must not be used.
func parse(text string) (parser.Expr, []pattern, error) {
	masked, hidden := maskPatterns(text)
	expr, err := parser.NewParser(parser.Options{}).ParseExpr(masked)
	if all, ok := errors.AsType[parser.ParseErrors](err); ok && len(all) > 0 {
		return nil, nil, at(text, int(all[0].PositionRange.Start), all[0].Err)
	}
	if err != nil {
		return nil, nil, at(text, 0, err)
	}
	var patterns []pattern
	parser.Inspect(expr, func(node parser.Node, _ []parser.Node) error {
		if selector, ok := node.(*parser.VectorSelector); ok {
			patterns = append(patterns, restorePatterns(selector, hidden)...)
		}
		return nil
	})
	return expr, patterns, nil
}

// maskPatterns replaces the regular expression of each matcher with the placeholder, and returns the originals in
// order. Padding preserves all offsets.
func maskPatterns(text string) (masked string, hidden []pattern) {
	buffer := []byte(text)
	lexer := parser.Lex(text)
	var item parser.Item
	var expectsRegexp bool
	for lexer.NextItem(&item); item.Typ != parser.EOF && item.Typ != parser.ERROR; lexer.NextItem(&item) {
		if item.Typ == parser.STRING && expectsRegexp {
			value, err := strutil.Unquote(item.Val)
			hidden = append(hidden, pattern{text: value, offset: int(item.Pos)})
			// An invalid string stays in place for the parser to report. An empty one is too short to mask.
			if err == nil && len(item.Val) >= len(placeholder) {
				copy(buffer[item.Pos:], placeholder+strings.Repeat(" ", len(item.Val)-len(placeholder)))
			}
		}
		if item.Typ != parser.COMMENT {
			expectsRegexp = item.Typ == parser.EQL_REGEX || item.Typ == parser.NEQ_REGEX
		}
	}
	return string(buffer), hidden
}

// restorePatterns puts the hidden regular expressions back into a selector, and returns those that need checking.
// A matcher on namespace is left out: it is either rejected or the literal that confinement adds, which must not count
// toward a limit.
func restorePatterns(selector *parser.VectorSelector, hidden []pattern) (restored []pattern) {
	next, _ := slices.BinarySearchFunc(hidden, int(selector.PosRange.Start), func(p pattern, start int) int {
		return p.offset - start
	})
	for _, m := range selector.LabelMatchers {
		if m.Type != labels.MatchRegexp && m.Type != labels.MatchNotRegexp {
			continue
		}
		m.Value = hidden[next].text
		if m.Name != namespaceLabel {
			restored = append(restored, hidden[next])
		}
		next++
	}
	return restored
}
