package v1alpha1

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// AnnotationTestAlert on a TerdutAlertSource contains the start time of a test alert, in RFC 3339 format. For ten
// minutes from that time, the operator polls the server for the resulting incident, and reports the outcome in
// status.testAlert. The Application controller sets the annotation on the alert source of an Application.
const AnnotationTestAlert = Domain + "/test-alert"

// TestAlertName returns the name of a test alert for an alert source. The name includes the start time. Alertmanager
// groups alerts by name, so this makes each test open a separate incident.
func TestAlertName(source string, begin time.Time) string {
	return "TestAlert-" + source + "-" + begin.UTC().Format("150405")
}

// TestAlertStatus describes how terdut-server handled a test alert.
type TestAlertStatus struct {
	// requested is the start time of the test, taken from the terdut.ryuvia.com/test-alert annotation.
	Requested metav1.Time `json:"requested"`
	// incidentID is the ID of the incident that the test alert opened. It is set once the operator has found the
	// incident on the server.
	// +optional
	IncidentID int64 `json:"incidentID,omitempty"`
	// notified lists the users to whom the server has sent a notification. An empty name represents a notification that
	// was not addressed to a user.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=256
	Notified []string `json:"notified,omitempty"`
	// notifyFailed lists the users whom the server failed to notify. The incident's timeline on the server shows the
	// cause.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=256
	NotifyFailed []string `json:"notifyFailed,omitempty"`
	// error explains why the operator's last attempt to read the incident from the server failed.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Error string `json:"error,omitempty"`
}
