package main

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
)

// markup matches what Markdown, a table, GitHub's formulas or the site's templates would not show as text.
var markup = regexp.MustCompile("[\\\\`*_<\\[\\]|${]")

// describe returns the description of a field, its limits and its rules, as a cell of a table.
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
		if len(value.Properties) > 0 { // its rules are in its section
			continue
		}
		for _, rule := range value.XValidations {
			lines = append(lines, "Rule: "+text(rule.Message)+".")
		}
	}
	return strings.Join(lines, "<br>")
}

// limits returns the default and the constraints of a value, except for its pattern: descriptions say that in words.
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

// bound returns a limit of a number, or nil for one that only says that the number has 32 bits.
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

// text returns plain text as one line of Markdown.
func text(plain string) string {
	return markup.ReplaceAllString(strings.Join(strings.Fields(plain), " "), `\$0`)
}

// code returns a value as code in a table. A string of JSON loses its quotes, unless it is empty.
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
