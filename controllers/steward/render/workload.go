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
)

// workload returns the Deployment of the Application, and the objects around it.
func (r *renderer) workload() []Child {
	spec := r.app.Spec.Workload
	if spec == nil {
		return nil
	}
	p, replicas := workloadOf(r.app), r.effective.Replicas
	recreate := spec.Strategy == string(appsv1.RecreateDeploymentStrategyType) || spec.Strategy == "" && r.app.Spec.Volume != nil
	live := ptr.Deref(r.in.Workload.Live, appsv1.Deployment{}).Annotations
	deployment := r.processDeployment(p, replicas, recreate, labels.Merge(r.migrationRecord(), r.keysRecord(live)))
	deployment.Warnings = append(deployment.Warnings, r.scalingWarnings()...)
	if !Database(r.app).Managed { // else the database has these
		deployment.Warnings = append(deployment.Warnings, r.defaultsWarnings()...)
	}
	if spec.HealthCheck != nil && httpProbe(spec) == nil {
		deployment.Warnings = append(deployment.Warnings, "spec.workload.healthCheck has no effect without a port: set its port, or add spec.workload.ports")
	}
	return slices.Concat([]Child{deployment}, r.service(p), r.scaling(p, replicas))
}

// workers returns the Deployment of each worker, and the objects around it.
func (r *renderer) workers() (children []Child) {
	for _, worker := range r.app.Spec.GetWorkers() {
		p, replicas := workerOf(r.app, &worker), ptr.Deref(worker.Replicas, 1)
		recreate := replicas <= 1 && r.in.PodsOf(p).Autoscaler == "" // it may be a scheduler, which must not run twice
		if r.app.Spec.Suspended {
			replicas = 0
		}
		deployment := r.processDeployment(p, replicas, recreate, nil)
		if worker.Path != "" && r.app.Spec.Route == nil {
			deployment.Warnings = append(deployment.Warnings, fmt.Sprintf("spec.%s.path has no effect without spec.route", p.field))
		}
		children = slices.Concat(children, []Child{deployment}, r.service(p), r.scaling(p, replicas))
	}
	return children
}

// processDeployment returns the Deployment of the workload or of a worker.
func (r *renderer) processDeployment(p Process, replicas int32, recreate bool, annotations map[string]string) Child {
	object := r.deployment(p.Name, p.label, recreate, r.in.PodsOf(p), func(d defaults) *podTemplate { return r.processPod(p, d) })
	deployment := r.processChild(p, object)
	if !r.migrated() {
		deployment = r.holdDeployment(p, object)
	}
	object.WithAnnotations(annotations)
	if replicas == 0 || !r.autoscaled(p) {
		object.Spec.WithReplicas(replicas)
	}
	deployment.Stopped, deployment.Warnings = replicas == 0, r.warnings(p)
	return deployment
}

// deployment returns a Deployment without a number of pods.
func (r *renderer) deployment(name, label string, recreate bool, p Pods, pod func(defaults) *podTemplate) *appsv1ac.DeploymentApplyConfiguration {
	strategy := appsv1ac.DeploymentStrategy().WithType(appsv1.RecreateDeploymentStrategyType)
	if !recreate {
		strategy.WithType(appsv1.RollingUpdateDeploymentStrategyType).
			WithRollingUpdate(appsv1ac.RollingUpdateDeployment().WithMaxUnavailable(intstr.FromInt32(0)).WithMaxSurge(intstr.FromString("25%")))
	}
	template, annotations := r.chooseTemplate(p, pod)
	return appsv1ac.Deployment(name, r.app.Namespace).WithLabels(r.labelsOf(label)).WithAnnotations(annotations).WithSpec(appsv1ac.DeploymentSpec().
		WithStrategy(strategy).WithSelector(metav1ac.LabelSelector().WithMatchLabels(selector(label))).WithTemplate(template))
}
