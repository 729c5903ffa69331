package backup

import (
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// keptDatabaseWarnings returns a warning if the backupStore site setting has been removed, and the database is still
// backed up only because its ObjectStore continues to exist.
func keptDatabaseWarnings(snap *live.Snapshot) []warning.Warning {
	if !snap.Kept.DatabaseStore {
		return nil
	}
	return []warning.Warning{keptWarning("database", "backupStore", "ObjectStore "+snap.Site.BackupStore)}
}

// keptVolumeWarnings returns a warning for each site setting that has been removed from the operator's configuration
// while the volume's existing backups still depend on its former value.
func keptVolumeWarnings(snap *live.Snapshot) (warnings []warning.Warning) {
	if snap.Kept.VolumeStore != "" {
		warnings = append(warnings, keptWarning("volume", "backupStore", "ObjectStore "+snap.Kept.VolumeStore))
	}
	if snap.Kept.VolumeSecret {
		warnings = append(warnings, keptWarning("volume", "volumeBackupSecret", "Secret "+snap.Site.VolumeBackupSecret))
	}
	return warnings
}

func keptWarning(data, setting, object string) warning.Warning {
	return warning.Data(
		"the setting modules.steward.site.%s has been removed from the operator. Backups of this %s continue as long "+
			"as %s exists, but any %[2]s that is created from now on will not be backed up. Ask the platform team to "+
			"restore the setting",
		setting, data, object)
}
