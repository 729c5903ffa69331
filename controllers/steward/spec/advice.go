package spec

import (
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Progressing returns the problem "waiting for ...", for a wait that ends by itself.
func Progressing(format string, args ...any) *status.Error {
	return status.Waiting("", v1alpha1.ReasonProgressing, "waiting for "+format, args...)
}

// AnnotateCommand returns the command that sets an annotation of the Application. It uses the plugin's field manager,
// because Flux removes what kubectl's own field manager writes.
func AnnotateCommand(app *v1alpha1.Application, annotation, value string) string {
	return fmt.Sprintf("kubectl -n %s annotate --overwrite sapp %s %s=%s --field-manager=terdut-plugin",
		app.Namespace, app.Name, annotation, value)
}

// RetryCommand returns the command that asks for another attempt.
func RetryCommand(app *v1alpha1.Application) string {
	return fmt.Sprintf("kubectl terdut reconcile -n %s application/%s", app.Namespace, app.Name)
}
