package render

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
)

// A sidecar is an init container that restarts. Its ports are declared on the main container, with which it shares the
// network: before Kubernetes 1.33, a Service finds no port of an init container by its name.

// sidecarsOf returns the sidecars of a process as processes that inherit nothing.
func sidecarsOf(p Process) (sidecars []Process) {
	for i := range p.workload.Sidecars {
		s := &p.workload.Sidecars[i]
		workload := &v1alpha1.Workload{
			Image: s.Image, Command: s.Command, Args: s.Args, Ports: s.Ports, HealthCheck: s.HealthCheck,
			Files: s.Files, SecretFiles: s.SecretFiles, RunAsUser: s.RunAsUser,
		}
		for _, variable := range s.Env {
			workload.Env = append(workload.Env, *apply.As[corev1.EnvVar](variable))
		}
		if s.Resources != nil {
			workload.Resources = &corev1.ResourceRequirements{Requests: s.Resources.Requests, Limits: s.Resources.Limits}
		}
		sidecars = append(sidecars, Process{
			Ref: p.Kind.Named(s.Name), application: p.application, field: p.field + ".sidecars[" + s.Name + "]", workload: workload, ports: s.Ports, isSidecar: true,
		})
	}
	return sidecars
}

// hasSidecars reports whether any process of a spec with a workload has one.
func hasSidecars(manifest *v1alpha1.ApplicationSpec) bool {
	return len(manifest.Workload.Sidecars) > 0 || manifest.Migration != nil && len(manifest.Migration.Sidecars) > 0 ||
		slices.ContainsFunc(manifest.GetWorkers(), func(w v1alpha1.Worker) bool { return len(w.Sidecars) > 0 }) ||
		slices.ContainsFunc(manifest.GetJobs(), func(j v1alpha1.Job) bool { return len(j.Sidecars) > 0 })
}

// containers returns the process, and then its sidecars.
func (p Process) containers() []Process { return append([]Process{p}, p.sidecars...) }

// refersTo reports whether the variables, the command or the arguments of a container contain $(name).
func (p Process) refersTo(name string) bool {
	contains := func(text string) bool { return strings.Contains(text, variableReference(name)) }
	return slices.ContainsFunc(p.workload.Command, contains) || slices.ContainsFunc(p.workload.Args, contains) ||
		slices.ContainsFunc(p.workload.Env, func(e corev1.EnvVar) bool { return contains(e.Value) })
}

// sidecarContainer returns the container of a sidecar. It has the restrictions and the mounts that the main container has so far.
func sidecarContainer(app *v1alpha1.Application, snap *Inputs, s Process, main *corev1ac.ContainerApplyConfiguration, d defaults.Set) *corev1ac.ContainerApplyConfiguration {
	c := baseContainer(app, snap, s, d).
		WithRestartPolicy(corev1.ContainerRestartPolicyAlways).
		WithResources(requirements(sidecarResources(s.workload.Resources), d))
	c.VolumeMounts = slices.Clone(main.VolumeMounts)
	if main.SecurityContext != nil || s.workload.RunAsUser != 0 {
		c.WithSecurityContext(new(ptr.Deref(main.SecurityContext, corev1ac.SecurityContextApplyConfiguration{})))
	}
	if s.workload.RunAsUser != 0 {
		c.SecurityContext.WithRunAsUser(s.workload.RunAsUser)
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

// sidecarNames returns the names of the sidecars in the revision of a process that runs.
func (p Process) sidecarNames() (names []string) {
	if p.earlier == nil {
		for _, s := range p.sidecars {
			names = append(names, s.Name)
		}
		return names
	}
	containers := p.earlier.Template().Spec.InitContainers
	for i := range containers {
		if containers[i].RestartPolicy != nil {
			names = append(names, ptr.Deref(containers[i].Name, ""))
		}
	}
	return names
}

// checkSidecars returns a problem if a sidecar has an invalid image, or a name or port that is taken in its pod, or nil.
func (p Process) checkSidecars() *status.Error {
	taken := slices.Clip(p.workload.Ports)
	for _, s := range p.sidecars {
		if s.Name == p.Name || s.Name == waitContainer {
			return status.Stalled("", v1alpha1.ReasonInvalid,
				"spec.%s: the operator gives this name to another container: choose another", s.field)
		}
		for _, port := range s.ports {
			if hasPort(taken, port.Name) || hasPortNumber(taken, port.ContainerPort) {
				return status.Stalled("", v1alpha1.ReasonInvalid,
					"spec.%s.ports[%s] has the name or number of another port of the pod: list each port once, where it is listened on",
					s.field, port.Name)
			}
			taken = append(taken, port)
		}
		if problem := s.checkImage(); problem != nil {
			return problem
		}
	}
	return nil
}

// sidecarWarnings returns a warning for each sidecar that probably keeps its pod from starting.
func sidecarWarnings(p Process) (warnings []string) {
	for _, s := range p.sidecars {
		check := ptr.Deref(s.workload.HealthCheck, v1alpha1.HealthCheck{})
		if check.Command == nil && hasPortNumber(p.workload.Ports, check.Port) {
			warnings = append(warnings, fmt.Sprintf("spec.%s.healthCheck must pass before the container that listens on its port starts: "+
				"move it to spec.%s", s.field, p.field))
		}
		limits := ptr.Deref(s.workload.Resources, corev1.ResourceRequirements{}).Limits
		if memory := limits.Memory(); memory.Sign() > 0 && memory.CmpInt64(1e6) < 0 {
			warnings = append(warnings, fmt.Sprintf("spec.%s.resources.limits.memory is %s, which is less than a megabyte: "+
				"write a size such as 512Mi", s.field, memory))
		}
	}
	return warnings
}
