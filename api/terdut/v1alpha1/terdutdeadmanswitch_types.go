package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TerdutDeadmanSwitch is a dead man's switch for a team. It opens an incident when no matching alert has arrived for
// longer than its timeout.
//
// terdut-server can create and delete switches, but cannot update them. When you change the spec, the operator
// therefore recreates the switch, which restarts its timer.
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

	// spec is the desired state of the dead man's switch.
	Spec TerdutDeadmanSwitchSpec `json:"spec"`
	// status is the state of the dead man's switch as last observed by the operator.
	// +optional
	// +kubebuilder:default={}
	Status TerdutDeadmanSwitchStatus `json:"status,omitempty"`
}

// TerdutDeadmanSwitchSpec is the desired state of a TerdutDeadmanSwitch.
type TerdutDeadmanSwitchSpec struct {
	// teamRef names the TerdutTeam that is paged. Changing it creates the switch in the new team, and then deletes the
	// switch in the old team.
	TeamRef LocalRef `json:"teamRef"`
	// name is the name of the switch on the server, such as prod-watchdog. It must be unique within the team.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:XValidation:rule="!self.matches('^(new-[0-9a-f]{8}|retired-[0-9]+)$') || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,message="names such as new-0a1b2c3d and retired-7 are reserved for the operator: choose another name"
	Name string `json:"name"`
	// matcher selects the alert that is expected to keep arriving, using comma-separated label=value pairs, such as
	// alertname=Watchdog,cluster=prod. It must name alertname, and no value may contain a comma. Unnecessary quotes
	// around a value are removed before the matcher is sent to the server.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self.matches(r'^ *[a-zA-Z_][a-zA-Z0-9_]* *=( *\"([^\"\\\\]|\\\\.)*\" *|[^=~,\"\\x27][^,]*)?(, *[a-zA-Z_][a-zA-Z0-9_]* *=( *\"([^\"\\\\]|\\\\.)*\" *|[^=~,\"\\x27][^,]*)?)*$') || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,message="matcher must consist of comma-separated label=value pairs, such as alertname=Watchdog,cluster=prod. Braces, =~ and != are not supported"
	// +kubebuilder:validation:XValidation:rule="!self.matches(r'^([^\"]*,)? *(alertname=[^ ,\"]+ +[a-zA-Z0-9_]+|[^\"]*[^ ,\"] +alertname)=') || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="a comma is missing between two label=value pairs. Separate them as in alertname=Watchdog,cluster=prod"
	// +kubebuilder:validation:XValidation:rule="!self.matches(r'(^|,) *[a-zA-Z0-9_]+ *= *\"([^\"\\\\]|\\\\.)*,') || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="a value must not contain a comma, because the switch would never fire. Match a different label"
	// +kubebuilder:validation:XValidation:rule="self.matches(r'(^|[,{ ])alertname *!?= *(\"[^\"]|[^ ,\"])') || oldSelf.hasValue() && oldSelf.value() == self",optionalOldSelf=true,message="alertname is required, because otherwise any alert could count as a heartbeat and page nobody. Add it, as in alertname=Watchdog,cluster=prod"
	Matcher string `json:"matcher"`
	// timeout is how long the server waits for a matching alert before it opens an incident.
	Timeout Duration `json:"timeout"`
	// severity is the severity of the incident that the switch opens, such as critical.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-zA-Z0-9_-]+$`
	Severity string `json:"severity"`
	// deletionPolicy determines what happens to the switch on the server when this TerdutDeadmanSwitch is deleted.
	// Delete removes the switch, and Orphan keeps it. Defaults to Delete.
	// +optional
	// +kubebuilder:default=Delete
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`
}

// TerdutDeadmanSwitchStatus is the observed state of a TerdutDeadmanSwitch.
type TerdutDeadmanSwitchStatus struct {
	RemoteStatus `json:",inline"`
	// switchID is the ID of the switch on the server.
	// +optional
	SwitchID int64 `json:"switchID,omitempty"`
	// applied contains the values that the operator sent to the server when it created the switch. The operator uses
	// them to avoid recreating the switch when the server returns the same values in a different format.
	// +optional
	Applied *AppliedSwitch `json:"applied,omitempty"`
	// retiring lists objects on the server that have been replaced and still have to be deleted.
	//
	// Deprecated: only operator version 0.1 wrote it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	Retiring []RetiringObject `json:"retiring,omitempty"`
}

// AppliedSwitch contains the values that a dead man's switch was created with.
type AppliedSwitch struct {
	// name is the name that the switch was created with.
	// +kubebuilder:validation:MaxLength=200
	Name string `json:"name"`
	// matcher is the alert matcher that the switch was created with.
	// +kubebuilder:validation:MaxLength=1024
	Matcher string `json:"matcher"`
	// timeout is the timeout that the switch was created with.
	Timeout Duration `json:"timeout"`
	// severity is the incident severity that the switch was created with.
	// +kubebuilder:validation:MaxLength=63
	Severity string `json:"severity"`
}

// TerdutDeadmanSwitchList is a list of TerdutDeadmanSwitches.
//
// +kubebuilder:object:root=true
type TerdutDeadmanSwitchList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	// Items contains the TerdutDeadmanSwitches.
	Items []TerdutDeadmanSwitch `json:"items"`
}
