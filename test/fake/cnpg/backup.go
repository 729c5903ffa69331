package cnpg

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// BackupStatus is a subset of the status of a CloudNativePG Backup.
type BackupStatus struct {
	Phase     string      `json:"phase"`
	ID        string      `json:"backupId,omitempty"`
	StoppedAt metav1.Time `json:"stoppedAt"`
}

// Completed returns the status of a Backup that completed at the given time.
func Completed(at time.Time) *BackupStatus {
	return &BackupStatus{Phase: "completed", ID: at.UTC().Format("20060102T150405"), StoppedAt: metav1.NewTime(at)}
}

// ObjectStore is a subset of the ObjectStore resource of the Barman Cloud plugin. Its status lists a recovery window
// for each archive.
type ObjectStore struct {
	Status struct {
		Windows map[string]window `json:"serverRecoveryWindow"`
	} `json:"status"`
}

type window struct {
	First metav1.Time `json:"firstRecoverabilityPoint"`
	Last  metav1.Time `json:"lastSuccessfulBackupTime"`
}

// Record adds a backup to the ObjectStore's status as the only backup of the given archive. It sets both ends of the
// archive's recovery window to the time of the backup.
func (s *ObjectStore) Record(archive string, at time.Time) {
	if s.Status.Windows == nil {
		s.Status.Windows = map[string]window{}
	}
	s.Status.Windows[archive] = window{First: metav1.NewTime(at), Last: metav1.NewTime(at)}
}
