package admission

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"
)

// form describes the value that the schema expects at this location, such as "a whole number". It includes an example
// if one is available.
func (l *location) form() string {
	switch s := l.schema; {
	case len(l.limits().Enum) > 0:
		return "one of " + strings.Join(l.choices(), ", ")
	case l.isQuantity() && strings.HasSuffix(l.path, ".cpu"):
		return "a quantity such as 500m or 2"
	case l.isQuantity():
		return "a quantity such as 512Mi or 2G"
	case s.XIntOrString:
		return "a whole number or text" + suchAs(l.example())
	case s.Type == "boolean":
		return "true or false"
	case s.Type == "integer":
		return "a whole number" + suchAs(l.example()) + l.bounds()
	case s.Type == "array":
		return "a list" + suchAs(l.example())
	case isMap(s):
		return "a map" + suchAs(l.example())
	case s.Type == "object":
		return "a block" + suchAs(l.example())
	}
	return "text" + suchAs(l.example())
}

func suchAs(example string) string {
	if example == "" {
		return ""
	}
	return " such as " + example
}

// isQuantity reports whether the field is a Kubernetes resource quantity. It checks the field's pattern, because most
// quantity fields have no description.
func (l *location) isQuantity() bool {
	return l.schema.XIntOrString && strings.Contains(l.limits().Pattern, "KMGTPE")
}

// choices returns the allowed values of an enum field, except for the empty string.
func (l *location) choices() []string {
	var choices []string
	for _, value := range l.limits().Enum {
		if value.Object != "" {
			choices = append(choices, fmt.Sprint(value.Object))
		}
	}
	return choices
}

// bounds describes the allowed range of a number, such as ", from 1 up to 10". It omits limits that are only those of a
// 32-bit integer.
func (l *location) bounds() string {
	text := ""
	if least := l.limits().Minimum; least != nil && *least > math.MinInt32 {
		text += fmt.Sprintf(" from %.0f", *least)
	}
	if most := l.limits().Maximum; most != nil && *most < math.MaxInt32 {
		text += fmt.Sprintf(" up to %.0f", *most)
	}
	if text == "" {
		return ""
	}
	return "," + text
}

// example returns an example value for the field in YAML. It returns "" if the schema provides no example. Inside an
// object, "..." stands for a nested value that has no example.
func (l *location) example() string {
	switch s := l.schema; {
	case s.Items != nil:
		return cmp.Or(listInText.FindString(l.description()), "["+cmp.Or(l.entry("0").example(), "first, second")+"]")
	case isMap(s):
		return cmp.Or(mapInText.FindString(l.description()), "{key: value}")
	case s.Type == "object":
		return l.exampleBlock()
	case s.Default.Object != nil && s.Default.Object != "":
		return fmt.Sprint(s.Default.Object)
	case len(l.choices()) > 0:
		return l.choices()[0]
	}
	return l.describedExample()
}

// exampleBlock returns an example of an object with its required fields. It also includes an optional field named
// value, so that the example of an environment variable is complete.
func (l *location) exampleBlock() string {
	var fields []string
	for _, name := range fieldsOf(l) {
		if name == "value" || slices.Contains(l.limits().Required, name) {
			fields = append(fields, name+": "+cmp.Or(l.field(name).example(), "..."))
		}
	}
	if len(fields) == 0 {
		return ""
	}
	return "{" + strings.Join(fields, ", ") + "}"
}

// These patterns find example values in field descriptions and in the messages of CEL rules.
var (
	exampleInText = regexp.MustCompile(`such as ("[^"]+"|[^\s"<\[{]+?)[.,:;]?(?: |$)`)
	listInText    = regexp.MustCompile(`\[\S+, [^]]+\]`)
	mapInText     = regexp.MustCompile(`\{\S+: [^}]+\}`)
)

// describedExample looks for an example in the field's description and in the messages of its CEL rules. It returns the
// first value that follows "such as" and matches the field's pattern.
func (l *location) describedExample() string {
	texts := []string{l.description()}
	for _, rule := range l.schema.XValidations {
		texts = append(texts, rule.Message)
	}
	for _, match := range exampleInText.FindAllStringSubmatch(strings.Join(texts, " "), -1) {
		isProse := slices.Contains([]string{"a", "an", "the", "for"}, match[1])
		if !isProse && l.matches(strings.Trim(match[1], `"`)) {
			return match[1]
		}
	}
	return ""
}

// matches reports whether text matches the field's pattern. Any text matches if the field has no pattern.
func (l *location) matches(text string) bool {
	// The pattern is valid, because the API server compiles it too.
	matches, _ := regexp.MatchString(l.limits().Pattern, text)
	return matches
}

// punctuation matches a short run of punctuation, such as the :// of a URL.
var punctuation = regexp.MustCompile(`^[[:punct:]]{1,3}`)

// forbiddenCharacters describes the first characters in text that are not allowed anywhere in the pattern, such as
// "spaces" or "capital letters". It returns "" if it cannot identify any.
func forbiddenCharacters(pattern, text string) string {
	parsed, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil || !strings.HasSuffix(pattern, "$") {
		return ""
	}
	isPermitted := func(r rune) bool { return permits(parsed, r) }
	for i, r := range text {
		if isPermitted(r) {
			continue
		}
		switch {
		case unicode.IsSpace(r):
			return "spaces"
		case r > unicode.MaxASCII:
			return "characters outside of ASCII"
		case unicode.IsUpper(r) && !strings.ContainsFunc("ABCDEFGHIJKLMNOPQRSTUVWXYZ", isPermitted):
			return "capital letters"
		case unicode.IsUpper(r):
			return fmt.Sprintf("%q", string(r))
		case punctuation.MatchString(text[i:]):
			return fmt.Sprintf("%q", strings.TrimRightFunc(punctuation.FindString(text[i:]), isPermitted))
		}
	}
	return ""
}

// permits reports whether any part of a regular expression can match the character r.
func permits(pattern *syntax.Regexp, r rune) bool {
	switch pattern.Op {
	case syntax.OpAnyChar, syntax.OpAnyCharNotNL:
		return true
	case syntax.OpLiteral:
		return slices.Contains(pattern.Rune, r)
	case syntax.OpCharClass:
		for span := range slices.Chunk(pattern.Rune, 2) {
			if span[0] <= r && r <= span[1] {
				return true
			}
		}
	}
	return slices.ContainsFunc(pattern.Sub, func(inner *syntax.Regexp) bool { return permits(inner, r) })
}
