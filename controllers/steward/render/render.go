// Package render turns an Application into its children. It is pure: it has no client and no
// clock, and never sees the value of a Secret.
package render

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Child is an object that an Application should have.
type Child struct {
	kinds.Ref
	Object runtime.ApplyConfiguration
	// Fallback is applied instead where the installed definition of its kind lacks a field of Object. It is nil for most.
	Fallback runtime.ApplyConfiguration
	// Condition is the part of the Application that it belongs to. It is "" for a requested Backup, which status.backup reports.
	Condition string
	Lifecycle Lifecycle
	// Needs are the children that it names or selects. It is applied only if they exist and are ours.
	Needs []kinds.Ref
	// After are the children that must also be up to date, such as the files of new pods.
	After []kinds.Ref
	// SkipApply is why it must not be applied now, or nil. What exists stays as it is.
	SkipApply *status.Error
	// NotReady is why it is rendered from an earlier revision, if the cause is its own. It is applied all the same.
	NotReady *status.Error
	// Obsolete is true if what exists cannot be changed into it, and is deleted first.
	Obsolete bool
	// Stopped is true if it should have no pods. That holds also while it is blocked.
	Stopped bool
	// RandomLength is the length of the value that replaces [Random] in a Secret.
	RandomLength int
	// Warnings say where it differs from what the author of the spec may expect.
	Warnings []string
}

// Lifecycle says how a child is written and deleted.
type Lifecycle int

const (
	// Owned children are kept as rendered, and pruned.
	Owned Lifecycle = iota
	// Retained children hold data. Repairs on them stay, and only package retention deletes them.
	Retained
	// Once children are created and never changed.
	Once
)

// customResource returns a child of a kind that another operator defines.
func customResource(app *v1alpha1.Application, ref kinds.Ref, metadata metav1.ObjectMeta, desired any, needs ...kinds.Ref) Child {
	metadata.Namespace, metadata.Name = app.Namespace, ref.Name
	return Child{Ref: ref, Object: apply.Custom(ref.Kind.GroupVersionKind, metadata, desired), Needs: needs}
}

// oneShotResource is custom for a child that is replaced when its subject changes. annotations may be nil.
func oneShotResource[Status any](app *v1alpha1.Application, subject string, annotations map[string]string, existing *kinds.Object[struct{}, Status], ref kinds.Ref, desired any, needs ...kinds.Ref) Child {
	annotations = labels.Merge(annotations, labels.Set{spec.AnnotationMadeFor: subject})
	c := customResource(app, ref, metav1.ObjectMeta{Labels: appLabels(app), Annotations: annotations}, desired, needs...)
	c.Obsolete = existing != nil && subject != "" && existing.Annotations[spec.AnnotationMadeFor] != subject
	return c
}

// podLabelsOf returns the labels of the pods of a Deployment. They leave out team, owner and tier,
// whose change must restart nothing.
func podLabelsOf(app *v1alpha1.Application, deployment string) map[string]string {
	return map[string]string{
		spec.LabelName: app.Name, spec.LabelInstance: app.Name, "app.kubernetes.io/managed-by": apply.FieldManager,
		v1alpha1.LabelApplication: deployment,
	}
}

// labelsOf returns the labels of a Deployment and of the objects around it.
func labelsOf(app *v1alpha1.Application, deployment string) map[string]string {
	labels := podLabelsOf(app, deployment)
	labels[v1alpha1.LabelTeam] = apply.LabelValue(app.Spec.Team)
	labels[v1alpha1.LabelOwner] = apply.LabelValue(app.Spec.Owner)
	labels[v1alpha1.LabelTier] = string(app.Spec.Tier)
	return labels
}

func appLabels(app *v1alpha1.Application) map[string]string { return labelsOf(app, app.Name) }

// dataLabels returns the labels of what outlives the Application. They leave out the instance, by which Argo CD prunes.
func dataLabels(app *v1alpha1.Application) map[string]string {
	labels := appLabels(app)
	delete(labels, spec.LabelInstance)
	return labels
}
