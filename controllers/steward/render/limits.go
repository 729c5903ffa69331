package render

import (
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// The sizes above which a spec gets a warning. It is applied all the same.
const (
	maxFilesSize = 256 << 10
	maxEnvSize   = 64 << 10
)

// limitWarnings returns a warning for large files, and for the first process with large variables.
func limitWarnings(app *v1alpha1.Application) (warnings []string) {
	if size := spec.FilesSize(app); size > maxFilesSize {
		subject := "spec.workload.files"
		if len(spec.AllFiles(app)) > len(app.Spec.Workload.Files) {
			subject += ", with those of the sidecars,"
		}
		warnings = append(warnings, fmt.Sprintf("%s has %d KiB, more than the limit of %d: "+
			"put large files into the image, or into a Secret for secretFiles", subject, size>>10, maxFilesSize>>10))
	}
	for _, p := range spec.Processes(app) {
		size := 0
		for _, c := range p.Containers() {
			for _, variable := range c.Workload.Env {
				size += len(variable.Name) + len(variable.Value)
			}
		}
		if size > maxEnvSize {
			return append(warnings, fmt.Sprintf("spec.%s.env has %d KiB, more than the limit of %d: "+
				"put large values into a ConfigMap or Secret for envFrom", p.Field, size>>10, maxEnvSize>>10))
		}
	}
	return warnings
}
