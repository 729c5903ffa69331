package client

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// pair matches one label=value of a matcher, with its comma. A value in quotes may contain commas.
var pair = regexp.MustCompile(`^[^=,]*= *"(?:[^"\\]|\\.)*" *(?:,|$)|^[^,]*,?`)

// pairsOf returns the label=value pairs of a matcher as they are written, without the spaces around them.
func pairsOf(matcher string) (pairs []string) {
	for matcher != "" {
		next := pair.FindString(matcher)
		pairs = append(pairs, strings.TrimSpace(strings.TrimSuffix(next, ",")))
		matcher = matcher[len(next):]
	}
	return pairs
}

// BareMatcher returns a matcher as the server is assumed to read it: a=b,c=d for Prometheus's a="b", c = "d". A pair that would
// say something else without its quotes keeps them.
func BareMatcher(matcher string) string {
	pairs := pairsOf(matcher)
	for i := range pairs {
		pairs[i], _ = bare(pairs[i])
	}
	return strings.Join(pairs, ",")
}

// NeedsQuotes reports whether a matcher has a value that has no bare form, such as a value with a comma.
func NeedsQuotes(matcher string) bool {
	return slices.ContainsFunc(pairsOf(matcher), func(written string) bool {
		_, exists := bare(written)
		return !exists
	})
}

// bare returns the bare form of a pair. If there is none, it returns the pair and false.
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

// SameSpelling reports whether two matchers have the same pairs, written in the same way, in any order.
func SameSpelling(a, b string) bool {
	return slices.Equal(slices.Sorted(slices.Values(pairsOf(a))), slices.Sorted(slices.Values(pairsOf(b))))
}

// sameMatcher reports whether two matchers mean the same. A server may show a=b,c=d as Prometheus does, {a="b", c="d"}.
func sameMatcher(a, b string) bool {
	return SameSpelling(BareMatcher(withoutBraces(a)), BareMatcher(withoutBraces(b)))
}

func withoutBraces(matcher string) string {
	if inner, braces := strings.CutPrefix(matcher, "{"); braces {
		return strings.TrimSuffix(inner, "}")
	}
	return matcher
}
