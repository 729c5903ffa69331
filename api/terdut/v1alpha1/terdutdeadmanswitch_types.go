package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TerdutDeadmanSwitch is a dead man's switch of a team: it opens an incident when no
// matching alert arrives for longer than its timeout.
//
// The server can not change a switch, only create and delete it: after a change of the
// spec the switch is created anew, and its timer starts again.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=tdms,categories=terdut
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Switch",type=string,JSONPath=`.spec.name`
// +kubebuilder:printcolumn:name="Timeout",type=string,JSONPath=`.spec.timeout`
// +kubebuilder:printcolumn:name="ID",type=integer,JSONPath=`.status.switchID`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 200",message="metadata.name may have at most 200 characters: shorten it"
type TerdutDeadmanSwitch struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state.
	Spec TerdutDeadmanSwitchSpec `json:"spec"`
	// status is the observed state.
	// +optional
	// +kubebuilder:default={}
	Status TerdutDeadmanSwitchStatus `json:"status,omitempty"`
}

// TerdutDeadmanSwitchSpec is the desired state of a TerdutDeadmanSwitch.
type TerdutDeadmanSwitchSpec struct {
	// teamRef names the TerdutTeam that is paged.
	// A change creates the switch in the new team, and then deletes the old one.
	TeamRef LocalRef `json:"teamRef"`
	// name of the switch, such as prod-watchdog, unique in its team.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:XValidation:rule="!self.matches('^(new-[0-9a-f]{8}|retired-[0-9]+)$') || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,message="names such as new-0a1b2c3d and retired-7 are reserved for the operator: choose another name"
	Name string `json:"name"`
	// matcher of the alert that must keep arriving: label=value pairs separated by commas,
	// such as alertname=Watchdog,cluster=prod. Quotes that a value does not need are not sent to the server.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self.matches(r'^ *[a-zA-Z_][a-zA-Z0-9_]* *=( *\"([^\"\\\\]|\\\\.)*\" *|[^=~,\"\\x27][^,]*)?(, *[a-zA-Z_][a-zA-Z0-9_]* *=( *\"([^\"\\\\]|\\\\.)*\" *|[^=~,\"\\x27][^,]*)?)*$') || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,message="matcher is label=value pairs separated by commas, without braces, =~ and !=, such as alertname=Watchdog,cluster=prod"
	// +kubebuilder:validation:XValidation:rule="!self.matches(r'^([^\"]*,)? *(alertname=[^ ,\"]+ +[a-zA-Z0-9_]+|[^\"]*[^ ,\"] +alertname)=') || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="a comma is missing between two pairs, as in alertname=Watchdog,cluster=prod"
	Matcher string `json:"matcher"`
	// timeout is the time without a matching alert after which an incident opens.
	Timeout Duration `json:"timeout"`
	// severity of that incident, such as critical.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9_-]+$`
	Severity string `json:"severity"`
	// deletionPolicy is what happens to the switch on the server when this
	// TerdutDeadmanSwitch is deleted: Delete (default) deletes it, Orphan keeps it.
	// +optional
	// +kubebuilder:default=Delete
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`
}

// TerdutDeadmanSwitchStatus is the observed state of a TerdutDeadmanSwitch.
type TerdutDeadmanSwitchStatus struct {
	RemoteStatus `json:",inline"`
	// switchID is the server-side ID of the switch.
	// +optional
	SwitchID int64 `json:"switchID,omitempty"`
	// applied is what was sent to the server to create the switch. Another spelling of
	// its values replaces no switch.
	// +optional
	Applied *AppliedSwitch `json:"applied,omitempty"`
	// retiring are replaced objects on the server that are still to be deleted.
	//
	// Deprecated: only version 0.1 wrote it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	Retiring []RetiringObject `json:"retiring,omitempty"`
}

// AppliedSwitch is the spec that a switch was created from.
type AppliedSwitch struct {
	// name of the switch.
	// +kubebuilder:validation:MaxLength=200
	Name string `json:"name"`
	// matcher of the alert that must keep arriving.
	// +kubebuilder:validation:MaxLength=1024
	Matcher string `json:"matcher"`
	// timeout of the switch.
	Timeout Duration `json:"timeout"`
	// severity of the incident that it opens.
	// +kubebuilder:validation:MaxLength=63
	Severity string `json:"severity"`
}

// TerdutDeadmanSwitchList is a list of TerdutDeadmanSwitches.
//
// +kubebuilder:object:root=true
type TerdutDeadmanSwitchList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []TerdutDeadmanSwitch `json:"items"`
}
