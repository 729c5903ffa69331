package render

import (
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// A new value of the annotation reconcile gives one more attempt to each migration, restore and backup that has failed: its object
// is obsolete. Each attempt records the value that it was created under, because the status says that the request is answered
// only after one more write, which may fail.

// annotationRequest on an attempt has a digest of the annotation reconcile.
const annotationRequest = v1alpha1.Domain + "/request"

// retryAnnotations returns the annotations of an attempt that is created now, or nil if nothing was ever asked for.
func retryAnnotations(app *v1alpha1.Application) map[string]string {
	request := app.Annotations[v1alpha1.AnnotationReconcile]
	if request == "" {
		return nil
	}
	return map[string]string{annotationRequest: spec.Digest([]byte(request))}
}

// answersRetry reports whether the attempt with these annotations is the one that was asked for.
func answersRetry(app *v1alpha1.Application, attempt map[string]string) bool {
	request := retryAnnotations(app)[annotationRequest]
	return request != "" && attempt[annotationRequest] == request
}

// retriesAttempt reports whether the attempt with these annotations is replaced if it has failed.
func retriesAttempt(app *v1alpha1.Application, snap *Inputs, attempt map[string]string) bool {
	return snap.Retry && !answersRetry(app, attempt)
}

// FailedBootstrap are the facts about a Cluster whose status shows no start.
type FailedBootstrap struct {
	// Failed is true if CloudNativePG has given up, or its attempts fail.
	Failed bool
	// Data names a claim that CloudNativePG is not still filling for the first time, or is "". A copy of a Cluster has no status,
	// so only its claims show that it has data.
	Data string
}

// MayRecreateDatabase reports whether another attempt is asked for, and the Cluster is not known to have started.
func MayRecreateDatabase(app *v1alpha1.Application, snap *Inputs) bool {
	cluster := snap.Database
	if !spec.Database(app).Managed || cluster == nil || cnpg.HasStarted(cluster) || app.Spec.Suspended || app.Status.Effective == nil {
		return false
	}
	for _, data := range app.Status.Protected {
		if data.UID == string(cluster.UID) {
			return false
		}
	}
	return retriesAttempt(app, snap, cluster.Annotations)
}

// retryDatabase replaces a Cluster that has failed to start, if that is asked for. CloudNativePG makes no further attempt, and
// takes no other source, locale or earlier version for an existing one.
func retryDatabase(app *v1alpha1.Application, snap *Inputs, dbFacts *DatabaseFacts, cluster *Child, isDowngrade bool) {
	switch attempts := dbFacts.Bootstrap; {
	case !MayRecreateDatabase(app, snap), !attempts.Failed && !isDowngrade:
	case attempts.Data != "":
		cluster.Warnings = append(cluster.Warnings, fmt.Sprintf(
			"%s is not created again, because its claim %s may have data: ask the platform team", cluster.Ref, attempts.Data))
	default:
		cluster.Obsolete = true
	}
}

// databaseRequestRecord returns the record of the request that the Cluster was or will be created under, or nil.
func databaseRequestRecord(app *v1alpha1.Application, snap *Inputs) map[string]string {
	if snap.Database == nil {
		return retryAnnotations(app)
	}
	if request := snap.Database.Annotations[annotationRequest]; request != "" {
		return map[string]string{annotationRequest: request}
	}
	return nil
}
