package live

import (
	batchv1 "k8s.io/api/batch/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Setting the `reconcile` annotation to a new value gives each failed migration, restore and backup one more attempt.
// The operator deletes the failed object and creates a new one.
//
// Each new object stores a digest of the annotation value under which it was created. The status also records that the
// request was handled, but that takes a separate write. If that write fails, the digest prevents a second retry for the
// same request.

// AnnotationRequest is set on the object that performs a migration, restore or backup. It contains a digest of the
// value that the Application's `reconcile` annotation had when the object was created.
const AnnotationRequest = v1alpha1.Domain + "/request"

// RetryAnnotations returns the annotations that link a new migration, restore or backup object to the current value of
// the Application's `reconcile` annotation. It returns nil if the Application does not have that annotation.
func RetryAnnotations(app *v1alpha1.Application) map[string]string {
	request := app.Annotations[v1alpha1.AnnotationReconcile]
	if request == "" {
		return nil
	}
	return map[string]string{AnnotationRequest: spec.Digest([]byte(request))}
}

// matchesRetryRequest reports whether the object with the given annotations was created under the current value of the
// Application's `reconcile` annotation.
func matchesRetryRequest(app *v1alpha1.Application, annotations map[string]string) bool {
	request := RetryAnnotations(app)[AnnotationRequest]
	return request != "" && annotations[AnnotationRequest] == request
}

// RetriesAttempt reports whether the migration, restore or backup object with the given annotations should be replaced
// if it has failed. This is the case if the user has requested a retry and the object was created before that request.
func (snap *Snapshot) RetriesAttempt(app *v1alpha1.Application, annotations map[string]string) bool {
	return snap.Retry && !matchesRetryRequest(app, annotations)
}

// RetriesJob reports whether a Job has failed and should be replaced because the user has requested a retry. job may be
// nil.
func (snap *Snapshot) RetriesJob(app *v1alpha1.Application, job *batchv1.Job) bool {
	return JobCondition(job, batchv1.JobFailed) != nil && snap.RetriesAttempt(app, job.Annotations)
}
