package client

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// pair matches the first label=value pair of an alert matcher, including the trailing comma. A quoted value may contain
// commas.
var pair = regexp.MustCompile(`^[^=,]*= *"(?:[^"\\]|\\.)*" *(?:,|$)|^[^,]*,?`)

// pairsOf splits an alert matcher into its label=value pairs. It trims the whitespace around each pair, but does not
// otherwise normalize the pairs.
func pairsOf(matcher string) (pairs []string) {
	for matcher != "" {
		next := pair.FindString(matcher)
		pairs = append(pairs, strings.TrimSpace(strings.TrimSuffix(next, ",")))
		matcher = matcher[len(next):]
	}
	return pairs
}

// BareMatcher converts an alert matcher to the unquoted syntax that terdut-server is assumed to expect. For example,
// the Prometheus-style matcher a="b", c = "d" becomes a=b,c=d. A value stays quoted if removing the quotes would change
// its meaning.
func BareMatcher(matcher string) string {
	pairs := pairsOf(matcher)
	for i := range pairs {
		pairs[i], _ = bare(pairs[i])
	}
	return strings.Join(pairs, ",")
}

// NeedsQuotes reports whether an alert matcher contains a value that cannot be written without quotes, such as a value
// with a comma.
func NeedsQuotes(matcher string) bool {
	return slices.ContainsFunc(pairsOf(matcher), func(written string) bool {
		_, exists := bare(written)
		return !exists
	})
}

// bare returns a label=value pair without quotes or surrounding spaces. If the pair cannot be written that way, bare
// returns the pair with its quotes, and false.
func bare(written string) (form string, exists bool) {
	label, value, found := strings.Cut(written, "=")
	label, value = strings.TrimSpace(label), strings.TrimSpace(value)
	if strings.HasPrefix(value, `"`) {
		written = label + "=" + value
		unquoted, err := strconv.Unquote(value)
		if err != nil {
			return written, false
		}
		value = unquoted
	}
	beginsAsSyntax := strings.IndexAny(value, `=~"'`) == 0
	isCutShort := strings.Contains(value, ",") || value != strings.TrimSpace(value) || strings.ContainsFunc(value, unicode.IsControl)
	if !found || beginsAsSyntax || isCutShort {
		return written, false
	}
	return label + "=" + value, true
}

// SameSpelling reports whether two alert matchers consist of identically written label=value pairs, in any order.
func SameSpelling(a, b string) bool {
	return slices.Equal(slices.Sorted(slices.Values(pairsOf(a))), slices.Sorted(slices.Values(pairsOf(b))))
}

// sameMatcher reports whether two alert matchers are equivalent. It ignores braces and optional quotes, because a
// server may return a=b,c=d in the Prometheus style, as {a="b", c="d"}.
func sameMatcher(a, b string) bool {
	return SameSpelling(BareMatcher(withoutBraces(a)), BareMatcher(withoutBraces(b)))
}

func withoutBraces(matcher string) string {
	if inner, braces := strings.CutPrefix(matcher, "{"); braces {
		return strings.TrimSuffix(inner, "}")
	}
	return matcher
}
