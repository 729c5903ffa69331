package preview

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Action describes what the operator will do to a child, which is an object that it manages for a custom resource.
type Action string

// These are the actions that a preview can report for a child.
const (
	Unchanged Action = "unchanged"
	Created   Action = "created"
	Changed   Action = "changed"
	Restarted Action = "restarted"
	Stopped   Action = "stopped"
	Started   Action = "started"
	// Replaced means that the child is deleted and then created again.
	Replaced Action = "replaced"
	// Run means that a migration Job is started.
	Run     Action = "run"
	Deleted Action = "deleted"
	// Kept means that a data object was removed from the spec, but is retained instead of deleted. TakenBack means that
	// a retained object was added to the spec again and is put back into use.
	Kept      Action = "kept"
	TakenBack Action = "taken back"
	// Waiting and Stalled mean that the child is not applied. A waiting child is blocked by a problem that may resolve
	// itself, and a stalled child by a problem that a user has to fix.
	Waiting Action = "waiting"
	Stalled Action = "stalled"
)

// Change describes how applying a manifest would affect one object that the operator manages.
type Change struct {
	Kind   string `json:"kind"`
	Name   string `json:"name"`
	Action Action `json:"action"`
	// Fields lists the paths of the fields that change.
	Fields []string `json:"fields,omitempty"`
	// AfterMigration is true if the change is only made after the migration Job has succeeded.
	AfterMigration bool `json:"afterMigration,omitempty"`
	// Destroys is true if the change deletes stored data.
	Destroys bool `json:"destroys,omitempty"`
	// Notes contains text for the user: the reasons for the change, its consequences, and the warnings that it causes.
	Notes []string `json:"notes,omitempty"`
	// Warnings lists the warnings that the change introduces. It also includes existing warnings about a pending risk,
	// if the change makes that risk take effect.
	Warnings []warning.Warning `json:"-"`
	// Standing lists the warnings that already apply, and that still apply after the change.
	Standing []warning.Warning `json:"-"`
	// Assumes lists the assumptions about the operator's site settings that this prediction depends on. If one of them
	// is wrong, the actual change will be different.
	Assumes []string `json:"assumes,omitempty"`
	// ValidationError is the error message for a value in the spec that the operator rejects as invalid. It is empty if there
	// is no such value.
	ValidationError string `json:"-"`
	// Object is the child as the operator would render it after the change. It is nil if the child is not rendered, for
	// example because it is deleted.
	Object *unstructured.Unstructured `json:"-"`
}

// Object converts an apply configuration to an unstructured object.
func Object(config any) *unstructured.Unstructured {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(config)
	// An apply configuration contains only types that can be converted.
	utilruntime.Must(err)
	return &unstructured.Unstructured{Object: content}
}

// WithLiveTemplate replaces the pod template of a rendered Deployment with the template that the operator last applied
// to the live Deployment. It returns the result as an unstructured object.
func WithLiveTemplate(rendered *appsv1ac.DeploymentApplyConfiguration, live *appsv1.Deployment) *unstructured.Unstructured {
	if applied := apply.AppliedSpec(live); applied != nil {
		rendered.Spec.Template = applied.Template
	}
	return Object(rendered)
}

// Compare returns the Change between two rendered versions of a child object. Either before or after may be nil, which
// means that the child is created or deleted. restartsOn lists the paths of the fields that restart the child's pods
// when they change.
func Compare(before, after *unstructured.Unstructured, restartsOn ...string) Change {
	if after == nil {
		return Change{Kind: before.GetKind(), Name: before.GetName(), Action: Deleted}
	}
	c := Change{Kind: after.GetKind(), Name: after.GetName(), Action: Created, Object: after}
	if before == nil {
		return c
	}
	fields := Diff("", before.Object, after.Object)
	for _, f := range fields {
		c.Fields = append(c.Fields, f.Field)
		if f.Below("spec.replicas", "spec.instances") && f.Before != nil && f.After != nil {
			c.Notes = append(c.Notes, fmt.Sprintf("%s %v -> %v", strings.TrimPrefix(f.Field, "spec."), f.Before, f.After))
		}
	}
	switch {
	case len(fields) == 0:
		c.Action = Unchanged
	case c.Touches(restartsOn...):
		c.Action = Restarted
	default:
		c.Action = Changed
	}
	return c
}

// Touches reports whether the change modifies a field at or below one of the given paths.
func (c *Change) Touches(paths ...string) bool {
	return slices.ContainsFunc(c.Fields, func(path string) bool { return Field{Field: path}.Below(paths...) })
}

// SetStopped adjusts the action of a child that is stopped, which means that it has no pods. The parameters tell
// whether the child is stopped before and after the change. For example, a child that remains stopped is reported as
// changed instead of restarted. The action of a newly created child is not adjusted.
func (c *Change) SetStopped(before, after bool) {
	if c.Action == Created {
		return
	}
	switch {
	case after && !before:
		c.Action = Stopped
	case before && !after:
		c.Action = Started
	case after && c.Action == Restarted:
		c.Action = Changed
	}
}

// Block marks the child as waiting or stalled if err is a *status.Error, and replaces the notes with that error's
// reason and message. Any other error is returned unchanged.
func (c *Change) Block(err error) error {
	problem, ok := errors.AsType[*status.Error](err)
	if !ok {
		return err
	}
	c.Action, c.Fields, c.AfterMigration, c.Notes = Waiting, nil, false, []string{problem.Reason + ": " + problem.Message}
	if problem.Stalled {
		c.Action = Stalled
	}
	if problem.Reason == "Invalid" {
		c.ValidationError = problem.Message
	}
	return nil
}

// Warn adds warnings that the change causes, and appends their text to the notes. Call it after [Change.Block], which
// would overwrite those notes.
func (c *Change) Warn(warnings ...warning.Warning) {
	for _, w := range warning.Sort(warnings) {
		if !slices.Contains(c.Warnings, w) {
			c.Warnings = append(c.Warnings, w)
			c.Notes = append(c.Notes, w.Text)
		}
	}
}

// MarkGuess records which changes depend on an assumption about the site settings. The guess parameter describes the
// assumption, and otherwise contains the changes that would happen if it were wrong. Each change whose outcome differs
// between the two lists gets the assumption added to its Assumes field. Unchanged children without notes are skipped.
func MarkGuess(changes, otherwise []Change, guess string) {
	for i := range changes {
		c := &changes[i]
		isSame := func(other Change) bool {
			return other.Kind == c.Kind && other.Name == c.Name && other.Action == c.Action &&
				other.AfterMigration == c.AfterMigration && other.Destroys == c.Destroys && slices.Equal(other.Notes, c.Notes)
		}
		if (c.Action != Unchanged || len(c.Notes) > 0) && !slices.ContainsFunc(otherwise, isSame) {
			c.Assumes = append(c.Assumes, guess)
		}
	}
}
