package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// CredentialsMode determines which API keys the operator writes into the namespaces of teams.
//
// +kubebuilder:validation:Enum=Auto;Scoped;Mirrored;OperatorOnly
type CredentialsMode string

const (
	// CredentialsAuto behaves like CredentialsScoped if the server supports service accounts, and like
	// CredentialsOperatorOnly otherwise.
	CredentialsAuto CredentialsMode = "Auto"
	// CredentialsScoped gives each TerdutTeam an API key that is limited to that team.
	CredentialsScoped CredentialsMode = "Scoped"
	// CredentialsMirrored copies the operator's own API key into the namespace of each team.
	CredentialsMirrored CredentialsMode = "Mirrored"
	// CredentialsOperatorOnly does not give teams any API key.
	CredentialsOperatorOnly CredentialsMode = "OperatorOnly"
)

// ServerCredentials configures the operator's API key and the API keys that teams receive.
type ServerCredentials struct {
	// mode determines which API keys teams receive in their namespaces for use in their own tools. The operator does
	// not need these keys. Scoped gives each TerdutTeam a key that is limited to that team, and requires a server that
	// supports service accounts. Mirrored gives teams a copy of the operator's key, which can administer the whole
	// server. OperatorOnly gives teams no key. Auto, the default, uses Scoped if the server supports it, and
	// OperatorOnly otherwise.
	// +optional
	Mode CredentialsMode `json:"mode,omitempty"`
	// rotateAfter is the age at which the operator replaces its own API key. By default, the key is only rotated when
	// the terdut.ryuvia.com/rotate annotation changes.
	// +optional
	RotateAfter Duration `json:"rotateAfter,omitempty"`
	// gracePeriod is how long the operator's previous API key remains valid after a rotation. If it is not set or is
	// 0s, the previous key is revoked immediately.
	// +optional
	GracePeriod *Grace `json:"gracePeriod,omitempty"`
}

// ServerCredentialsStatus describes the operator's API key and its copies. It never contains the key itself.
type ServerCredentialsStatus struct {
	// rotated is the last value of the terdut.ryuvia.com/rotate annotation that the operator has handled.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Rotated string `json:"rotated,omitempty"`
	// retiring describes the operator's previous API key while it is waiting to be revoked.
	// +optional
	Retiring *RetiringKey `json:"retiring,omitempty"`
	// mode is the credentials mode that is in effect for teams: Scoped, Mirrored or OperatorOnly. It is empty until the
	// operator has determined the server's capabilities.
	// +optional
	Mode CredentialsMode `json:"mode,omitempty"`
	// mirrors is the number of namespaces that contain a copy of the operator's API key.
	// +optional
	Mirrors int32 `json:"mirrors,omitempty"`
	// mirrorNamespaces lists the first 50 namespaces that contain a copy of the operator's API key.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=50
	// +kubebuilder:validation:items:MaxLength=63
	MirrorNamespaces []string `json:"mirrorNamespaces,omitempty"`
	// exposed lists the namespaces that once had a copy of an operator key that is still valid.
	//
	// Deprecated: only operator version 0.1 wrote it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1000
	Exposed []ExposedKey `json:"exposed,omitempty"`
}

// RetiringKey is an API key that has been replaced and is waiting to be revoked.
type RetiringKey struct {
	// keyID is the ID of the key on the server.
	KeyID int64 `json:"keyID"`
	// userID is the ID on the server of the user or service account that owns the key.
	UserID int64 `json:"userID"`
	// serviceAccount is true if userID refers to a service account rather than a user.
	// +optional
	ServiceAccount bool `json:"serviceAccount,omitempty"`
	// revokeAfter is when the operator will revoke the key.
	RevokeAfter metav1.Time `json:"revokeAfter"`
}

// CapabilityState describes whether a terdut-server supports an optional API feature.
//
// +kubebuilder:validation:Enum=Present;Absent;Unknown
type CapabilityState string

// These are the values of CapabilityState.
const (
	CapabilityPresent CapabilityState = "Present"
	CapabilityAbsent  CapabilityState = "Absent"
	CapabilityUnknown CapabilityState = "Unknown"
)

// These are the names of the optional API features that status.capabilities reports.
const (
	CapabilityServiceAccounts = "service-accounts"
	CapabilityChosenKeys      = "chosen-keys"
	CapabilityListKeys        = "list-keys"
	CapabilityMe              = "me"
	CapabilityVersion         = "version"
)

// ServerCapability describes an optional feature of the terdut-server API.
type ServerCapability struct {
	// name is the name of the API feature.
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`
	// state shows whether the server supports the feature: Present, Absent or Unknown.
	State CapabilityState `json:"state"`
	// source shows how the state was determined. It is version if the server listed its capabilities in its version
	// information, or probe if the operator tested the feature with a request.
	// +kubebuilder:validation:Enum=version;probe
	Source string `json:"source"`
}
