package admission

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
)

// metadataSchema lists the metadata fields that users write in manifests. CRD schemas do not describe them.
var metadataSchema = structural.Structural{
	Generic:    structural.Generic{Type: "object"},
	Properties: map[string]structural.Structural{"annotations": {}, "labels": {}, "name": {}, "namespace": {}},
}

// quotedPattern matches the regular expression that Kubernetes appends to the error for an invalid name.
var quotedPattern = regexp.MustCompile(`,? *regex used for validation is '.*'`)

// advice turns a schema validation error into a message that explains how to correct the value. root is the manifest as
// the user wrote it, before pruning and defaulting.
func advice(ctx context.Context, root *location, err *field.Error) string {
	detail := strings.TrimPrefix(err.Detail, err.Field+" in body ")
	l, rest := root.find(err.Field)
	switch {
	case err.Type == field.ErrorTypeForbidden && detail == "":
		return unknownField(l, rest)
	case rest != "", strings.HasPrefix(err.Field, "metadata."):
		return quotedPattern.ReplaceAllString(detail, "")
	case err.Type == field.ErrorTypeRequired:
		return l.missing()
	case err.Type == field.ErrorTypeTypeInvalid:
		return l.wrongType(ctx)
	case err.Type == field.ErrorTypeNotSupported:
		return l.wrongChoice()
	case err.Type == field.ErrorTypeDuplicate:
		return l.duplicate()
	case strings.HasPrefix(detail, "should match"):
		return l.wrongPattern()
	case strings.HasPrefix(detail, "should be at least 1 "), strings.HasPrefix(detail, "should have at least 1 "):
		return "must not be empty: set it to " + l.form()
	case strings.HasPrefix(detail, "should be") && l.schema.Type == "integer":
		return "must be " + l.form()
	}
	return detail
}

// missing returns the advice for a required field that is not set. It quotes the first sentence of the field's
// description.
func (l *location) missing() string {
	sentence, _, _ := strings.Cut(l.description(), ". ")
	// Drop the example from the description, because l.form() already includes it.
	sentence, _, _ = strings.Cut(sentence, ", such as ")
	if sentence == "" {
		return "is required: add " + l.form()
	}
	return fmt.Sprintf("is required: add %s (%s)", l.form(), strings.TrimSuffix(sentence, "."))
}

// wrongType returns the advice for a value of the wrong type. It names the expected type, and points out if adding or
// removing quotes would fix the value.
func (l *location) wrongType(ctx context.Context) string {
	must := "must be " + l.form()
	switch s := l.schema; {
	case len(s.Properties) > 0:
		return l.wrongBlock(ctx)
	case s.Items != nil && len(s.Items.Properties) > 0:
		return fmt.Sprintf("%s; each entry accepts the fields %s", must, strings.Join(fieldsOf(l.entry("0")), ", "))
	}
	takesText := l.schema.Type == "string" || l.schema.XIntOrString
	switch value := l.value.(type) {
	case bool, int64, float64:
		if takesText && l.accepts(ctx, fmt.Sprint(value)) {
			return "must be text: put the value in quotes"
		}
	case string:
		_, err := strconv.Atoi(value)
		isQuotedInteger := l.schema.Type == "integer" && err == nil
		isQuotedBoolean := l.schema.Type == "boolean" && (value == "true" || value == "false")
		if isQuotedInteger || isQuotedBoolean {
			return must + ", without quotes"
		}
	}
	return must
}

// wrongBlock returns the advice for a scalar or a list that was written where the schema expects an object.
func (l *location) wrongBlock(ctx context.Context) string {
	fields := strings.Join(fieldsOf(l), ", ")
	switch {
	case l.value == false && slices.Contains(fieldsOf(l), "enabled"):
		return "must be a block: write {enabled: false}"
	case l.value == false && l.accepts(ctx, map[string]any{}):
		return "must be a block: remove the line, or set any of the fields " + fields
	case l.accepts(ctx, map[string]any{}):
		return "must be a block: write {} for the defaults, or set any of the fields " + fields
	}
	return fmt.Sprintf("must be %s; it accepts the fields %s", l.form(), fields)
}

// accepts reports whether value, a string or an empty object, would pass validation at this location. Callers use it to
// avoid suggesting a correction that would be rejected as well.
func (l *location) accepts(ctx context.Context, value any) bool {
	text, isText := value.(string)
	if isText && (!l.matches(text) || (len(l.choices()) > 0 && !slices.Contains(l.choices(), text))) {
		return false
	}
	if len(l.limits().Required) > 0 || l.limits().MinProperties != nil {
		return false
	}
	defaulting.Default(value, l.schema)
	rules := cel.NewValidator(l.schema, false, celconfig.PerCallLimit)
	ruleErrors, _ := rules.Validate(ctx, nil, l.schema, value, nil, celconfig.RuntimeCELCostBudget)
	return len(ruleErrors) == 0
}

// wrongChoice returns the advice for a value that is not in an enum. It suggests the most similar allowed value, if
// there is one, and lists all allowed values.
func (l *location) wrongChoice() string {
	text := fmt.Sprint(l.value)
	if strings.HasSuffix(l.path, ".size") && l.hasSibling("storage") && strings.ContainsAny(text, "0123456789") {
		return fmt.Sprintf("must be %s; for the size of the disk, set storage", l.form())
	}
	if meant := nearest(text, l.choices()); meant != "" {
		return fmt.Sprintf("did you mean %s? It must be %s", meant, l.form())
	}
	return "must be " + l.form()
}

// wrongPattern returns the advice for a string that does not match the field's pattern. It shows an example instead of
// the regular expression, and names the characters that must be removed.
func (l *location) wrongPattern() string {
	text, _ := l.value.(string)
	if strings.HasSuffix(l.path, ".name") && l.hasSibling("namespace") && strings.Contains(text, "/") {
		return fmt.Sprintf(`must be %s, without "/": put the namespace into %s.namespace`, l.form(), l.parent.path)
	}
	if characters := forbiddenCharacters(l.limits().Pattern, text); characters != "" {
		return fmt.Sprintf("must be %s, without %s", l.form(), characters)
	}
	return "must be " + l.form()
}

// duplicate returns the advice for a duplicate list entry. If the list has key fields, it names them.
func (l *location) duplicate() string {
	if l.parent != nil && len(l.parent.schema.XListMapKeys) > 0 {
		return fmt.Sprintf("an earlier entry has the same %s: change or remove one of the two entries",
			strings.Join(l.parent.schema.XListMapKeys, " and "))
	}
	return "duplicates an earlier entry: remove one of the two"
}

// isDuplicateWithoutKey reports whether err flags a list entry as a duplicate only because this entry and an earlier
// one both omit a required key field. The missing key is reported in a separate error. The receiver must be the root of
// the manifest.
func (l *location) isDuplicateWithoutKey(err *field.Error) bool {
	if err.Type != field.ErrorTypeDuplicate {
		return false
	}
	entry, _ := l.find(err.Field)
	if entry.parent == nil {
		return false
	}
	return slices.ContainsFunc(entry.parent.schema.XListMapKeys, func(key string) bool {
		return entry.field(key).value == nil && slices.Contains(entry.limits().Required, key)
	})
}
