package render

import (
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// A new value of the annotation reconcile gives one more attempt to each migration, restore and backup that has failed: its object
// is obsolete. Each attempt records the value that it was created under, because the status says that the request is answered
// only after one more write, which may fail.

// annotationRequest on an attempt has a digest of the annotation reconcile.
const annotationRequest = v1alpha1.Domain + "/request"

// RetryCommand returns the command that asks for another attempt.
func RetryCommand(app *v1alpha1.Application) string {
	return fmt.Sprintf("kubectl terdut reconcile -n %s application/%s", app.Namespace, app.Name)
}

// retryAnnotations returns the annotations of an attempt that is created now, or nil if nothing was ever asked for.
func retryAnnotations(app *v1alpha1.Application) map[string]string {
	request := app.Annotations[v1alpha1.AnnotationReconcile]
	if request == "" {
		return nil
	}
	return map[string]string{annotationRequest: digest([]byte(request))}
}

// answersRetry reports whether the attempt with these annotations is the one that was asked for.
func answersRetry(app *v1alpha1.Application, attempt map[string]string) bool {
	request := retryAnnotations(app)[annotationRequest]
	return request != "" && attempt[annotationRequest] == request
}

// retriesAttempt reports whether the attempt with these annotations is replaced if it has failed.
func (r *renderer) retriesAttempt(attempt map[string]string) bool {
	return r.in.Retry && !answersRetry(r.app, attempt)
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
func MayRecreateDatabase(app *v1alpha1.Application, in Inputs) bool {
	r := &renderer{app: app, in: in}
	cluster := in.Database
	if !Database(app).Managed || cluster == nil || HasStarted(cluster) || app.Spec.Suspended || app.Status.Effective == nil {
		return false
	}
	for _, data := range app.Status.Protected {
		if data.UID == string(cluster.UID) {
			return false
		}
	}
	return r.retriesAttempt(cluster.Annotations)
}

// retryDatabase replaces a Cluster that has failed to start, if that is asked for. CloudNativePG makes no further attempt, and
// takes no other source, locale or earlier version for an existing one.
func (r *renderer) retryDatabase(cluster *Child, isDowngrade bool) {
	switch attempts := r.in.Bootstrap; {
	case !MayRecreateDatabase(r.app, r.in), !attempts.Failed && !isDowngrade:
	case attempts.Data != "":
		cluster.Warnings = append(cluster.Warnings, fmt.Sprintf(
			"%s is not created again, because its claim %s may have data: ask the platform team", cluster.Ref, attempts.Data))
	default:
		cluster.Obsolete = true
	}
}

// databaseRequestRecord returns the record of the request that the Cluster was or will be created under, or nil.
func (r *renderer) databaseRequestRecord() map[string]string {
	if r.in.Database == nil {
		return retryAnnotations(r.app)
	}
	if request := r.in.Database.Annotations[annotationRequest]; request != "" {
		return map[string]string{annotationRequest: request}
	}
	return nil
}
