package process

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// annotationHeldSecretsOnly is [rollout.AnnotationHeldHash] without the values of ConfigMaps. It is left out if both are equal.
const annotationHeldSecretsOnly = v1alpha1.Domain + "/held-secrets-only-hash"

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
	if earlier := running[0].Earlier; earlier != nil && earlier.IsLive {
		annotations[rollout.AnnotationKeptEdits] = rollout.KeptEdits(running)
	}
	children := renderDeployment(app, snap, choice, running[0], annotations)
	deployment := &children[0]
	deployment.Warnings = slices.Concat(deployment.Warnings,
		revisionWarnings(app, snap), migrationWarnings(app), limitWarnings(app), ownConfigMapWarnings(app), renamedPathWarnings(app, snap))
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
	existing := snap.PodsOf(app, p.Ref)
	template, hashes := runningTemplate(app, snap, choice, p)
	object := child.Deployment(app, p.Name, p.Label, size.Recreate, template, hashes)
	object.WithAnnotations(annotations).WithAnnotations(choice.Run.Annotations())
	if size.replacing {
		object.WithAnnotations(map[string]string{rollout.AnnotationReplacing: "true"})
	}
	if setsReplicas(app, snap, choice, p, size) {
		object.Spec.WithReplicas(appliedReplicas(existing, p, size))
	}
	if timeout := ptr.Deref(app.Spec.Rollout, v1alpha1.Rollout{}).Timeout; timeout != "" {
		seconds := int32(spec.TimeoutSeconds(timeout)) //nolint:gosec // admission allows less than 2^31
		object.Spec.WithProgressDeadlineSeconds(seconds)
	}
	setMinReady(existing.Deployment, choice, object.Spec)
	deployment := runningChild(app, snap, choice, p, object)
	deployment.Cause = cmp.Or(releaseCause(app, snap, choice, p, template), restartCause(app, snap, p, template))
	deployment.Stop = child.StopIf(size.Replicas == 0, child.StopRequested)
	if deployment.Stop == "" {
		deployment.SkipApply = cmp.Or(deployment.SkipApply, waitForLastPod(existing, p))
	}
	deployment.Warnings = slices.Concat(deployment.Warnings, scalingWarnings(app, snap, choice, p), measuringWarnings(app, snap, p))
	return slices.Concat(
		[]child.Child{deployment},
		renderService(app, snap, p),
		renderScaling(app, snap, choice, p, size.Replicas),
	)
}

// getsAnotherRevision reports whether a Deployment records a revision, and that is not the chosen one.
func getsAnotherRevision(existing *appsv1.Deployment, choice *rollout.Choice) bool {
	has := revision.KeyOf(existing.Annotations).Number
	return has != 0 && has != choice.Run.Number
}

// waitForLastPod returns a problem while a stopped or deleted Deployment has a pod that is ending, or nil. Kubernetes would
// start the next pod beside it.
func waitForLastPod(existing live.Pods, p spec.Process) *status.Error {
	if existing.Draining == "" || existing.Deployment != nil && !existing.IsScaledToZero() {
		return nil
	}
	problem := spec.Progressing("pod %s to end, before %s starts another", existing.Draining, p.Ref)
	problem.After = status.PollInterval
	return problem
}

// WantedTemplate returns the template that the spec gives a Deployment, and the annotations that go with it.
func WantedTemplate(
	app *v1alpha1.Application, snap *live.Snapshot, p spec.Process,
) (*child.PodTemplate, map[string]string) {
	withDefaults := func(d defaults.Set) *child.PodTemplate { return podTemplate(app, snap, p, d) }
	return child.ChooseTemplate(app, snap.PodsOf(app, p.Ref), withDefaults)
}

// runningTemplate returns the template of a Deployment in the chosen revision, and the annotations that go with it.
// The pods of a held Deployment restart only if a value changes, and not because its hash covers other values than the
// spec's hash did.
func runningTemplate(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process,
) (*child.PodTemplate, map[string]string) {
	if p.Earlier == nil {
		return WantedTemplate(app, snap, p)
	}
	existing := snap.PodsOf(app, p.Ref)
	template := p.Earlier.Deployment.Template
	if !p.Earlier.IsLive {
		return child.WithHash(template, existing.EarlierHash), nil
	}
	annotations := map[string]string{rollout.AnnotationHeldHash: existing.EarlierHash}
	if hash := existing.Deployment.Annotations[defaults.AnnotationTemplateHash]; hash != "" {
		annotations[defaults.AnnotationTemplateHash] = hash
	}
	if existing.EarlierSecretsHash != existing.EarlierHash {
		annotations[annotationHeldSecretsOnly] = existing.EarlierSecretsHash
	}
	if heldValuesChanged(choice, existing) {
		child.WithHash(template, existing.EarlierHash)
	}
	return template, annotations
}

// heldValuesChanged reports whether a held Deployment restarts for a new value. A ConfigMap does not count while a
// successor waits, because its new values may be meant for the successor alone.
func heldValuesChanged(choice *rollout.Choice, existing live.Pods) bool {
	annotations := existing.Deployment.Annotations
	before, wasHeld := annotations[rollout.AnnotationHeldHash]
	if !wasHeld || before == existing.EarlierHash {
		return false
	}
	if secretsOnly, found := annotations[annotationHeldSecretsOnly]; found {
		before = secretsOnly
	}
	return !choice.AwaitsSuccessor() || before != existing.EarlierSecretsHash
}
