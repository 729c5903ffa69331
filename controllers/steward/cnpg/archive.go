package cnpg

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// BackupPlugin is the name of CloudNativePG's barman-cloud plugin, which uploads backups and WAL files to a bucket.
const BackupPlugin = "barman-cloud.cloudnative-pg.io"

// Plugin is an entry in spec.plugins of a CloudNativePG Cluster.
type Plugin struct {
	Name string `json:"name"`
	// IsWALArchiver is true if this plugin archives the WAL files of the Cluster.
	IsWALArchiver bool `json:"isWALArchiver"`
	// Parameters name the ObjectStore and the folder that the backup plugin uses.
	Parameters struct {
		Store string `json:"barmanObjectName"`
		// ServerName is the name of the folder in the ObjectStore's bucket. It defaults to the name of the Cluster.
		ServerName string `json:"serverName,omitempty"`
	} `json:"parameters"`
}

// RecoveryWindow describes which times can be restored from one archive, which is the folder that contains a database's
// backups and WAL files. The backup plugin reports the window in the status of the ObjectStore.
type RecoveryWindow struct {
	// First is the earliest time to which the database can be restored.
	First *metav1.Time `json:"firstRecoverabilityPoint"`
	// LastBackup is the time of the last successful base backup. It is nil if the archive has no backup.
	LastBackup *metav1.Time `json:"lastSuccessfulBackupTime"`
}

// Backup is a CloudNativePG Backup as read from the API server. Only its metadata and status are decoded.
type Backup = kinds.Object[struct{}, BackupStatus]

// BackupStatus contains the fields that the operator reads from the status of a CloudNativePG Backup.
type BackupStatus struct {
	Phase string `json:"phase"`
	// Error is the error message of a failed backup.
	Error string `json:"error"`
	// BackupID identifies a completed backup within its archive.
	BackupID string `json:"backupId"`
	// StoppedAt is the time at which the backup finished.
	StoppedAt *metav1.Time `json:"stoppedAt"`
}

// Archive returns the name of the ObjectStore and the folder to which a Cluster writes its backups and WAL files. Both
// results are empty if cluster is nil or does not use the backup plugin.
func Archive(cluster *Cluster) (store, folder string) {
	if cluster == nil {
		return "", ""
	}
	for _, p := range cluster.Spec.Plugins {
		if p.Name == BackupPlugin {
			return p.Parameters.Store, cmp.Or(p.Parameters.ServerName, cluster.Name)
		}
	}
	return "", ""
}

// Archiver returns a copy of the backup plugin's entry in spec.plugins. It returns nil if there is no such entry.
func (s ClusterSpec) Archiver() *Plugin {
	for _, p := range s.Plugins {
		if p.Name == BackupPlugin {
			return &p
		}
	}
	return nil
}

// ArchivingError returns the error from the Cluster's last attempt to archive a WAL file. It returns an empty string if
// that attempt did not fail, or if the Cluster does not use the backup plugin.
func ArchivingError(cluster *Cluster) string {
	condition := meta.FindStatusCondition(cluster.Status.Conditions, "ContinuousArchiving")
	if cluster.Spec.Archiver() == nil || condition == nil || condition.Status != metav1.ConditionFalse {
		return ""
	}
	return cmp.Or(condition.Message, condition.Reason)
}

// BackupHasFailed reports whether a Backup has failed, or CloudNativePG has rejected it as invalid.
func BackupHasFailed(backup *Backup) bool {
	return backup.Status.Phase == "failed" || backup.Status.Phase == "invalid backup definition"
}

// PluginPending reports whether an error message from CloudNativePG only means that the database has not yet restarted
// with the backup plugin.
func PluginPending(failure string) bool { return strings.Contains(failure, "plugin is not available") }

// PromotionPending reports whether an error message about WAL archiving only means that a switchover is in progress, so
// the new primary has not taken over yet.
func PromotionPending(failure string) bool {
	return strings.Contains(failure, "switchover in progress")
}
