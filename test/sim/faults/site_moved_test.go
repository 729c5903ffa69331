package faults

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
)

const (
	archiverStorePath     = "{.spec.plugins[*].parameters.barmanObjectName}"
	sourceStorePath       = "{.spec.externalClusters..barmanObjectName}"
	backupPlaceAnnotation = steward.Domain + "/backup-place"
)

// TestBackupsMove changes the location of backups, either by editing the ObjectStore or by changing the backupStore
// site setting.
func TestBackupsMove(t *testing.T) {
	const filesClaim = "PersistentVolumeClaim platform/shop-data"
	start := steps{
		together(applyBackupPrerequisites(), restartWithoutFlags()),
		applyApplication("shop", siteWorkloadSpec+siteDataSpec),
		completeVolumeBackup(), expectBackedUp(),
	}
	configureStore := func(fields string) step { return patch(backupStore, "spec: {configuration: {"+fields+"}}") }
	finishScheduledBackup := action(func(r *run) error {
		return patch(volumeBackupCronJob,
			"status: {lastSuccessfulTime: '"+time.Now().UTC().Format(time.RFC3339)+"'}").do(r)
	})
	// moveBackups applies a change that moves the backups. It expects that no data is reported as backed up while the
	// backup plugin may still use the old location, and that later backups go to new folders.
	moveBackups := func(change step) steps {
		var before steward.ApplicationStatus
		saveShopStatus := assertion(func(r *run) error {
			before = get[steward.Application](r, "platform/shop").Status
			return nil
		})
		expectNewFolders := assertion(func(r *run) error {
			now := get[steward.Application](r, "platform/shop").Status
			if now.Database.Archive <= before.Database.Archive || now.Volume.Repository <= before.Volume.Repository {
				return fmt.Errorf("%s or %s is not new", now.Database.Archive, now.Volume.Repository)
			}
			return expectField(shopApplication, "{.status.drill.last.archive}", now.Database.Archive).do(r)
		})
		expectPreviousFolders := assertion(func(r *run) error {
			return expectField(shopApplication, "{..previousArchive} {..previousRepository}",
				before.Database.Archive+" "+before.Volume.Repository).do(r)
		})
		return steps{
			together(
				saveShopStatus,
				change,
				action(func(r *run) error { return r.settle(11 * time.Second) }),
				expectCondition(shopApplication, steward.ConditionBackupReady, "False Progressing"),
				expectCondition(shopApplication, steward.ConditionVolumeBackupReady, "False Progressing"),
				expectCondition(shopApplication, steward.ConditionRestoreVerified, "False Progressing"),
				expectField(shopApplication, "{..lastSuccessfulBackup}{..firstRecoverabilityPoint}", ""),
				expectPreviousFolders,
			),
			finishScheduledBackup, expectField(shopApplication, "{.status.volume.lastSuccessfulBackup}", ""),
			// Advance the clock, so that the next reconcile prunes the finished backup Job.
			completeVolumeBackup(), advanceClock(time.Hour),
			expectBackedUp(), expectNewFolders, expectPreviousFolders, expectReady(shopApplication),
			expectNoEvent("major version"), expectNoEvent("Drift"),
		}
	}
	expectNoMove := together(expectNoEvent("have moved"), expectField(databaseCluster, "{.metadata.generation}", "1"))
	expectBackedUpInPlace := together(expectBackedUp(), expectNoMove)

	runSiteCases(t, map[string]steps{
		"another bucket, and back": start.and(moveBackups(configureStore("destinationPath: 's3://new'"))...).
			and(moveBackups(configureStore("destinationPath: 's3://bucket/'"))...),
		"another endpoint, without the site's values": start.and(restartWithoutFlags("backup-store")).
			and(moveBackups(configureStore("endpointURL: 'https://s3.example.com'"))...),
		"a mistyped bucket": start.and(moveBackups(together(
			configureStore("destinationPath: 's3://bukcet'"),
			action(func(r *run) error { return r.settle(5 * time.Second) }),
			configureStore("destinationPath: 's3://bucket'"),
		))...),
		"another store": start.and(moveBackups(together(apply(s3StoreYAML, "other", "new"),
			restartWithStore("other")))...),
		"no move": start.and(
			configureStore("destinationPath: 's3://bucket', s3Credentials: {accessKeyId: {name: new, key: id}}"),
			expectBackedUpInPlace,
			together(unannotate(databaseCluster, backupPlaceAnnotation), unannotate(filesClaim, backupPlaceAnnotation)),
			expectBackedUpInPlace,
			remove(backupStore), apply(s3StoreYAML, "backups", "bucket"), expectNoMove,
		),
		"a mistyped store": start.and(
			restartWithStore("bakups"),
			expectMessageCount(steward.ConditionBackupReady, `still go to ObjectStore "backups"`, 1),
			expectMessageCount(steward.ConditionVolumeBackupReady, "still go to their current bucket", 1),
			expectField("PrometheusRule platform/shop", `{..rules[?(@.alert=="BackupStoreLost")].alert}`, ""),
			restartWithStore("backups"), expectBackedUpInPlace,
		),
		"a repair keeps its store": start.and(
			apply(s3StoreYAML, "other", "new"),
			patch(databaseCluster, "spec: {plugins: [{name: barman-cloud.cloudnative-pg.io, isWALArchiver: true, "+
				"parameters: {barmanObjectName: other}}]}"),
			expectField(databaseCluster, archiverStorePath, "other"), expectBackedUp(), expectBackupInCurrentArchive(),
		),
	})
}

// TestRestoreLeavesItsStore stops using the ObjectStore from which a database was restored, while the Application's
// spec still contains the restore block.
func TestRestoreLeavesItsStore(t *testing.T) {
	givenRestored := func(tier string) steps {
		return steps{
			together(applyBackupPrerequisites(), apply(s3StoreYAML, "other", "new"), restartWithoutFlags()),
			together(
				applyApplication("shop", siteWorkloadSpec+"tier: "+tier+", database: {deletionPolicy: Retain, restore: {archive: old}}"),
				// The operator's own write ends the check of the restored data, and triggers the next reconcile.
				runFor(time.Second),
			),
		}
	}
	expectStores := func(source, archiver string) step {
		return expectField(databaseCluster, sourceStorePath+"/"+archiverStorePath, source+"/"+archiver)
	}
	expectStillRestored := together(
		expectReady(shopApplication), expectField(shopApplication, "{.status.database.restored.archive}", "old"),
		expectNoEvent("restore has no effect"),
	)
	expectNoPlugin := together(
		expectStores("", ""), expectField(databaseCluster, "{.spec.externalClusters..enabled}", "false"),
	)
	removeDatabase := patch(shopApplication, "spec: {database: null}")

	runSiteCases(t, map[string]steps{
		"with backups": givenRestored("standard").and(
			restartWithStore("typo"), expectStores("backups", "backups"),
			restartWithStore("other"), expectStores("other", "other"), expectStillRestored,
		),
		"without backups": givenRestored("development").and(
			restartWithStore("other"), expectStores("other", ""), expectStillRestored,
		),
		"backups end": givenRestored("standard").and(
			restartWithStore(""), expectStores("backups", "backups"),
			remove(backupStore), expectNoPlugin, expectStillRestored,
		),
		"an earlier store stays until it is gone": givenRestored("standard").and(
			patch(databaseCluster,
				"spec: {externalClusters: [{name: restored-archive, plugin: {name: barman-cloud.cloudnative-pg.io, "+
					"parameters: {barmanObjectName: other, serverName: old}}}]}"),
			expectStores("other", "backups"),
			remove("ObjectStore platform/other"), expectStores("backups", "backups"), expectStillRestored,
		),
		"retained, and taken back": givenRestored("standard").and(
			removeDatabase,
			restartWithStore("other"), expectStores("backups", "backups"),
			remove(backupStore), expectStores("other", "other"), expectBackupInCurrentArchive(),
			patch(shopApplication, "spec: {database: {restore: {archive: old}}}"), expectStores("other", "other"),
			expectBackupInCurrentArchive(), expectStillRestored, expectNoEvent("Drift"),
		),
		"retained without backups": givenRestored("development").and(
			removeDatabase,
			restartWithStore(""),
			remove(backupStore), expectNoPlugin,
		),
		"retained without an Application": givenRestored("development").and(
			remove(shopApplication), expectAbsent(shopApplication), expectNoPlugin,
		),
	})
}

// expectBackupInCurrentArchive checks that the Application's status reports a successful backup in the archive that the
// Cluster currently writes to.
func expectBackupInCurrentArchive() step {
	return assertion(func(r *run) error {
		want := as[cnpg.Cluster](r.find(databaseCluster)).Archive() + " " + backupTime
		return expectField(shopApplication, "{.status.database.archive} {.status.database.lastSuccessfulBackup}",
			want).do(r)
	})
}

// restartWithStore restarts the operator with a different backupStore site setting.
func restartWithStore(name string) step {
	return action(func(r *run) error {
		r.site.BackupStore = name
		r.operator.terminate()
		r.startOperator()
		return nil
	})
}

// runSiteCases runs each case in a separate cluster. Afterwards, it checks that no invariant was violated and that
// resyncs cause no writes.
func runSiteCases(t *testing.T, cases map[string]steps) {
	for name, all := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				r := newSiteRun(t)
				r.runSiteSteps(t, all...)
				NewWithT(t).Expect(r.violations).To(BeEmpty())
				NewWithT(t).Expect(r.writesAtRest()).To(BeEmpty())
			})
		})
	}
}
