package v1alpha1

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// AnnotationTestAlert on a TerdutAlertSource has the time, in RFC 3339, at which a test alert begins. For ten minutes from
// then, the operator looks for its incident, and reports in status.testAlert. An Application sets it on its source.
const AnnotationTestAlert = Domain + "/test-alert"

// TestAlertName is the name of the test alert of a source. Alertmanager groups by name, so each test is an incident of its own.
func TestAlertName(source string, begin time.Time) string {
	return "TestAlert-" + source + "-" + begin.UTC().Format("150405")
}

// TestAlertStatus is what the server says about a test alert.
type TestAlertStatus struct {
	// requested is the time in the annotation terdut.ryuvia.com/test-alert.
	Requested metav1.Time `json:"requested"`
	// incidentID is the server-side ID of the incident, once it was seen.
	// +optional
	IncidentID int64 `json:"incidentID,omitempty"`
	// notified are the users to whom the server has sent a notification. An empty name is a notification without a user.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=256
	Notified []string `json:"notified,omitempty"`
	// notifyFailed are the users for whom that has failed. The timeline of the incident has the cause.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=256
	NotifyFailed []string `json:"notifyFailed,omitempty"`
	// error is why the last look at the server has failed.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Error string `json:"error,omitempty"`
}
