package secrets

import (
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
)

// Key returns the key in a Secret, or "" if there is none or the Secret is nil.
func Key(secret *corev1.Secret) string {
	if secret == nil {
		return ""
	}
	return string(secret.Data[v1alpha1.KeyKey])
}

// IsMalformed reports whether a key has spaces, control characters or non-ASCII characters, which no header can carry.
func IsMalformed(key string) bool {
	return strings.ContainsFunc(key, func(r rune) bool { return r <= ' ' || r > '~' })
}

// APIKeyData returns the data of a Secret with which a tenant's tools can call a server.
func APIKeyData(server *v1alpha1.TerdutServer, key string) map[string][]byte {
	return map[string][]byte{
		v1alpha1.KeyKey:         []byte(key),
		v1alpha1.URLKey:         []byte(terdut.PublicURL(server)),
		v1alpha1.InternalURLKey: []byte(terdut.BaseURL(server)),
	}
}

// GracePeriod returns how long a replaced key works: the duration in a field, or the default if the field is not set.
func GracePeriod(field *v1alpha1.Grace, otherwise time.Duration) time.Duration {
	if d, err := time.ParseDuration(string(ptr.Deref(field, ""))); err == nil {
		return d
	}
	return otherwise
}

// KeyOwner is the integration or the service account that a key belongs to. The ID alone does not identify it, because a
// server that was restored from a backup uses IDs again.
type KeyOwner struct {
	ID int64
	// CreatedAt is zero if it is not known.
	CreatedAt time.Time
}

// KeyOwnerOf returns the owner that a Secret records. The ID is 0 if the Secret has no key, or is nil.
func KeyOwnerOf(secret *corev1.Secret) KeyOwner {
	if Key(secret) == "" {
		return KeyOwner{}
	}
	id, created := secret.Annotations[v1alpha1.AnnotationObjectID], secret.Annotations[v1alpha1.AnnotationObjectCreatedAt]
	if id == "" {
		id, created = keyOwnerOfFormat01(secret)
	}
	createdAt, _ := time.Parse(time.RFC3339, created) // zero if there is none
	return KeyOwner{ID: ParseID(id), CreatedAt: createdAt}
}

// Is reports whether the owner is the object with an ID and a creation time.
func (o KeyOwner) Is(id int64, created time.Time) bool {
	return o.ID == id && remote.SameTime(o.CreatedAt, created)
}

// Annotations returns the annotations that record the owner.
func (o KeyOwner) Annotations() map[string]string {
	return map[string]string{
		v1alpha1.AnnotationObjectID:        FormatID(o.ID),
		v1alpha1.AnnotationObjectCreatedAt: o.CreatedAt.UTC().Format(time.RFC3339),
	}
}

// ParseID returns the ID in an annotation, or 0 if it has none.
func ParseID(text string) int64 {
	id, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return 0
	}
	return id
}

// FormatID returns an ID as the value of an annotation, or "" for 0.
func FormatID(id int64) string {
	if id == 0 {
		return ""
	}
	return strconv.FormatInt(id, 10)
}
