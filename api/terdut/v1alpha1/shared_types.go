package v1alpha1

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"git.ryuvia.com/niklas/terdut-operator/api/shared"
)

// Duration is a span of time longer than 0s, such as 90s, 15m, 6h or 1h30m.
//
// The type is deliberately a string. With a parsed type, a single value that a client cannot decode would make every
// request to list resources of that kind fail. The validation limits keep every value within the range of CEL and Go
// durations.
//
// +kubebuilder:validation:MaxLength=32
// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,5}([.][0-9]{1,3})?h|[0-9]{1,7}([.][0-9]{1,3})?(m|s|ms))+$') && duration(self) > duration('0s')",message="must be a duration longer than 0s with the units h, m and s, such as 24h or 1h30m"
type Duration string

// Grace is a grace period. It has the same format as Duration, but may also be 0s.
//
// +kubebuilder:validation:MaxLength=32
// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,5}([.][0-9]{1,3})?h|[0-9]{1,7}([.][0-9]{1,3})?(m|s|ms))+$')",message="must be a grace period with the units h, m and s, such as 0s, 15m or 1h30m"
type Grace string

// DefaultRotationGrace is how long the previous key of a TerdutAlertSource remains valid after a rotation if
// spec.rotationGrace is not set.
const DefaultRotationGrace = time.Hour

// SecretKeyRef selects one key of a Secret in the same namespace as the resource.
type SecretKeyRef struct {
	// name is the name of the Secret, such as terdut-credentials. If it is empty, the reference counts as not set.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$`
	Name string `json:"name,omitempty"`
	// key is the key to read from the Secret, such as password. The default is given in the description of the
	// enclosing field.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[-._a-zA-Z0-9]*$`
	Key string `json:"key,omitempty"`
}

// LocalRef refers to an object in the same namespace as the resource.
type LocalRef struct {
	// name is the name of the referenced object, such as payments.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Name string `json:"name"`
}

// DeletionPolicy determines what happens to an object on terdut-server when the resource that manages it is deleted.
//
// +kubebuilder:validation:Enum=Delete;Orphan
type DeletionPolicy string

const (
	// DeletionDelete deletes the object on the server.
	DeletionDelete DeletionPolicy = "Delete"
	// DeletionOrphan leaves the object on the server.
	DeletionOrphan DeletionPolicy = "Orphan"
)

// RemoteStatus contains the status fields that are common to all kinds that manage an object on terdut-server.
type RemoteStatus struct {
	// conditions contains Ready, ReferencesResolved and Synced. A TerdutTeam with its own API key also has
	// CredentialsReady. Reconciling, Stalled, Paused and Degraded are present only while they are True. CannotPage is
	// True if an alert for the team would not page anyone.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// warnings lists the warnings of all conditions.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=512
	Warnings []shared.Warning `json:"warnings,omitzero"`
	// observedGeneration is the last generation of the spec that the operator applied to the server. It is -1 until the
	// first generation has been applied.
	// +optional
	// +kubebuilder:default=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// reconciled is the last value of the terdut.ryuvia.com/reconcile annotation that the operator has handled.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reconciled string `json:"reconciled,omitempty"`
	// remote identifies the object on terdut-server that this resource manages.
	// +optional
	Remote *RemoteIdentity `json:"remote,omitempty"`
	// former lists the objects that remain in previous teams after spec.teamRef was changed. The operator deletes them
	// once the object in the new team works. A TerdutTeam uses this list differently: if its team disappears from the
	// server, the operator creates a replacement, and lists the lost team here until the replacement has received its
	// final name.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Former []FormerObject `json:"former,omitempty"`
	// earlier identifies this resource's objects in a database that the server used before. If the server returns to
	// that database, the operator uses them again.
	// +optional
	Earlier *EarlierObjects `json:"earlier,omitempty"`
	// pendingCreate describes a create request to the server whose result has not been recorded yet.
	//
	// Deprecated: only operator version 0.1 wrote it.
	// +optional
	PendingCreate *PendingCreate `json:"pendingCreate,omitempty"`
}

// EarlierObjects identifies the objects that a resource had in a database that terdut-server no longer uses.
type EarlierObjects struct {
	// database is an opaque value that identifies the database.
	// +kubebuilder:validation:MaxLength=64
	Database string `json:"database"`
	// objects lists the objects. The last one was in use, and the others were waiting to be deleted.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Objects []FormerObject `json:"objects"`
}

// FormerObject identifies an object on terdut-server in a team that the resource no longer refers to.
type FormerObject struct {
	// server identifies the TerdutServer, as <namespace>/<name>.
	// +kubebuilder:validation:MaxLength=317
	Server string `json:"server"`
	// teamID is the ID of the previous team on the server.
	TeamID int64 `json:"teamID"`
	// id is the ID of the object on the server.
	ID int64 `json:"id"`
	// createdAt is when the server created the object.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// name is the name of the object as the server last returned it. An escalation policy has no name, so this field
	// contains the name of its TerdutTeam instead.
	// +optional
	// +kubebuilder:validation:MaxLength=400
	Name string `json:"name,omitempty"`
	// ownerUID is the UID of the resource that wrote this entry. An entry with a different UID was copied or restored
	// from another resource, and is ignored.
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=64
	OwnerUID types.UID `json:"ownerUID"`
	// deleteAfter is when the operator will delete the object. It is set once the object in the new team works.
	// +optional
	DeleteAfter *metav1.Time `json:"deleteAfter,omitempty"`
}

// RemoteIdentity identifies an object on a specific terdut-server.
type RemoteIdentity struct {
	// server identifies the TerdutServer, as <namespace>/<name>. It is missing from entries that operator version 0.1
	// wrote.
	// +optional
	// +kubebuilder:validation:MaxLength=317
	Server string `json:"server"`
	// teamID is the ID on the server of the team that the object belongs to.
	TeamID int64 `json:"teamID"`
	// id is the ID of the object on the server. For an escalation policy, it is the ID of the team.
	ID int64 `json:"id"`
	// createdAt is when the server created the object. The ID alone does not identify the object, because a server that
	// was restored from a backup reuses IDs, so the operator compares both.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// name is the name of the object as the server last returned it. An escalation policy has no name, so this field
	// contains the name of its TerdutTeam instead.
	// +optional
	// +kubebuilder:validation:MaxLength=400
	Name string `json:"name,omitempty"`
	// ownerUID is the UID of the resource that wrote this entry. An entry with a different UID was copied or restored
	// from another resource, and is ignored.
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=64
	OwnerUID types.UID `json:"ownerUID"`

	// serverNamespace is the namespace of the TerdutServer.
	//
	// Deprecated: use server.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	ServerNamespace string `json:"serverNamespace,omitempty"`
	// serverName is the name of the TerdutServer.
	//
	// Deprecated: use server.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	ServerName string `json:"serverName,omitempty"`
	// serverUID is the UID of the TerdutServer.
	//
	// Deprecated: only operator version 0.1 wrote it.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=64
	ServerUID types.UID `json:"serverUID,omitempty"`
	// askedName is the name from the spec. It is set if the server returned the name with a different spelling.
	//
	// Deprecated: only operator version 0.1 wrote it.
	// +optional
	// +kubebuilder:validation:MaxLength=400
	AskedName string `json:"askedName,omitempty"`
	// adopted is true if the object already existed on the server before this resource was created.
	//
	// Deprecated: only operator version 0.1 wrote it.
	// +optional
	Adopted bool `json:"adopted,omitempty"`
}
