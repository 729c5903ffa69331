package secrets

import (
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
)

// Key returns the API or webhook key stored in a Secret. It returns "" if the Secret is nil or contains no key.
func Key(secret *corev1.Secret) string {
	if secret == nil {
		return ""
	}
	return string(secret.Data[v1alpha1.KeyKey])
}

// IsMalformed reports whether a key contains spaces, control characters or non-ASCII characters, which make it unusable
// in an HTTP header.
func IsMalformed(key string) bool {
	return strings.ContainsFunc(key, func(r rune) bool { return r <= ' ' || r > '~' })
}

// APIKeyData returns the Secret data that a tenant's tools need to call a server: the API key and the server's public
// and internal URLs.
func APIKeyData(server *v1alpha1.TerdutServer, key string) map[string][]byte {
	return map[string][]byte{
		v1alpha1.KeyKey:         []byte(key),
		v1alpha1.URLKey:         []byte(terdut.PublicURL(server)),
		v1alpha1.InternalURLKey: []byte(terdut.BaseURL(server)),
	}
}

// GracePeriod returns how long the old key stays valid after a rotation. The first argument is the spec field with the
// duration, and the second is the default to return if that field is not set.
func GracePeriod(field *v1alpha1.Grace, otherwise time.Duration) time.Duration {
	if d, err := time.ParseDuration(string(ptr.Deref(field, ""))); err == nil {
		return d
	}
	return otherwise
}

// KeyOwner identifies the integration or service account that a key belongs to. It includes the creation time as well
// as the ID, because a server that was restored from a backup reuses IDs.
type KeyOwner struct {
	// ID is the ID of the integration or service account on the server.
	ID int64
	// CreatedAt is the owner's creation time, or zero if it is unknown.
	CreatedAt time.Time
}

// KeyOwnerOf returns the owner of the key in a Secret, as recorded in the Secret's annotations. The returned ID is 0 if
// the Secret is nil or contains no key.
func KeyOwnerOf(secret *corev1.Secret) KeyOwner {
	if Key(secret) == "" {
		return KeyOwner{}
	}
	return ObjectOf(secret)
}

// ObjectOf returns the server-side object that a Secret's annotations identify.
func ObjectOf(secret *corev1.Secret) KeyOwner {
	id, created := secret.Annotations[v1alpha1.AnnotationObjectID], secret.Annotations[v1alpha1.AnnotationObjectCreatedAt]
	if id == "" {
		id, created = legacyKeyOwner(secret)
	}
	// A missing or invalid annotation yields the zero time, which means that the creation time is unknown.
	createdAt, _ := time.Parse(time.RFC3339, created)
	return KeyOwner{ID: ParseID(id), CreatedAt: createdAt}
}

// Is reports whether the key's owner is the server-side object with the given ID and creation time.
func (o KeyOwner) Is(id int64, created time.Time) bool {
	return o.ID == id && remote.SameTime(o.CreatedAt, created)
}

// Annotations returns the Secret annotations that record the key's owner.
func (o KeyOwner) Annotations() map[string]string {
	return map[string]string{
		v1alpha1.AnnotationObjectID:        FormatID(o.ID),
		v1alpha1.AnnotationObjectCreatedAt: o.CreatedAt.UTC().Format(time.RFC3339),
	}
}

// ParseID parses an ID from an annotation value. It returns 0 if the value is empty or not a number.
func ParseID(text string) int64 {
	id, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return 0
	}
	return id
}

// FormatID formats an ID as an annotation value. It returns "" if the ID is 0.
func FormatID(id int64) string {
	if id == 0 {
		return ""
	}
	return strconv.FormatInt(id, 10)
}
