package render

import (
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// The sizes above which a spec gets a warning. It is applied all the same.
const (
	maxFilesSize = 256 << 10
	maxEnvSize   = 64 << 10
)

// FilesSize returns the bytes in the files of the workload and of all sidecars.
func FilesSize(app *v1alpha1.Application) (size int) {
	for _, files := range FileSets(app) {
		for _, content := range files {
			size += len(content)
		}
	}
	return size
}

// limitWarnings returns a warning for large files, and for the first process with large variables.
func limitWarnings(app *v1alpha1.Application) (warnings []string) {
	if size := FilesSize(app); size > maxFilesSize {
		subject := "spec.workload.files"
		if len(allFiles(app)) > len(app.Spec.Workload.Files) {
			subject += ", with those of the sidecars,"
		}
		warnings = append(warnings, fmt.Sprintf("%s has %d KiB, more than the limit of %d: "+
			"put large files into the image, or into a Secret for secretFiles", subject, size>>10, maxFilesSize>>10))
	}
	for _, p := range Processes(app) {
		size := 0
		for _, c := range p.containers() {
			for _, variable := range c.workload.Env {
				size += len(variable.Name) + len(variable.Value)
			}
		}
		if size > maxEnvSize {
			return append(warnings, fmt.Sprintf("spec.%s.env has %d KiB, more than the limit of %d: "+
				"put large values into a ConfigMap or Secret for envFrom", p.field, size>>10, maxEnvSize>>10))
		}
	}
	return warnings
}
