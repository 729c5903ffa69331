package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// CredentialsMode says which API keys the namespaces of teams get.
//
// +kubebuilder:validation:Enum=Auto;Scoped;Mirrored;OperatorOnly
type CredentialsMode string

const (
	// CredentialsAuto is Scoped if the server has service accounts, else OperatorOnly.
	CredentialsAuto CredentialsMode = "Auto"
	// CredentialsScoped: each TerdutTeam gets an API key that reaches only that team.
	CredentialsScoped CredentialsMode = "Scoped"
	// CredentialsMirrored: each namespace gets a copy of the operator's key.
	CredentialsMirrored CredentialsMode = "Mirrored"
	// CredentialsOperatorOnly: they get none.
	CredentialsOperatorOnly CredentialsMode = "OperatorOnly"
)

// ServerCredentials configures API keys.
type ServerCredentials struct {
	// mode says which API keys the namespaces of teams get for their own tools; the
	// operator does not need them. Scoped: a key for each TerdutTeam that reaches only
	// that team, if the server has service accounts. Mirrored: a copy of the operator's
	// key, which is an administrator of the whole server. OperatorOnly: none. Auto
	// (default): Scoped if the server can, else none.
	// +optional
	Mode CredentialsMode `json:"mode,omitempty"`
	// rotateAfter is the age at which the operator replaces its key. Not set: only when
	// the annotation terdut.ryuvia.com/rotate changes.
	// +optional
	RotateAfter Duration `json:"rotateAfter,omitempty"`
	// gracePeriod is how long the previous key stays valid after a rotation. Not set or
	// 0s: it is revoked at once.
	// +optional
	GracePeriod *Grace `json:"gracePeriod,omitempty"`
}

// ServerCredentialsStatus describes the operator's key and its copies, without the key.
type ServerCredentialsStatus struct {
	// rotated is the last value of the annotation terdut.ryuvia.com/rotate that was handled.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Rotated string `json:"rotated,omitempty"`
	// retiring is the previous key, which is not revoked yet.
	// +optional
	Retiring *RetiringKey `json:"retiring,omitempty"`
	// mode is what the namespaces of teams get: Scoped, Mirrored or
	// OperatorOnly. Empty until the capabilities of the server are known.
	// +optional
	Mode CredentialsMode `json:"mode,omitempty"`
	// mirrors counts the namespaces that hold a copy of the operator's key.
	// +optional
	Mirrors int32 `json:"mirrors,omitempty"`
	// mirrorNamespaces are the first 50 of them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=50
	// +kubebuilder:validation:items:MaxLength=63
	MirrorNamespaces []string `json:"mirrorNamespaces,omitempty"`
	// exposed are the namespaces that had a copy of a key that is still valid.
	//
	// Deprecated: only version 0.1 wrote it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1000
	Exposed []ExposedKey `json:"exposed,omitempty"`
}

// RetiringKey is an API key that waits to be revoked.
type RetiringKey struct {
	// keyID is its server-side ID.
	KeyID int64 `json:"keyID"`
	// userID is the server-side ID of the user or service account that it
	// belongs to.
	UserID int64 `json:"userID"`
	// serviceAccount is true when userID is that of a service account.
	// +optional
	ServiceAccount bool `json:"serviceAccount,omitempty"`
	// revokeAfter is when it is revoked.
	RevokeAfter metav1.Time `json:"revokeAfter"`
}

// CapabilityState says whether a server has an optional part.
//
// +kubebuilder:validation:Enum=Present;Absent;Unknown
type CapabilityState string

// States of a capability.
const (
	CapabilityPresent CapabilityState = "Present"
	CapabilityAbsent  CapabilityState = "Absent"
	CapabilityUnknown CapabilityState = "Unknown"
)

// Names of capabilities.
const (
	CapabilityServiceAccounts = "service-accounts"
	CapabilityChosenKeys      = "chosen-keys"
	CapabilityListKeys        = "list-keys"
	CapabilityMe              = "me"
	CapabilityVersion         = "version"
)

// ServerCapability is an optional part of a terdut-server's API.
type ServerCapability struct {
	// name of the part.
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`
	// state is Present, Absent or Unknown.
	State CapabilityState `json:"state"`
	// source is how it was found: version (the server said so) or probe.
	// +kubebuilder:validation:Enum=version;probe
	Source string `json:"source"`
}
