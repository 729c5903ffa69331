package render

import (
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// annotateCommand returns the command that sets an annotation of the Application. Flux would remove what kubectl writes under
// its own name, so it uses that of the plugin.
func annotateCommand(app *v1alpha1.Application, annotation, value string) string {
	return fmt.Sprintf("kubectl -n %s annotate --overwrite sapp %s %s=%s --field-manager=terdut-plugin",
		app.Namespace, app.Name, annotation, value)
}
