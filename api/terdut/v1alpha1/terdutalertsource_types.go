package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TerdutAlertSource is a webhook through which a team receives alerts. terdut-server calls it an integration. The
// server reveals the webhook's URL and key only once, so the operator stores them in the Secret <name>-terdut-webhook,
// or in the Secret named by webhookSecretName.
//
// If you change the terdut.ryuvia.com/rotate annotation, or if that Secret is lost, the operator creates a new
// integration with a new key. The old key remains valid for rotationGrace. Every sender of alerts must reload the
// Secret within that time.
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
// +kubebuilder:validation:XValidation:rule="!has(self.spec.existingKeySecretRef) || self.spec.existingKeySecretRef.name != (has(self.spec.webhookSecretName) && self.spec.webhookSecretName != \"\" ? self.spec.webhookSecretName : self.metadata.name + '-terdut-webhook')",message="spec.existingKeySecretRef must not refer to the webhook Secret that the operator writes. Store the existing key in a Secret with a different name"
type TerdutAlertSource struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the alert source.
	Spec TerdutAlertSourceSpec `json:"spec"`
	// status is the state of the alert source as last observed by the operator.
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
	// teamRef names the TerdutTeam that receives the alerts. Changing it creates an integration with a new key in the
	// new team. The old key then remains valid for rotationGrace.
	TeamRef LocalRef `json:"teamRef"`
	// kind is the type of software that sends the alerts. Changing it creates a new key.
	Kind AlertSourceKind `json:"kind"`
	// name is the name of the integration on the server, such as alertmanager. It must be unique within the team.
	// Changing it renames the integration and keeps the key.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=200
	// +kubebuilder:validation:XValidation:rule="!self.matches('^(new-[0-9a-f]{8}|retired-[0-9]+)$') || (oldSelf.hasValue() && oldSelf.value() == self)",optionalOldSelf=true,message="names such as new-0a1b2c3d and retired-7 are reserved for the operator: choose another name"
	Name string `json:"name"`
	// deletionPolicy determines what happens to the integration and its Secret when this TerdutAlertSource is deleted.
	// Delete removes both, and Orphan keeps both. Defaults to Delete.
	// +optional
	// +kubebuilder:default=Delete
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`
	// existingKeySecretRef adopts an existing integration that has the same name. It refers to a Secret that contains
	// the integration's url and key. The server reveals a key only once, so the operator cannot adopt an integration
	// without this Secret. The integration is not adopted if the server rejects the key. You can remove the field after
	// the adoption.
	// +optional
	ExistingKeySecretRef *LocalRef `json:"existingKeySecretRef,omitempty"`
	// webhookSecretName is the name of the Secret to which the operator writes url, key and internalURL, such as
	// alert-webhook. Changing it moves these values to the new Secret and keeps the key. Defaults to
	// <name>-terdut-webhook, where <name> is the name of this resource.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$`
	WebhookSecretName string `json:"webhookSecretName,omitempty"`
	// rotationGrace is how long the previous key remains valid after a rotation. Set it to 0s to revoke the previous
	// key immediately, for example after a leak. A change applies from the next rotation. Defaults to 1h.
	// +optional
	RotationGrace *Grace `json:"rotationGrace,omitempty"`
}

// WebhookSecret returns the name of the Secret that stores the URL and key of the alert source.
func (s *TerdutAlertSource) WebhookSecret() string {
	if s.Spec.WebhookSecretName != "" {
		return s.Spec.WebhookSecretName
	}
	return WebhookSecretName(s.Name)
}

// TerdutAlertSourceStatus is the observed state of a TerdutAlertSource.
type TerdutAlertSourceStatus struct {
	RemoteStatus `json:",inline"`
	// integrationID is the ID of the integration on the server.
	// +optional
	IntegrationID int64 `json:"integrationID,omitempty"`
	// webhookURLSecretRef refers to the Secret that contains the webhook's url, key and internalURL.
	// +optional
	WebhookURLSecretRef *LocalRef `json:"webhookURLSecretRef,omitempty"`
	// rotated is the last value of the terdut.ryuvia.com/rotate annotation that the operator has handled.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Rotated string `json:"rotated,omitempty"`
	// retiring describes the previous integration, whose key is still valid after a rotation. It is an object with the
	// fields id, createdAt and deleteAfter. It has no schema, because operator version 0.1 stored a list in this field.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:pruning:PreserveUnknownFields
	Retiring *RetiringIntegration `json:"retiring,omitempty"`
	// revoked lists the last integrations that key rotations have replaced. The operator deletes them again if a restored
	// database brings them back.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Revoked []RevokedIntegration `json:"revoked,omitempty"`
	// testAlert shows how the server handled the last test alert of the Application that owns this alert source.
	// +optional
	TestAlert *TestAlertStatus `json:"testAlert,omitempty"`
}

// RevokedIntegration identifies an integration whose key must no longer work.
type RevokedIntegration struct {
	// id is the ID that the integration had on the server.
	ID int64 `json:"id"`
	// createdAt is when the server created the integration.
	CreatedAt metav1.Time `json:"createdAt"`
}

// RetiringIntegration is an integration that a key rotation has replaced, and that is deleted after the grace period.
type RetiringIntegration struct {
	// id is the ID of the replaced integration on the server.
	ID int64 `json:"id"`
	// createdAt is when the server created the integration.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// deleteAfter is when the operator will delete the integration.
	DeleteAfter metav1.Time `json:"deleteAfter"`
	// earlier is an integration that was replaced before this one, and that also still has to be deleted.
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
	// Items contains the TerdutAlertSources.
	Items []TerdutAlertSource `json:"items"`
}
