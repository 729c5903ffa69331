package live

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// BackupSchedule returns the cron schedule of the database backups, or "" if there are none. Existing backups continue
// when the tier is lowered, but only while their ObjectStore exists, because unarchived WAL would fill the disk.
func (s *Snapshot) BackupSchedule(app *v1alpha1.Application) string {
	isRunning := s.BackupStoreExists && s.Database != nil && s.Existing.Has(kinds.ScheduledBackup.Named(spec.Database(app).Name))
	return spec.BackupSchedule(app, isRunning)
}

// VolumeBackupSchedule returns the cron schedule of the volume backups, or "" if there are none. Existing backups
// continue when the tier is lowered. A site with a backup store expects the backups of the tier even without a restic
// password, so that the missing password is reported.
func (s *Snapshot) VolumeBackupSchedule(app *v1alpha1.Application) string {
	hasPassword := s.Site.VolumeBackupSecret != ""
	isRunning := hasPassword && s.Existing.Has(spec.VolumeBackupCronJob(app))
	isExpected := hasPassword || (s.ExpectsBackups() && !s.Site.NoVolumeBackups)
	return spec.VolumeBackupSchedule(app, isRunning || (isExpected && spec.TierHasBackups(app)))
}

// ExpectsBackups reports whether missing backups are a fault in this namespace. Sandboxes normally have no store.
// Neither does a site that has removed its setting, and only continues existing backups.
func (s *Snapshot) ExpectsBackups() bool {
	return s.Site.BackupStore != "" && !s.Kept.DatabaseStore && !s.Network.Sandbox
}
