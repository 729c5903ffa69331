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

// form says in words what the schema expects at a location, with an example if there is one.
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

// isQuantity reports whether the value is a quantity of Kubernetes. Most of these have no description.
func (l *location) isQuantity() bool {
	return l.schema.XIntOrString && strings.Contains(l.limits().Pattern, "KMGTPE")
}

// choices returns the values of an enumeration, except for the empty one.
func (l *location) choices() []string {
	var choices []string
	for _, value := range l.limits().Enum {
		if value.Object != "" {
			choices = append(choices, fmt.Sprint(value.Object))
		}
	}
	return choices
}

// bounds returns the range of a number, without the limits that only say that it has 32 bits.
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

// example returns a value in YAML, or "" if the schema has none. Within a list or a block, ... stands for such a value.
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

// exampleBlock returns a block with its required fields. A variable also gets its value.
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

// These match the examples in descriptions and in the messages of rules.
var (
	exampleInText = regexp.MustCompile(`such as ("[^"]+"|[^\s"<\[{]+?)[.,:;]?(?: |$)`)
	listInText    = regexp.MustCompile(`\[\S+, [^]]+\]`)
	mapInText     = regexp.MustCompile(`\{\S+: [^}]+\}`)
)

// describedExample returns the first value after "such as" that fits the pattern, in the description or in a rule.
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

// matches reports whether a text fits the pattern, if there is one.
func (l *location) matches(text string) bool {
	matches, _ := regexp.MatchString(l.limits().Pattern, text) // the API server has compiled it too
	return matches
}

// punctuation matches a short run of punctuation, such as the :// of a URL.
var punctuation = regexp.MustCompile(`^[[:punct:]]{1,3}`)

// stray names the first characters of a text that a pattern permits nowhere, or returns "".
func stray(pattern, text string) string {
	parsed, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil || !strings.HasSuffix(pattern, "$") {
		return ""
	}
	isPermitted := func(r rune) bool { return permits(parsed, r) }
	for i, r := range text {
		switch {
		case isPermitted(r):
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

// permits reports whether a character occurs anywhere in a pattern.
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
