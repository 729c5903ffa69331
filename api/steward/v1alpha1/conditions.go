package v1alpha1

// Condition types. Ready is computed from the others. Those of a block are present while the
// spec has the block; Reconciling, Stalled, Paused and Degraded only while they are True.
const (
	ConditionReady       = "Ready"
	ConditionReconciling = "Reconciling"
	ConditionStalled     = "Stalled"
	ConditionPaused      = "Paused"
	// ConditionDegraded: a part serves with fewer pods than it should have, or a deletion does not end.
	ConditionDegraded = "Degraded"

	ConditionWorkloadReady  = "WorkloadReady"
	ConditionMigrationReady = "MigrationReady"
	ConditionWorkersReady   = "WorkersReady"
	// ConditionJobsReady does not count for Ready if a run has failed or cannot start.
	ConditionJobsReady     = "JobsReady"
	ConditionVolumeReady   = "VolumeReady"
	ConditionDatabaseReady = "DatabaseReady"
	// ConditionBackupReady does not count for Ready.
	ConditionBackupReady = "BackupReady"
	ConditionCacheReady  = "CacheReady"
	ConditionQueueReady  = "QueueReady"
	ConditionRouteReady  = "RouteReady"
	// ConditionRestoreVerified is the result of the last restore drill. It does not count for Ready.
	ConditionRestoreVerified = "RestoreVerified"
	// ConditionMonitoringReady does not count for Ready.
	ConditionMonitoringReady = "MonitoringReady"
	// ConditionOnCallReady does not count for Ready if only the team cannot page.
	ConditionOnCallReady  = "OnCallReady"
	ConditionNetworkReady = "NetworkReady"
	// ConditionVolumeBackupReady does not count for Ready.
	ConditionVolumeBackupReady = "VolumeBackupReady"
)

// Reasons of conditions. docs/troubleshooting.md has an entry for each. Those of pods are the
// same as for a TerdutServer.
const (
	ReasonReady       = "Ready"
	ReasonProgressing = "Progressing"
	ReasonSuspended   = "Suspended"
	// ReasonDependencyNotInstalled: an operator or API that a block needs is missing.
	ReasonDependencyNotInstalled = "DependencyNotInstalled"
	ReasonSecretNotFound         = "SecretNotFound"
	ReasonSecretKeyMissing       = "SecretKeyMissing"
	ReasonNameConflict           = "NameConflict"
	ReasonApplyFailed            = "ApplyFailed"
	ReasonNotReady               = "NotReady"
	ReasonNoBackupStore          = "NoBackupStore"
	ReasonRouteNotAccepted       = "RouteNotAccepted"
	ReasonCertificateMissing     = "CertificateMissing"
	ReasonDeletionStuck          = "DeletionStuck"
	// ReasonIdle: an external autoscaler has scaled the workload to zero.
	ReasonIdle = "Idle"
	// ReasonSuspensionOverridden: somebody starts what the spec stops.
	ReasonSuspensionOverridden = "SuspensionOverridden"
	// ReasonConfigMissing: the pods need a ConfigMap, or a key of one, that does not exist.
	ReasonConfigMissing = "ConfigMissing"
	// ReasonInvalid: a field asks for a change that the existing data does not permit.
	ReasonInvalid = "Invalid"
	// ReasonMigrationInProgress: the migration runs, and the pods keep the previous version.
	ReasonMigrationInProgress = "MigrationInProgress"
	// ReasonMigrationFailed: the pods keep the previous version.
	ReasonMigrationFailed = "MigrationFailed"
	// ReasonRolloutFailed: a Deployment has made no progress within its timeout.
	ReasonRolloutFailed = "RolloutFailed"
	// ReasonRolledBack: the processes run an earlier revision in place of the wanted one.
	ReasonRolledBack = "RolledBack"
	// ReasonRollbackRefused: the earlier revision cannot run, and the processes stay as they are.
	ReasonRollbackRefused = "RollbackRefused"
	// ReasonJobFailed: the last run of a scheduled job has not succeeded.
	ReasonJobFailed = "JobFailed"
	// ReasonJobNotStarted: a run of a scheduled job is due, and has no Job or no running pod.
	ReasonJobNotStarted = "JobNotStarted"
	// ReasonDiskFull: an instance of the database has stopped, because its volume is full.
	ReasonDiskFull = "DiskFull"
	// ReasonDataLost: a database or volume is gone, and is not replaced by an empty one.
	ReasonDataLost = "DataLost"
	// ReasonKeyLost: a generated key is missing, and data may be encrypted with it.
	ReasonKeyLost = "KeyLost"
	// ReasonBackupFailed: the last backup of the volume has failed, or cannot start.
	ReasonBackupFailed = "BackupFailed"
	// ReasonRestartRequired: backups of the volume wait until the workload has restarted with its SELinux level.
	ReasonRestartRequired = "RestartRequired"
	// ReasonRestoreFailed: the database or the volume cannot be filled from its backup.
	ReasonRestoreFailed = "RestoreFailed"
	// ReasonRestoreIgnored: the service does not move to its database, because that exists with other data than the restore names.
	ReasonRestoreIgnored = "RestoreIgnored"
	// ReasonArchiveIncomplete: the restore of a drill has ended before the WAL file that was archived last.
	ReasonArchiveIncomplete = "ArchiveIncomplete"
	// ReasonQueryFailed: the query of a drill has not returned true in the restored copy.
	ReasonQueryFailed = "QueryFailed"
	// ReasonDrillFailed: a drill could not be carried out, or not within its timeout.
	ReasonDrillFailed = "DrillFailed"
	// ReasonUpgradeFailed: the data cannot be brought to the major version of the spec.
	ReasonUpgradeFailed = "UpgradeFailed"
	// ReasonNodeLost: a node with a pod of the part does not answer.
	ReasonNodeLost = "NodeLost"
	// ReasonKeySourceChanged: a key would get its value from another place, and data may be encrypted with the old one.
	ReasonKeySourceChanged = "KeySourceChanged"
	// ReasonDataNotRestored: the namespace is being restored, and new data would take the place of the saved.
	ReasonDataNotRestored = "DataNotRestored"
	// ReasonPeersUnknown: spec.network would cut off a program of the cluster whose pods the operator does not know.
	ReasonPeersUnknown = "PeersUnknown"
)

// Reasons of Events.
const (
	EventDriftCorrected = "DriftCorrected"
	EventFieldConflict  = "FieldConflict"
	EventDriftDetected  = "InfrastructureDriftDetected"
	EventRetained       = "Retained"
	EventTakenBack      = "TakenBack"
	EventDataDeleted    = "DataDeleted"
	// EventSpecWarning: a field has no effect, or one that its author may not expect.
	EventSpecWarning = "SpecWarning"
	// EventMigrated: a migration has succeeded.
	EventMigrated = "Migrated"
	// EventRescheduled: a pod that waited for the node of the volume was replaced.
	EventRescheduled = "Rescheduled"
	// EventAdopted: a running Deployment or Service was brought under the Application.
	EventAdopted = "Adopted"
)
