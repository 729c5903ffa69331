package render

import "fmt"

// annotateCommand returns the command that sets an annotation of the Application. Flux would remove what kubectl writes under
// its own name, so it uses that of the plugin.
func (r *renderer) annotateCommand(annotation, value string) string {
	return fmt.Sprintf("kubectl -n %s annotate --overwrite sapp %s %s=%s --field-manager=terdut-plugin",
		r.app.Namespace, r.app.Name, annotation, value)
}
