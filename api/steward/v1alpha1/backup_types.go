package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// BackupStatus describes a backup that was requested with the platform.steward.sh/backup annotation.
type BackupStatus struct {
	// request is the value of the platform.steward.sh/backup annotation that requested this backup.
	// +kubebuilder:validation:MaxLength=256
	Request string `json:"request"`
	// startTime is when the operator accepted the backup request.
	StartTime metav1.Time `json:"startTime"`
	// completionTime is when the request finished. It is set once the database backup and the volume backup have each
	// either succeeded or failed.
	// +optional
	CompletionTime *metav1.Time `json:"completionTime,omitempty"`
	// database describes the requested backup of the database. It is omitted if the Application has no database with
	// backups.
	// +optional
	Database *BackupPart `json:"database,omitempty"`
	// volume describes the requested backup of the volume, which starts after the database backup. It is omitted if the
	// Application has no volume with backups.
	// +optional
	Volume *BackupPart `json:"volume,omitempty"`
}

// These are the values of BackupPart.Phase.
const (
	BackupRunning   = "Running"
	BackupSucceeded = "Succeeded"
	BackupFailed    = "Failed"
)

// BackupPart describes the requested backup of either the database or the volume.
type BackupPart struct {
	// phase is the state of the backup: Running, Succeeded or Failed.
	// +kubebuilder:validation:MaxLength=32
	Phase string `json:"phase"`
	// message explains what the backup is waiting for, or why it failed.
	// +optional
	// +kubebuilder:validation:MaxLength=4096
	Message string `json:"message,omitempty"`
	// completionTime is when the backup ended. To restore a volume backup, use this value as spec.volume.restore.time.
	// +optional
	CompletionTime *metav1.Time `json:"completionTime,omitempty"`
	// folder is the folder in the backup store that contains the backup: the archive of the database, or the restic
	// repository of the volume.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Folder string `json:"folder,omitempty"`
	// id identifies a database backup. To restore the backup, use this value as spec.database.restore.backup.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	ID string `json:"id,omitempty"`
	// version is the PostgreSQL major version of a database backup.
	// +optional
	Version int32 `json:"version,omitempty"`
}

// Is reports whether the backup is in the given phase. It returns false if p is nil.
func (p *BackupPart) Is(phase string) bool { return p != nil && p.Phase == phase }
