package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TerdutTeam is a team on a TerdutServer. The TerdutServer may be in another namespace, provided that its allowedTeams
// field permits the namespace of the TerdutTeam.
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
// +kubebuilder:printcolumn:name="Cannot Page",type=string,JSONPath=`.status.conditions[?(@.type=="CannotPage")].status`
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 200",message="metadata.name may have at most 200 characters: shorten it"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.status) || !has(oldSelf.status.remote) || self.spec.serverRef.name == oldSelf.spec.serverRef.name && has(self.spec.serverRef.__namespace__) == has(oldSelf.spec.serverRef.__namespace__) && (!has(self.spec.serverRef.__namespace__) || self.spec.serverRef.__namespace__ == oldSelf.spec.serverRef.__namespace__) || has(self.spec.serverRef.__namespace__) && has(oldSelf.status.remote.server) && oldSelf.status.remote.server == self.spec.serverRef.__namespace__ + '/' + self.spec.serverRef.name",fieldPath=".spec.serverRef",message="serverRef is immutable once the team exists on a server. To move the team, create a TerdutTeam on the other server and update each teamRef"
type TerdutTeam struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the team.
	Spec TerdutTeamSpec `json:"spec"`
	// status is the state of the team as last observed by the operator.
	// +optional
	// +kubebuilder:default={}
	Status TerdutTeamStatus `json:"status,omitempty"`
}

// TerdutTeamSpec is the desired state of a TerdutTeam.
type TerdutTeamSpec struct {
	// serverRef names the TerdutServer of the team. It cannot be changed once the team exists on a server.
	ServerRef ServerRef `json:"serverRef"`
	// displayName is the team's name on the server, such as Payments. It must be unique on that server. Changing it
	// renames the team.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:XValidation:rule="!self.matches('^(new-[0-9a-f]{8}|retired-[0-9]+)$') || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,message="names such as new-0a1b2c3d and retired-7 are reserved for the operator: choose another name"
	DisplayName string `json:"displayName"`
	// oidc maps groups of the identity provider to the team's members and owners. If oidc is set, the operator removes
	// any group that it omits from the team on the server, so {} removes both. Without oidc, the operator leaves the
	// groups alone, except that it clears them once when you remove the field.
	// +optional
	OIDC *TeamOIDC `json:"oidc,omitempty"`
	// adoptionPolicy determines whether the operator adopts an existing team that has the same displayName and is not
	// managed by another TerdutTeam. Auto adopts the team if this resource is in the server's namespace, if a deleted
	// TerdutTeam of this namespace left the team behind, or if the server's allowedTeams.adopt permits it. Never reports
	// a NameConflict instead. Defaults to Auto.
	// +optional
	// +kubebuilder:default=Auto
	AdoptionPolicy AdoptionPolicy `json:"adoptionPolicy,omitempty"`
	// deletionPolicy determines what happens to the team on the server when this TerdutTeam is deleted. Orphan keeps the
	// team, and a later TerdutTeam in this namespace with the same displayName gets it back. Delete removes the team and
	// everything in it, unless another TerdutTeam in this namespace is waiting for the same displayName. The team's own
	// API key is revoked in both cases. Defaults to Orphan.
	// +optional
	// +kubebuilder:default=Orphan
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`
}

// AdoptionPolicy determines whether a TerdutTeam adopts an existing team on the server.
//
// +kubebuilder:validation:Enum=Auto;Never
type AdoptionPolicy string

const (
	// AdoptionAuto adopts an existing team if the TerdutServer permits it.
	AdoptionAuto AdoptionPolicy = "Auto"
	// AdoptionNever never adopts an existing team.
	AdoptionNever AdoptionPolicy = "Never"
)

// ServerRef refers to a TerdutServer.
type ServerRef struct {
	// name is the name of the TerdutServer, such as terdut.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Name string `json:"name"`
	// namespace is the namespace of the TerdutServer, such as oncall. Defaults to the namespace of the TerdutTeam. A
	// server in another namespace must permit the team's namespace in its allowedTeams field.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9]*[a-z0-9])?)?$`
	Namespace string `json:"namespace,omitempty"`
}

// TeamOIDC maps groups of the identity provider to the members and owners of a team.
type TeamOIDC struct {
	// memberGroup is the identity provider group whose users are members of the team.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	MemberGroup string `json:"memberGroup,omitempty"`
	// ownerGroup is the identity provider group whose users are owners of the team.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	OwnerGroup string `json:"ownerGroup,omitempty"`
}

// TerdutTeamStatus is the observed state of a TerdutTeam.
type TerdutTeamStatus struct {
	RemoteStatus `json:",inline"`
	// teamID is the ID of the team on the server.
	// +optional
	TeamID int64 `json:"teamID,omitempty"`
	// managesGroups is true while the team's groups on the server may come from spec.oidc. The operator then clears them
	// if that field is removed.
	// +optional
	ManagesGroups bool `json:"managesGroups,omitempty"`
	// deletionPolicyChecked is true once the operator has made sure that a deletionPolicy of Delete comes from a user.
	// Before version 0.12, the API server stored Delete as the default.
	// +optional
	DeletionPolicyChecked bool `json:"deletionPolicyChecked,omitempty"`
	// adoptable identifies an existing team on the server with the same displayName. The operator adopts that team as
	// soon as the TerdutServer's allowedTeams.adopt permits it.
	// +optional
	Adoptable *AdoptableTeam `json:"adoptable,omitempty"`
	// credentials describes the team's own API key.
	// +optional
	Credentials *TeamCredentials `json:"credentials,omitempty"`
	// retiring lists objects on the server that have been replaced and still have to be deleted.
	//
	// Deprecated: only operator version 0.1 wrote it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	Retiring []RetiringObject `json:"retiring,omitempty"`
}

// AdoptableTeam identifies a team on the server that no TerdutTeam manages.
type AdoptableTeam struct {
	// id is the ID of the existing team on the server.
	ID int64 `json:"id"`
	// name is the displayName under which the operator found the team.
	// +kubebuilder:validation:MaxLength=200
	Name string `json:"name"`
}

// TeamCredentials describes the API key of a team. It never contains the key itself.
type TeamCredentials struct {
	// secretName is the name of the Secret that contains the key, in the namespace of the TerdutTeam.
	// +kubebuilder:validation:MaxLength=253
	SecretName string `json:"secretName"`
	// account is the name of the service account that the key belongs to.
	// +kubebuilder:validation:MaxLength=200
	Account string `json:"account"`
	// accountID is the ID of the team's service account on the server.
	// +optional
	AccountID int64 `json:"accountID,omitempty"`
	// keyID is the ID of the key on the server.
	// +optional
	KeyID int64 `json:"keyID,omitempty"`
}

// TerdutTeamList is a list of TerdutTeams.
//
// +kubebuilder:object:root=true
type TerdutTeamList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	// Items contains the TerdutTeams.
	Items []TerdutTeam `json:"items"`
}
