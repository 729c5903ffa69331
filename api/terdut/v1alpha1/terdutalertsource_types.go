package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TerdutAlertSource is an integration of a team: a webhook that alerts are sent to. The
// server shows its URL and key only once; the operator keeps them in the Secret
// <name>-terdut-webhook, or in webhookSecretName.
//
// The annotation terdut.ryuvia.com/rotate creates a new integration with a new key, and
// so does the loss of that Secret. The old key works for rotationGrace: until then,
// whatever sends alerts must have read the Secret again.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=tsrc,categories=terdut
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Kind",type=string,JSONPath=`.spec.kind`
// +kubebuilder:printcolumn:name="Secret",type=string,JSONPath=`.status.webhookURLSecretRef.name`
// +kubebuilder:printcolumn:name="ID",type=integer,JSONPath=`.status.integrationID`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 200",message="metadata.name may have at most 200 characters: shorten it"
// +kubebuilder:validation:XValidation:rule="!has(self.spec.existingKeySecretRef) || self.spec.existingKeySecretRef.name != (has(self.spec.webhookSecretName) && self.spec.webhookSecretName != \"\" ? self.spec.webhookSecretName : self.metadata.name + '-terdut-webhook')",message="spec.existingKeySecretRef names the Secret that the operator writes: keep the existing key in a Secret with another name"
type TerdutAlertSource struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state.
	Spec TerdutAlertSourceSpec `json:"spec"`
	// status is the observed state.
	// +optional
	// +kubebuilder:default={}
	Status TerdutAlertSourceStatus `json:"status,omitempty"`
}

// AlertSourceKind is the kind of software that sends the alerts.
//
// +kubebuilder:validation:Enum=alertmanager
type AlertSourceKind string

// AlertSourceAlertmanager is a Prometheus Alertmanager.
const AlertSourceAlertmanager AlertSourceKind = "alertmanager"

// TerdutAlertSourceSpec is the desired state of a TerdutAlertSource.
type TerdutAlertSourceSpec struct {
	// teamRef names the TerdutTeam that is paged. Another team gets an integration with a
	// new key, and the old key works for rotationGrace after that.
	TeamRef LocalRef `json:"teamRef"`
	// kind of software that sends the alerts. A change creates a new key.
	Kind AlertSourceKind `json:"kind"`
	// name of the integration, such as alertmanager, unique in its team. A change keeps the key.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:XValidation:rule="!self.matches('^(new-[0-9a-f]{8}|retired-[0-9]+)$') || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,message="names such as new-0a1b2c3d and retired-7 are reserved for the operator: choose another name"
	Name string `json:"name"`
	// deletionPolicy is what happens to the integration and its Secret when this
	// TerdutAlertSource is deleted: Delete (default) deletes both, Orphan keeps both.
	// +optional
	// +kubebuilder:default=Delete
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`
	// existingKeySecretRef is a Secret with url and key of an existing integration of this
	// name. The server shows a key only once, so an existing integration cannot be adopted
	// without it. A key that the server rejects is not adopted. It may be removed after the adoption.
	// +optional
	ExistingKeySecretRef *LocalRef `json:"existingKeySecretRef,omitempty"`
	// webhookSecretName is the Secret that url, key and internalURL are written to, such as alert-webhook;
	// <name>-terdut-webhook when empty. A change moves them there and keeps the key.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$`
	WebhookSecretName string `json:"webhookSecretName,omitempty"`
	// rotationGrace is how long the previous key works after a rotation; 1h when not set.
	// 0s revokes it at once, as after a leak. A change applies to the next rotation.
	// +optional
	RotationGrace *Grace `json:"rotationGrace,omitempty"`
}

// WebhookSecret returns the name of the Secret with URL and key.
func (s *TerdutAlertSource) WebhookSecret() string {
	if s.Spec.WebhookSecretName != "" {
		return s.Spec.WebhookSecretName
	}
	return WebhookSecretName(s.Name)
}

// TerdutAlertSourceStatus is the observed state of a TerdutAlertSource.
type TerdutAlertSourceStatus struct {
	RemoteStatus `json:",inline"`
	// integrationID is the server-side ID of the integration.
	// +optional
	IntegrationID int64 `json:"integrationID,omitempty"`
	// webhookURLSecretRef is the Secret with url, key and internalURL.
	// +optional
	WebhookURLSecretRef *LocalRef `json:"webhookURLSecretRef,omitempty"`
	// rotated is the last value of the annotation terdut.ryuvia.com/rotate that was handled.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Rotated string `json:"rotated,omitempty"`
	// retiring is the previous integration, whose key still works: an object with id,
	// createdAt and deleteAfter. It has no schema, because version 0.1 stored a list here.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:pruning:PreserveUnknownFields
	Retiring *RetiringIntegration `json:"retiring,omitempty"`
	// testAlert is what the server says about the last test alert of the Application that has this source.
	// +optional
	TestAlert *TestAlertStatus `json:"testAlert,omitempty"`
}

// RetiringIntegration is an integration that is deleted later.
type RetiringIntegration struct {
	// id is its server-side ID.
	ID int64 `json:"id"`
	// createdAt is when the server created it.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// deleteAfter is when it is deleted.
	DeleteAfter metav1.Time `json:"deleteAfter"`
	// earlier is an integration that was replaced before this one, and is still to be
	// deleted too.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:pruning:PreserveUnknownFields
	Earlier *RetiringIntegration `json:"earlier,omitempty"`
}

// TerdutAlertSourceList is a list of TerdutAlertSources.
//
// +kubebuilder:object:root=true
type TerdutAlertSourceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []TerdutAlertSource `json:"items"`
}
