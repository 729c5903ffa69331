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

// FileSets returns the files of the workload and of each sidecar, by [Process.FilePrefix]. The maps are the spec's own,
// not copies.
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

// FilePrefix returns the prefix that distinguishes the files of a sidecar from other files with the same path.
func (p Process) FilePrefix() string {
	if p.IsSidecar {
		return p.Field + ":"
	}
	return ""
}

// AllFiles returns the content of all files by prefix and path. They share one ConfigMap, which a revision keeps.
func AllFiles(app *v1alpha1.Application) map[string]string {
	all := map[string]string{}
	for prefix, files := range FileSets(app) {
		for path, content := range files {
			all[prefix+path] = content
		}
	}
	return all
}

// HasFiles reports whether a container of the process has files.
func (p Process) HasFiles() bool {
	return len(p.Workload.Files) > 0 || slices.ContainsFunc(p.Sidecars, Process.HasFiles)
}

// UnversionedFiles returns the ConfigMap in which releases up to 0.3 kept the files of an Application with one process.
func UnversionedFiles(app *v1alpha1.Application) kinds.Ref {
	return kinds.ConfigMap.Named(app.Name + "-files")
}

// filesConfigMap returns the name under which a spec may refer to its own files.
func filesConfigMap(app *v1alpha1.Application) kinds.Ref {
	if HasProcesses(app) {
		return kinds.ConfigMap.Named(UnversionedFiles(app).Name + "-" + filesHash(AllFiles(app)))
	}
	return UnversionedFiles(app)
}

// AllFilesHash returns the hash of the files of all processes. It is computed once, because files may be large.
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

// FilesSize returns the bytes in the files of the workload and of all sidecars.
func FilesSize(app *v1alpha1.Application) (size int) {
	for _, files := range FileSets(app) {
		for _, content := range files {
			size += len(content)
		}
	}
	return size
}
