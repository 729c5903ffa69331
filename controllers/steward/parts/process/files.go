package process

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// FilesVolume is the name of the pod volume that contains the configuration files defined in the spec.
const FilesVolume = "files"

// renderFiles returns the ConfigMap that contains the files defined in the spec. It returns nil if there are none.
func renderFiles(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process,
) []child.Child {
	all := spec.AllFiles(app)
	if len(all) == 0 {
		return nil
	}
	data := map[string]string{}
	for name, content := range all {
		data[pathKey(name)] = content
	}
	files := renderConfigMap(app, filesRef(app, snap, running[0]).Name, data)
	if files.Ref == spec.UnversionedFiles(app) && usesUnversionedFiles(app) {
		// The running pods read this same ConfigMap, so leave it unchanged until the new pod template can be applied.
		files.SkipApply = cmp.Or(choice.Held, guard.CannotStart(app, snap, spec.WorkloadOf(app)))
	}
	return []child.Child{files}
}

// filesRef returns the ConfigMap for the files defined in the spec. Its name normally ends in a hash of the content, so
// that earlier revisions keep their own files. The legacy name without a hash is used in two cases:
//   - The workload is the only process, and refers to that name in env or envFrom.
//   - The Deployment already mounts that ConfigMap and the content is unchanged. A new name would restart the pods.
func filesRef(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) kinds.Ref {
	unversioned := spec.UnversionedFiles(app)
	if usesUnversionedFiles(app) {
		return unversioned
	}
	hash := p.AllFilesHash()
	deployment := snap.Workload.Deployment
	if deployment != nil && deployment.Spec.Template.Annotations[v1alpha1.AnnotationFilesHash] == hash {
		isUnversioned := func(v corev1.Volume) bool { return v.ConfigMap != nil && v.ConfigMap.Name == unversioned.Name }
		if slices.ContainsFunc(deployment.Spec.Template.Spec.Volumes, isUnversioned) {
			return unversioned
		}
	}
	return kinds.ConfigMap.Named(unversioned.Name + "-" + hash)
}

// usesUnversionedFiles reports whether the workload's env or envFrom refers to the files ConfigMap by its legacy name,
// "<app>-files". It returns false for an Application with more than one process, because operator versions up to 0.3
// used that name only for Applications with a single process.
func usesUnversionedFiles(app *v1alpha1.Application) bool {
	workload := app.Spec.Workload
	isFiles := func(use spec.Use) bool { return use.Ref == spec.UnversionedFiles(app) }
	return !spec.HasProcesses(app) && slices.ContainsFunc(spec.DeclaredUses("", workload.Env, workload.EnvFrom), isFiles)
}

// pathKey returns a hash of a file path, for use as a ConfigMap key or in a volume name. The path itself may contain
// characters that are not allowed there.
func pathKey(path string) string { return spec.Digest([]byte(path)) }

// mountFiles mounts the entries of the secretFiles and files fields into the container of a process or sidecar.
func mountFiles(p spec.Process, pod *corev1ac.PodSpecApplyConfiguration, container *corev1ac.ContainerApplyConfiguration) {
	workload := p.Workload
	for _, path := range slices.Sorted(maps.Keys(workload.SecretFiles)) {
		name := "secret-" + pathKey(p.FilePrefix()+path)
		secret := corev1ac.SecretVolumeSource().WithSecretName(workload.SecretFiles[path])
		pod.WithVolumes(corev1ac.Volume().WithName(name).WithSecret(secret))
		container.WithVolumeMounts(corev1ac.VolumeMount().WithName(name).WithMountPath(path).WithReadOnly(true))
	}
	for _, path := range slices.Sorted(maps.Keys(workload.Files)) {
		key := pathKey(p.FilePrefix() + path)
		mount := corev1ac.VolumeMount().WithName(FilesVolume).WithMountPath(path).WithSubPath(key).WithReadOnly(true)
		container.WithVolumeMounts(mount)
	}
}

// addFilesVolume adds the files ConfigMap as a volume to a pod template, if any container of the process mounts a file.
func addFilesVolume(app *v1alpha1.Application, snap *live.Snapshot, template *child.PodTemplate, p spec.Process) {
	if !p.HasFiles() {
		return
	}
	source := corev1ac.ConfigMapVolumeSource().WithName(filesRef(app, snap, p).Name)
	template.Spec.WithVolumes(corev1ac.Volume().WithName(FilesVolume).WithConfigMap(source))
	template.WithAnnotations(map[string]string{v1alpha1.AnnotationFilesHash: p.AllFilesHash()})
}
