package process

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/labels"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// renderWorkload returns the Deployment of the Application, and the objects around it.
func renderWorkload(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process) []child.Child {
	if app.Spec.Workload == nil {
		return nil
	}
	p := running[0]
	annotations := ptr.Deref(snap.Workload.Deployment, appsv1.Deployment{}).Annotations
	children := processDeployment(app, snap, choice, p, labels.Merge(choice.MigrationAnnotations(app, snap), guard.NextKeyAnnotations(app, snap, annotations)))
	deployment := &children[0]
	deployment.Warnings = slices.Concat(deployment.Warnings, revisionWarnings(app, snap), migrationWarnings(app), limitWarnings(app))
	if !spec.Database(app).Managed { // else the database has these
		deployment.Warnings = append(deployment.Warnings, defaults.Warnings(app)...)
	}
	return children
}

// RenderWorkers returns the Deployment of each worker, and the objects around it.
func RenderWorkers(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process) (children []child.Child) {
	for _, p := range running {
		if p.Kind != kinds.Deployment || p.IsWorkload() {
			continue
		}
		worker := processDeployment(app, snap, choice, p, nil)
		if p.Path != "" && app.Spec.Route == nil {
			worker[0].Warnings = append(worker[0].Warnings, fmt.Sprintf("spec.%s.path has no effect without spec.route", p.Field))
		}
		children = append(children, worker...)
	}
	return children
}

// processDeployment returns the Deployment of the workload or of a worker, and then the objects around it.
func processDeployment(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process, annotations map[string]string) []child.Child {
	size := currentSize(app, snap, choice, p)
	var object *appsv1ac.DeploymentApplyConfiguration
	if p.Earlier != nil {
		template, own := earlierTemplate(app, snap, p)
		object = child.Deployment(app, p.Name, p.Label, size.Recreate, template, own)
	} else {
		template, own := WantedTemplate(app, snap, p)
		object = child.Deployment(app, p.Name, p.Label, size.Recreate, template, own)
	}
	object.WithAnnotations(annotations).WithAnnotations(choice.Run.Annotations())
	if size.replacing {
		object.WithAnnotations(map[string]string{rollout.AnnotationReplacing: "true"})
	}
	if size.Replicas == 0 || !autoscaled(app, snap, choice, p) {
		object.Spec.WithReplicas(size.Replicas)
	}
	if timeout := ptr.Deref(app.Spec.Rollout, v1alpha1.Rollout{}).Timeout; timeout != "" {
		object.Spec.WithProgressDeadlineSeconds(int32(spec.TimeoutSeconds(timeout))) //nolint:gosec // admission allows less than 2^31
	}
	deployment := runningChild(app, snap, choice, p, object)
	deployment.Stopped = size.Replicas == 0
	deployment.Warnings = append(deployment.Warnings, scalingWarnings(app, snap, choice, p)...)
	return slices.Concat([]child.Child{deployment}, renderService(app, snap, p), renderScaling(app, snap, choice, p, size.Replicas))
}

// WantedTemplate returns the template that the spec gives a Deployment, and the annotations that go with it.
func WantedTemplate(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) (*child.PodTemplate, map[string]string) {
	return child.ChooseTemplate(app, snap.PodsOf(app, p.Ref), func(d defaults.Set) *child.PodTemplate { return ProcessPod(app, snap, p, d) })
}

// size is the number of pods of a Deployment, and how they are replaced.
type size struct {
	Replicas int32
	Recreate bool
	// alone is true if a revision that ran alone keeps it from having the pods or the autoscaler of the spec.
	alone bool
	// replacing is true if that revision is on its way out.
	replacing bool
}

// SizeInSpec returns the size that the spec gives one of its Deployments when it is not suspended.
func SizeInSpec(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) size {
	if p.IsWorkload() {
		chosen := p.Workload.Strategy
		return size{
			Replicas: spec.WorkloadReplicas(&app.Spec, spec.Tiers[app.Spec.Tier].Replicas),
			Recreate: chosen == string(appsv1.RecreateDeploymentStrategyType) || chosen == "" && spec.IsPinned(&app.Spec),
		}
	}
	replicas := ptr.Deref(p.Workload.Replicas, 1)
	if p.Scaling != nil {
		replicas = min(max(replicas, p.Scaling.MinReplicas, 1), p.Scaling.MaxReplicas)
	}
	// A single worker may be a scheduler, which must not run twice.
	return size{Replicas: replicas, Recreate: replicas <= 1 && !MayScale(app, snap, p)}
}

// currentSize returns the size that a Deployment gets now.
func currentSize(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process) size {
	var s size
	if p.Workload != nil {
		s = SizeInSpec(app, snap, p)
	} else {
		s.Replicas = ptr.Deref(p.Earlier.Deployment.Replicas, 1)
	}
	if p.Earlier != nil {
		kept := ptr.Deref(p.Earlier.Deployment.Strategy, appsv1ac.DeploymentStrategyApplyConfiguration{})
		s.Recreate = ptr.Deref(kept.Type, "") == appsv1.RecreateDeploymentStrategyType
	}
	isSingle := s.Recreate && s.Replicas <= 1 && p.Scaling == nil
	s.replacing = !isSingle && choice.ReplacesSinglePod(app, snap, p)
	s.alone = s.replacing || choice.RanAlone(app, snap, p)
	if s.alone {
		s.Replicas = min(s.Replicas, 1)
		s.Recreate = s.Recreate || s.replacing
	}
	if app.Spec.Suspended {
		s.Replicas = 0
	}
	return s
}

// annotationHeldHash is on a held Deployment: the hash of the values that its pods read, at the last reconcile.
const annotationHeldHash = v1alpha1.Domain + "/held-secrets-hash"

// earlierTemplate returns the template of a held Deployment with the hash of today's values, and the annotations that go with it.
// The pods restart only if a value changes, and not because the hash covers other values than that of the spec did.
func earlierTemplate(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) (*child.PodTemplate, map[string]string) {
	existing, template := snap.PodsOf(app, p.Ref), p.Earlier.Deployment.Template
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
