package teamalert

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"

	"k8s.io/utils/lru"
)

// maxRegexpHeight is the deepest nesting that Go's regexp package accepts.
const maxRegexpHeight = 1000

// verdicts caches the result of checkPatterns, keyed by the SHA-256 hash of the PromQL expression. An entry takes about
// 200 bytes, plus a short message if the expression was rejected.
var verdicts = lru.New(16384)

// unportableRegexp matches regular expression syntax that Prometheus may or may not accept, depending on the Go version
// that it was built with.
var unportableRegexp = regexp.MustCompile(`\(\?<|\\[pPQ]`)

// wideFoldedRange detects a case-insensitive regular expression with a character range that may span thousands of
// characters. Even parsing such a range is slow, because the parser visits every character in it.
var wideFoldedRange = regexp.MustCompile(`(?s)\(\?[msU]*i.*\[.*-(\\x\{|[^\x00-\x{7ff}])`)

// checkPatternsCached calls checkPatterns, and caches the result if any of the regular expressions may be
// case-insensitive. Only those can be slow to parse, because the parser visits every character of their ranges. The
// ranges permitted in one PromQL expression can add up to a million characters.
func checkPatternsCached(text string, patterns []pattern) error {
	if !slices.ContainsFunc(patterns, pattern.mayIgnoreCase) {
		return checkPatterns(text, patterns)
	}
	key := sha256.Sum256([]byte(text))
	if verdict, found := verdicts.Get(key); found {
		err, _ := verdict.(error) // nil for an accepted expression
		return err
	}
	err := checkPatterns(text, patterns)
	verdicts.Add(key, err)
	return err
}

func (p pattern) mayIgnoreCase() bool { return strings.Contains(p.text, "(?") }

// checkPatterns checks the syntax and the total size of the regular expressions in a PromQL expression.
func checkPatterns(text string, patterns []pattern) error {
	var size int
	for _, p := range patterns {
		parsed, err := parseRegexp(p.text)
		if err != nil {
			return withPosition(text, p.offset, err)
		}
		size += sizeOf(parsed)
		if size > maxRegexpSize {
			return withPosition(text, p.offset, errors.New(
				"the regular expressions are too large: shorten them, or use + in place of a count such as {100}"))
		}
	}
	return nil
}

// parseRegexp parses a regular expression, and rejects it unless every supported Prometheus version can compile it.
func parseRegexp(text string) (*syntax.Regexp, error) {
	if found := unportableRegexp.FindString(text); found != "" {
		return nil, fmt.Errorf("%s may not support %s in a regular expression: rewrite the pattern without it",
			oldest, found)
	}
	if wideFoldedRange.MatchString(text) {
		return nil, errors.New("a character range in the regular expression is too large for case-insensitive " +
			"matching: remove (?i)")
	}
	parsed, err := syntax.Parse(text, syntax.Perl)
	if err == nil && heightOf(parsed) == maxRegexpHeight {
		// Prometheus wraps the regular expression in anchors, which can add one level of nesting and exceed the limit.
		_, err = syntax.Parse("^(?:"+text+")$", syntax.Perl)
	}
	// Build a new message, because the text of a syntax.Error contains the user's pattern without escaping it.
	if problem, ok := errors.AsType[*syntax.Error](err); ok {
		return nil, fmt.Errorf("the regular expression is not valid: %s: %.60q", problem.Code, problem.Expr)
	}
	return parsed, err
}

func heightOf(re *syntax.Regexp) int {
	var height int
	for _, sub := range re.Sub {
		height = max(height, heightOf(sub))
	}
	return height + 1
}

// sizeOf estimates the cost of compiling a regular expression. The estimate is roughly the length that the expression
// would have with all repetitions written out.
func sizeOf(re *syntax.Regexp) int {
	size := max(len(re.Rune), 1)
	for i := 0; re.Op == syntax.OpCharClass && i < len(re.Rune); i += 2 {
		// A wide character class such as [^/] counts extra, because Prometheus takes milliseconds to compile it.
		size += int(re.Rune[i+1]-re.Rune[i]) / 8000
	}
	for _, sub := range re.Sub {
		size += sizeOf(sub) * max(re.Min, re.Max, 1)
	}
	return size
}
