package v1alpha1

// These are the condition types of an Application. Ready is computed from the other conditions. A condition for one
// block of the spec, such as DatabaseReady, is present while the spec contains that block. Reconciling, Stalled, Paused
// and Degraded are present only while they are True.
const (
	ConditionReady       = "Ready"
	ConditionReconciling = "Reconciling"
	ConditionStalled     = "Stalled"
	ConditionPaused      = "Paused"
	// ConditionDegraded is True if a part of the Application is serving with fewer pods than desired, or if the
	// deletion of the Application is stuck.
	ConditionDegraded = "Degraded"

	ConditionWorkloadReady  = "WorkloadReady"
	ConditionMigrationReady = "MigrationReady"
	ConditionWorkersReady   = "WorkersReady"
	// ConditionJobsReady reports on the scheduled jobs. A run that failed or cannot start does not affect Ready.
	ConditionJobsReady     = "JobsReady"
	ConditionVolumeReady   = "VolumeReady"
	ConditionDatabaseReady = "DatabaseReady"
	// ConditionBackupReady reports on the database backups. It does not affect Ready.
	ConditionBackupReady = "BackupReady"
	ConditionCacheReady  = "CacheReady"
	ConditionQueueReady  = "QueueReady"
	ConditionRouteReady  = "RouteReady"
	// ConditionRestoreVerified reports the result of the last restore drill. It does not affect Ready.
	ConditionRestoreVerified = "RestoreVerified"
	// ConditionMonitoringReady reports on the Prometheus monitors and alert rules. It does not affect Ready.
	ConditionMonitoringReady = "MonitoringReady"
	// ConditionOnCallReady reports on paging. It does not affect Ready if the only problem is that the on-call team
	// cannot be paged.
	ConditionOnCallReady  = "OnCallReady"
	ConditionNetworkReady = "NetworkReady"
	// ConditionVolumeBackupReady reports on the volume backups. It does not affect Ready.
	ConditionVolumeBackupReady = "VolumeBackupReady"
	// ConditionKeyBackupReady reports on the backup of the generated keys. It does not affect Ready.
	ConditionKeyBackupReady = "KeyBackupReady"
)

// These are the reasons of an Application's conditions. docs/troubleshooting.md explains each reason that indicates a
// problem. Problems with pods are reported with the same reasons as for a TerdutServer.
const (
	ReasonReady       = "Ready"
	ReasonProgressing = "Progressing"
	ReasonSuspended   = "Suspended"
	// ReasonDependencyNotInstalled means that the spec requires a third-party operator or API that is not installed.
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
	// ReasonIdle means that an external autoscaler has scaled the workload to zero.
	ReasonIdle = "Idle"
	// ReasonSuspensionOverridden means that a user or another controller restarts something that should be stopped
	// according to the spec.
	ReasonSuspensionOverridden = "SuspensionOverridden"
	// ReasonConfigMissing means that the pods need a ConfigMap, or a key in a ConfigMap, that does not exist.
	ReasonConfigMissing = "ConfigMissing"
	// ReasonClaimMissing means that a PersistentVolumeClaim in spec.workload.mounts does not exist or is being deleted.
	ReasonClaimMissing = "ClaimMissing"
	// ReasonInvalid means that a value passed validation but cannot be used, for example because the existing data does
	// not permit the change.
	ReasonInvalid = "Invalid"
	// ReasonMigrationInProgress means that the migration is running. The pods keep running the previous revision.
	ReasonMigrationInProgress = "MigrationInProgress"
	// ReasonMigrationFailed means that the migration has failed. The pods keep running the previous revision.
	ReasonMigrationFailed = "MigrationFailed"
	// ReasonRolloutFailed means that a Deployment has made no progress within its timeout.
	ReasonRolloutFailed = "RolloutFailed"
	// ReasonRolledBack means that the processes run an earlier revision instead of the one that the spec describes.
	ReasonRolledBack = "RolledBack"
	// ReasonRollbackRefused means that the target revision of a rollback cannot run. The processes are left unchanged.
	ReasonRollbackRefused = "RollbackRefused"
	// ReasonJobFailed means that the last run of a scheduled job did not succeed.
	ReasonJobFailed = "JobFailed"
	// ReasonJobNotStarted means that a run of a scheduled job is due, but its Job does not exist or has no running pod.
	ReasonJobNotStarted = "JobNotStarted"
	// ReasonDiskFull means that a database instance has stopped because its volume is full.
	ReasonDiskFull = "DiskFull"
	// ReasonDataLost means that a database or volume has disappeared. The operator does not replace it with an empty
	// one.
	ReasonDataLost = "DataLost"
	// ReasonKeyLost means that a generated key is missing, and that existing data may be encrypted with that key.
	ReasonKeyLost = "KeyLost"
	// ReasonBackupFailed means that the last backup of the volume failed or cannot start.
	ReasonBackupFailed = "BackupFailed"
	// ReasonRestartRequired means that volume backups are waiting until the workload has been restarted with its
	// SELinux level.
	ReasonRestartRequired = "RestartRequired"
	// ReasonRestoreFailed means that the database or the volume cannot be restored from its backup.
	ReasonRestoreFailed = "RestoreFailed"
	// ReasonWrongDatabase means that restored data, or the source of an import, lacks the database or the owner that the
	// spec names.
	ReasonWrongDatabase = "WrongDatabase"
	// ReasonDatabaseNotFound means that the Cluster in database.importFrom does not exist.
	ReasonDatabaseNotFound = "DatabaseNotFound"
	// ReasonWaitingForDemotion means that an imported database has caught up with its source, whose owner can now
	// demote it.
	ReasonWaitingForDemotion = "WaitingForDemotion"
	// ReasonRestoreIgnored means that restore or importFrom has no effect, because the database or volume already exists
	// and contains other data. The service keeps using its current data.
	ReasonRestoreIgnored = "RestoreIgnored"
	// ReasonArchiveIncomplete means that a restore drill did not reach the last WAL file that the database had
	// archived.
	ReasonArchiveIncomplete = "ArchiveIncomplete"
	// ReasonQueryFailed means that the query of a restore drill did not return true in the restored database.
	ReasonQueryFailed = "QueryFailed"
	// ReasonDrillFailed means that a restore drill could not be carried out, or did not finish within its timeout.
	ReasonDrillFailed = "DrillFailed"
	// ReasonUpgradeFailed means that the database cannot be upgraded to the major version in the spec.
	ReasonUpgradeFailed = "UpgradeFailed"
	// ReasonNodeLost means that one of the pods is on a node that is not responding.
	ReasonNodeLost = "NodeLost"
	// ReasonKeySourceChanged means that a key in workload.generate would be read from a different source than before.
	// Existing data may be encrypted with the old value.
	ReasonKeySourceChanged = "KeySourceChanged"
	// ReasonDataNotRestored means that the namespace appears to be in the middle of a restore from a backup. The
	// operator waits, because a new, empty database, queue or volume would take the place of the saved one.
	ReasonDataNotRestored = "DataNotRestored"
	// ReasonCutoverWithoutBackups means that the pods stay on a database with backups, because the database that the
	// spec now refers to has none.
	ReasonCutoverWithoutBackups = "CutoverWithoutBackups"
	// ReasonPeersUnknown means that a NetworkPolicy would block a cluster component, such as Prometheus, because the
	// site settings do not identify its pods.
	ReasonPeersUnknown = "PeersUnknown"
)

// These are the reasons of the Events that the operator records for an Application.
const (
	// EventDriftCorrected reports that the operator reverted an outside change to one of its objects.
	EventDriftCorrected = "DriftCorrected"
	// EventFieldConflict reports that another controller keeps changing a field that the operator sets.
	EventFieldConflict = "FieldConflict"
	// EventDriftDetected reports a manual change to a database, queue or volume. The operator keeps the change.
	EventDriftDetected = "InfrastructureDriftDetected"
	// EventRetained reports that the operator kept data that the Application no longer uses.
	EventRetained = "Retained"
	// EventTakenBack reports that the Application uses previously retained data again.
	EventTakenBack = "TakenBack"
	// EventDataDeleted reports that the operator deletes data because of its deletion policy.
	EventDataDeleted = "DataDeleted"
	// EventSpecWarning reports that a field has no effect, or has an effect that the user may not expect.
	EventSpecWarning = "SpecWarning"
	// EventMigrated reports that a migration has succeeded.
	EventMigrated = "Migrated"
	// EventRestored reports that a database has been restored from a backup.
	EventRestored = "Restored"
	// EventRescheduled reports that the operator replaced a Pending pod that was waiting for the node of the volume.
	EventRescheduled = "Rescheduled"
	// EventAdopted reports that the Application has taken over an existing Deployment, Service or ServiceAccount.
	EventAdopted = "Adopted"
)
