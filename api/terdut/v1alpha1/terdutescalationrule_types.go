package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TerdutEscalationRule is the escalation policy of a team: who is paged, in
// which order, how often. A team has one policy; a second rule for the same
// team waits until the first is deleted.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=tesc,categories=terdut
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Team",type=string,JSONPath=`.spec.teamRef.name`
// +kubebuilder:printcolumn:name="Team ID",type=integer,JSONPath=`.status.remote.teamID`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 200",message="metadata.name may have at most 200 characters: shorten it"
type TerdutEscalationRule struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state.
	Spec TerdutEscalationRuleSpec `json:"spec"`
	// status is the observed state.
	// +optional
	// +kubebuilder:default={}
	Status TerdutEscalationRuleStatus `json:"status,omitempty"`
}

// TerdutEscalationRuleSpec is the desired state of a TerdutEscalationRule.
type TerdutEscalationRuleSpec struct {
	// teamRef names the TerdutTeam whose policy this is. A change sets the policy of the
	// new team, and then clears that of the old one.
	TeamRef LocalRef `json:"teamRef"`
	// repeatCount is how often the levels are repeated after the last one. Default 0.
	// +optional
	// +kubebuilder:default=0
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	RepeatCount int32 `json:"repeatCount"`
	// fallbackTopic is the ntfy topic, such as payments-fallback, that is paged when nobody else can be reached.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^[-_A-Za-z0-9]*$`
	FallbackTopic string `json:"fallbackTopic,omitempty"`
	// levels are paged in this order.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=20
	Levels []EscalationLevel `json:"levels"`
	// deletionPolicy is what happens to the policy on the server when this
	// TerdutEscalationRule is deleted: Delete (default) clears it, or applies the next rule
	// that waits for the team; Orphan keeps it.
	// +optional
	// +kubebuilder:default=Delete
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`
}

// EscalationLevel is one step of a policy.
//
// +kubebuilder:validation:XValidation:rule="self.targets.all(t, self.targets.exists_one(o, o.kind == t.kind && (has(o.username) ? o.username : \"\") == (has(t.username) ? t.username : \"\")))",message="this level has a target twice: remove one"
type EscalationLevel struct {
	// timeout is the time after which an incident that nobody has acknowledged goes to the
	// next level.
	Timeout Duration `json:"timeout"`
	// targets are paged together, in this order.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=20
	Targets []EscalationTarget `json:"targets"`
}

// TargetKind is the kind of a target.
//
// +kubebuilder:validation:Enum=oncall;user
type TargetKind string

const (
	// TargetOnCall is the person who is on call.
	TargetOnCall TargetKind = "oncall"
	// TargetUser is one user by name.
	TargetUser TargetKind = "user"
)

// EscalationTarget is a person to page.
//
// +kubebuilder:validation:XValidation:rule="(self.kind == 'user') == (has(self.username) && self.username != \"\")",message="username is required with kind: user and has no meaning with kind: oncall: set both or neither"
type EscalationTarget struct {
	// kind is oncall or user.
	Kind TargetKind `json:"kind"`
	// username of a user of the server.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	Username string `json:"username,omitempty"`
}

// TerdutEscalationRuleStatus is the observed state of a TerdutEscalationRule.
type TerdutEscalationRuleStatus struct {
	RemoteStatus `json:",inline"`
	// retiring are replaced objects on the server that are still to be deleted.
	//
	// Deprecated: only version 0.1 wrote it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	Retiring []RetiringObject `json:"retiring,omitempty"`
}

// TerdutEscalationRuleList is a list of TerdutEscalationRules.
//
// +kubebuilder:object:root=true
type TerdutEscalationRuleList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []TerdutEscalationRule `json:"items"`
}
