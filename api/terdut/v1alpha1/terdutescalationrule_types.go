package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TerdutEscalationRule is the escalation policy of a team. It defines who is paged, in which order, and how often. A
// team can have only one policy, so a second rule for the same team waits until the first rule is deleted.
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

	// spec is the desired state of the escalation policy.
	Spec TerdutEscalationRuleSpec `json:"spec"`
	// status is the state of the escalation policy as last observed by the operator.
	// +optional
	// +kubebuilder:default={}
	Status TerdutEscalationRuleStatus `json:"status,omitempty"`
}

// TerdutEscalationRuleSpec is the desired state of a TerdutEscalationRule.
type TerdutEscalationRuleSpec struct {
	// teamRef names the TerdutTeam that the policy applies to. Changing it sets the policy of the new team, and then
	// clears the policy of the old team.
	TeamRef LocalRef `json:"teamRef"`
	// repeatCount is how many times the levels are repeated after the last level has been paged. Defaults to 0.
	// +optional
	// +kubebuilder:default=0
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	RepeatCount int32 `json:"repeatCount"`
	// fallbackTopic is the ntfy topic that is paged when nobody else can be reached. Choose a long, random name of your
	// own, such as pages-7fq2xk9vd4mw, because anyone who can guess it may be able to read the pages.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^[-_A-Za-z0-9]*$`
	FallbackTopic string `json:"fallbackTopic,omitempty"`
	// levels lists the escalation steps in the order in which they are paged.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=20
	Levels []EscalationLevel `json:"levels"`
	// deletionPolicy determines what happens to the policy on the server when this TerdutEscalationRule is deleted.
	// Delete clears the policy, or replaces it if another rule is waiting for the same team. Orphan keeps the policy.
	// Defaults to Orphan.
	// +optional
	// +kubebuilder:default=Orphan
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`
}

// EscalationLevel is one step of an escalation policy.
//
// +kubebuilder:validation:XValidation:rule="self.targets.all(t, self.targets.exists_one(o, o.kind == t.kind && (has(o.username) ? o.username : \"\") == (has(t.username) ? t.username : \"\")))",message="this level lists the same target twice. Remove the duplicate"
type EscalationLevel struct {
	// timeout is how long an incident may remain unacknowledged before it escalates to the next level.
	Timeout Duration `json:"timeout"`
	// targets lists the people who are paged together at this level, in the listed order.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=20
	Targets []EscalationTarget `json:"targets"`
}

// TargetKind determines how an escalation target selects the person to page.
//
// +kubebuilder:validation:Enum=oncall;user
type TargetKind string

const (
	// TargetOnCall pages the person who is currently on call.
	TargetOnCall TargetKind = "oncall"
	// TargetUser pages a specific user, identified by username.
	TargetUser TargetKind = "user"
)

// EscalationTarget is a person to page.
//
// +kubebuilder:validation:XValidation:rule="(self.kind == 'user') == (has(self.username) && self.username != \"\")",message="username is required if kind is user, and must not be set if kind is oncall"
type EscalationTarget struct {
	// kind selects whether to page the person who is on call or a specific user.
	Kind TargetKind `json:"kind"`
	// username is the name of the terdut-server user to page. It is required if kind is user, and must not be set
	// otherwise.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	Username string `json:"username,omitempty"`
}

// TerdutEscalationRuleStatus is the observed state of a TerdutEscalationRule.
type TerdutEscalationRuleStatus struct {
	RemoteStatus `json:",inline"`
	// deletionPolicyChecked is true once the operator has made sure that a deletionPolicy of Delete comes from a user.
	// Before version 0.12, the API server stored Delete as the default.
	// +optional
	DeletionPolicyChecked bool `json:"deletionPolicyChecked,omitempty"`
	// retiring lists objects on the server that have been replaced and still have to be deleted.
	//
	// Deprecated: only operator version 0.1 wrote it.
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
	// Items contains the TerdutEscalationRules.
	Items []TerdutEscalationRule `json:"items"`
}
