// Package secrets stores API keys and webhook keys in Kubernetes Secrets. A terdut-server returns a new key only once,
// so a key that the operator fails to store is lost.
package secrets

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// New returns the apply configuration for an empty Secret with the operator's managed-by label.
func New(name types.NamespacedName) *corev1ac.SecretApplyConfiguration {
	return corev1ac.Secret(name.Name, name.Namespace).WithLabels(map[string]string{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy})
}

// Read tries the readers in order, and returns the Secret from the first reader that finds it. It returns nil if none
// of them does.
func Read(ctx context.Context, name types.NamespacedName, from ...client.Reader) (*corev1.Secret, error) {
	for _, reader := range from {
		secret := &corev1.Secret{}
		switch err := reader.Get(ctx, name, secret); {
		case err == nil:
			return secret, nil
		case !apierrors.IsNotFound(err):
			return nil, fmt.Errorf("read Secret %s: %w", name, err)
		}
	}
	return nil, nil
}
