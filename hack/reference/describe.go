package main

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
)

// markup matches the characters that must be escaped because they have a special meaning in Markdown, in Markdown
// tables, in GitHub's math syntax or in the templates of the documentation website.
var markup = regexp.MustCompile("[\\\\`*_<\\[\\]|${]")

// describe returns the Markdown table cell for a field, with its description, constraints and validation rules.
func describe(schema *props) string {
	lines := []string{text(schema.Description)}
	facts := limits(schema)
	values := []*props{schema}
	if schema.Items != nil {
		values = append(values, schema.Items.Schema)
		if each := limits(schema.Items.Schema); len(each) > 0 {
			facts = append(facts, "each "+strings.Join(each, ", "))
		}
	}
	if len(facts) > 0 {
		lines = append(lines, "Schema: "+strings.Join(facts, "; ")+".")
	}
	for _, value := range values {
		// The validation rules of an object are listed in that object's own section.
		if len(value.Properties) > 0 {
			continue
		}
		for _, rule := range value.XValidations {
			lines = append(lines, "Rule: "+text(rule.Message)+".")
		}
	}
	return strings.Join(lines, "<br>")
}

// limits returns phrases that describe the default and the constraints of a value. The pattern is omitted, because
// field descriptions explain the expected format in words.
func limits(schema *props) []string {
	var facts []string
	if schema.Default != nil {
		facts = append(facts, "default "+code(string(schema.Default.Raw)))
	}
	if len(schema.Enum) > 0 {
		var values []string
		for _, value := range schema.Enum {
			values = append(values, string(value.Raw))
		}
		facts = append(facts, "one of "+codes(values))
	}
	facts = append(facts,
		span(bound(schema.Minimum), bound(schema.Maximum), ""),
		span(schema.MinLength, schema.MaxLength, " characters"),
		span(schema.MinItems, schema.MaxItems, " entries"),
		span(schema.MinProperties, schema.MaxProperties, " entries"),
	)
	return slices.DeleteFunc(facts, func(fact string) bool { return fact == "" })
}

// bound converts the minimum or maximum of a number to an integer. It returns nil if there is no limit, or if the limit
// only enforces the int32 range.
func bound(limit *float64) *int64 {
	if limit == nil || *limit == math.MinInt32 || *limit == math.MaxInt32 {
		return nil
	}
	return new(int64(*limit))
}

func span(least, most *int64, unit string) string {
	switch {
	case least != nil && most != nil:
		return fmt.Sprintf("%d to %d%s", *least, *most, unit)
	case least != nil:
		return fmt.Sprintf("at least %d%s", *least, unit)
	case most != nil:
		return fmt.Sprintf("at most %d%s", *most, unit)
	}
	return ""
}

// text converts plain text to a single line of Markdown, with special characters escaped.
func text(plain string) string {
	return markup.ReplaceAllString(strings.Join(strings.Fields(plain), " "), `\$0`)
}

// code formats a value as inline code for a Markdown table. It removes the quotes from a JSON string, unless the string
// is empty.
func code(value string) string {
	if len(value) > 2 && value[0] == '"' {
		value = value[1 : len(value)-1]
	}
	return "`" + strings.ReplaceAll(value, "|", `\|`) + "`"
}

func codes(values []string) string {
	var all []string
	for _, value := range values {
		all = append(all, code(value))
	}
	return strings.Join(all, ", ")
}
