package render

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// renderWorkload returns the Deployment of the Application, and the objects around it.
func (r *renderer) renderWorkload() []Child {
	if r.app.Spec.Workload == nil {
		return nil
	}
	p := r.processes[0]
	annotations := ptr.Deref(r.in.Workload.Deployment, appsv1.Deployment{}).Annotations
	children := r.processDeployment(p, labels.Merge(r.migrationRecord(), r.nextKeyAnnotations(annotations)))
	deployment := &children[0]
	deployment.Warnings = slices.Concat(deployment.Warnings, r.revisionWarnings(), r.migrationWarnings(), r.limitWarnings())
	if !Database(r.app).Managed { // else the database has these
		deployment.Warnings = append(deployment.Warnings, r.defaultsWarnings()...)
	}
	return children
}

// renderWorkers returns the Deployment of each worker, and the objects around it.
func (r *renderer) renderWorkers() (children []Child) {
	for _, p := range r.processes {
		if p.Kind != Deployment || p.IsWorkload() {
			continue
		}
		worker := r.processDeployment(p, nil)
		if p.path != "" && r.app.Spec.Route == nil {
			worker[0].Warnings = append(worker[0].Warnings, fmt.Sprintf("spec.%s.path has no effect without spec.route", p.field))
		}
		children = append(children, worker...)
	}
	return children
}

// processDeployment returns the Deployment of the workload or of a worker, and then the objects around it.
func (r *renderer) processDeployment(p Process, annotations map[string]string) []Child {
	size := r.currentSize(p)
	var object *appsv1ac.DeploymentApplyConfiguration
	if p.earlier != nil {
		template, own := r.earlierTemplate(p)
		object = r.baseDeployment(p.Name, p.label, size.recreate, template, own)
	} else {
		template, own := r.wantedTemplate(p)
		object = r.baseDeployment(p.Name, p.label, size.recreate, template, own)
	}
	object.WithAnnotations(annotations).WithAnnotations(r.choice.Run.Annotations())
	if size.replacing {
		object.WithAnnotations(map[string]string{annotationReplacing: "true"})
	}
	if size.replicas == 0 || !r.autoscaled(p) {
		object.Spec.WithReplicas(size.replicas)
	}
	if timeout := ptr.Deref(r.app.Spec.Rollout, v1alpha1.Rollout{}).Timeout; timeout != "" {
		object.Spec.WithProgressDeadlineSeconds(int32(timeoutSeconds(timeout))) //nolint:gosec // admission allows less than 2^31
	}
	deployment := r.runningChild(p, object)
	deployment.Stopped = size.replicas == 0
	deployment.Warnings = append(deployment.Warnings, r.scalingWarnings(p)...)
	return slices.Concat([]Child{deployment}, r.renderService(p), r.renderScaling(p, size.replicas))
}

// wantedTemplate returns the template that the spec gives a Deployment, and the annotations that go with it.
func (r *renderer) wantedTemplate(p Process) (*podTemplate, map[string]string) {
	return r.chooseTemplate(r.pods(p.Ref), func(d defaults) *podTemplate { return r.processPod(p, d) })
}

// size is the number of pods of a Deployment, and how they are replaced.
type size struct {
	replicas int32
	recreate bool
	// alone is true if a revision that ran alone keeps it from having the pods or the autoscaler of the spec.
	alone bool
	// replacing is true if that revision is on its way out.
	replacing bool
}

// sizeInSpec returns the size that the spec gives one of its Deployments when it is not suspended.
func (r *renderer) sizeInSpec(p Process) size {
	if p.IsWorkload() {
		chosen := p.workload.Strategy
		return size{
			replicas: workloadReplicas(&r.app.Spec, tiers[r.app.Spec.Tier].replicas),
			recreate: chosen == string(appsv1.RecreateDeploymentStrategyType) || chosen == "" && isPinned(&r.app.Spec),
		}
	}
	replicas := ptr.Deref(p.workload.Replicas, 1)
	if p.scaling != nil {
		replicas = min(max(replicas, p.scaling.MinReplicas, 1), p.scaling.MaxReplicas)
	}
	// A single worker may be a scheduler, which must not run twice.
	return size{replicas: replicas, recreate: replicas <= 1 && !r.mayScale(p)}
}

// currentSize returns the size that a Deployment gets now.
func (r *renderer) currentSize(p Process) size {
	var s size
	if p.workload != nil {
		s = r.sizeInSpec(p)
	} else {
		s.replicas = ptr.Deref(p.earlier.Deployment.Replicas, 1)
	}
	if p.earlier != nil {
		kept := ptr.Deref(p.earlier.Deployment.Strategy, appsv1ac.DeploymentStrategyApplyConfiguration{})
		s.recreate = ptr.Deref(kept.Type, "") == appsv1.RecreateDeploymentStrategyType
	}
	isSingle := s.recreate && s.replicas <= 1 && p.scaling == nil
	s.replacing = !isSingle && r.replacesSinglePod(p)
	s.alone = s.replacing || r.ranAlone(p)
	if s.alone {
		s.replicas = min(s.replicas, 1)
		s.recreate = s.recreate || s.replacing
	}
	if r.app.Spec.Suspended {
		s.replicas = 0
	}
	return s
}

func deploymentStrategy(recreate bool) *appsv1ac.DeploymentStrategyApplyConfiguration {
	if recreate {
		return appsv1ac.DeploymentStrategy().WithType(appsv1.RecreateDeploymentStrategyType)
	}
	rolling := appsv1ac.RollingUpdateDeployment().WithMaxUnavailable(intstr.FromInt32(0)).WithMaxSurge(intstr.FromString("25%"))
	return appsv1ac.DeploymentStrategy().WithType(appsv1.RollingUpdateDeploymentStrategyType).WithRollingUpdate(rolling)
}

// baseDeployment returns a Deployment without a number of pods.
func (r *renderer) baseDeployment(
	name, label string, recreate bool, template *podTemplate, annotations map[string]string,
) *appsv1ac.DeploymentApplyConfiguration {
	desired := appsv1ac.DeploymentSpec().
		WithStrategy(deploymentStrategy(recreate)).
		WithSelector(metav1ac.LabelSelector().WithMatchLabels(selector(label))).
		WithTemplate(template)
	return appsv1ac.Deployment(name, r.app.Namespace).WithLabels(r.labelsOf(label)).WithAnnotations(annotations).WithSpec(desired)
}
