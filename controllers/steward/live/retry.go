package live

import (
	batchv1 "k8s.io/api/batch/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// A new value of the annotation reconcile gives one more attempt to each migration, restore and backup that has failed:
// its object is obsolete. Each attempt records the value that it was created under, because the status says that the
// request is answered only after one more write, which may fail.

// AnnotationRequest on an attempt has a digest of the annotation reconcile.
const AnnotationRequest = v1alpha1.Domain + "/request"

// RetryAnnotations returns the annotations of an attempt that is created now, or nil if nothing was ever asked for.
func RetryAnnotations(app *v1alpha1.Application) map[string]string {
	request := app.Annotations[v1alpha1.AnnotationReconcile]
	if request == "" {
		return nil
	}
	return map[string]string{AnnotationRequest: spec.Digest([]byte(request))}
}

// answersRetry reports whether the attempt with these annotations was created for the current request.
func answersRetry(app *v1alpha1.Application, annotations map[string]string) bool {
	request := RetryAnnotations(app)[AnnotationRequest]
	return request != "" && annotations[AnnotationRequest] == request
}

// RetriesAttempt reports whether the attempt with these annotations is replaced if it has failed.
func (snap *Snapshot) RetriesAttempt(app *v1alpha1.Application, annotations map[string]string) bool {
	return snap.Retry && !answersRetry(app, annotations)
}

// RetriesJob reports whether a Job, which may be nil, has failed and is replaced on request.
func (snap *Snapshot) RetriesJob(app *v1alpha1.Application, job *batchv1.Job) bool {
	return JobCondition(job, batchv1.JobFailed) != nil && snap.RetriesAttempt(app, job.Annotations)
}
