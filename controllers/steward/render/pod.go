package render

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

type podTemplate = corev1ac.PodTemplateSpecApplyConfiguration

const (
	profileRestricted = "Restricted"
	// drainSeconds is how long a terminating pod goes on serving, while proxies learn that it is no endpoint any more.
	drainSeconds = 5
)

// basePod returns the template that the pods of all components begin with.
func basePod(app *v1alpha1.Application, snap *live.Snapshot, deployment string, container *corev1ac.ContainerApplyConfiguration, profile string, d defaults.Set) *podTemplate {
	security := corev1ac.PodSecurityContext().WithSeccompProfile(corev1ac.SeccompProfile().WithType(corev1.SeccompProfileTypeRuntimeDefault))
	if profile == profileRestricted || snap.Restricted && d.RestrictsPods() {
		security.WithRunAsNonRoot(true)
		container.WithSecurityContext(corev1ac.SecurityContext().WithAllowPrivilegeEscalation(false).WithCapabilities(corev1ac.Capabilities().WithDrop("ALL")))
	}
	return corev1ac.PodTemplateSpec().WithLabels(podLabelsOf(app, deployment)).WithAnnotations(d.Annotations()).WithSpec(corev1ac.PodSpec().
		WithAutomountServiceAccountToken(false).
		WithEnableServiceLinks(false). // a Service named redis would set REDIS_PORT to a URL
		WithSecurityContext(security).
		WithContainers(container))
}

// ProcessPod returns the template of a process.
func ProcessPod(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process, d defaults.Set) *podTemplate {
	workload := p.Workload
	template := basePod(app, snap, p.Label, mainContainer(app, snap, p, d), workload.SecurityProfile, d).WithLabels(workload.PodLabels).WithAnnotations(workload.PodAnnotations)
	if !p.IsWorkload() {
		template.WithLabels(map[string]string{v1alpha1.LabelProcessOf: app.Name})
	}
	pod := template.Spec.WithServiceAccountName(app.Name).WithImagePullSecrets(localReferences(workload.ImagePullSecrets)...)
	if workload.RunAsUser != 0 {
		pod.SecurityContext.WithRunAsUser(workload.RunAsUser)
	}
	switch grace := workload.TerminationGracePeriodSeconds; {
	case len(p.Ports) > 0 && d.HasPreStop():
		pod.WithTerminationGracePeriodSeconds(drainSeconds + cmp.Or(grace, corev1.DefaultTerminationGracePeriodSeconds))
		pod.Containers[0].WithLifecycle(corev1ac.Lifecycle().WithPreStop(corev1ac.LifecycleHandler().WithSleep(corev1ac.SleepAction().WithSeconds(drainSeconds))))
	case grace != 0:
		pod.WithTerminationGracePeriodSeconds(grace)
	}
	setScheduling(app, pod, p, d)
	mountVolume(app, template)
	mountScratch(pod, workload.Scratch)
	for _, s := range p.Sidecars {
		sidecar := sidecarContainer(app, snap, s, &pod.Containers[0], d)
		mountFiles(s, pod, sidecar)
		pod.WithInitContainers(sidecar)
	}
	mountFiles(p, pod, &pod.Containers[0])
	addFilesVolume(app, snap, template, p)
	recordAppProtocols(template, p.Ports)
	return template
}

// baseContainer returns what the main container and a sidecar have in common.
func baseContainer(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process, d defaults.Set) *corev1ac.ContainerApplyConfiguration {
	workload := p.Workload
	c := corev1ac.Container().WithName(p.Name).WithImage(workload.Image).WithCommand(workload.Command...).WithArgs(workload.Args...).
		WithEnv(containerEnv(app, snap, p, d)...)
	if d.PullsMovingTags() && spec.HasMovingTag(workload.Image) { // the API server sets this default only when an object is created
		c.WithImagePullPolicy(corev1.PullAlways)
	}
	setProbes(p, c)
	return c
}

// mainContainer returns the main container of a process.
func mainContainer(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process, d defaults.Set) *corev1ac.ContainerApplyConfiguration {
	name, workload := app.Name, p.Workload
	c := baseContainer(app, snap, p, d).
		WithResources(requirements(ptr.Deref(workload.Resources, corev1.ResourceRequirements{}), d)).
		WithEnvFrom(keySources(app, snap)...).
		WithEnvFrom(
			corev1ac.EnvFromSource().WithConfigMapRef(corev1ac.ConfigMapEnvSource().WithName(name)),
			corev1ac.EnvFromSource().WithSecretRef(corev1ac.SecretEnvSource().WithName(name).WithOptional(ownSecretIsOptional(app, snap, d))))
	for _, source := range workload.EnvFrom {
		c.WithEnvFrom(apply.As[corev1ac.EnvFromSourceApplyConfiguration](source))
	}
	for _, port := range p.Ports {
		c.WithPorts(containerPort(port.Name, port.ContainerPort))
	}
	return c
}

func containerPort(name string, number int32) *corev1ac.ContainerPortApplyConfiguration {
	return corev1ac.ContainerPort().WithName(name).WithContainerPort(number).WithProtocol(corev1.ProtocolTCP)
}

// requirements returns the resources of the container. It always has requests, which autoscalers need.
func requirements(wanted corev1.ResourceRequirements, d defaults.Set) *corev1ac.ResourceRequirementsApplyConfiguration {
	requests := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("100m"), corev1.ResourceMemory: resource.MustParse("128Mi")}
	if limit, found := wanted.Limits[corev1.ResourceMemory]; found && d.RequestsMemoryLimit() {
		requests[corev1.ResourceMemory] = limit
	}
	maps.Copy(requests, wanted.Requests)
	for name, limit := range wanted.Limits { // a request above its limit is refused
		if request, found := requests[name]; found && request.Cmp(limit) > 0 {
			requests[name] = limit
		}
	}
	out := corev1ac.ResourceRequirements().WithRequests(requests)
	if len(wanted.Limits) > 0 {
		out.WithLimits(wanted.Limits)
	}
	return out
}

// localReferences returns each reference once: server-side apply refuses duplicates.
func localReferences(all []corev1.LocalObjectReference) (out []*corev1ac.LocalObjectReferenceApplyConfiguration) {
	for i, ref := range all {
		if !slices.Contains(all[:i], ref) {
			out = append(out, corev1ac.LocalObjectReference().WithName(ref.Name))
		}
	}
	return out
}
