package render

import (
	"fmt"
	"maps"
	"slices"

	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// files returns the ConfigMap with the files of the spec.
func (r *renderer) files() []Child {
	spec := r.app.Spec.Workload
	if spec == nil || len(spec.Files) == 0 {
		return nil
	}
	data := map[string]string{}
	for path, content := range spec.Files {
		data[pathKey(path)] = content
	}
	files := r.configMap(Files(r.app).Name, data)
	files.Blocked = r.cannotStart(workloadOf(r.app)) // the old template keeps its files
	return []Child{files}
}

// Files returns the ConfigMap with the files of the workload. With several processes, each version
// has its own, because they get a new template at different times.
func Files(app *v1alpha1.Application) Ref {
	if hasProcesses(app) {
		return Ref{ConfigMap, app.Name + "-files-" + filesHash(app.Spec.Workload.Files)}
	}
	return Ref{ConfigMap, app.Name + "-files"}
}

func filesHash(files map[string]string) string {
	var content []byte
	for _, path := range slices.Sorted(maps.Keys(files)) {
		content = fmt.Appendf(content, "%q=%q;", path, files[path])
	}
	return digest(content)
}

// pathKey returns a name for a path, which may have characters that a name cannot have.
func pathKey(path string) string { return digest([]byte(path)) }

// mountFiles mounts secretFiles and files.
func (r *renderer) mountFiles(template *podTemplate) {
	spec, pod := r.app.Spec.Workload, template.Spec
	for _, path := range slices.Sorted(maps.Keys(spec.SecretFiles)) {
		name := "secret-" + pathKey(path)
		pod.WithVolumes(corev1ac.Volume().WithName(name).WithSecret(corev1ac.SecretVolumeSource().WithSecretName(spec.SecretFiles[path])))
		pod.Containers[0].WithVolumeMounts(corev1ac.VolumeMount().WithName(name).WithMountPath(path).WithReadOnly(true))
	}
	if len(spec.Files) == 0 {
		return
	}
	for _, path := range slices.Sorted(maps.Keys(spec.Files)) {
		pod.Containers[0].WithVolumeMounts(corev1ac.VolumeMount().WithName("files").WithMountPath(path).WithSubPath(pathKey(path)).WithReadOnly(true))
	}
	pod.WithVolumes(corev1ac.Volume().WithName("files").WithConfigMap(corev1ac.ConfigMapVolumeSource().WithName(Files(r.app).Name)))
	template.WithAnnotations(map[string]string{v1alpha1.AnnotationFilesHash: filesHash(spec.Files)})
}
