package render

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// renderFiles returns the ConfigMap with the files of the spec.
func renderFiles(app *v1alpha1.Application, snap *Inputs, choice *Choice, running []Process) []Child {
	all := allFiles(app)
	if len(all) == 0 {
		return nil
	}
	data := map[string]string{}
	for name, content := range all {
		data[pathKey(name)] = content
	}
	files := renderConfigMap(app, filesRef(app, snap, running[0]).Name, data)
	if files.Ref == UnversionedFiles(app) && refersToFiles(app) {
		files.SkipApply = cmp.Or(choice.Held, cannotStart(app, snap, WorkloadOf(app))) // the old template keeps its files
	}
	return []Child{files}
}

// FileSets returns the files of the workload, and those of each sidecar, by the prefix of their names. They belong to the spec.
func FileSets(app *v1alpha1.Application) iter.Seq2[string, map[string]string] {
	return func(yield func(string, map[string]string) bool) {
		if app.Spec.Workload == nil || !yield("", app.Spec.Workload.Files) || !hasSidecars(&app.Spec) {
			return
		}
		for _, p := range Processes(app) {
			for _, s := range p.sidecars {
				if !yield(s.filePrefix(), s.workload.Files) {
					return
				}
			}
		}
	}
}

// filePrefix returns what tells the files of a sidecar from others of the same path.
func (p Process) filePrefix() string {
	if p.isSidecar {
		return p.field + ":"
	}
	return ""
}

// allFiles returns the content of all files by prefix and path. They share one ConfigMap, which a revision keeps.
func allFiles(app *v1alpha1.Application) map[string]string {
	all := map[string]string{}
	for prefix, files := range FileSets(app) {
		for path, content := range files {
			all[prefix+path] = content
		}
	}
	return all
}

// hasFiles reports whether a container of the process has files.
func (p Process) hasFiles() bool {
	return len(p.workload.Files) > 0 || slices.ContainsFunc(p.sidecars, Process.hasFiles)
}

// filesVolume is the name of the files within a pod.
const filesVolume = "files"

// UnversionedFiles returns the ConfigMap in which releases up to 0.3 kept the files of an Application with one process.
func UnversionedFiles(app *v1alpha1.Application) kinds.Ref {
	return kinds.ConfigMap.Named(app.Name + "-files")
}

// filesRef returns the ConfigMap with the files of the spec. Each content has its own, so that earlier revisions keep theirs.
// The unversioned one stays while its content does, because another name would restart the pods.
func filesRef(app *v1alpha1.Application, snap *Inputs, p Process) kinds.Ref {
	unversioned := UnversionedFiles(app)
	if refersToFiles(app) {
		return unversioned
	}
	hash := p.allFilesHash()
	if deployment := snap.Workload.Deployment; deployment != nil && deployment.Spec.Template.Annotations[v1alpha1.AnnotationFilesHash] == hash {
		isUnversioned := func(v corev1.Volume) bool { return v.ConfigMap != nil && v.ConfigMap.Name == unversioned.Name }
		if slices.ContainsFunc(deployment.Spec.Template.Spec.Volumes, isUnversioned) {
			return unversioned
		}
	}
	return kinds.ConfigMap.Named(unversioned.Name + "-" + hash)
}

// refersToFiles reports whether the spec names the unversioned ConfigMap, which only one with a single process could rely on.
func refersToFiles(app *v1alpha1.Application) bool {
	workload := app.Spec.Workload
	isFiles := func(use Use) bool { return use.Ref == UnversionedFiles(app) }
	return !hasProcesses(app) && slices.ContainsFunc(declaredUses("", workload.Env, workload.EnvFrom), isFiles)
}

// Files returns the name under which a spec may refer to its own files.
func Files(app *v1alpha1.Application) kinds.Ref {
	if hasProcesses(app) {
		return kinds.ConfigMap.Named(UnversionedFiles(app).Name + "-" + filesHash(allFiles(app)))
	}
	return UnversionedFiles(app)
}

// allFilesHash returns the hash of the files of all processes. It is computed once, because files may be large.
func (p Process) allFilesHash() string {
	hash := cmp.Or(p.knownFilesHash, new(string))
	if *hash == "" {
		*hash = filesHash(allFiles(p.application))
	}
	return *hash
}

func filesHash(files map[string]string) string {
	var content []byte
	for _, path := range slices.Sorted(maps.Keys(files)) {
		content = fmt.Appendf(content, "%q=%q;", path, files[path])
	}
	return Digest(content)
}

// pathKey returns a name for a path, which may have characters that a name cannot have.
func pathKey(path string) string { return Digest([]byte(path)) }

// mountFiles mounts secretFiles and files into the container of a process or sidecar.
func mountFiles(p Process, pod *corev1ac.PodSpecApplyConfiguration, c *corev1ac.ContainerApplyConfiguration) {
	workload := p.workload
	for _, path := range slices.Sorted(maps.Keys(workload.SecretFiles)) {
		name := "secret-" + pathKey(p.filePrefix()+path)
		pod.WithVolumes(corev1ac.Volume().WithName(name).WithSecret(corev1ac.SecretVolumeSource().WithSecretName(workload.SecretFiles[path])))
		c.WithVolumeMounts(corev1ac.VolumeMount().WithName(name).WithMountPath(path).WithReadOnly(true))
	}
	for _, path := range slices.Sorted(maps.Keys(workload.Files)) {
		key := pathKey(p.filePrefix() + path)
		c.WithVolumeMounts(corev1ac.VolumeMount().WithName(filesVolume).WithMountPath(path).WithSubPath(key).WithReadOnly(true))
	}
}

// addFilesVolume adds the ConfigMap with the files to a pod that mounts any.
func addFilesVolume(app *v1alpha1.Application, snap *Inputs, template *podTemplate, p Process) {
	if !p.hasFiles() {
		return
	}
	source := corev1ac.ConfigMapVolumeSource().WithName(filesRef(app, snap, p).Name)
	template.Spec.WithVolumes(corev1ac.Volume().WithName(filesVolume).WithConfigMap(source))
	template.WithAnnotations(map[string]string{v1alpha1.AnnotationFilesHash: p.allFilesHash()})
}
