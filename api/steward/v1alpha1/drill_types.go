package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Drill restores the backups of a database into a copy, checks that, and deletes it.
type Drill struct {
	// schedule of the drills, in UTC. The first one starts as soon as there is a backup. Default "0 5 * * 0".
	// +optional
	Schedule Schedule `json:"schedule,omitempty"`
	// query runs in the copy as the user app, and must return one row with the value true.
	// Default: "select true".
	// +optional
	// +kubebuilder:validation:MaxLength=8192
	Query string `json:"query,omitempty"`
	// timeout is the time after which a drill has failed. Default 2h.
	// +optional
	Timeout Timeout `json:"timeout,omitempty"`
}

// DrillStatus describes the restore drills of a database.
type DrillStatus struct {
	// due is when the next drill should start. It stays until that has a result.
	// +optional
	Due *metav1.Time `json:"due,omitempty"`
	// running is the drill that goes on.
	// +optional
	Running *RunningDrill `json:"running,omitempty"`
	// last is the last drill that has a result.
	// +optional
	Last *DrillResult `json:"last,omitempty"`
	// lastSuccess is when the last drill that passed had started.
	// +optional
	LastSuccess *metav1.Time `json:"lastSuccess,omitempty"`
}

// RunningDrill is a restore drill that has no result yet.
type RunningDrill struct {
	// startTime is when it began.
	StartTime metav1.Time `json:"startTime"`
	// subject is a hash of the archive, the query and the annotation platform.steward.sh/drill.
	// +kubebuilder:validation:MaxLength=32
	Subject string `json:"subject"`
	// wal is the file that the database had archived last, once that is known. The copy must reach it.
	// +optional
	// +kubebuilder:validation:MaxLength=24
	WAL string `json:"wal,omitempty"`
}

// DrillPassed is the result of a drill that has found no fault.
const DrillPassed = "Passed"

// DrillResult is how a restore drill has ended.
type DrillResult struct {
	// result is Passed, or the reason of the condition RestoreVerified.
	// +kubebuilder:validation:MaxLength=64
	Result string `json:"result"`
	// message says what the drill has found.
	// +kubebuilder:validation:MaxLength=2048
	Message string `json:"message"`
	// startTime is when it began.
	StartTime metav1.Time `json:"startTime"`
	// durationSeconds is how long it took.
	DurationSeconds int64 `json:"durationSeconds"`
	// archive is the folder of the backup store that it read.
	// +kubebuilder:validation:MaxLength=1024
	Archive string `json:"archive"`
	// subject is that of the running drill. With another one, or none, the next drill is due at once.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Subject string `json:"subject,omitempty"`
}
