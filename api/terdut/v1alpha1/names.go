package v1alpha1

import (
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// Domain is the prefix of the terdut module's finalizer and annotations.
	Domain = "terdut.ryuvia.com"
	// Finalizer is added to every custom resource of this module that needs cleanup before it is deleted.
	Finalizer = Domain + "/cleanup"

	// LabelManagedBy is set to ManagedBy on every object that the operator creates. The operator's caches filter by
	// this label. Anyone can set the label, so it does not prove that the operator owns an object.
	LabelManagedBy = "app.kubernetes.io/managed-by"
	// LabelName is set to AppName on the pods of every TerdutServer.
	LabelName = "app.kubernetes.io/name"
	// LabelInstance contains the name of the TerdutServer that an object belongs to.
	LabelInstance = "app.kubernetes.io/instance"
	// ManagedBy is the value of LabelManagedBy.
	ManagedBy = "terdut-operator"
	// AppName is the value of LabelName.
	AppName = "terdut-server"

	// AnnotationPaused, when set to "true", stops the operator from making any changes for a resource, both in the
	// cluster and on terdut-server. The pause lasts until the annotation is removed or the resource is deleted.
	AnnotationPaused = Domain + "/paused"
	// AnnotationReconcile triggers an immediate reconcile with freshly read data whenever its value changes.
	// status.reconciled shows the last value that the operator has handled.
	AnnotationReconcile = Domain + "/reconcile"
	// AnnotationRotate requests a new key whenever its value changes. On a TerdutServer, it rotates the operator's API
	// key. On a TerdutAlertSource, it rotates the webhook key.
	AnnotationRotate = Domain + "/rotate"
	// AnnotationForceOrphan, when set to "true", lets a resource be deleted without any request to terdut-server. Its
	// objects are left on the server. A TerdutServer with this annotation is deleted even if it still has teams.
	AnnotationForceOrphan = Domain + "/force-orphan"

	// AnnotationObjectID and AnnotationObjectCreatedAt are set on a Secret that contains a key. Together they identify
	// the integration or service account on terdut-server that the key belongs to.
	AnnotationObjectID        = Domain + "/object-id"
	AnnotationObjectCreatedAt = Domain + "/object-created-at"

	// AnnotationIssuer is set on a Secret that contains the operator's API key, and records the host that issued the
	// key. The operator never sends the key to any other host.
	AnnotationIssuer = Domain + "/issuer"

	// AnnotationSecretsHash on the pod template of a TerdutServer is a hash of the Secret values that the pods read.
	// When one of these values changes, the new hash restarts the pods.
	AnnotationSecretsHash = Domain + "/secrets-hash"
	// AnnotationDefaults has a constant value on the pod template of a TerdutServer. Operator versions up to 0.11 render
	// a template that lacks it with the defaults of version 0.3.
	AnnotationDefaults = Domain + "/defaults"

	// LabelCredentials marks the Secrets with API keys that the operator writes into the namespaces of teams. Its value
	// is CredentialsOfTeam for a key that is limited to one team, or CredentialsMirror for a copy of the operator's own
	// key.
	LabelCredentials  = Domain + "/credentials"
	CredentialsOfTeam = "team"
	CredentialsMirror = "mirror"
	// AnnotationMirrorOf is set on a Secret that contains a copy of the operator's API key. It identifies the
	// TerdutServer that the key is for, as <namespace>/<name>.
	AnnotationMirrorOf = Domain + "/mirror-of"

	// KeyKey, URLKey and InternalURLKey are the entries of credentials Secrets and webhook Secrets. They contain the
	// API key, the public address, and the address for use inside the cluster. The values contain no newline.
	KeyKey         = "key"
	URLKey         = "url"
	InternalURLKey = "internalURL"
)

// IsOn reports whether the given annotation is set to "true" on an object.
func IsOn(o metav1.Object, annotation string) bool { return o.GetAnnotations()[annotation] == "true" }

// CredentialsSecretName returns the name of the Secret that stores the operator's API key for a TerdutServer.
func CredentialsSecretName(server string) string { return server + "-operator-credentials" }

// KeptTeamSecretName returns the name of the Secret, in the namespace of a TerdutServer, that records which namespace
// left the team with the given ID on that server.
func KeptTeamSecretName(server string, team int64) string {
	return server + "-kept-team-" + strconv.FormatInt(team, 10)
}

// FirstUserSecretName returns the name of the Secret that stores the username and password of a TerdutServer's first
// user.
func FirstUserSecretName(server string) string { return server + "-first-user" }

// TeamCredentialsSecretName returns the name of the Secret that stores the API key of a TerdutTeam.
func TeamCredentialsSecretName(team string) string { return team + "-terdut-key" }

// MirrorSecretName returns the name of the Secret in a team's namespace that stores a copy of the operator's API key.
// The arguments identify the TerdutServer.
func MirrorSecretName(server, namespace string) string {
	return server + "." + namespace + "-terdut-credentials"
}

// WebhookSecretName returns the default name of the Secret that stores the URL and key of a TerdutAlertSource.
func WebhookSecretName(source string) string { return source + "-terdut-webhook" }

// Token returns the value of an annotation in the form that is stored in a status, which is truncated to 256 bytes of
// valid UTF-8.
func Token(o metav1.Object, annotation string) string {
	value := o.GetAnnotations()[annotation]
	return strings.ToValidUTF8(value[:min(len(value), 256)], "")
}
