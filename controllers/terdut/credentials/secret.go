package credentials

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
)

// NewSecret returns the configuration of an empty Secret of the operator.
func NewSecret(name types.NamespacedName) *corev1ac.SecretApplyConfiguration {
	return corev1ac.Secret(name.Name, name.Namespace).WithLabels(map[string]string{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy})
}

// ReadSecret returns a Secret from the first reader that has it, or nil.
func ReadSecret(ctx context.Context, name types.NamespacedName, from ...client.Reader) (*corev1.Secret, error) {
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

// DeleteSecret deletes a Secret that was read, and no later one of its name.
func DeleteSecret(ctx context.Context, c client.Client, secret *corev1.Secret) error {
	if err := c.Delete(ctx, secret, client.Preconditions{UID: &secret.UID}); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete Secret %s/%s: %w", secret.Namespace, secret.Name, err)
	}
	return nil
}

// KeyOwner is the integration or the service account that the key in a Secret belongs to. The
// ID alone does not identify it: a server that was restored from a backup uses IDs again.
type KeyOwner struct {
	ID int64
	// CreatedAt is zero if it is not known.
	CreatedAt time.Time
}

// KeyOwnerOf returns what a Secret records. The ID is 0 if it has no key, or is nil.
func KeyOwnerOf(secret *corev1.Secret) KeyOwner {
	if keyIn(secret) == "" {
		return KeyOwner{}
	}
	id, created := secret.Annotations[v1alpha1.AnnotationObjectID], secret.Annotations[v1alpha1.AnnotationObjectCreatedAt]
	if id == "" {
		id, created = keyOwnerOfFormat01(secret)
	}
	at, _ := time.Parse(time.RFC3339, created) // zero if there is none
	return KeyOwner{ID: parseID(id), CreatedAt: at}
}

// Is reports whether this is the object with an ID and a time of creation.
func (o KeyOwner) Is(id int64, created time.Time) bool {
	return o.ID == id && remote.SameTime(o.CreatedAt, created)
}

// Annotations returns the annotations that record it.
func (o KeyOwner) Annotations() map[string]string {
	return map[string]string{v1alpha1.AnnotationObjectID: formatID(o.ID), v1alpha1.AnnotationObjectCreatedAt: o.CreatedAt.UTC().Format(time.RFC3339)}
}

// keyIn returns the key in a Secret, which may be nil.
func keyIn(secret *corev1.Secret) string {
	if secret == nil {
		return ""
	}
	return string(secret.Data[v1alpha1.KeyKey])
}

func secretKey(namespace, name string) types.NamespacedName {
	return types.NamespacedName{Namespace: namespace, Name: name}
}
