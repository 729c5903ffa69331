package process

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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// drainSeconds is how long a terminating pod goes on serving, while proxies learn that it is no endpoint any more.
const drainSeconds = 5

// ProcessPod returns the template of a process.
func ProcessPod(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process, d defaults.Set) *child.PodTemplate {
	workload := p.Workload
	template := child.Pod(app, snap, p.Label, mainContainer(app, snap, p, d), workload.SecurityProfile, d).WithLabels(workload.PodLabels).WithAnnotations(workload.PodAnnotations)
	if !p.IsWorkload() {
		template.WithLabels(map[string]string{v1alpha1.LabelProcessOf: app.Name})
	}
	pod := template.Spec.WithServiceAccountName(app.Name).WithImagePullSecrets(child.LocalReferences(workload.ImagePullSecrets)...)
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
	child.SetScheduling(app, pod, p, d)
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
		WithResources(child.Requirements(ptr.Deref(workload.Resources, corev1.ResourceRequirements{}), d)).
		WithEnvFrom(keySources(app, snap)...).
		WithEnvFrom(
			corev1ac.EnvFromSource().WithConfigMapRef(corev1ac.ConfigMapEnvSource().WithName(name)),
			corev1ac.EnvFromSource().WithSecretRef(corev1ac.SecretEnvSource().WithName(name).WithOptional(guard.OwnSecretIsOptional(app, snap, d))))
	for _, source := range workload.EnvFrom {
		c.WithEnvFrom(apply.As[corev1ac.EnvFromSourceApplyConfiguration](source))
	}
	for _, port := range p.Ports {
		c.WithPorts(child.ContainerPort(port.Name, port.ContainerPort))
	}
	return c
}

// recordAppProtocols adds these annotations to a template.
func recordAppProtocols(template *child.PodTemplate, ports []v1alpha1.Port) {
	for _, port := range ports {
		if port.AppProtocol != "" {
			template.WithAnnotations(map[string]string{spec.AnnotationAppProtocol + port.Name: port.AppProtocol})
		}
	}
}

// A sidecar is an init container that restarts. Its ports are declared on the main container, with which it shares the
// network: before Kubernetes 1.33, a Service finds no port of an init container by its name.

// sidecarContainer returns the container of a sidecar. It has the restrictions and the mounts that the main container has so far.
func sidecarContainer(app *v1alpha1.Application, snap *live.Snapshot, s spec.Process, main *corev1ac.ContainerApplyConfiguration, d defaults.Set) *corev1ac.ContainerApplyConfiguration {
	c := baseContainer(app, snap, s, d).
		WithRestartPolicy(corev1.ContainerRestartPolicyAlways).
		WithResources(child.Requirements(sidecarResources(s.Workload.Resources), d))
	c.VolumeMounts = slices.Clone(main.VolumeMounts)
	if main.SecurityContext != nil || s.Workload.RunAsUser != 0 {
		c.WithSecurityContext(new(ptr.Deref(main.SecurityContext, corev1ac.SecurityContextApplyConfiguration{})))
	}
	if s.Workload.RunAsUser != 0 {
		c.SecurityContext.WithRunAsUser(s.Workload.RunAsUser)
	}
	return c
}

// sidecarResources returns the resources of a sidecar with its default requests. The spec may be nil.
func sidecarResources(wanted *corev1.ResourceRequirements) corev1.ResourceRequirements {
	resources := ptr.Deref(wanted, corev1.ResourceRequirements{})
	requests := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("25m")}
	if _, isLimited := resources.Limits[corev1.ResourceMemory]; !isLimited {
		requests[corev1.ResourceMemory] = resource.MustParse("32Mi")
	}
	maps.Copy(requests, resources.Requests)
	resources.Requests = requests
	return resources
}

// mountVolume mounts the paths of the volume.
func mountVolume(app *v1alpha1.Application, template *child.PodTemplate) {
	block := app.Spec.Volume
	if block == nil {
		return
	}
	child.AttachVolume(app, template, !block.Shared)
	for _, directory := range slices.Sorted(maps.Keys(block.Paths)) {
		template.Spec.Containers[0].WithVolumeMounts(corev1ac.VolumeMount().WithName(spec.DataVolume).WithSubPath(directory).WithMountPath(string(block.Paths[directory])))
	}
}

// mountScratch gives the main container of a pod its empty directories.
func mountScratch(pod *corev1ac.PodSpecApplyConfiguration, all []v1alpha1.Scratch) {
	for _, scratch := range all {
		directory := corev1ac.EmptyDirVolumeSource()
		if scratch.Memory {
			directory.WithMedium(corev1.StorageMediumMemory)
		}
		if size, err := resource.ParseQuantity(scratch.Size); err == nil {
			directory.WithSizeLimit(size)
		}
		name := "scratch-" + scratch.Name
		pod.WithVolumes(corev1ac.Volume().WithName(name).WithEmptyDir(directory))
		pod.Containers[0].WithVolumeMounts(corev1ac.VolumeMount().WithName(name).WithMountPath(scratch.Path))
	}
}
