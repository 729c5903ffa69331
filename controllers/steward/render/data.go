package render

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// dataMeta returns the labels and annotations of an object with data.
func dataMeta(app *v1alpha1.Application, s spec.DataService, existing metav1.ObjectMeta, d defaults.Set) metav1.ObjectMeta {
	annotations := d.Annotations()
	annotations[v1alpha1.AnnotationDeletionPolicy] = string(s.Policy(existing.Annotations))
	return metav1.ObjectMeta{Labels: dataLabels(app), Annotations: annotations}
}

// LiveFailover is an existing RedisFailover. The kind has no status.
type LiveFailover = kinds.Object[FailoverImage, struct{}]
