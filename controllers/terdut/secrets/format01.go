// This file reads what format 0.1 has stored.

//nolint:staticcheck // it reads what is deprecated
package secrets

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// keyOwnerOfFormat01 returns the ID and the creation time in the Secret of a source or a team.
func keyOwnerOfFormat01(secret *corev1.Secret) (id, created string) {
	a := secret.Annotations
	return cmp.Or(a[v1alpha1.AnnotationIntegrationID], a[v1alpha1.AnnotationUserID]), a[v1alpha1.AnnotationIntegrationCreatedAt]
}

// IsWebhookOfFormat01 reports whether 0.1 has written the key of an integration into a Secret.
func IsWebhookOfFormat01(secret *corev1.Secret) bool {
	return secret.Annotations[v1alpha1.AnnotationIntegrationID] != ""
}
