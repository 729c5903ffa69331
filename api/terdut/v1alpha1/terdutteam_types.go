package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TerdutTeam is one team on a TerdutServer. The server may be in another namespace if
// its allowedTeams permit that.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=tteam,categories=terdut
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Display Name",type=string,JSONPath=`.spec.displayName`
// +kubebuilder:printcolumn:name="Server",type=string,JSONPath=`.spec.serverRef.name`,priority=1
// +kubebuilder:printcolumn:name="ID",type=integer,JSONPath=`.status.teamID`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 200",message="metadata.name may have at most 200 characters: shorten it"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.status) || !has(oldSelf.status.remote) || self.spec.serverRef.name == oldSelf.spec.serverRef.name && has(self.spec.serverRef.__namespace__) == has(oldSelf.spec.serverRef.__namespace__) && (!has(self.spec.serverRef.__namespace__) || self.spec.serverRef.__namespace__ == oldSelf.spec.serverRef.__namespace__) || has(self.spec.serverRef.__namespace__) && has(oldSelf.status.remote.server) && oldSelf.status.remote.server == self.spec.serverRef.__namespace__ + '/' + self.spec.serverRef.name",fieldPath=".spec.serverRef",message="serverRef is immutable once the team is on a server: to move, create a TerdutTeam on the other server and change each teamRef. Deleting this TerdutTeam deletes the team with its escalation policy, switches and webhook keys, unless deletionPolicy is Orphan"
type TerdutTeam struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state.
	Spec TerdutTeamSpec `json:"spec"`
	// status is the observed state.
	// +optional
	// +kubebuilder:default={}
	Status TerdutTeamStatus `json:"status,omitempty"`
}

// TerdutTeamSpec is the desired state of a TerdutTeam.
type TerdutTeamSpec struct {
	// serverRef names the TerdutServer of the team. It can be corrected until the team is on a server.
	ServerRef ServerRef `json:"serverRef"`
	// displayName is the team's name on the server, such as Payments, unique there. A change renames it.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:XValidation:rule="!self.matches('^(new-[0-9a-f]{8}|retired-[0-9]+)$') || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,message="names such as new-0a1b2c3d and retired-7 are reserved for the operator: choose another name"
	DisplayName string `json:"displayName"`
	// oidc maps groups of the identity provider to the team. A group that is not set here
	// is removed from the team on the server.
	// +optional
	OIDC *TeamOIDC `json:"oidc,omitempty"`
	// adoptionPolicy says whether an existing team of this name that no TerdutTeam has is
	// adopted. Auto (default): in the server's own namespace, and elsewhere if its
	// allowedTeams.adopt permits it. Never: such a team is a NameConflict.
	// +optional
	// +kubebuilder:default=Auto
	AdoptionPolicy AdoptionPolicy `json:"adoptionPolicy,omitempty"`
	// deletionPolicy is what happens to the team on the server when this TerdutTeam is
	// deleted: Delete (default) deletes it with everything on it, Orphan keeps it. The team's
	// own API key is revoked in both cases. A TerdutTeam of this namespace that waits for the
	// same displayName takes the team over instead.
	// +optional
	// +kubebuilder:default=Delete
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`
}

// AdoptionPolicy says whether an existing team is adopted.
//
// +kubebuilder:validation:Enum=Auto;Never
type AdoptionPolicy string

const (
	// AdoptionAuto adopts it where that is permitted.
	AdoptionAuto AdoptionPolicy = "Auto"
	// AdoptionNever adopts no team.
	AdoptionNever AdoptionPolicy = "Never"
)

// ServerRef names a TerdutServer.
type ServerRef struct {
	// name of the TerdutServer, such as terdut.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Name string `json:"name"`
	// namespace of the TerdutServer, such as oncall; the team's own when empty. Another one must be
	// permitted by allowedTeams of that server.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9]*[a-z0-9])?)?$`
	Namespace string `json:"namespace,omitempty"`
}

// TeamOIDC maps groups of the identity provider to a team.
type TeamOIDC struct {
	// memberGroup is the group of the team's members.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	MemberGroup string `json:"memberGroup,omitempty"`
	// ownerGroup is the group of the team's owners.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	OwnerGroup string `json:"ownerGroup,omitempty"`
}

// TerdutTeamStatus is the observed state of a TerdutTeam.
type TerdutTeamStatus struct {
	RemoteStatus `json:",inline"`
	// teamID is the server-side ID of the team.
	// +optional
	TeamID int64 `json:"teamID,omitempty"`
	// adoptable is the existing team of this name that is adopted as soon as
	// allowedTeams.adopt of the TerdutServer permits it.
	// +optional
	Adoptable *AdoptableTeam `json:"adoptable,omitempty"`
	// credentials describes the team's own API key.
	// +optional
	Credentials *TeamCredentials `json:"credentials,omitempty"`
	// retiring are replaced objects on the server that are still to be deleted.
	//
	// Deprecated: only version 0.1 wrote it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	Retiring []RetiringObject `json:"retiring,omitempty"`
}

// AdoptableTeam is a team on the server that no TerdutTeam has.
type AdoptableTeam struct {
	// id is its server-side ID.
	ID int64 `json:"id"`
	// name is the displayName that found it.
	// +kubebuilder:validation:MaxLength=200
	Name string `json:"name"`
}

// TeamCredentials describes the API key of a team, without its value.
type TeamCredentials struct {
	// secretName is the Secret with the key, in the namespace of the TerdutTeam.
	// +kubebuilder:validation:MaxLength=253
	SecretName string `json:"secretName"`
	// account is the name of the service account that the key belongs to.
	// +kubebuilder:validation:MaxLength=200
	Account string `json:"account"`
	// accountID is its server-side ID.
	// +optional
	AccountID int64 `json:"accountID,omitempty"`
	// keyID is the server-side ID of the key.
	// +optional
	KeyID int64 `json:"keyID,omitempty"`
}

// TerdutTeamList is a list of TerdutTeams.
//
// +kubebuilder:object:root=true
type TerdutTeamList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []TerdutTeam `json:"items"`
}
