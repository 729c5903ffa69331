package plan

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
)

// rejected returns the preview of an Application that is too large to render. Its only change is the stalled
// Application itself.
func rejected(app *v1alpha1.Application, problem *status.Error) ([]preview.Change, error) {
	typed := app.DeepCopy()
	typed.SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind("Application"))
	change := preview.Compare(nil, preview.Object(typed))
	err := change.Block(problem)
	return []preview.Change{change}, err
}

// ignoresStored reports whether the stored Application is paused or was rejected for its size.
func (p *previewer) ignoresStored() bool {
	if p.stored.Annotations[v1alpha1.Domain+"/paused"] == "true" {
		return true
	}
	return p.hasReason(v1alpha1.ConditionReady, v1alpha1.ReasonInvalid) && application.CheckSize(p.stored) != nil
}
