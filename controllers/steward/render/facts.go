package render

import (
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
)

// BackupFacts are the Backups that we create. Each may be nil.
type BackupFacts struct {
	// FirstBackup is read only while the archive has no backup.
	FirstBackup *cnpg.Backup
	// RequestedBackup is read only while [BacksUpDatabase].
	RequestedBackup *cnpg.Backup
}
