package faults

import (
	"time"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
)

const archivingFails = "{type: ContinuousArchiving, status: 'False', message: the bucket is gone}"

// failovers play changes of primary.
func failovers() []scenario {
	const backup = "Backup platform/shop-db-failover"
	start := steps{together(apply(namespaces), apply(store)), application("shop", "database: {}"), freezeStatus(theDatabase)}
	promote := func(hour string) step {
		return patch(theDatabase, "status: {currentPrimaryTimestamp: '1999-12-31T"+hour+":00:00.000000Z'}")
	}
	isWhole := says(theShop, "BackupReady", "True Ready")
	return []scenario{
		{name: "failover-backed-up", before: start, steps: steps{
			promote("10"), later(time.Hour), isWhole, created(backup, 1),
			promote("11"), later(time.Hour), isWhole, created(backup, 2),
		}},
	}
}

// fullDisks play a database that has stopped for lack of space.
func fullDisks() []scenario {
	const claim = "PersistentVolumeClaim platform/shop-db-1"
	start := steps{together(apply(namespaces), apply(store)), application("shop", "database: {}"), freezeStatus(theDatabase)}
	fill := patch(theDatabase, "status: {phase: Not enough disk space, readyInstances: 0, instancesStatus: null, "+
		"conditions: [{type: Ready, status: 'False'}, "+archivingFails+"]}")
	return []scenario{{name: "disk-full", before: start, steps: steps{
		fill, says(theShop, "Stalled", "True DiskFull"),
		mentions("DatabaseReady", "the disk of shop-db-1 is full: raise spec.database.storage above 10Gi"),
		mentions("DatabaseReady", "the bucket is gone"), mentions("BackupReady", "the bucket is gone"),
		patch(theShop, "spec: {database: {storage: 20Gi}}"), shows(claim, "{.spec.resources.requests.storage}", "20Gi"),
		unannotate(theDatabase, cnpg.AnnotationLoop), ready(theShop), created(claim, 0),
	}}}
}

// lastWAL plays deletions of a database with backups.
func lastWAL() []scenario {
	deploy := application("shop", web+", database: {deletionPolicy: Delete}")
	start := steps{together(apply(namespaces), apply(store)), deploy}
	hanging := start.and(freezeStatus(theDatabase))
	removeBlock := patch(theShop, "spec: {database: null}")
	hibernation := func(want string) step {
		return shows(theDatabase, `{.metadata.annotations.cnpg\.io/hibernation}`, want)
	}
	stopping := together(removeBlock, does(func(r *run) error { return r.settle(time.Second) }), hibernation("on"))
	stopsUnarchived := patch(theDatabase, "status: {conditions: [{type: cnpg.io/hibernation, status: 'True'}, "+archivingFails+"]}")
	return []scenario{
		{name: "last-wal-archived", before: start, steps: steps{removeBlock, absent(theDatabase)}},
		{name: "last-wal-hangs", before: hanging, steps: steps{removeBlock, isKept(theDatabase), hibernation("off"), ready(theShop)}},
		{name: "last-wal-refused", before: hanging.and(together(stopping, stopsUnarchived)), steps: steps{
			isKept(theDatabase), hibernation("off"),
		}},
		{name: "last-wal-hangs-in-deletion", before: hanging, steps: steps{remove(theShop), absent(theShop, theDatabase)}},
		{name: "last-wal-block-returns", before: hanging.and(together(stopping, deploy)), steps: steps{
			hibernation("off"), shows(theDatabase, `{.metadata.annotations.platform\.steward\.sh/archiving-since}`, ""),
		}},
	}
}

// cutovers play the switch to the database of another Application, and back.
func cutovers() []scenario {
	const (
		theCopy = "Cluster platform/copy-db"
		oldPod  = "{apiVersion: v1, kind: Pod, metadata: {name: old, namespace: platform, " +
			"labels: {app.kubernetes.io/instance: shop, app.kubernetes.io/managed-by: terdut-operator, " +
			"platform.steward.sh/application: shop}}, spec: {containers: " +
			"[{name: shop, env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: shop-db-app, key: uri}}}]}]}}"
	)
	shopWith := func(database string) step {
		return application("shop", web+", tier: development, workers: [{name: mail}], jobs: [{name: tidy, schedule: '@daily'}], "+
			"database: "+database)
	}
	start := steps{apply(namespaces), together(shopWith("{}"), application("copy", "database: {}"))}
	toCopy := shopWith("{secretRef: {name: copy-db-app}}")
	run := func(secret, replicas, suspended string) step {
		const database = `{..env[?(@.name=="DATABASE_URL")].valueFrom.secretKeyRef.name} `
		return together(
			shows(thePods, database+"{.spec.replicas}", secret+" "+replicas),
			shows("Deployment platform/shop-mail", database+"{.spec.replicas}", secret+" "+replicas),
			shows("CronJob platform/shop-tidy", database+"{.spec.suspend}", secret+" "+suspended),
		)
	}
	return []scenario{
		{name: "cutover-and-back", before: start.and(apply(oldPod)), steps: steps{
			toCopy, run("shop-db-app", "0", "true"), mentions("WorkloadReady", "pod old to end"),
			remove("Pod platform/old"), run("copy-db-app", "1", "false"), ready(theShop), isKept(theDatabase),
			shopWith("{}"), run("shop-db-app", "1", "false"), ready(theShop), created(theDatabase, 0),
		}},
		{name: "cutover-reverted", before: start.and(apply(oldPod), toCopy), steps: steps{
			shopWith("{}"), run("shop-db-app", "1", "false"), ready(theShop),
		}},
		{name: "cutover-before-the-copy-serves", before: start.and(freezeStatus(theCopy), patch(theCopy,
			"status: {conditions: null, instancesStatus: null}")), steps: steps{
			toCopy, run("shop-db-app", "1", "false"), mentions("WorkloadReady", "Cluster copy-db to be ready"),
			remove(theShop), absent(theShop), isKept(theDatabase),
		}},
	}
}
