package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Drill configures restore drills. A drill restores the database backups into a temporary database, checks that
// database, and then deletes it.
type Drill struct {
	// schedule is the cron schedule of the restore drills, in UTC. The first drill starts as soon as a backup exists.
	// Defaults to "0 5 * * 0".
	// +optional
	Schedule Schedule `json:"schedule,omitempty"`
	// query is an SQL query that checks the restored database. It runs as the user app, and must return one row with
	// the value true. Defaults to "select true".
	// +optional
	// +kubebuilder:validation:MaxLength=8192
	Query string `json:"query,omitempty"`
	// timeout is how long a drill may take before it counts as failed. Defaults to 2h.
	// +optional
	Timeout Timeout `json:"timeout,omitempty"`
}

// DrillStatus describes the restore drills of a database.
type DrillStatus struct {
	// due is when the next drill should start. It does not advance until that drill has produced a result.
	// +optional
	Due *metav1.Time `json:"due,omitempty"`
	// running describes the drill that is currently in progress.
	// +optional
	Running *RunningDrill `json:"running,omitempty"`
	// last describes the most recent drill that produced a result.
	// +optional
	Last *DrillResult `json:"last,omitempty"`
	// lastSuccess is the start time of the most recent drill that passed.
	// +optional
	LastSuccess *metav1.Time `json:"lastSuccess,omitempty"`
}

// RunningDrill describes a restore drill that is in progress and has no result yet.
type RunningDrill struct {
	// startTime is when the drill started.
	StartTime metav1.Time `json:"startTime"`
	// subject is a hash of the drill's inputs: the archive, the query and the platform.steward.sh/drill annotation.
	// +kubebuilder:validation:MaxLength=32
	Subject string `json:"subject"`
	// wal is the last write-ahead log file that the original database had archived. The restore must reach this file
	// for the drill to pass. It is empty until the operator has determined the file.
	// +optional
	// +kubebuilder:validation:MaxLength=24
	WAL string `json:"wal,omitempty"`
}

// DrillPassed is the value of DrillResult.Result for a restore drill that found no problem.
const DrillPassed = "Passed"

// DrillResult describes the outcome of a finished restore drill.
type DrillResult struct {
	// result is Passed if the drill succeeded. Otherwise it is the failure reason that the RestoreVerified condition
	// reports.
	// +kubebuilder:validation:MaxLength=64
	Result string `json:"result"`
	// message describes the findings of the drill.
	// +kubebuilder:validation:MaxLength=2048
	Message string `json:"message"`
	// startTime is when the drill started.
	StartTime metav1.Time `json:"startTime"`
	// durationSeconds is how long the drill took.
	DurationSeconds int64 `json:"durationSeconds"`
	// archive is the folder in the backup store that the drill restored from.
	// +kubebuilder:validation:MaxLength=1024
	Archive string `json:"archive"`
	// subject is a hash of the drill's inputs: the archive, the query and the platform.steward.sh/drill annotation. If
	// it is empty or no longer matches the current inputs, the next drill is due immediately.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Subject string `json:"subject,omitempty"`
}
