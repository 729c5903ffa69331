package database

import (
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// FailedBootstrap describes a Cluster whose status shows that it has never started. It is used to decide whether the
// Cluster can safely be deleted and recreated.
type FailedBootstrap struct {
	// Failed is true if CloudNativePG has given up on the Cluster, or if its attempts to bootstrap have failed so far.
	Failed bool
	// ClaimWithData is the name of a PVC of the Cluster that may contain data, or empty if there is none. A Cluster
	// that was copied from another one has lost its status, so only its PVCs show that it has run before.
	ClaimWithData string
}

// retryBootstrap marks a Cluster that has never started for deletion and recreation, if the user has requested a retry.
// It does so if the bootstrap has failed or the spec now requests an older PostgreSQL version. Recreating is necessary
// because CloudNativePG does not let an existing Cluster change its restore source or locale, or lower its version. If
// a PVC may contain data, the Cluster is kept and a warning is added instead.
func retryBootstrap(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, cluster *child.Child, isDowngrade bool) {
	bootstrap := facts.Bootstrap
	needsRecreation := bootstrap.Failed || isDowngrade
	if !mayRecreate(app, snap) || !needsRecreation {
		return
	}
	if bootstrap.ClaimWithData != "" {
		cluster.Warnings = append(cluster.Warnings, warning.Hint(
			"%s is not recreated because its PersistentVolumeClaim %s may contain data. Ask the platform team for help",
			cluster.Ref, bootstrap.ClaimWithData))
		return
	}
	cluster.Obsolete = true
}

// mayRecreate reports whether the user has requested a retry through the reconcile annotation, and neither the
// Cluster's status nor the Application's status shows that the Cluster has ever started.
func mayRecreate(app *v1alpha1.Application, snap *live.Snapshot) bool {
	cluster := snap.Database
	if !spec.Database(app).Managed || app.Spec.Suspended || app.Status.Effective == nil {
		return false
	}
	if cluster == nil || cnpg.HasStarted(cluster) {
		return false
	}
	for _, data := range app.Status.Protected {
		if data.UID == string(cluster.UID) {
			return false
		}
	}
	return snap.RetriesAttempt(app, cluster.Annotations)
}

// retryAnnotations returns the annotation that records which retry request the Cluster was created for, so that each
// request recreates the Cluster at most once. An existing Cluster keeps its value. The result is nil if no retry had
// been requested when the Cluster was created.
func retryAnnotations(app *v1alpha1.Application, snap *live.Snapshot) map[string]string {
	if snap.Database == nil {
		return live.RetryAnnotations(app)
	}
	if request := snap.Database.Annotations[live.AnnotationRequest]; request != "" {
		return map[string]string{live.AnnotationRequest: request}
	}
	return nil
}

// failsToStart reports whether CloudNativePG has given up on a new Cluster, or all attempts to bootstrap it have failed
// so far.
func failsToStart(cluster *cnpg.Cluster, attempts []corev1.Pod) bool {
	return cnpg.HasGivenUp(cluster, attempts) || cnpg.FailedAttempts(cnpg.OwnPods(cluster, attempts)) > 0
}
