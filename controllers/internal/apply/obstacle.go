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

// An apply leaves the fields of other managers, and the API server may refuse the sum: a changed port number makes a second
// list item of one name, and rollingUpdate does not go with another strategy. Such a field goes only if it becomes ours first.

// obstacle is a cause of a refusal that a field of another manager can explain.
type obstacle struct {
	// parent is the path of the map or list that has the field.
	parent []string
	// name is that of the field which was refused. For a duplicate, it is a field of the list items.
	name string
	// duplicate is true if two list items have the same value, and alternative if only one of several structs may be set.
	duplicate, alternative bool
}

// anyItem is the step of a path for a list item. The index in a refusal is of no use: it counts in an object that was never stored.
const anyItem = "[]"

var listIndex = regexp.MustCompile(`\[\d+\]`)

// obstaclesIn returns the obstacles that an error names. It may be nil.
func obstaclesIn(err error) (obstacles []obstacle) {
	var refusal apierrors.APIStatus
	if !errors.As(err, &refusal) || refusal.Status().Details == nil {
		return nil
	}
	for _, cause := range refusal.Status().Details.Causes {
		steps := strings.Split(listIndex.ReplaceAllString(cause.Field, "."+anyItem), ".")
		last := len(steps) - 1
		switch {
		case last == 0: // the whole spec, as when it is immutable
		case cause.Type == metav1.CauseTypeFieldValueDuplicate && steps[last-1] == anyItem:
			obstacles = append(obstacles, obstacle{parent: steps[:last-1], name: steps[last], duplicate: true})
		case cause.Type == metav1.CauseTypeFieldValueInvalid && steps[last] == "valueFrom": // a variable has only one of the two
			obstacles = append(obstacles, obstacle{parent: steps[:last], name: "value"}, obstacle{parent: steps[:last], name: "valueFrom"})
		case cause.Type == metav1.CauseTypeForbidden:
			alternative := strings.Contains(cause.Message, "may not specify more than 1")
			obstacles = append(obstacles, obstacle{parent: steps[:last], name: steps[last], alternative: alternative})
		}
	}
	return obstacles
}

// includes reports whether a field of the live object is the obstacle, or lies inside of it. What is rendered never is.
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
	case o.alternative: // the refusal may name ours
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

// lookUp returns the value at a path, or nil.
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

// fieldsInTheWay returns the fields of other managers that make up the obstacles.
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

// takeObstacles makes the fields ours that an apply was refused for, and reports whether there were any.
func (a *Applier) takeObstacles(
	ctx context.Context, refusal error, want *unstructured.Unstructured, live *metav1.PartialObjectMetadata,
) (bool, error) {
	obstacles := obstaclesIn(refusal)
	if len(obstacles) == 0 {
		return false, nil
	}
	whole := &unstructured.Unstructured{}
	whole.SetGroupVersionKind(want.GroupVersionKind())
	if err := a.Live.Get(ctx, client.ObjectKeyFromObject(want), whole); err != nil {
		return false, fmt.Errorf("read what is in the way: %w", err)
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
