package spec

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// FileSets iterates over the inline files of the workload and of each sidecar. It yields the container's
// [Process.FilePrefix] and a map from path to content. The maps belong to the spec and are not copied.
func FileSets(app *v1alpha1.Application) iter.Seq2[string, map[string]string] {
	return func(yield func(string, map[string]string) bool) {
		if app.Spec.Workload == nil || !yield("", app.Spec.Workload.Files) || !hasSidecars(&app.Spec) {
			return
		}
		for _, p := range Processes(app) {
			for _, s := range p.Sidecars {
				if !yield(s.FilePrefix(), s.Workload.Files) {
					return
				}
			}
		}
	}
}

// FilePrefix returns the prefix that distinguishes the files of a sidecar from files of other containers with the same
// path. It returns "" if p is not a sidecar.
func (p Process) FilePrefix() string {
	if p.IsSidecar {
		return p.Field + ":"
	}
	return ""
}

// AllFiles returns the content of the inline files of all containers, keyed by [Process.FilePrefix] plus path. All of
// these files are stored in a single ConfigMap, which is kept as long as a revision refers to it.
func AllFiles(app *v1alpha1.Application) map[string]string {
	all := map[string]string{}
	for prefix, files := range FileSets(app) {
		for path, content := range files {
			all[prefix+path] = content
		}
	}
	return all
}

// HasFiles reports whether the main container or any sidecar of the process mounts inline files from the spec.
func (p Process) HasFiles() bool {
	return len(p.Workload.Files) > 0 || slices.ContainsFunc(p.Sidecars, Process.HasFiles)
}

// UnversionedFiles returns the ConfigMap in which operator versions up to 0.3 stored the inline files of an Application
// with a single process. Its name does not contain a hash of the content.
func UnversionedFiles(app *v1alpha1.Application) kinds.Ref {
	return kinds.ConfigMap.Named(app.Name + "-files")
}

// filesConfigMap returns the ConfigMap name that a spec may use to refer to its own inline files. The name includes a
// hash of the files if the Application has other processes besides the workload.
func filesConfigMap(app *v1alpha1.Application) kinds.Ref {
	if HasProcesses(app) {
		return kinds.ConfigMap.Named(UnversionedFiles(app).Name + "-" + filesHash(AllFiles(app)))
	}
	return UnversionedFiles(app)
}

// AllFilesHash returns a hash of the inline files of all processes of the Application. The result is cached, because
// the files can be large.
func (p Process) AllFilesHash() string {
	hash := cmp.Or(p.knownFilesHash, new(string))
	if *hash == "" {
		*hash = filesHash(AllFiles(p.Application))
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

// FilesSize returns the total size in bytes of the inline files of the workload and of all sidecars.
func FilesSize(app *v1alpha1.Application) (size int) {
	for _, files := range FileSets(app) {
		for _, content := range files {
			size += len(content)
		}
	}
	return size
}
