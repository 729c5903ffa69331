package render

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// awaitData returns what a migration waits for, or nil. It has one attempt, so each data service
// must have been observed ready with this spec.
func (r *renderer) awaitData() *status.Error {
	for _, s := range DataServices(r.app) {
		c := meta.FindStatusCondition(r.app.Status.Conditions, s.Condition)
		if c == nil && s.Managed || c != nil && (c.Status != metav1.ConditionTrue || c.ObservedGeneration != r.app.Generation) {
			return waitsFor("the %s to be ready", s.Block)
		}
	}
	if Database(r.app).Managed && !r.clusterIsReady() {
		return waitsFor("the database to be ready")
	}
	if volume := Volume(r.app); volume.Managed && r.in.Claims[volume.Name] == nil {
		return waitsFor("%s", volume.Ref)
	}
	return nil
}
