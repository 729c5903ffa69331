package convert

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
)

// maxDrainSeconds is the limit of workload.drainSeconds.
const maxDrainSeconds = 300

func (d *draft) mainContainer() {
	c, load := d.main, d.load
	load.Image, load.Command, load.Args = c.Image, c.Command, c.Args
	load.Env = uniqueVariables(c.Env)
	load.EnvFrom = c.EnvFrom
	if requests := compare.Requests(c); len(requests) > 0 {
		load.Resources = &corev1.ResourceRequirements{Requests: requests, Limits: c.Resources.Limits}
	}
	security := d.original.Security(c)
	load.RunAsUser = ptr.Deref(security.RunAsUser, 0)
	load.RunAsGroup = ptr.Deref(security.RunAsGroup, 0)
	if ptr.Deref(security.ReadOnlyRootFilesystem, false) {
		load.ReadOnlyRootFilesystem = new(true)
	}
}

// uniqueVariables keeps the last of the variables that have the same name, as Kubernetes does.
func uniqueVariables(env []corev1.EnvVar) (unique []corev1.EnvVar) {
	last := map[string]int{}
	for i, e := range env {
		last[e.Name] = i
	}
	for i, e := range env {
		if last[e.Name] != i {
			continue
		}
		if e.ValueFrom != nil && e.ValueFrom.FieldRef != nil {
			e.ValueFrom.FieldRef.APIVersion = ""
		}
		unique = append(unique, e)
	}
	return unique
}

// others returns all containers except for the main one, in the order in which they start.
func (d *draft) others() []*corev1.Container {
	return slices.DeleteFunc(d.original.Containers(), func(c *corev1.Container) bool { return c == d.main })
}

func (d *draft) sidecars() {
	for _, c := range d.others() {
		s := steward.Sidecar{
			Name: d.containerName(c.Name), Image: c.Image, RunOnce: d.original.RunsOnce(c), Command: c.Command, Args: c.Args,
			Env: sidecarVariables(c.Env), EnvFrom: sidecarSources(c.EnvFrom),
		}
		if requests := compare.Requests(c); len(requests) > 0 {
			s.Resources = &steward.Resources{Requests: requests, Limits: c.Resources.Limits}
		}
		security := d.original.Security(c)
		if user := ptr.Deref(security.RunAsUser, 0); user != d.load.RunAsUser {
			s.RunAsUser = user
		}
		if group := ptr.Deref(security.RunAsGroup, 0); group != d.load.RunAsGroup {
			s.RunAsGroup = group
		}
		isReadOnly := ptr.Deref(security.ReadOnlyRootFilesystem, false)
		if isReadOnly != (d.load.ReadOnlyRootFilesystem != nil) {
			s.ReadOnlyRootFilesystem = &isReadOnly
		}
		// A sidecar's check delays the main container. That is safe only if the check already did so, because the check of
		// a proxy often depends on the main container.
		if d.original.IsInit(c) && c.StartupProbe != nil {
			s.HealthCheck = d.healthCheck(c, 0, c.StartupProbe)
		}
		d.load.Sidecars = append(d.load.Sidecars, s)
	}
}

// sidecarVariables translates the variables that a sidecar can have.
func sidecarVariables(env []corev1.EnvVar) (variables []steward.Variable) {
	for _, e := range uniqueVariables(env) {
		v := steward.Variable{Name: e.Name, Value: e.Value}
		switch from := ptr.Deref(e.ValueFrom, corev1.EnvVarSource{}); {
		case from.SecretKeyRef != nil:
			ref := from.SecretKeyRef
			v.ValueFrom = &steward.VariableSource{SecretKeyRef: keyRef(ref.Name, ref.Key, ref.Optional)}
		case from.ConfigMapKeyRef != nil:
			ref := from.ConfigMapKeyRef
			v.ValueFrom = &steward.VariableSource{ConfigMapKeyRef: keyRef(ref.Name, ref.Key, ref.Optional)}
		case from.FieldRef != nil:
			v.ValueFrom = &steward.VariableSource{FieldRef: &steward.FieldRef{FieldPath: from.FieldRef.FieldPath}}
		case e.ValueFrom != nil:
			continue
		}
		variables = append(variables, v)
	}
	return variables
}

func keyRef(name, key string, optional *bool) *steward.KeyRef {
	return &steward.KeyRef{Name: name, Key: key, Optional: ptr.Deref(optional, false)}
}

func sidecarSources(all []corev1.EnvFromSource) (sources []steward.EnvSource) {
	for _, from := range all {
		source := steward.EnvSource{Prefix: from.Prefix}
		if ref := from.SecretRef; ref != nil {
			source.SecretRef = &steward.SourceRef{Name: ref.Name, Optional: ptr.Deref(ref.Optional, false)}
		}
		if ref := from.ConfigMapRef; ref != nil {
			source.ConfigMapRef = &steward.SourceRef{Name: ref.Name, Optional: ptr.Deref(ref.Optional, false)}
		}
		sources = append(sources, source)
	}
	return sources
}

// shutdown translates the preStop hook and the grace period. Call it after the ports are known.
func (d *draft) shutdown() {
	hook, slept := compare.PreStop(d.main)
	grace := d.original.GraceSeconds()
	drain := d.original.LongestSleep()
	hasCommand := d.main.Lifecycle != nil && d.main.Lifecycle.PreStop != nil && d.main.Lifecycle.PreStop.Exec != nil
	canDrain := len(d.load.AllPorts()) > 0 && drain <= maxDrainSeconds
	if hasCommand && (hook != nil || !canDrain) {
		d.load.PreStop = d.main.Lifecycle.PreStop.Exec.Command
		d.setGrace(grace)
		return
	}
	if canDrain && drain != process.DefaultDrainSeconds {
		d.load.DrainSeconds = drain
	}
	// The operator adds its sleep to the grace period.
	d.setGrace(grace - slept)
}

func (d *draft) setGrace(seconds int64) {
	if seconds != corev1.DefaultTerminationGracePeriodSeconds {
		d.load.TerminationGracePeriodSeconds = max(seconds, 1)
	}
}
