package render

import (
	"k8s.io/apimachinery/pkg/api/meta"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// awaitData returns what a migration waits for, or nil. It has one attempt, so each data service
// must have been observed ready with this spec.
func awaitData(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	for _, s := range spec.DataServices(app) {
		isReported := s.Managed || meta.FindStatusCondition(app.Status.Conditions, s.Condition) != nil
		if isReported && !spec.IsObservedReady(app, s) {
			return spec.Progressing("the %s to be ready", s.Block)
		}
	}
	if spec.Database(app).Managed && !database.IsReady(app, snap) {
		return spec.Progressing("the database to be ready")
	}
	if volume := spec.Volume(app); volume.Managed && snap.Claims[volume.Name] == nil {
		return spec.Progressing("%s", volume.Ref)
	}
	return awaitProviders(app, snap)
}

// awaitProviders returns the service of another Application that a migration waits for, or nil. It does not wait for that
// Application as a whole, whose own migration may need a service of this one.
func awaitProviders(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	for _, provider := range snap.Providers {
		for _, s := range spec.DataServices(provider) {
			if s.Managed && spec.MigrationSecrets(app).Has(s.Secret) && !spec.IsObservedReady(provider, s) {
				return spec.Progressing("the %s of Application %s to be ready: see its condition %s", s.Block, provider.Name, s.Condition)
			}
		}
	}
	return nil
}
