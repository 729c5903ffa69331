package render

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// awaitData returns what a migration waits for, or nil. It has one attempt, so each data service
// must have been observed ready with this spec.
func awaitData(app *v1alpha1.Application, snap *Inputs) *status.Error {
	for _, s := range DataServices(app) {
		isReported := s.Managed || meta.FindStatusCondition(app.Status.Conditions, s.Condition) != nil
		if isReported && !IsObservedReady(app, s) {
			return progressing("the %s to be ready", s.Block)
		}
	}
	if Database(app).Managed && !clusterIsReady(app, snap) {
		return progressing("the database to be ready")
	}
	if volume := Volume(app); volume.Managed && snap.Claims[volume.Name] == nil {
		return progressing("%s", volume.Ref)
	}
	return awaitProviders(app, snap)
}

// awaitProviders returns the service of another Application that a migration waits for, or nil. It does not wait for that
// Application as a whole, whose own migration may need a service of this one.
func awaitProviders(app *v1alpha1.Application, snap *Inputs) *status.Error {
	for _, provider := range snap.Providers {
		for _, s := range DataServices(provider) {
			if s.Managed && migrationSecrets(app).Has(s.Secret) && !IsObservedReady(provider, s) {
				return progressing("the %s of Application %s to be ready: see its condition %s", s.Block, provider.Name, s.Condition)
			}
		}
	}
	return nil
}

// IsObservedReady reports whether the status of an Application says that a service is ready with the present spec.
func IsObservedReady(app *v1alpha1.Application, s DataService) bool {
	c := meta.FindStatusCondition(app.Status.Conditions, s.Condition)
	return c != nil && c.Status == metav1.ConditionTrue && c.ObservedGeneration == app.Generation
}

// migrationSecrets returns the names of the Secrets that the migration reads, and of those in a secretRef.
func migrationSecrets(app *v1alpha1.Application) sets.Set[string] {
	if app.Spec.Migration == nil {
		return nil
	}
	names := sets.New[string]()
	for _, s := range DataServices(app) {
		names.Insert(s.Secret)
	}
	for _, use := range migrationOf(app).Uses() {
		if use.Kind == kinds.Secret && use.Name != app.Name {
			names.Insert(use.Name)
		}
	}
	return names
}
