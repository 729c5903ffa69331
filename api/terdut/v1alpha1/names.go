package v1alpha1

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// Domain is the prefix of the finalizer and of all annotations.
	Domain = "terdut.ryuvia.com"
	// Finalizer stands on every custom resource that has something to clean up.
	Finalizer = Domain + "/cleanup"

	// LabelManagedBy with the value ManagedBy stands on every object that the
	// operator makes. Caches are filtered by it; it does not prove ownership.
	LabelManagedBy = "app.kubernetes.io/managed-by"
	// LabelName with the value AppName stands on the pods of every server.
	LabelName = "app.kubernetes.io/name"
	// LabelInstance is the name of the TerdutServer.
	LabelInstance = "app.kubernetes.io/instance"
	// ManagedBy is the value of LabelManagedBy.
	ManagedBy = "terdut-operator"
	// AppName is the value of LabelName.
	AppName = "terdut-server"

	// AnnotationPaused with the value "true" stops all changes for a resource, in the
	// cluster and on the server, until it is removed or the resource is deleted.
	AnnotationPaused = Domain + "/paused"
	// AnnotationReconcile reads everything anew, at once, each time its value changes.
	// status.reconciled has the last value that was handled.
	AnnotationReconcile = Domain + "/reconcile"
	// AnnotationRotate asks for a new key each time its value changes: on a
	// TerdutServer for a new operator key, on a TerdutAlertSource for a new webhook key.
	AnnotationRotate = Domain + "/rotate"
	// AnnotationForceOrphan with the value "true" deletes a resource without any call
	// to its server, and leaves what is there. A TerdutServer with it is deleted although
	// teams live on it.
	AnnotationForceOrphan = Domain + "/force-orphan"

	// AnnotationObjectID and AnnotationObjectCreatedAt stand on a Secret with a key and say
	// which integration or service account the key belongs to.
	AnnotationObjectID        = Domain + "/object-id"
	AnnotationObjectCreatedAt = Domain + "/object-created-at"

	// AnnotationIssuer stands on a Secret with the operator's key and names the host that
	// issued it. The key is sent to no other host.
	AnnotationIssuer = Domain + "/issuer"

	// AnnotationSecretsHash stands on the pods of a server. It changes with the value of
	// any Secret that they read, which restarts them.
	AnnotationSecretsHash = Domain + "/secrets-hash"
	// AnnotationDefaults stands on the pods of a server: the number of the defaults that they were
	// rendered with. An upgrade of the operator does not change it.
	AnnotationDefaults = Domain + "/defaults"

	// LabelCredentials stands on Secrets with an API key in the namespaces of teams:
	// CredentialsOfTeam for a key that reaches one team, CredentialsMirror for a copy of
	// the operator's key.
	LabelCredentials  = Domain + "/credentials"
	CredentialsOfTeam = "team"
	CredentialsMirror = "mirror"
	// AnnotationMirrorOf stands on a copy of the operator's key and names its
	// TerdutServer, as <namespace>/<name>.
	AnnotationMirrorOf = Domain + "/mirror-of"

	// KeyKey, URLKey and InternalURLKey are the keys of credentials and webhook Secrets:
	// an API key, the address for people, and the address for pods. Values have no newline.
	KeyKey         = "key"
	URLKey         = "url"
	InternalURLKey = "internalURL"
)

// IsOn reports whether a switch-like annotation is on: its value is "true".
func IsOn(o metav1.Object, annotation string) bool { return o.GetAnnotations()[annotation] == "true" }

// CredentialsSecretName is the Secret with the operator's key for a TerdutServer.
func CredentialsSecretName(server string) string { return server + "-operator-credentials" }

// FirstUserSecretName is the Secret with name and password of the first user of a
// TerdutServer.
func FirstUserSecretName(server string) string { return server + "-first-user" }

// TeamCredentialsSecretName is the Secret with the API key of a TerdutTeam.
func TeamCredentialsSecretName(team string) string { return team + "-terdut-key" }

// MirrorSecretName is the Secret with a copy of the operator's key for a TerdutServer.
func MirrorSecretName(server, namespace string) string {
	return server + "." + namespace + "-terdut-credentials"
}

// WebhookSecretName is the Secret with URL and key of a TerdutAlertSource.
func WebhookSecretName(source string) string { return source + "-terdut-webhook" }

// Token returns the value of an annotation as a status records it: at most 256 bytes.
func Token(o metav1.Object, annotation string) string {
	value := o.GetAnnotations()[annotation]
	return strings.ToValidUTF8(value[:min(len(value), 256)], "")
}
