package apply

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// Server-side apply preserves the fields of other managers, and the API server may reject the merged object. For
// example, if a user changes a port number, the merged list contains two ports with the same name. Likewise, a
// rollingUpdate field set by a user is invalid with the Recreate strategy. An apply can only remove such a field if the
// operator takes ownership of it first, which is what this file does.

// obstacle describes a validation error from a rejected apply that may have been caused by a field that another manager
// has set.
type obstacle struct {
	// parent is the path of the map or list that contains the rejected field.
	parent []string
	// name is the name of the rejected field. For a duplicate, it is the field whose value must be unique among the
	// list items.
	name string
	// duplicate is true if two list items have the same value in a field that must be unique. alternative is true if
	// several mutually exclusive structs are set.
	duplicate, alternative bool
}

// anyItem is a path step that matches any list item. The index in a validation error cannot be used, because it refers
// to the merged object, which was never stored.
const anyItem = "[]"

var listIndex = regexp.MustCompile(`\[\d+\]`)

// obstaclesIn returns the validation errors in err that another manager's fields may have caused. It returns nil if err
// is nil or is not an API status error.
func obstaclesIn(err error) (obstacles []obstacle) {
	var rejection apierrors.APIStatus
	if !errors.As(err, &rejection) || rejection.Status().Details == nil {
		return nil
	}
	for _, cause := range rejection.Status().Details.Causes {
		steps := strings.Split(listIndex.ReplaceAllString(cause.Field, "."+anyItem), ".")
		last := len(steps) - 1
		if last == 0 {
			// The error is about a top-level field, such as an immutable spec, so there is no single field to remove.
			continue
		}
		switch {
		case cause.Type == metav1.CauseTypeFieldValueDuplicate && steps[last-1] == anyItem:
			obstacles = append(obstacles, obstacle{parent: steps[:last-1], name: steps[last], duplicate: true})
		// An environment variable can have either value or valueFrom, so either field may be the one to remove.
		case cause.Type == metav1.CauseTypeFieldValueInvalid && steps[last] == "valueFrom":
			obstacles = append(obstacles,
				obstacle{parent: steps[:last], name: "value"},
				obstacle{parent: steps[:last], name: "valueFrom"})
		case cause.Type == metav1.CauseTypeForbidden:
			alternative := strings.Contains(cause.Message, "may not specify more than 1")
			obstacles = append(obstacles, obstacle{parent: steps[:last], name: steps[last], alternative: alternative})
		}
	}
	return obstacles
}

// includes reports whether a field of the live object may have caused this validation error, or is nested in a field
// that may have. It is always false for the fields of the desired configuration.
func (o obstacle) includes(field fieldpath.Path, want, live map[string]any) bool {
	depth := len(o.parent)
	if len(field) <= depth || !slices.EqualFunc(field[:depth], o.parent, isStep) {
		return false
	}
	rendered := lookUp(want, field[:depth])
	if rendered == nil || lookUp(want, field[:depth+1]) != nil {
		return false
	}
	theirs, isStruct := lookUp(live, field[:depth+1]).(map[string]any)
	switch {
	case o.duplicate:
		items, _ := rendered.([]any)
		return theirs[o.name] != nil && slices.ContainsFunc(items, func(item any) bool {
			ours, _ := item.(map[string]any)
			return reflect.DeepEqual(ours[o.name], theirs[o.name])
		})
	// The error may name the operator's struct instead of the conflicting one, so match any struct regardless of its
	// name.
	case o.alternative:
		return isStruct
	}
	return isStep(field[depth], o.name)
}

func isStep(element fieldpath.PathElement, step string) bool {
	if element.FieldName == nil {
		return step == anyItem
	}
	return step == *element.FieldName
}

// lookUp returns the value at the given path in unstructured content. It returns nil if the path does not exist.
func lookUp(content any, at fieldpath.Path) any {
	for _, element := range at {
		fields, _ := content.(map[string]any)
		items, _ := content.([]any)
		if element.FieldName != nil {
			content = fields[*element.FieldName]
			continue
		}
		i := slices.IndexFunc(items, func(item any) bool { return matches(element, item) })
		if i < 0 {
			return nil
		}
		content = items[i]
	}
	return content
}

// fieldsInTheWay returns the fields of other managers that may have caused the given validation errors.
func fieldsInTheWay(obstacles []obstacle, want, live *unstructured.Unstructured) *fieldpath.Set {
	found := fieldpath.NewSet()
	for field := range fieldsOfManagers(live.GetManagedFields(), func(string) bool { return true }).All() {
		for _, o := range obstacles {
			if o.includes(field, want.Object, live.Object) {
				found.Insert(field.Copy())
				found.Insert(field[:len(o.parent)+1].Copy())
			}
		}
	}
	return found
}

// takeObstacles handles an apply that the API server rejected because of fields set by other managers. It transfers the
// ownership of those fields to the operator, so that the next apply removes them. It reports whether it found any such
// fields.
func (a *Applier) takeObstacles(
	ctx context.Context, rejection error, want *unstructured.Unstructured, live *metav1.PartialObjectMetadata,
) (bool, error) {
	obstacles := obstaclesIn(rejection)
	if len(obstacles) == 0 {
		return false, nil
	}
	whole := &unstructured.Unstructured{}
	whole.SetGroupVersionKind(want.GroupVersionKind())
	if err := a.Live.Get(ctx, client.ObjectKeyFromObject(want), whole); err != nil {
		return false, fmt.Errorf("cannot read the object to find the conflicting fields: %w", err)
	}
	fields := fieldsInTheWay(obstacles, want, whole)
	if fields.Empty() {
		return false, nil
	}
	entries, err := claim(live.ManagedFields, fields, want.GetAPIVersion())
	if entries == nil {
		return false, err
	}
	return true, a.setManagedFields(ctx, live, entries)
}
