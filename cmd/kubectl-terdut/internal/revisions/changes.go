package revisions

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// A stored revision contains rendered pod templates, not the Application's spec. To show what changed between two
// revisions, this file maps the pod templates back to the names of the spec fields that they came from.

// envPrefix is the prefix of the field names that represent environment variables, as in "env LOG_LEVEL".
const envPrefix = "env "

// fields maps each spec field name of a process or sidecar to its rendered value, encoded as JSON. The values are only
// compared with each other, and are never shown.
type fields map[string]string

func (f fields) set(name string, values ...any) {
	// The values were decoded from JSON, so encoding them cannot fail.
	encoded, _ := json.Marshal(values)
	f[name] = string(encoded)
}

// changes returns the names of the spec fields that differ between two revisions, with environment variables listed
// last. It returns nil if either revision cannot be decoded.
func (r *Revisions) changes(earlier, later *revision.Record) (names []string) {
	before := r.fieldsByOwner(earlier.Number)
	after := r.fieldsByOwner(later.Number)
	if len(before) == 0 || len(after) == 0 {
		return nil
	}
	for _, owner := range allKeys(before, after) {
		switch {
		case before[owner] == nil:
			names = append(names, owner+" added")
		case after[owner] == nil:
			names = append(names, owner+" removed")
		default:
			names = append(names, changedFields(owner, before, after)...)
		}
	}
	if r.changesMigration(earlier, later) {
		names = append(names, "migration")
	}
	if len(names) == 0 && earlier.ID != "" && earlier.ID != later.ID {
		return []string{"other settings"}
	}
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(r.rank(a), r.rank(b)) })
	return names
}

// rank returns the sort key of a changed field. Ordinary fields come first, then environment variables set by the user,
// and finally environment variables injected by the operator.
func (r *Revisions) rank(change string) int {
	_, name, isVariable := strings.Cut(change, envPrefix)
	if !isVariable {
		return 0
	}
	isInjected := slices.ContainsFunc(spec.DataServices(r.app), func(service spec.DataService) bool {
		return slices.ContainsFunc(service.Variables, func(v spec.Variable) bool { return v.Name == name })
	})
	if isInjected || strings.HasPrefix(name, spec.AliasPrefix) || strings.HasPrefix(name, "REDIS_SENTINEL_") {
		return 2
	}
	return 1
}

// changedFields returns the changed fields of one process or sidecar. The owner parameter is its path in the spec, such
// as "workers[mail]". A field that has the same value as the workload's in both revisions counts as inherited, and is
// listed only for the workload.
func changedFields(owner string, before, after map[string]fields) []string {
	var names []string
	for _, field := range allKeys(before[owner], after[owner]) {
		isInherited := owner != "" && before[owner][field] == before[""][field] && after[owner][field] == after[""][field]
		if before[owner][field] != after[owner][field] && !isInherited {
			names = append(names, fieldPath(owner, field))
		}
	}
	return names
}

// changesMigration reports whether spec.migration was added, removed or edited between two revisions. It compares
// migration IDs, which also depend on the image and the database. An edit can therefore only be detected if the image
// and the database are unchanged.
func (r *Revisions) changesMigration(earlier, later *revision.Record) bool {
	before := earlier.Migration.ID
	after := later.Migration.ID
	switch {
	case before == after:
		return false
	// An empty ID proves that a revision had no migration only if the revision was rolled out. Otherwise its migration
	// may never have finished.
	case before == "":
		return earlier.WasRolledOut()
	case after == "":
		return later.WasRolledOut()
	}
	return earlier.Image == later.Image && r.databaseSecret(earlier.Number) == r.databaseSecret(later.Number)
}

// fieldsByOwner returns the fields of every process and sidecar of a revision. The map key is the path of the process
// or sidecar in the spec, such as "workers[mail]". The key of the workload is "".
func (r *Revisions) fieldsByOwner(number int64) map[string]fields {
	owners := map[string]fields{}
	for i := range r.processes[number] {
		p := &r.processes[number][i]
		f := podFields(p.Template())
		owner := ""
		switch name := strings.TrimPrefix(p.Name, r.app.Name+"-"); {
		case i == 0:
			f.set("strategy", p.Deployment.Strategy)
			f.set("fsGroup", chosenGroup(p.Template()))
			f.setDataServices(r.app, p.Template().Spec.Containers[0].Env)
		case p.Deployment != nil:
			owner = "workers[" + name + "]"
		default:
			owner = "jobs[" + name + "]"
			f.set("schedule", p.CronJob.Schedule)
			f.set("timeZone", p.CronJob.TimeZone)
			f.set("timeout", p.CronJob.JobTemplate.Spec.ActiveDeadlineSeconds)
		}
		owners[owner] = f
		initContainers := p.Template().Spec.InitContainers
		for j := range initContainers {
			if c := &initContainers[j]; ptr.Deref(c.Name, "") != spec.WaitContainer {
				owners[fieldPath(owner, "sidecars["+ptr.Deref(c.Name, "")+"]")] = sidecarFields(c)
			}
		}
	}
	return owners
}

// podFields extracts the spec fields of a process from its pod template. The fields of sidecars are not included.
func podFields(template *corev1ac.PodTemplateSpecApplyConfiguration) fields {
	pod := template.Spec
	main := &pod.Containers[0]
	security := ptr.Deref(pod.SecurityContext, corev1ac.PodSecurityContextApplyConfiguration{})
	f := containerFields(main)
	f.set("runAsUser", security.RunAsUser)
	f.set("securityProfile", security.RunAsNonRoot)
	f.set("imagePullSecrets", pod.ImagePullSecrets)
	f.set("nodeSelector", pod.NodeSelector)
	f.set("tolerations", pod.Tolerations)
	f.set("priorityClassName", pod.PriorityClassName)
	f.set("apiToken", ptr.Deref(pod.AutomountServiceAccountToken, false))
	f.setShutdown(pod)
	f.set("podLabels", withoutOurs(template.Labels))
	f.set("podAnnotations", withoutOurs(template.Annotations))
	f.set("files", template.Annotations[steward.AnnotationFilesHash])
	f.set("ports", main.Ports)
	for _, port := range main.Ports {
		f["ports"] += template.Annotations[spec.AnnotationAppProtocol+ptr.Deref(port.Name, "")]
		f["ports"] += "/" + template.Annotations[spec.AnnotationServicePort+ptr.Deref(port.Name, "")]
	}
	f.setSources(main.EnvFrom)
	// Only a volume that is not shared gives the pods an affinity to each other.
	f.set("volume", ptr.Deref(pod.Affinity, corev1ac.AffinityApplyConfiguration{}).PodAffinity)
	f.setVolumes(pod)
	return f
}

// chosenGroup returns the fsGroup of the workload's pods, or 0 if they have none or only the default for their volume.
func chosenGroup(template *corev1ac.PodTemplateSpecApplyConfiguration) int64 {
	security := ptr.Deref(template.Spec.SecurityContext, corev1ac.PodSecurityContextApplyConfiguration{})
	group := ptr.Deref(security.FSGroup, 0)
	if template.Labels[steward.LabelVolume] != "" && group == ptr.Deref(security.RunAsUser, child.VolumeGroup) {
		return 0
	}
	return group
}

// setShutdown maps the hook of a pod back to preStop, and its grace period to drainSeconds and
// terminationGracePeriodSeconds, whose sum it is. Omitted values are replaced with their defaults, so that adding a port
// does not appear as a change of either field.
func (f fields) setShutdown(pod *corev1ac.PodSpecApplyConfiguration) {
	grace := ptr.Deref(pod.TerminationGracePeriodSeconds, corev1.DefaultTerminationGracePeriodSeconds)
	hooks := ptr.Deref(pod.Containers[0].Lifecycle, corev1ac.LifecycleApplyConfiguration{})
	preStop := ptr.Deref(hooks.PreStop, corev1ac.LifecycleHandlerApplyConfiguration{})
	var drain int64
	if preStop.Sleep != nil {
		drain = ptr.Deref(preStop.Sleep.Seconds, 0)
	}
	f.set("preStop", preStop.Exec)
	f.set("drainSeconds", cmp.Or(drain, process.DefaultDrainSeconds))
	f.set("terminationGracePeriodSeconds", grace-drain)
}

// setDataServices adds a field for each data service (database, cache and queue) whose credentials are injected into
// env. The value is the name of the Secret that the service's first environment variable refers to.
func (f fields) setDataServices(app *steward.Application, env []corev1ac.EnvVarApplyConfiguration) {
	for _, e := range env {
		if e.ValueFrom == nil || e.ValueFrom.SecretKeyRef == nil {
			continue
		}
		source := e.ValueFrom.SecretKeyRef
		variable := spec.Variable{Name: strings.TrimPrefix(ptr.Deref(e.Name, ""), spec.AliasPrefix), Key: ptr.Deref(source.Key, "")}
		for _, service := range spec.DataServices(app) {
			if f[service.Block] == "" && slices.Contains(service.Variables, variable) {
				f.set(service.Block, source.Name)
			}
		}
	}
}

// setSources maps the envFrom list of a container back to the spec fields generate and envFrom. The Application's own
// ConfigMap and Secret precede the entries of the spec's envFrom. The generated keys come last, or first in a revision
// of 0.11 or earlier. The names of their Secrets start with the Application's name and a dot.
func (f fields) setSources(sources []corev1ac.EnvFromSourceApplyConfiguration) {
	own := slices.IndexFunc(sources, func(s corev1ac.EnvFromSourceApplyConfiguration) bool { return s.ConfigMapRef != nil })
	if own < 0 {
		return
	}
	prefix := ptr.Deref(sources[own].ConfigMapRef.Name, "") + "."
	keys := slices.Clone(sources[:own])
	var declared []corev1ac.EnvFromSourceApplyConfiguration
	for _, source := range sources[min(own+2, len(sources)):] {
		if source.SecretRef != nil && strings.HasPrefix(ptr.Deref(source.SecretRef.Name, ""), prefix) {
			keys = append(keys, source)
		} else {
			declared = append(declared, source)
		}
	}
	f.set("generate", keys)
	f.set("envFrom", declared)
}

// setVolumes maps each pod volume, together with its mounts in the main container, to the spec field that it was
// rendered from: mounts, volume, secretFiles or scratch.
func (f fields) setVolumes(pod *corev1ac.PodSpecApplyConfiguration) {
	for i := range pod.Volumes {
		volume := &pod.Volumes[i]
		var field string
		switch {
		case strings.HasPrefix(ptr.Deref(volume.Name, ""), spec.MountPrefix):
			field = "mounts"
		case volume.PersistentVolumeClaim != nil:
			field = "volume"
		case volume.Secret != nil:
			field = "secretFiles"
		case volume.EmptyDir != nil && !strings.HasPrefix(ptr.Deref(volume.Name, ""), child.TmpVolumePrefix):
			field = "scratch"
		default:
			continue
		}
		isOther := func(m corev1ac.VolumeMountApplyConfiguration) bool { return !ptr.Equal(m.Name, volume.Name) }
		mounts := slices.DeleteFunc(slices.Clone(pod.Containers[0].VolumeMounts), isOther)
		// The values were decoded from JSON, so encoding them cannot fail.
		encoded, _ := json.Marshal([]any{volume, mounts})
		f[field] += string(encoded)
	}
}

func sidecarFields(c *corev1ac.ContainerApplyConfiguration) fields {
	f := containerFields(c)
	f.set("runOnce", c.RestartPolicy == nil)
	f.set("envFrom", c.EnvFrom)
	f.set("runAsUser", ptr.Deref(c.SecurityContext, corev1ac.SecurityContextApplyConfiguration{}).RunAsUser)
	return f
}

// containerFields extracts the spec fields that processes and sidecars have in common from a container.
func containerFields(c *corev1ac.ContainerApplyConfiguration) fields {
	f := fields{}
	f.set("image", c.Image)
	f.set("command", c.Command)
	f.set("args", c.Args)
	f.set("resources", c.Resources)
	security := ptr.Deref(c.SecurityContext, corev1ac.SecurityContextApplyConfiguration{})
	f.set("readOnlyRootFilesystem", security.ReadOnlyRootFilesystem)
	f.set("runAsGroup", security.RunAsGroup)
	// Ignore a TCP probe. The operator adds that probe to a container with a port even if the spec sets no healthCheck.
	if c.ReadinessProbe != nil && c.ReadinessProbe.TCPSocket == nil {
		f.set("healthCheck", c.ReadinessProbe, c.LivenessProbe, c.StartupProbe)
	}
	for _, variable := range c.Env {
		f.set(envPrefix+ptr.Deref(variable.Name, ""), variable)
	}
	return f
}

// withoutOurs returns a copy of a label or annotation map without the keys that the operator sets. The result is never
// nil.
func withoutOurs(all map[string]string) map[string]string {
	others := map[string]string{}
	for key, value := range all {
		if !strings.HasPrefix(key, steward.Domain+"/") {
			others[key] = value
		}
	}
	return others
}

// fieldPath returns the path of a field within a process or sidecar, such as "workers[mail].image". For the workload,
// whose path is "", it returns only the field name.
func fieldPath(owner, field string) string { return strings.TrimPrefix(owner+"."+field, ".") }

// allKeys returns the sorted union of the keys of two maps.
func allKeys[M ~map[string]V, V any](a, b M) []string {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(keys)
	return slices.Compact(keys)
}
