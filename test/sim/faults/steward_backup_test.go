package faults

import (
	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// backupRequestScenarios cover two requests that a team can make with the kubectl plugin: taking a backup, and retrying
// a failed restore.
func backupRequestScenarios() []scenario {
	const requestedBackup = "Backup platform/shop-db-requested"
	empty := steps{together(apply(namespacesYAML), apply(storeYAML))}
	requestBackup := func(token string) step { return annotate(shopApplication, steward.AnnotationBackup, token) }
	expectBackupStatus := func(want string) step {
		return expectField(shopApplication,
			"{.status.backup.request} {.status.backup.database.phase} {.status.backup.database.id}", want)
	}
	expectRestoreFailed := expectCondition(shopApplication, "Stalled", "True RestoreFailed")
	applyFilledClaim := apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: shop-db-1, " +
		"namespace: platform, " +
		"labels: {cnpg.io/cluster: shop-db}, annotations: {cnpg.io/pvcStatus: ready}}}")
	return []scenario{
		{name: "backup-requested", before: empty.and(applyApplication("shop", "database: {}")), steps: steps{
			requestBackup("1"), expectBackupStatus("1 Succeeded " + backupID), expectCreations(requestedBackup, 1),
			together(annotate(backupStore, "down", "true"), requestBackup("2")), expectBackupStatus("2 Failed "),
			expectCreations(requestedBackup, 2), expectReady(shopApplication),
		}},
		{name: "backups-moved", before: empty.and(applyApplication("shop", "database: {}")), steps: steps{
			apply(s3StoreYAML, "backups", "moved"), expectCreations(firstBackup, 1),
			expectCondition(shopApplication, steward.ConditionBackupReady, "True Ready"),
			expectField(shopApplication, "{.status.database.previousArchive}", "platform.shop-db-20000101t011000"),
			expectField(databaseCluster, "{.metadata.generation}", "2"),
		}},
		{
			name: "restore-tried-again",
			before: empty.and(applyApplication("shop", "tier: development, database: {restore: {archive: missing}}"),
				markDisposable(databaseCluster)),
			steps: steps{
				requestRetry(), expectRestoreFailed, expectCreations(databaseCluster, 1),
				together(
					patch(shopApplication, "spec: {database: {restore: {archive: old}}}"),
					annotate(shopApplication, steward.AnnotationReconcile, "2"),
				),
				expectReady(shopApplication), expectCreations(databaseCluster, 2),
			},
		},
		{
			name: "restore-tried-again-with-role",
			before: empty.and(applyApplication("shop", "tier: development, database: {restore: {archive: missing}}"),
				patch(databaseCluster, "spec: {serviceAccountTemplate: {metadata: {annotations: {role: backups}}}}"),
				markDisposable(databaseCluster)),
			steps: steps{
				together(
					patch(shopApplication, "spec: {database: {restore: {archive: old}}}"),
					annotate(shopApplication, steward.AnnotationReconcile, "2"),
				),
				expectReady(shopApplication), expectCreations(databaseCluster, 1),
				expectAbsent("ConfigMap platform/shop.db-account"),
				expectField(databaseCluster, "{.spec.serviceAccountTemplate.metadata.annotations.role}", "backups"),
			},
		},
		{
			name:   "restore-with-data-not-tried-again",
			before: empty.and(applyApplication("shop", "database: {restore: {archive: missing}}"), applyFilledClaim),
			steps:  steps{requestRetry(), expectRestoreFailed, expectCreations(databaseCluster, 0)},
		},
	}
}
