// Package admission defaults and validates the operator's custom resources without a cluster. It runs the API server's
// validation code against the CRDs that are embedded in this version of the plugin. It then rewrites each validation
// error as advice on how to correct the manifest, using the types, descriptions and examples in the CRD schema.
//
// Start reading at [Admit]. In this package, a "block" is a YAML object whose fields are declared in the schema.
// Messages must not quote a value from the manifest, because the value may be a secret.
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

// originRule is the Origin of validation errors that come from a CEL rule.
const originRule = "rule"

// crdSchema holds the schema and the validators of one CRD version. The CEL rules are compiled on first use.
type crdSchema struct {
	schema    *structural.Structural
	validator validation.SchemaValidator
	rules     func() *cel.Validator
}

type schemasByKind = map[schema.GroupVersionKind]crdSchema

// groupSchemas maps each of the operator's API groups to a function that returns its schemas. Parsing them is the
// slowest part of a short command, so each group is parsed on first use.
var groupSchemas = func() map[string]func() schemasByKind {
	groups := map[string]func() schemasByKind{}
	for _, group := range crd.Groups() {
		groups[group] = sync.OnceValue(func() schemasByKind { return parseGroup(group) })
	}
	return groups
}()

func schemaOf(kind schema.GroupVersionKind) (d crdSchema, known bool) {
	if schemas := groupSchemas[kind.Group]; schemas != nil {
		d, known = schemas()[kind]
	}
	return d, known
}

// crdSchemas returns the schemas of all embedded CRDs.
func crdSchemas() schemasByKind {
	all := schemasByKind{}
	for _, schemas := range groupSchemas {
		maps.Copy(all, schemas())
	}
	return all
}

// parseGroup panics if an embedded CRD is invalid, because that is a bug in the build.
func parseGroup(group string) schemasByKind {
	all, err := crd.OfGroup(group)
	utilruntime.Must(err)
	out := schemasByKind{}
	for _, o := range all {
		typed := &apiextensionsv1.CustomResourceDefinition{}
		utilruntime.Must(runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed))
		for _, version := range typed.Spec.Versions {
			kind := schema.GroupVersionKind{Group: typed.Spec.Group, Version: version.Name, Kind: typed.Spec.Names.Kind}
			out[kind] = newCRDSchema(version.Schema.OpenAPIV3Schema)
		}
	}
	return out
}

func newCRDSchema(external *apiextensionsv1.JSONSchemaProps) crdSchema {
	props := &apiextensions.JSONSchemaProps{}
	utilruntime.Must(apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(external, props, nil))
	s, err := structural.NewStructural(props)
	utilruntime.Must(err)
	validator, _, err := validation.NewSchemaValidator(props)
	utilruntime.Must(err)
	return crdSchema{s, validator, sync.OnceValue(func() *cel.Validator { return cel.NewValidator(s, true, celconfig.PerCallLimit) })}
}

// Schema returns the structural schema of a kind from the embedded CRDs. It returns nil if the operator does not define
// the kind.
func Schema(kind schema.GroupVersionKind) *structural.Structural {
	d, _ := schemaOf(kind)
	return d.schema
}

// Admit defaults and validates o in place, as the API server does when an object is created. It returns the validation
// errors sorted by field. Unlike the API server, it evaluates the CEL rules even if the object already fails schema
// validation.
func Admit(ctx context.Context, o *unstructured.Unstructured) field.ErrorList {
	d, known := schemaOf(o.GroupVersionKind())
	if !known {
		return field.ErrorList{field.Invalid(field.NewPath("kind"), o.GetKind(), unknownKind(o.GroupVersionKind()))}
	}
	metadata, _, unknown, err := objectmeta.GetObjectMetaWithOptions(o.Object, objectmeta.ObjectMetaOptions{ReturnUnknownFieldPaths: true})
	if err != nil {
		return field.ErrorList{field.Invalid(field.NewPath("metadata"), field.OmitValueType{}, err.Error())}
	}
	written := d.root(o)
	isNamespaced := metadata.Namespace != ""
	errs := metavalidation.ValidateObjectMeta(metadata, isNamespaced, metavalidation.NameIsDNSSubdomain, field.NewPath("metadata"))
	pruned := pruning.PruneWithOptions(o.Object, d.schema, true, structural.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})
	for _, path := range append(unknown, pruned...) {
		errs = append(errs, field.Forbidden(field.NewPath(path), ""))
	}
	defaulting.PruneNonNullableNullsWithoutDefaults(o.Object, d.schema)
	defaulting.Default(o.Object, d.schema)
	errs = append(errs, validation.ValidateCustomResource(nil, o.Object, d.validator)...)
	errs = append(errs, listtype.ValidateListSetsAndMaps(nil, d.schema, o.Object)...)
	errs = withoutContentOfWrongTypes(errs)
	errs = slices.DeleteFunc(errs, written.isDuplicateWithoutKey)
	for _, mistake := range errs {
		mistake.Detail = advice(ctx, written, mistake)
	}
	ruleErrors, _ := d.rules().Validate(ctx, nil, d.schema, o.Object, nil, celconfig.RuntimeCELCostBudget)
	errs = withRuleErrors(errs, ruleErrors.WithOrigin(originRule))
	if causes := slices.DeleteFunc(slices.Clone(errs), isFollowUp); len(causes) > 0 {
		errs = causes
	}
	slices.SortStableFunc(errs, func(a, b *field.Error) int { return strings.Compare(a.Field, b.Field) })
	o.SetGeneration(1)
	// A value of the wrong type fails several checks, so report only one error for its field.
	return slices.CompactFunc(errs, func(a, b *field.Error) bool {
		return a.Field == b.Field && (a.Type == field.ErrorTypeTypeInvalid || b.Type == field.ErrorTypeTypeInvalid)
	})
}

// root returns the location of the top level of a manifest. The location refers to a copy of o, so unknown fields
// remain visible after they have been pruned from o.
func (d crdSchema) root(o *unstructured.Unstructured) *location {
	s := *d.schema
	s.Properties = maps.Clone(s.Properties)
	s.Properties["metadata"] = metadataSchema
	return &location{schema: &s, value: o.DeepCopy().Object}
}

// withoutContentOfWrongTypes removes the errors for fields nested inside a value of the wrong type. For example, if a
// map is written where a list is expected, each key of the map would otherwise be reported as an unknown field.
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

// withRuleErrors adds the errors of CEL rules to the schema validation errors. If a rule on a scalar field could not be
// evaluated, its message is still the most helpful advice, for example that a version must be 16 and not 16.4. That
// message is merged into the existing error for the field, if there is one.
func withRuleErrors(errs, ruleErrors field.ErrorList) field.ErrorList {
	for _, err := range ruleErrors {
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

// withRuleMessage appends the message of a CEL rule to the advice for a field, unless the advice already has a second
// clause, such as the message of an earlier rule. If both texts contain an example, only the rule's example is kept.
func withRuleMessage(detail, message string) string {
	if strings.Contains(detail, "; ") {
		return detail
	}
	if strings.Contains(message, " such as ") {
		detail, _, _ = strings.Cut(detail, " such as ")
	}
	return detail + "; " + message
}

// isFollowUp reports whether a validation error is only a consequence of another error: a check failed because the
// value that it reads is missing or has the wrong type.
func isFollowUp(err *field.Error) bool {
	phrases := []string{"evaluating rule", "no such overload", "must validate at least one schema", "Checked value must be"}
	return slices.ContainsFunc(phrases, func(text string) bool { return strings.Contains(err.Detail, text) })
}

// Describe formats a validation error as the field path followed by the problem. It omits the value, which may be a
// secret.
func Describe(err *field.Error) string {
	return strings.TrimPrefix(err.Field+": ", "<nil>: ") + cmp.Or(err.Detail, strings.ToLower(err.Type.String()))
}

// Explain returns more helpful messages for an object that the API server has rejected. It validates the object
// locally, and describes only the errors that the rejection also mentions. Other local errors may not be real problems,
// because the cluster may have newer CRDs, and the API server accepts an invalid value that is already stored.
func Explain(ctx context.Context, o *unstructured.Unstructured, rejection error) []string {
	if Schema(o.GroupVersionKind()) == nil {
		return nil
	}
	var mistakes []string
	for _, err := range Admit(ctx, o) {
		// Compare the path only up to the first list index, because server-side apply identifies list entries by key.
		named, _, _ := strings.Cut(err.Field, "[")
		if err.Origin == originRule {
			named = err.Detail
		}
		if strings.Contains(rejection.Error(), named) {
			mistakes = append(mistakes, Describe(err))
		}
	}
	return mistakes
}
