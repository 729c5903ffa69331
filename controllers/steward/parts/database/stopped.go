package database

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restart"
)

// WhyStopped returns the reason why a database that should be running is stopped, such as a full disk or manual
// hibernation. It returns an empty string if the database is serving or may still be starting.
func WhyStopped(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) string {
	cluster := snap.ClusterOrEmpty()
	ready := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionDatabaseReady)
	// If the Application's spec has just changed, the database may be resuming from a suspension.
	isChanging := app.Status.ObservedGeneration != app.Generation
	switch {
	case snap.ClusterServes(), cnpg.AcceptsWrites(cluster) && !cluster.Status.IsDown():
		return ""
	case hasFullDisk(app, snap):
		return "its disk is full"
	case facts.GivenUp:
		return status.Shorten(cluster.Status.Phase)
	case !cluster.Status.IsDown(), isChanging:
		return ""
	case cnpg.Hibernates(cluster):
		return "it was hibernated manually"
	case cluster.Annotations[cnpg.AnnotationFenced] != "":
		return "it was fenced manually"
	case ready != nil && ready.Status == metav1.ConditionFalse && snap.Now.Sub(ready.LastTransitionTime.Time) >= restart.NormalDuration:
		return status.Shorten(ready.Message)
	}
	return ""
}
