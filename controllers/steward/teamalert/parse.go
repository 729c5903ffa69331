package teamalert

import (
	"errors"
	"slices"
	"strings"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql/parser"
	"github.com/prometheus/prometheus/util/strutil"
)

// placeholder replaces the regular expression of each label matcher during parsing, so that the PromQL parser does not
// compile the real one.
const placeholder = `"a"`

// pattern is a regular expression, together with its byte offset in the PromQL expression that contains it.
type pattern struct {
	text   string
	offset int
}

// parse parses a PromQL expression without compiling the regular expressions of its label matchers, because compiling
// them can take seconds or exhaust the operator's memory. It returns these regular expressions for the caller to check,
// except for those in matchers on the namespace label.
//
// The matchers in the returned syntax tree have their original values, but their Matches method must not be used.
func parse(text string) (parser.Expr, []pattern, error) {
	masked, hidden := maskPatterns(text)
	expr, err := parser.NewParser(parser.Options{}).ParseExpr(masked)
	if all, ok := errors.AsType[parser.ParseErrors](err); ok && len(all) > 0 {
		return nil, nil, withPosition(text, int(all[0].PositionRange.Start), all[0].Err)
	}
	if err != nil {
		return nil, nil, withPosition(text, 0, err)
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

// maskPatterns replaces the regular expression of each label matcher with the placeholder, and returns the original
// regular expressions in order. Each placeholder is padded with spaces, so that all positions in the text stay the
// same.
func maskPatterns(text string) (masked string, hidden []pattern) {
	buffer := []byte(text)
	lexer := parser.Lex(text)
	var item parser.Item
	var expectsRegexp bool
	for lexer.NextItem(&item); item.Typ != parser.EOF && item.Typ != parser.ERROR; lexer.NextItem(&item) {
		if item.Typ == parser.STRING && expectsRegexp {
			value, err := strutil.Unquote(item.Val)
			hidden = append(hidden, pattern{text: value, offset: int(item.Pos)})
			// An invalid string is left in place, so that the parser reports it. An empty string is also left in place,
			// because it is shorter than the placeholder.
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

// restorePatterns puts the regular expressions that maskPatterns removed back into a selector, and returns those that
// the caller must check. It omits matchers on the namespace label. Such a matcher is either rejected later or is the
// one that the operator added itself, which must not count toward a limit.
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
