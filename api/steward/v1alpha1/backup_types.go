package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// BackupStatus answers the annotation platform.steward.sh/backup.
type BackupStatus struct {
	// request is the value of the annotation.
	// +kubebuilder:validation:MaxLength=256
	Request string `json:"request"`
	// startTime is when the operator took the request.
	StartTime metav1.Time `json:"startTime"`
	// completionTime is set once all parts have succeeded or failed.
	// +optional
	CompletionTime *metav1.Time `json:"completionTime,omitempty"`
	// database is absent if the Application has no database with backups.
	// +optional
	Database *BackupPart `json:"database,omitempty"`
	// volume is absent if the Application has no volume with backups. It begins after the database.
	// +optional
	Volume *BackupPart `json:"volume,omitempty"`
}

// The phases of a BackupPart.
const (
	BackupRunning   = "Running"
	BackupSucceeded = "Succeeded"
	BackupFailed    = "Failed"
)

// BackupPart is the requested backup of a database or a volume.
type BackupPart struct {
	// phase is Running, Succeeded or Failed.
	// +kubebuilder:validation:MaxLength=32
	Phase string `json:"phase"`
	// message says what it waits for, or why it has failed.
	// +optional
	// +kubebuilder:validation:MaxLength=4096
	Message string `json:"message,omitempty"`
	// completionTime is when it ended. For a volume, it is the time to restore.
	// +optional
	CompletionTime *metav1.Time `json:"completionTime,omitempty"`
	// folder is the archive or the repository that has the backup.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Folder string `json:"folder,omitempty"`
	// id names the backup of a database, for spec.database.restore.backup.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	ID string `json:"id,omitempty"`
	// version is the major version of that database.
	// +optional
	Version int32 `json:"version,omitempty"`
}

// Is reports whether a part, which may be nil, is in a phase.
func (p *BackupPart) Is(phase string) bool { return p != nil && p.Phase == phase }
