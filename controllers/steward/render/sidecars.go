package render

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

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

// sidecarWarnings returns a warning for each sidecar that probably keeps its pod from starting.
func sidecarWarnings(p spec.Process) (warnings []string) {
	for _, s := range p.Sidecars {
		check := ptr.Deref(s.Workload.HealthCheck, v1alpha1.HealthCheck{})
		if check.Command == nil && spec.HasPortNumber(p.Workload.Ports, check.Port) {
			warnings = append(warnings, fmt.Sprintf("spec.%s.healthCheck must pass before the container that listens on its port starts: "+
				"move it to spec.%s", s.Field, p.Field))
		}
		limits := ptr.Deref(s.Workload.Resources, corev1.ResourceRequirements{}).Limits
		if memory := limits.Memory(); memory.Sign() > 0 && memory.CmpInt64(1e6) < 0 {
			warnings = append(warnings, fmt.Sprintf("spec.%s.resources.limits.memory is %s, which is less than a megabyte: "+
				"write a size such as 512Mi", s.Field, memory))
		}
	}
	return warnings
}
