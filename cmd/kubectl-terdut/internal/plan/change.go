// Package plan works out and prints what applying a manifest would change, for `kubectl terdut plan`. [DryRun] has the
// API server compute the object that it would store, [Compare] compares that object with the current one, and [Text]
// formats the result. Nothing in this package may modify the cluster.
//
// The "children" of a custom resource are the Kubernetes objects that the operator creates for it. Their changes are
// predicted by the operator's own rendering code.
package plan

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Change describes the effect of applying a manifest to one custom resource.
type Change struct {
	// Resource is the kind, namespace and name of the resource.
	Resource string `json:"resource"`
	// Fields are the fields of the resource that change, with their old and new values.
	Fields []preview.Field `json:"fields,omitempty"`
	// Effects describe in sentences what happens to the resource and to the objects in Children.
	Effects []string `json:"effects,omitempty"`
	// Children are the changes to the Kubernetes objects that the operator creates for the resource.
	Children []preview.Change `json:"children,omitempty"`
	// Destroys is true if applying the manifest deletes data.
	Destroys bool `json:"destroys,omitempty"`
	// Unseen lists the inputs of the plan that could not be read, such as kinds that the user has no permission for.
	Unseen []string `json:"unseen,omitempty"`

	namespace string
	// own is the change to the custom resource itself, in the same form as the entries of Children.
	own preview.Change
}

// OperatorFlags is added to [Change.Unseen] if the operator's command-line flags, which hold the site settings, could
// not be read.
const OperatorFlags = "the flags of the operator"

// skipped is the action shown for an object that is not one of the operator's custom resources.
const skipped preview.Action = "skipped"

func newChange(o *unstructured.Unstructured, action preview.Action, effects ...string) Change {
	return Change{
		Resource: resource.Key(o.GetKind(), o.GetNamespace(), o.GetName()), Effects: effects, namespace: o.GetNamespace(),
		own: preview.Change{Kind: o.GetKind(), Name: o.GetName(), Action: action},
	}
}

// Skip returns a Change that marks an object as not examined. It is used for objects that are not one of the operator's
// custom resources.
func Skip(o *unstructured.Unstructured) Change {
	c := newChange(o, skipped, "is not looked at: see kubectl diff")
	c.own.Notes = []string{"see kubectl diff"}
	return c
}

// Compare returns the change from the stored version of a custom resource to the desired version. stored is nil for a
// new resource. The result does not include the resource's children; add them with [Change.SetChildren].
func Compare(stored, desired *unstructured.Unstructured) Change {
	if stored == nil {
		return newChange(desired, preview.Created, "is created")
	}
	fields := difference(stored, desired)
	c := newChange(desired, preview.Changed)
	c.Fields = fields
	c.own.Warn(notes(desired, fields)...)
	c.Effects = slices.Clone(c.own.Notes)
	return c
}

// Warnings returns the warnings about the custom resource itself, excluding those about its children.
func (c *Change) Warnings() []warning.Warning { return c.own.Warnings }

// IsEmpty reports whether applying the manifest changes no fields and has no effects.
func (c *Change) IsEmpty() bool { return len(c.Fields)+len(c.Effects) == 0 }

// SetChildren adds the changes to the objects that the operator creates for the resource. It omits unchanged objects
// that have no notes. Objects that change only after the migration are listed last.
func (c *Change) SetChildren(all []preview.Change) {
	for _, afterMigration := range []bool{false, true} {
		for _, child := range all {
			if child.AfterMigration == afterMigration && (child.Action != preview.Unchanged || len(child.Notes) > 0) {
				c.Children = append(c.Children, child)
				c.Effects = append(c.Effects, Describe(c.namespace, &child))
				c.Destroys = c.Destroys || child.Destroys
			}
		}
	}
}

// Describe returns a sentence that explains what happens to a child, an object that the operator creates for a custom
// resource.
func Describe(namespace string, child *preview.Change) string {
	verbs := map[preview.Action]string{
		preview.Run: "runs", preview.Kept: "is kept with its data", preview.TakenBack: "is taken back with its data",
	}
	if runsMigration(child) {
		verbs[preview.Run] = "runs the migration"
	}
	sentence := resource.Key(child.Kind, namespace, child.Name) + " " + cmp.Or(verbs[child.Action], "is "+string(child.Action))
	if child.AfterMigration {
		sentence += " after the migration"
	}
	return strings.TrimSuffix(sentence+": "+details(child), ": ")
}

// runsMigration reports whether a change runs an Application's migration Job, as opposed to a Job that restores a volume.
func runsMigration(child *preview.Change) bool {
	return child.Action == preview.Run && strings.HasSuffix(child.Name, steward.MigrationName(""))
}

// details returns the notes about a child object as one string. For a changed object without notes, it returns a
// summary of the changed fields instead.
func details(child *preview.Change) string {
	if child.Action == preview.Changed && len(child.Notes) == 0 {
		return summarize(child.Fields)
	}
	return strings.Join(child.Notes, "; ")
}

// summarize shortens field paths to their first two elements, such as spec.ports, and joins them without duplicates.
func summarize(paths []string) string {
	starts := sets.New[string]()
	for _, path := range paths {
		steps := strings.FieldsFunc(path, func(r rune) bool { return r == '.' || r == '[' })
		starts.Insert(strings.Join(steps[:min(len(steps), 2)], "."))
	}
	return strings.Join(sets.List(starts), ", ")
}

// sensitive matches the paths of fields that may contain passwords: values of environment variables, and file contents.
// The plan masks their values.
var sensitive = regexp.MustCompile(`\.(env|extraEnv)\[.*\]\.value$|\.files\.`)

// difference returns the labels, annotations and spec fields that differ between the stored and the desired object. It
// omits removed labels and annotations, because the tool that applies the manifest may add them again. The exception is
// an annotation in the resource's own API group, whose removal is reported.
func difference(stored, desired *unstructured.Unstructured) (fields []preview.Field) {
	for _, part := range []string{"annotations", "labels"} {
		fields = append(fields,
			preview.Diff("metadata."+part, resource.At(stored, "metadata", part), resource.At(desired, "metadata", part))...)
	}
	fields = slices.DeleteFunc(fields, func(f preview.Field) bool {
		isOurs := strings.HasPrefix(f.Field, annotationPath+stored.GroupVersionKind().Group+"/")
		return f.Below(annotationPath+corev1.LastAppliedConfigAnnotation) || (f.After == nil && !isOurs)
	})
	for _, f := range preview.Diff("spec", stored.Object["spec"], desired.Object["spec"]) {
		if sensitive.MatchString(f.Field) {
			f.Before, f.After = masked(f.Before), masked(f.After)
		}
		fields = append(fields, f)
	}
	return fields
}

const annotationPath = "metadata.annotations."

func masked(value any) any {
	if value == nil {
		return nil
	}
	return "***"
}

// notes returns warnings about effects of a change that are not visible in any child object. These are effects on a
// terdut-server, on a sandbox, or on the operator's own behavior.
func notes(desired *unstructured.Unstructured, fields []preview.Field) (out []warning.Warning) {
	if kind := resource.KindOf(desired.GetKind()); kind != nil && len(fields) > 0 && resource.IsPaused(desired) {
		out = append(out, warning.Hint("%s", kind.PausedNote(desired)))
	}
	for _, f := range fields {
		out = append(out, note(desired, f))
	}
	return out
}

func note(o *unstructured.Unstructured, f preview.Field) warning.Warning {
	switch secret := any(v1alpha1.WebhookSecretName(o.GetName())); {
	case f.Field == annotationPath+v1alpha1.AnnotationRotate && f.After != nil && resource.NewKey(o) != "":
		return warning.Hint("the operator creates %s", resource.NewKey(o))
	case f.Field == "spec.webhookSecretName" && cmp.Or(f.Before, secret) != cmp.Or(f.After, secret):
		return warning.Hint("the webhook URL and key move to a different Secret. Update everything that reads the " +
			"old Secret")
	case o.GetKind() == "TerdutDeadmanSwitch" && f.Below("spec.name", "spec.matcher", "spec.timeout", "spec.severity"):
		return warning.Hint("the dead man's switch is recreated, which resets its timer")
	case o.GetKind() == "App":
		return sandboxNote(f)
	}
	return warning.Warning{}
}

func sandboxNote(f preview.Field) warning.Warning {
	switch expiry, err := sandbox.ParseDate(fmt.Sprint(f.After)); {
	case f.Field == "spec.suspended" && (f.Before == true || f.After == true):
		return warning.Hint("stops or starts everything in the sandbox")
	case f.Field == "spec.expiry" && err == nil && expiry.Before(time.Now()):
		return warning.Hint("the expiry date is in the past, so everything in the sandbox will be stopped")
	case f.Field == "spec.deletionPolicy" && f.After == "Delete":
		return warning.Data("the sandbox and its data will be destroyed when the App is deleted")
	}
	return warning.Warning{}
}
