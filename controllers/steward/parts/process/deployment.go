package process

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// annotationHeldHash is on a held Deployment: the hash of the values that its pods read, at the last reconcile.
const annotationHeldHash = v1alpha1.Domain + "/held-secrets-hash"

// renderMainDeployment returns the Deployment of the workload, with its Service, autoscaler and disruption budget. It
// carries the annotations and warnings that concern the whole Application.
func renderMainDeployment(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process,
) []child.Child {
	if app.Spec.Workload == nil {
		return nil
	}
	previous := ptr.Deref(snap.Workload.Deployment, appsv1.Deployment{}).Annotations
	annotations := labels.Merge(choice.MigrationAnnotations(app, snap), guard.NextKeyAnnotations(app, snap, previous))
	children := renderDeployment(app, snap, choice, running[0], annotations)
	deployment := &children[0]
	deployment.Warnings = slices.Concat(deployment.Warnings,
		revisionWarnings(app, snap), migrationWarnings(app), limitWarnings(app))
	if !spec.Database(app).Managed { // else the database has these
		deployment.Warnings = append(deployment.Warnings, defaults.Warnings(app)...)
	}
	return children
}

// renderDeployment returns the Deployment of the workload or of a worker, and then its Service, autoscaler and
// disruption budget.
func renderDeployment(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process, annotations map[string]string,
) []child.Child {
	size := currentSize(app, snap, choice, p)
	templateOf := WantedTemplate
	if p.Earlier != nil {
		templateOf = earlierTemplate
	}
	template, hashes := templateOf(app, snap, p)
	object := child.Deployment(app, p.Name, p.Label, size.Recreate, template, hashes)
	object.WithAnnotations(annotations).WithAnnotations(choice.Run.Annotations())
	if size.replacing {
		object.WithAnnotations(map[string]string{rollout.AnnotationReplacing: "true"})
	}
	if size.Replicas == 0 || !isAutoscaled(app, snap, choice, p) {
		object.Spec.WithReplicas(size.Replicas)
	}
	if timeout := ptr.Deref(app.Spec.Rollout, v1alpha1.Rollout{}).Timeout; timeout != "" {
		seconds := int32(spec.TimeoutSeconds(timeout)) //nolint:gosec // admission allows less than 2^31
		object.Spec.WithProgressDeadlineSeconds(seconds)
	}
	deployment := runningChild(app, snap, choice, p, object)
	deployment.Stopped = size.Replicas == 0
	deployment.Warnings = append(deployment.Warnings, scalingWarnings(app, snap, choice, p)...)
	return slices.Concat(
		[]child.Child{deployment},
		renderService(app, snap, p),
		renderScaling(app, snap, choice, p, size.Replicas),
	)
}

// WantedTemplate returns the template that the spec gives a Deployment, and the annotations that go with it.
func WantedTemplate(
	app *v1alpha1.Application, snap *live.Snapshot, p spec.Process,
) (*child.PodTemplate, map[string]string) {
	withDefaults := func(d defaults.Set) *child.PodTemplate { return podTemplate(app, snap, p, d) }
	return child.ChooseTemplate(app, snap.PodsOf(app, p.Ref), withDefaults)
}

// earlierTemplate returns the template of a held Deployment with the hash of today's values, and the annotations that
// go with it. The pods restart only if a value changes, and not because this hash covers other values than the spec's
// hash did.
func earlierTemplate(
	app *v1alpha1.Application, snap *live.Snapshot, p spec.Process,
) (*child.PodTemplate, map[string]string) {
	existing := snap.PodsOf(app, p.Ref)
	template := p.Earlier.Deployment.Template
	if !p.Earlier.IsLive {
		return child.WithHash(template, existing.EarlierHash), nil
	}
	annotations := map[string]string{annotationHeldHash: existing.EarlierHash}
	if hash := existing.Deployment.Annotations[defaults.AnnotationTemplateHash]; hash != "" {
		annotations[defaults.AnnotationTemplateHash] = hash
	}
	if before, found := existing.Deployment.Annotations[annotationHeldHash]; found && before != existing.EarlierHash {
		child.WithHash(template, existing.EarlierHash)
	}
	return template, annotations
}
