package alerts

import (
	"fmt"
	"time"
)

// VolumeBackups is what the operator has seen of the backups of a volume.
type VolumeBackups struct {
	// Schedule has five fields.
	Schedule string
	// Since is the time of the last backup, or of the creation of the claim.
	Since  time.Time
	Failed bool
	// NeedsRestart is true while backups wait for the workload to take its SELinux level.
	NeedsRestart bool
}

// volumeBackupAlerts returns the alerts on the backups, which may be nil. They leave time for a retry, and for the backup that
// follows a suspension.
func volumeBackupAlerts(backups *VolumeBackups) []rule {
	if backups == nil {
		return nil
	}
	const describe = "The condition VolumeBackupReady in " + describeApplication + " says why."
	hours := backupHours(backups.Schedule)
	rules := []rule{{
		name: "VolumeBackupTooOld", severity: warning, lasting: "1h",
		expr:        fmt.Sprintf("vector(time() - %d) > %d * 3600", backups.Since.Unix(), hours),
		summary:     fmt.Sprintf("the volume of $app has not been backed up for %d hours", hours),
		description: describe,
	}}
	if backups.NeedsRestart {
		return append(rules, rule{
			name: "VolumeBackupNeedsRestart", severity: warning, lasting: "10m", expr: "vector(1)",
			summary: "the volume of $app is not backed up until its workload restarts",
			description: "The workload has no SELinux level yet, so a backup would lock it out of the volume. " +
				"Run kubectl terdut restart -n $namespace $app.",
		})
	}
	if !backups.Failed {
		return rules
	}
	return append(rules, rule{
		name: "VolumeBackupFailed", severity: warning, lasting: "10m", expr: "vector(1)",
		summary:     "the last backup of the volume of $app has failed",
		description: describe,
	})
}
