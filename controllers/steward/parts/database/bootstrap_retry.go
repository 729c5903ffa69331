package database

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// FailedBootstrap are the facts about a Cluster whose status shows no start.
type FailedBootstrap struct {
	// Failed is true if CloudNativePG has given up, or its attempts fail.
	Failed bool
	// Data names a claim that CloudNativePG is not still filling for the first time, or is "". A copy of a Cluster has no status,
	// so only its claims show that it has data.
	Data string
}

// mayRecreateDatabase reports whether another attempt is asked for, and the Cluster is not known to have started.
func mayRecreateDatabase(app *v1alpha1.Application, snap *live.Snapshot) bool {
	cluster := snap.Database
	if !spec.Database(app).Managed || cluster == nil || cnpg.HasStarted(cluster) || app.Spec.Suspended || app.Status.Effective == nil {
		return false
	}
	for _, data := range app.Status.Protected {
		if data.UID == string(cluster.UID) {
			return false
		}
	}
	return snap.RetriesAttempt(app, cluster.Annotations)
}

// retryDatabase replaces a Cluster that has failed to start, if that is asked for. CloudNativePG makes no further attempt, and
// takes no other source, locale or earlier version for an existing one.
func retryDatabase(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, cluster *child.Child, isDowngrade bool) {
	switch attempts := facts.Bootstrap; {
	case !mayRecreateDatabase(app, snap), !attempts.Failed && !isDowngrade:
	case attempts.Data != "":
		cluster.Warnings = append(cluster.Warnings, fmt.Sprintf(
			"%s is not created again, because its claim %s may have data: ask the platform team", cluster.Ref, attempts.Data))
	default:
		cluster.Obsolete = true
	}
}

// databaseRequestRecord returns the record of the request that the Cluster was or will be created under, or nil.
func databaseRequestRecord(app *v1alpha1.Application, snap *live.Snapshot) map[string]string {
	if snap.Database == nil {
		return live.RetryAnnotations(app)
	}
	if request := snap.Database.Annotations[live.AnnotationRequest]; request != "" {
		return map[string]string{live.AnnotationRequest: request}
	}
	return nil
}

// failsToStart reports whether CloudNativePG has given a new Cluster up, or its attempts have failed so far.
func failsToStart(cluster *cnpg.Cluster, attempts []corev1.Pod) bool {
	has := func(phase corev1.PodPhase) bool {
		return slices.ContainsFunc(attempts, func(p corev1.Pod) bool {
			return p.Status.Phase == phase && !p.CreationTimestamp.Before(&cluster.CreationTimestamp)
		})
	}
	return cnpg.StalledPhases.Has(cluster.Status.Phase) || has(corev1.PodFailed) && !has(corev1.PodSucceeded)
}
