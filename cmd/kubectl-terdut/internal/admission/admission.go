// Package admission defaults and validates custom resources without a cluster, with the code of the API server
// and the definitions of this version. From these definitions, it also says what to write in place of each mistake.
package admission

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	metavalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"

	"git.ryuvia.com/niklas/terdut-operator/config/crd"
)

// originRule marks the errors of CEL rules.
const originRule = "rule"

// definition is the schema of a kind. Its CEL rules are compiled when they are first needed.
type definition struct {
	schema    *structural.Structural
	validator validation.SchemaValidator
	rules     func() *cel.Validator
}

// definitions returns the embedded definitions. An error in them is a fault of the build.
var definitions = sync.OnceValue(func() map[schema.GroupVersionKind]definition {
	all, err := crd.All()
	utilruntime.Must(err)
	out := map[schema.GroupVersionKind]definition{}
	for _, o := range all {
		typed := &apiextensionsv1.CustomResourceDefinition{}
		utilruntime.Must(runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed))
		for _, version := range typed.Spec.Versions {
			out[schema.GroupVersionKind{Group: typed.Spec.Group, Version: version.Name, Kind: typed.Spec.Names.Kind}] = newDefinition(version.Schema.OpenAPIV3Schema)
		}
	}
	return out
})

func newDefinition(external *apiextensionsv1.JSONSchemaProps) definition {
	props := &apiextensions.JSONSchemaProps{}
	utilruntime.Must(apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(external, props, nil))
	s, err := structural.NewStructural(props)
	utilruntime.Must(err)
	validator, _, err := validation.NewSchemaValidator(props)
	utilruntime.Must(err)
	return definition{s, validator, sync.OnceValue(func() *cel.Validator { return cel.NewValidator(s, true, celconfig.PerCallLimit) })}
}

// Schema returns the schema of a kind, or nil.
func Schema(kind schema.GroupVersionKind) *structural.Structural { return definitions()[kind].schema }

// Admit adds the defaults to a new object, and returns its mistakes by field. Unlike the API server, it also
// checks the CEL rules of an object with other mistakes.
func Admit(ctx context.Context, o *unstructured.Unstructured) field.ErrorList {
	d, known := definitions()[o.GroupVersionKind()]
	if !known {
		return field.ErrorList{field.Invalid(field.NewPath("kind"), o.GetKind(), unknownKind(o.GroupVersionKind()))}
	}
	metadata, _, unknown, err := objectmeta.GetObjectMetaWithOptions(o.Object, objectmeta.ObjectMetaOptions{ReturnUnknownFieldPaths: true})
	if err != nil {
		return field.ErrorList{field.Invalid(field.NewPath("metadata"), field.OmitValueType{}, err.Error())}
	}
	written := d.root(o)
	errs := metavalidation.ValidateObjectMeta(metadata, metadata.Namespace != "", metavalidation.NameIsDNSSubdomain, field.NewPath("metadata"))
	for _, path := range append(unknown, pruning.PruneWithOptions(o.Object, d.schema, true, structural.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})...) {
		errs = append(errs, field.Forbidden(field.NewPath(path), ""))
	}
	defaulting.PruneNonNullableNullsWithoutDefaults(o.Object, d.schema)
	defaulting.Default(o.Object, d.schema)
	errs = slices.Concat(errs, validation.ValidateCustomResource(nil, o.Object, d.validator), listtype.ValidateListSetsAndMaps(nil, d.schema, o.Object))
	errs = withoutContentOfWrongTypes(errs)
	errs = slices.DeleteFunc(errs, written.isDuplicateWithoutKey)
	for _, mistake := range errs {
		mistake.Detail = advice(ctx, written, mistake)
	}
	broken, _ := d.rules().Validate(ctx, nil, d.schema, o.Object, nil, celconfig.RuntimeCELCostBudget)
	errs = withRuleErrors(errs, broken.WithOrigin(originRule))
	if causes := slices.DeleteFunc(slices.Clone(errs), isFollowUp); len(causes) > 0 {
		errs = causes
	}
	slices.SortStableFunc(errs, func(a, b *field.Error) int { return strings.Compare(a.Field, b.Field) })
	o.SetGeneration(1)
	return slices.CompactFunc(errs, func(a, b *field.Error) bool { // a wrong type fails several checks
		return a.Field == b.Field && (a.Type == field.ErrorTypeTypeInvalid || b.Type == field.ErrorTypeTypeInvalid)
	})
}

// root returns the location of a copy of a manifest, which keeps the unknown fields.
func (d definition) root(o *unstructured.Unstructured) *location {
	s := *d.schema
	s.Properties = maps.Clone(s.Properties)
	s.Properties["metadata"] = metadataSchema
	return &location{schema: &s, value: o.DeepCopy().Object}
}

// withoutContentOfWrongTypes removes the errors within a value of the wrong type: each key of a map that should be a list is unknown.
func withoutContentOfWrongTypes(errs field.ErrorList) field.ErrorList {
	wrong := map[string]bool{}
	for _, err := range errs {
		wrong[err.Field] = wrong[err.Field] || err.Type == field.ErrorTypeTypeInvalid
	}
	return slices.DeleteFunc(errs, func(err *field.Error) bool {
		for i, c := range err.Field {
			if (c == '.' || c == '[') && wrong[err.Field[:i]] {
				return true
			}
		}
		return false
	})
}

// withRuleErrors adds the errors of CEL rules to those of the schema. A rule that could not read its own
// field still has the best advice, such as that a version is 16 and not 16.4.
func withRuleErrors(errs, broken field.ErrorList) field.ErrorList {
	for _, err := range broken {
		_, message, unread := strings.Cut(err.Detail, " evaluating rule: ")
		if unread && err.BadValue != "object" && err.BadValue != "array" {
			if i := slices.IndexFunc(errs, func(e *field.Error) bool { return e.Field == err.Field }); i >= 0 {
				errs[i].Detail = withRuleMessage(errs[i].Detail, message)
				continue
			}
			err.Detail = message
		}
		errs = append(errs, err)
	}
	return errs
}

// withRuleMessage adds the message of the first rule to the advice for a field. If both have an example, the rule's stays.
func withRuleMessage(detail, message string) string {
	if strings.Contains(detail, "; ") {
		return detail
	}
	if strings.Contains(message, " such as ") {
		detail, _, _ = strings.Cut(detail, " such as ")
	}
	return detail + "; " + message
}

// isFollowUp reports whether an error only says that a check failed on a value that is missing or of another type.
func isFollowUp(err *field.Error) bool {
	return slices.ContainsFunc([]string{"evaluating rule", "no such overload", "must validate at least one schema", "Checked value must be"},
		func(text string) bool { return strings.Contains(err.Detail, text) })
}

// Describe returns the field and what is wrong with it. It leaves out the value, which may be a secret.
func Describe(err *field.Error) string {
	return strings.TrimPrefix(err.Field+": ", "<nil>: ") + cmp.Or(err.Detail, strings.ToLower(err.Type.String()))
}

// Explain describes the mistakes of an object that the API server names in its refusal. It leaves out all others: the
// cluster may have newer definitions, and accepts a value that is stored already.
func Explain(ctx context.Context, o *unstructured.Unstructured, refusal error) []string {
	if Schema(o.GroupVersionKind()) == nil {
		return nil
	}
	var mistakes []string
	for _, err := range Admit(ctx, o) {
		named, _, _ := strings.Cut(err.Field, "[") // a server-side apply names the entries of a list by their keys
		if err.Origin == originRule {
			named = err.Detail
		}
		if strings.Contains(refusal.Error(), named) {
			mistakes = append(mistakes, Describe(err))
		}
	}
	return mistakes
}
