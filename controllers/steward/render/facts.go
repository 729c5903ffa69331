package render

import (
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
)

// ProcessFacts are what is read only for the processes.
type ProcessFacts struct {
	// PullSecrets are those of the ServiceAccount "default".
	PullSecrets []corev1.LocalObjectReference
}

// BackupFacts are the Backups that we create. Each may be nil.
type BackupFacts struct {
	// FirstBackup is read only while the archive has no backup.
	FirstBackup *cnpg.Backup
	// RequestedBackup is read only while [BacksUpDatabase].
	RequestedBackup *cnpg.Backup
}
