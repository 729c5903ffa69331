package faults

import (
	"time"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
)

const archivingFailedCondition = "{type: ContinuousArchiving, status: 'False', message: the bucket is gone}"

// failoverScenarios cover the backup that the operator takes after a new database primary is promoted.
func failoverScenarios() []scenario {
	const failoverBackup = "Backup platform/shop-db-failover"
	start := steps{
		together(apply(namespacesYAML), apply(storeYAML)), applyApplication("shop", "database: {}"),
		freezeStatus(databaseCluster),
	}
	promote := func(hour string) step {
		return patch(databaseCluster, "status: {currentPrimaryTimestamp: '1999-12-31T"+hour+":00:00.000000Z'}")
	}
	expectBackupReady := expectCondition(shopApplication, "BackupReady", "True Ready")
	return []scenario{
		{name: "failover-backed-up", before: start, steps: steps{
			promote("10"), advanceClock(time.Hour), expectBackupReady, expectCreations(failoverBackup, 1),
			promote("11"), advanceClock(time.Hour), expectBackupReady, expectCreations(failoverBackup, 2),
		}},
	}
}

// fullDiskScenarios cover a database that has stopped because its disk is full.
func fullDiskScenarios() []scenario {
	const claim, slotCheck = "PersistentVolumeClaim platform/shop-db-1", "Job platform/shop-db-slots"
	start := steps{
		together(apply(namespacesYAML), apply(storeYAML)), applyApplication("shop", "database: {}"),
		freezeStatus(databaseCluster),
	}
	fillDisk := patch(databaseCluster,
		"status: {phase: Not enough disk space, readyInstances: 0, instancesStatus: null, "+
			"conditions: [{type: Ready, status: 'False'}, "+archivingFailedCondition+"]}")
	return []scenario{{name: "disk-full", before: start, steps: steps{
		fillDisk, expectCondition(shopApplication, "Stalled", "True DiskFull"),
		expectMessage("DatabaseReady", "the disk of shop-db-1 is full. Raise spec.database.storage above 10Gi"),
		expectMessage("DatabaseReady", "the bucket is gone"), expectMessage("BackupReady", "the bucket is gone"),
		patch(shopApplication, "spec: {database: {storage: 20Gi}}"),
		expectField(claim, "{.spec.resources.requests.storage}", "20Gi"),
		unannotate(databaseCluster, cnpg.AnnotationLoop), expectReady(shopApplication), expectCreations(claim, 0),
	}}, {name: "disk-full-of-wal", before: start, steps: steps{
		patch(databaseCluster, "status: {phase: Not enough disk space, readyInstances: 0, instancesStatus: null}"),
		withObject(slotCheck, func(r *run, job *unstructured.Unstructured) error {
			r.addPod(job, "0", map[string]string{batchv1.ControllerUidLabel: string(job.GetUID())},
				`{containerStatuses: [{name: postgres, state: {terminated: {exitCode: 0, message: "500 debezium\n"}}}]}`)
			r.completeJob(job)
			return nil
		}),
		expectMessage("DatabaseReady", "8000 MB of WAL, which PostgreSQL keeps for replication slot debezium"),
		unannotate(databaseCluster, cnpg.AnnotationLoop), expectReady(shopApplication), expectAbsent(slotCheck),
	}}}
}

// lastWALScenarios cover the deletion of a database with backups, which must first archive its last WAL segment.
func lastWALScenarios() []scenario {
	deploy := applyApplication("shop", webSpec+", database: {deletionPolicy: Delete}")
	start := steps{together(apply(namespacesYAML), apply(storeYAML)), deploy}
	hanging := start.and(freezeStatus(databaseCluster))
	removeBlock := patch(shopApplication, "spec: {database: null}")
	expectHibernation := func(want string) step {
		return expectField(databaseCluster, `{.metadata.annotations.cnpg\.io/hibernation}`, want)
	}
	startHibernation := together(
		removeBlock,
		action(func(r *run) error { return r.settle(time.Second) }), expectHibernation("on"),
	)
	hibernateWithoutArchiving := patch(databaseCluster,
		"status: {conditions: [{type: cnpg.io/hibernation, status: 'True'}, "+archivingFailedCondition+"]}")
	return []scenario{
		{name: "last-wal-archived", before: start, steps: steps{removeBlock, expectAbsent(databaseCluster)}},
		{name: "last-wal-hangs", before: hanging, steps: steps{
			removeBlock, expectRetained(databaseCluster), expectHibernation("off"), expectReady(shopApplication),
		}},
		{
			name:   "last-wal-refused",
			before: hanging.and(together(startHibernation, hibernateWithoutArchiving)),
			steps: steps{
				expectRetained(databaseCluster), expectHibernation("off"),
			},
		},
		{name: "last-wal-hangs-in-deletion", before: hanging, steps: steps{
			remove(shopApplication), expectAbsent(shopApplication, databaseCluster),
		}},
		{name: "last-wal-block-returns", before: hanging.and(together(startHibernation, deploy)), steps: steps{
			expectHibernation("off"),
			expectField(databaseCluster, `{.metadata.annotations.platform\.steward\.sh/archiving-since}`, ""),
		}},
	}
}

const (
	copyCluster = "Cluster platform/copy-db"
	// oldPodYAML is a pod that still uses the shop Application's own database, and so delays a cutover.
	oldPodYAML = "{apiVersion: v1, kind: Pod, metadata: {name: old, namespace: platform, " +
		"labels: {app.kubernetes.io/instance: shop, app.kubernetes.io/managed-by: terdut-operator, " +
		"platform.steward.sh/application: shop}}, spec: {containers: " +
		"[{name: shop, env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: shop-db-app, key: uri}}}]}]}}"
)

// cutoverScenarios cover moving an Application's processes to the database of another Application, and back.
func cutoverScenarios() []scenario {
	applyShopWith := func(secretNamePath string) step {
		return applyApplication("shop",
			webSpec+", tier: development, workers: [{name: mail}], jobs: [{name: tidy, schedule: '@daily'}], "+
				"database: "+secretNamePath)
	}
	start := steps{apply(namespacesYAML), together(applyShopWith("{}"), applyApplication("copy", "database: {}"))}
	cutOverToCopy := applyShopWith("{secretRef: {name: copy-db-app}}")
	expectProcesses := func(secret, replicas, suspended string) step {
		const secretNamePath = `{..env[?(@.name=="DATABASE_URL")].valueFrom.secretKeyRef.name} `
		return together(
			expectField(shopDeployment, secretNamePath+"{.spec.replicas}", secret+" "+replicas),
			expectField("Deployment platform/shop-mail", secretNamePath+"{.spec.replicas}", secret+" "+replicas),
			expectField("CronJob platform/shop-tidy", secretNamePath+"{.spec.suspend}", secret+" "+suspended),
		)
	}
	const temporaryCopyYAML = `{apiVersion: platform.steward.sh/v1alpha1, kind: Application,
  metadata: {name: copy, namespace: platform, annotations: {platform.steward.sh/temporary-copy: "true",
    platform.steward.sh/copy-of: "shop@2026-12-20T14:01:00Z"}},
  spec: {team: payments, owner: alice, tier: development, database: {}}}`
	const copyApplication = "Application platform/copy"
	withCopy := steps{together(apply(namespacesYAML), apply(storeYAML)), apply(temporaryCopyYAML)}
	backedUp := withCopy.and(applyShopWith("{backup: {enabled: true}}"))
	return []scenario{
		{name: "temporary-copy-is-deleted", before: withCopy.and(markDisposable(copyCluster)), steps: steps{
			remove(copyApplication), expectAbsent(copyCluster),
		}},
		{name: "cutover-waits-for-backups", before: backedUp, steps: steps{
			cutOverToCopy, expectCondition(shopApplication, "Stalled", "True CutoverWithoutBackups"),
			expectMessage("WorkloadReady", "restore -n platform shop --time 2026-12-20T14:01:00Z --name copy --production"),
			expectProcesses("shop-db-app", "1", "false"),
			patch(copyApplication, "spec: {database: {backup: {enabled: false}}}"), runFor(time.Minute),
			expectProcesses("copy-db-app", "1", "false"), expectReady(shopApplication),
		}},
		{name: "temporary-copy-is-retained-after-a-cutover", before: withCopy.and(applyShopWith("{}")), steps: steps{
			cutOverToCopy, expectProcesses("copy-db-app", "1", "false"),
			applyShopWith("{}"), expectProcesses("shop-db-app", "1", "false"),
			remove(copyApplication), expectAbsent(copyApplication), expectRetained(copyCluster),
		}},
		{name: "cutover-and-back", before: start.and(apply(oldPodYAML)), steps: steps{
			cutOverToCopy, expectProcesses("shop-db-app", "0", "true"),
			expectMessage("WorkloadReady", "pod old to terminate"),
			remove("Pod platform/old"), expectProcesses("copy-db-app", "1", "false"), expectReady(shopApplication),
			expectRetained(databaseCluster),
			applyShopWith("{}"), expectProcesses("shop-db-app", "1", "false"), expectReady(shopApplication),
			expectCreations(databaseCluster, 0),
		}},
		{name: "cutover-reverted", before: start.and(apply(oldPodYAML), cutOverToCopy), steps: steps{
			applyShopWith("{}"), expectProcesses("shop-db-app", "1", "false"), expectReady(shopApplication),
		}},
		{
			name: "cutover-before-the-copy-serves",
			before: start.and(freezeStatus(copyCluster), patch(copyCluster,
				"status: {conditions: null, instancesStatus: null}")),
			steps: steps{
				cutOverToCopy, expectProcesses("shop-db-app", "1", "false"),
				expectMessage("WorkloadReady", "Cluster copy-db to be ready"),
				remove(shopApplication), expectAbsent(shopApplication), expectRetained(databaseCluster),
			},
		},
	}
}

// dataLossScenarios cover backups, the accidental deletion of a database, and restores.
func dataLossScenarios() []scenario {
	empty := steps{together(apply(namespacesYAML), apply(storeYAML))}
	deploy := applyApplication("shop", generatedKeySpec+", migration: {args: [migrate]}, database: {version: '17'}")
	start := empty.and(deploy)
	expectDataLost := together(
		expectCondition(shopApplication, "Stalled", "True DataLost"), expectAbsent(databaseCluster),
	)
	expectRecoverableFrom := func(want string) step {
		return expectField(shopApplication, "{.status.database.firstRecoverabilityPoint}", want)
	}
	expectMajorVersion := func(want string) step {
		return expectField(databaseCluster, "{.spec.imageName}",
			"ghcr.io/cloudnative-pg/postgresql:"+want+"-standard-trixie")
	}
	restore := func(block string) step { return patch(shopApplication, "spec: {database: {restore: "+block+"}}") }
	return []scenario{
		{
			name:   "database-restored",
			before: start.and(patch(databaseCluster, "spec: {imageName: 'mirror/pg:17.2-bookworm'}")),
			steps: steps{
				deleteByAccident(databaseCluster), expectDataLost, expectRecoverableFrom(backupTime),
				applySuggestedRestore(), expectReady(shopApplication),
				expectMessage("DatabaseReady", "Remove spec.database.restore"),
				expectField(databaseCluster, "{.spec.imageName}", "mirror/pg:17.2-bookworm"),
				expectCreations(firstBackup, 1), expectCreations(migrationJob, 1),
				deleteByAccident(databaseCluster), expectDataLost,
			},
		},
		{name: "database-given-up", before: start.and(deleteByAccident(databaseCluster)), steps: steps{
			confirmEmptyStart(), expectReady(shopApplication),
			expectField(databaseCluster, "{.spec.bootstrap.recovery}", ""),
			deleteByAccident(databaseCluster), expectDataLost,
		}},
		{name: "database-restore-fails", before: start.and(deleteByAccident(databaseCluster)), steps: steps{
			restore("{archive: missing}"), expectCondition(shopApplication, "Stalled", "True RestoreFailed"),
			expectCreations(migrationJob, 0),
			restore("null"),
			deleteByAccident(databaseCluster), expectDataLost,
			applySuggestedRestore(), expectReady(shopApplication),
		}},
		{name: "database-restore-cannot-start", before: empty, steps: steps{
			applyApplication("shop", "database: {restore: {archive: unknown-image}}"),
			expectCondition(shopApplication, "Ready", "False ImagePullFailed"),
		}},
		{name: "database-restore-without-loss", before: start, steps: steps{
			restore("{archive: other}"), expectCondition(shopApplication, "Ready", "False RestoreIgnored"),
			expectCondition(shopApplication, "WorkloadReady", "True Ready"),
			restore("null"), expectReady(shopApplication),
			expectField(databaseCluster, "{.metadata.generation}", "1"),
		}},
		{name: "database-in-a-new-cluster", before: empty, steps: steps{
			together(deploy, restore("{archive: old}")), expectKeyLost(), expectAbsent(shopDeployment, migrationJob),
			restoreGeneratedKey(), expectReady(shopApplication),
			restore("null"), expectField(databaseCluster, "{.spec.externalClusters..serverName}", "old"),
		}},
		{name: "database-restored-after-an-empty-start", before: start, steps: steps{
			restore("{archive: platform.shop-db-19991231t120000-17}"), deleteByAccident(databaseCluster),
			expectCondition(shopApplication, "Stalled", "True KeyLost"), expectAbsent(databaseCluster),
			patch(generatedKeySecret, "data: {SECRET_KEY: Y2FuYXJ5LTE=}"), expectReady(shopApplication),
		}},
		{
			name:   "database-plugin-not-started",
			before: start.and(patch(backupStore, "status: {serverRecoveryWindow: null}")),
			steps: steps{
				freezeStatus(databaseCluster),
				patch(databaseCluster,
					"status: {conditions: [{type: Ready, status: 'True'}, {type: LastBackupSucceeded, "+
						"status: 'False', message: requested plugin is not available}]}"),
				expectMessage("BackupReady", "restart with the backup plugin"),
			},
		},
		{name: "database-upgraded", before: start, steps: steps{
			patch(shopApplication, "spec: {database: {version: '18'}}"), expectCreations(firstBackup, 1),
			expectRecoverableFrom(backupTime),
		}},
		{name: "database-version-unknown", before: start, steps: steps{
			patch(shopApplication, "spec: {database: {version: '81'}}"),
			expectCondition(shopApplication, "DatabaseReady", "False ImagePullFailed"), expectMajorVersion("17"),
			patch(shopApplication, "spec: {database: {version: '18'}}"), expectReady(shopApplication),
			expectMajorVersion("18"), expectAbsent("Job platform/shop-db-image"),
		}},
		{
			name: "database-first-backup-fails",
			before: empty.and(together(
				annotate(backupStore, "down", "true"),
				deploy,
				action(func(r *run) error { return r.settle(time.Second) }),
				expectField(firstBackup, "{.status.phase}", "failed"), expectRecoverableFrom(""),
				annotate(backupStore, "down", "false"),
			)),
			steps: steps{expectRecoverableFrom(backupTime)},
		},
	}
}
