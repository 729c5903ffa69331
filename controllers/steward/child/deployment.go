package child

import (
	"encoding/json"

	appsv1 "k8s.io/api/apps/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	policyv1ac "k8s.io/client-go/applyconfigurations/policy/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Deployment returns a Deployment without a number of pods.
func Deployment(
	app *v1alpha1.Application, name, label string, recreate bool, template *PodTemplate, annotations map[string]string,
) *appsv1ac.DeploymentApplyConfiguration {
	deploymentSpec := appsv1ac.DeploymentSpec().
		WithStrategy(DeploymentStrategy(recreate)).
		WithSelector(metav1ac.LabelSelector().WithMatchLabels(spec.Selector(label))).
		WithTemplate(template)
	return appsv1ac.Deployment(name, app.Namespace).
		WithLabels(LabelsOf(app, label)).
		WithAnnotations(annotations).
		WithSpec(deploymentSpec)
}

// DeploymentStrategy returns Recreate, or a rolling update that stops no pod before its successor is ready.
func DeploymentStrategy(recreate bool) *appsv1ac.DeploymentStrategyApplyConfiguration {
	if recreate {
		return appsv1ac.DeploymentStrategy().WithType(appsv1.RecreateDeploymentStrategyType)
	}
	rolling := appsv1ac.RollingUpdateDeployment().
		WithMaxUnavailable(intstr.FromInt32(0)).
		WithMaxSurge(intstr.FromString("25%"))
	return appsv1ac.DeploymentStrategy().WithType(appsv1.RollingUpdateDeploymentStrategyType).WithRollingUpdate(rolling)
}

// ChooseTemplate returns the pod template with the defaults that apply, and the annotations of its Deployment. A
// Deployment keeps its older defaults until its pods restart anyway.
func ChooseTemplate(
	app *v1alpha1.Application, existing live.Pods, build func(defaults.Set) *PodTemplate,
) (*PodTemplate, map[string]string) {
	if existing.Deployment == nil {
		return WithHash(build(defaults.Latest), existing.Hash), nil
	}
	annotations := existing.Deployment.Spec.Template.Annotations
	has := defaults.Of(annotations)
	if has == defaults.Latest || defaults.NewerRequested(app, has) {
		return WithHash(build(defaults.Latest), existing.Hash), nil
	}
	template := build(has)
	content, _ := json.Marshal(template) // an apply configuration has nothing that fails
	hash := spec.Digest(append(content, existing.Hash...))
	recorded := existing.Deployment.Annotations[defaults.AnnotationTemplateHash]
	// The first reconcile after an upgrade has no record, and can compare only the values of Secrets.
	secretsHash := existing.Hash
	if has.HashesWholeSecrets() {
		secretsHash = existing.Hash02
	}
	appliedHash := annotations[v1alpha1.AnnotationSecretsHash]
	if hash == recorded || recorded == "" && secretsHash == appliedHash {
		return WithHash(template, appliedHash), map[string]string{defaults.AnnotationTemplateHash: hash}
	}
	return WithHash(build(defaults.Latest), existing.Hash), nil
}

// WithHash annotates a template with the hash of the values that its pods read, unless the hash is "".
func WithHash(template *PodTemplate, hash string) *PodTemplate {
	if hash == "" {
		return template
	}
	return template.WithAnnotations(map[string]string{v1alpha1.AnnotationSecretsHash: hash})
}

// Service returns a Service for the pods of a child, with the child's name.
func Service(
	app *v1alpha1.Application, target kinds.Ref, label string, podLabels map[string]string,
	ports ...*corev1ac.ServicePortApplyConfiguration,
) Child {
	return Child{
		Ref:   kinds.Service.Named(target.Name),
		Needs: []kinds.Ref{target},
		Object: corev1ac.Service(target.Name, app.Namespace).WithLabels(LabelsOf(app, label)).
			WithSpec(corev1ac.ServiceSpec().WithSelector(podLabels).WithPorts(ports...)),
	}
}

// ServicePort returns a named port of a Service.
func ServicePort(name string, number int32, target intstr.IntOrString) *corev1ac.ServicePortApplyConfiguration {
	return corev1ac.ServicePort().WithName(name).WithPort(number).WithTargetPort(target)
}

// DisruptionBudget returns a budget that lets one pod of a child be evicted at a time.
func DisruptionBudget(app *v1alpha1.Application, target kinds.Ref, podLabels map[string]string) Child {
	budget := policyv1ac.PodDisruptionBudgetSpec().
		WithMaxUnavailable(intstr.FromInt32(1)).
		WithUnhealthyPodEvictionPolicy(policyv1.AlwaysAllow).
		WithSelector(metav1ac.LabelSelector().WithMatchLabels(podLabels))
	return Child{
		Ref:    kinds.DisruptionBudget.Named(target.Name),
		Needs:  []kinds.Ref{target},
		Object: policyv1ac.PodDisruptionBudget(target.Name, app.Namespace).WithLabels(Labels(app)).WithSpec(budget),
	}
}
