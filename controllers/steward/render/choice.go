package render

import (
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// revisionWarnings returns what keeps a rollback from working.
func revisionWarnings(app *v1alpha1.Application, snap *live.Snapshot) (warnings []string) {
	if snap.Revisions.Warning != "" {
		warnings = append(warnings, snap.Revisions.Warning)
	}
	if app.Annotations[v1alpha1.AnnotationRollback] != "" && revision.RollbackOf(app).To == 0 {
		warnings = append(warnings,
			fmt.Sprintf("the annotation %s is not understood: set it with kubectl terdut rollback -n %s application/%s",
				v1alpha1.AnnotationRollback, app.Namespace, app.Name))
	}
	return warnings
}
