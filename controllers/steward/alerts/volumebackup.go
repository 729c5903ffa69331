package alerts

import (
	"fmt"
	"time"

	"github.com/robfig/cron/v3"
)

// VolumeBackups describes the state of a volume's backups, as observed by the operator.
type VolumeBackups struct {
	// Schedule is the backup schedule, as a five-field cron expression.
	Schedule string
	// Since is the time from which the age of the backups is measured. It is the time of the last backup or, if there
	// is none, the creation time of the PersistentVolumeClaim. If the backups were moved to another location after
	// that, it is the time of the move.
	Since time.Time
	// Failed is true if the last backup failed.
	Failed bool
	// NeedsRestart is true while backups cannot run until the workload has been restarted with its SELinux level.
	NeedsRestart bool
}

// volumeBackupAlerts returns the alerts on a volume's backups. It returns nil if backups is nil. The alerts fire after
// a delay, which leaves time for a retry, and for the first backup after a suspension has ended.
func volumeBackupAlerts(backups *VolumeBackups) []rule {
	if backups == nil {
		return nil
	}
	const describe = "The VolumeBackupReady condition in " + describeApplication + " shows the cause."
	hours := backupHours(backups.Schedule, cron.ParseStandard)
	rules := []rule{{
		name: "VolumeBackupTooOld", severity: warning, lasting: "1h",
		expr:        fmt.Sprintf("vector(time() - %d) > %d * 3600", backups.Since.Unix(), hours),
		summary:     fmt.Sprintf("the volume of $app has not been backed up for %d hours", hours),
		description: describe,
	}}
	if backups.NeedsRestart {
		return append(rules, rule{
			name: "VolumeBackupNeedsRestart", severity: warning, lasting: "10m", expr: "vector(1)",
			summary: "the volume of $app cannot be backed up until its workload is restarted",
			description: "The workload's pods do not have an SELinux level yet, so a backup would make the volume " +
				"inaccessible to them. Run kubectl terdut restart -n $namespace $app.",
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

var keyBackupFailed = rule{
	name: "KeyBackupFailed", severity: warning, lasting: "10m", expr: "vector(1)",
	summary:     "the generated keys of $app are not backed up",
	description: "The KeyBackupReady condition in " + describeApplication + " shows the cause.",
}
