package render

import (
	"cmp"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// workload returns the Deployment of the Application, after the objects that its pods need.
func (r *renderer) workload() []Child {
	app, spec := r.app, r.app.Spec.Workload
	if spec == nil {
		return nil
	}
	account := corev1ac.ServiceAccount(app.Name, app.Namespace).WithLabels(r.labels()).WithAutomountServiceAccountToken(false)
	if len(spec.ImagePullSecrets) == 0 {
		account.WithImagePullSecrets(references(r.in.PullSecrets)...)
	}
	children := []Child{
		{Ref: r.ref(ServiceAccount), Object: account},
		r.configMap(app.Name, map[string]string{"APP_NAME": app.Name, "APP_TEAM": app.Spec.Team, "APP_TIER": string(app.Spec.Tier)}),
	}
	// People fill this Secret. It is created only for a new spec, so that they can delete it and create their own.
	if app.Status.ObservedGeneration != app.Generation {
		children = append(children, Child{Ref: r.ref(Secret), Lifecycle: Once, Object: corev1ac.Secret(app.Name, app.Namespace).WithLabels(r.dataLabels())})
	}
	deployment := r.workloadDeployment()
	if len(spec.Files) > 0 {
		data := map[string]string{}
		for path, content := range spec.Files {
			data[fileKey(path)] = content
		}
		files := r.configMap(Files(app).Name, data)
		files.Blocked = deployment.Blocked // the old template keeps its files
		children, deployment.After = append(children, files), append(deployment.After, files.Ref)
	}
	return append(children, deployment)
}

func (r *renderer) workloadDeployment() Child {
	workload := r.app.Spec.Workload
	strategy := appsv1ac.DeploymentStrategy().WithType(cmp.Or(appsv1.DeploymentStrategyType(workload.Strategy), appsv1.RollingUpdateDeploymentStrategyType))
	if *strategy.Type == appsv1.RollingUpdateDeploymentStrategyType {
		strategy.WithRollingUpdate(appsv1ac.RollingUpdateDeployment().WithMaxUnavailable(intstr.FromInt32(0)).WithMaxSurge(intstr.FromString("25%")))
	}
	spec := appsv1ac.DeploymentSpec().WithStrategy(strategy)
	if !r.autoscaled() {
		spec.WithReplicas(r.effective.Replicas)
	}
	deployment := r.deployment(r.app.Name, spec, r.in.Workload, r.workloadPod)
	deployment.Blocked = r.checkUses(WorkloadUses(r.app))
	deployment.After = []Ref{r.ref(ServiceAccount), r.ref(ConfigMap)}
	for _, s := range injected(r.app) {
		if s.Managed {
			deployment.Needs = append(deployment.Needs, s.Ref)
		}
		if s.Managed && s.Kind == Deployment { // the credentials name its Service
			deployment.Needs = append(deployment.Needs, Ref{Service, s.Name})
		}
	}
	deployment.Warnings = append(r.unresolved(), r.scalingWarnings()...)
	if workload.HealthCheck != nil && httpProbe(workload) == nil {
		deployment.Warnings = append(deployment.Warnings, "spec.workload.healthCheck has no effect without a port: set its port, or add spec.workload.ports")
	}
	return deployment
}

// deployment completes the spec of a Deployment with its selector and its pod template.
func (r *renderer) deployment(name string, spec *appsv1ac.DeploymentSpecApplyConfiguration, p Pods, pod func(defaults) *podTemplate) Child {
	template, annotations := chooseTemplate(p, pod)
	return Child{Ref: Ref{Deployment, name}, Object: appsv1ac.Deployment(name, r.app.Namespace).WithLabels(r.labelsOf(name)).WithAnnotations(annotations).
		WithSpec(spec.WithSelector(metav1ac.LabelSelector().WithMatchLabels(selector(name))).WithTemplate(template))}
}

func (r *renderer) configMap(name string, data map[string]string) Child {
	return Child{Ref: Ref{ConfigMap, name}, Object: corev1ac.ConfigMap(name, r.app.Namespace).WithLabels(r.labels()).WithData(data)}
}

// Files returns the ConfigMap with the files of the workload.
func Files(app *v1alpha1.Application) Ref { return Ref{ConfigMap, app.Name + "-files"} }

// fileKey returns the key of a file: a path may have characters that a key cannot have.
func fileKey(path string) string { return digest([]byte(path)) }
