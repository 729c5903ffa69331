package spec

import (
	"cmp"
	"fmt"
	"strings"

	"al.essio.dev/pkg/shellescape"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tendv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Progressing returns a status error with the reason Progressing and the message "waiting for ...". Use it for a wait
// that ends without any action by the user.
func Progressing(format string, args ...any) *status.Error {
	return status.Waiting("", v1alpha1.ReasonProgressing, "waiting for "+format, args...)
}

// AnnotateCommand returns the kubectl command that sets an annotation on the Application. The command uses the field
// manager of the kubectl-terdut plugin, because Flux removes fields that were written by kubectl's default field
// manager.
func AnnotateCommand(app *v1alpha1.Application, annotation, value string) string {
	// The value may contain names from the spec that the CRD does not restrict.
	return fmt.Sprintf("kubectl -n %s annotate --overwrite sapp %s %s=%s --field-manager=terdut-plugin",
		app.Namespace, app.Name, annotation, shellescape.Quote(value))
}

// RetryCommand returns the kubectl command with which a user can retry the failed operations of an Application.
func RetryCommand(app *v1alpha1.Application) string {
	return fmt.Sprintf("kubectl terdut reconcile -n %s application/%s", app.Namespace, app.Name)
}

// SandboxStop returns an explanation for the user if the Application is stopped because its sandbox is suspended.
// Otherwise it returns "". In a suspended sandbox, the App controller (module tend) sets spec.suspended on the
// Application, and sets the field again if a user removes it.
func SandboxStop(app *v1alpha1.Application) string {
	sandbox, isInSandbox := strings.CutPrefix(app.Namespace, tendv1alpha1.NamespaceName(""))
	if !isInSandbox || !app.Spec.Suspended || app.Annotations[tendv1alpha1.AnnotationStopped] == "" {
		return ""
	}
	return fmt.Sprintf("the sandbox is suspended. For details, run kubectl terdut status tapp/%s", sandbox)
}

// ResumeAdvice returns a message that tells the user how to resume a suspended Application.
func ResumeAdvice(app *v1alpha1.Application) string {
	return cmp.Or(SandboxStop(app), "remove spec.suspended")
}
