package faults

import (
	"fmt"
	"testing"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
)

// databaseRestarts writes the status with which CloudNativePG reports that it is restarting the Cluster's only
// instance. The instance still counts as ready. The Cluster's status must be frozen.
func databaseRestarts(cluster string) step {
	return does(func(r *run) error {
		now := time.Now().UTC().Format(time.RFC3339)
		return patch(cluster, "status: {phase: Applying configuration, conditions: "+
			"[{type: Ready, status: 'False', lastTransitionTime: '"+now+"'}]}").do(r)
	})
}

// TestMigrationWaitsForARestart runs without faults, because it checks the state at exact times.
func TestMigrationWaitsForARestart(t *testing.T) {
	resize := patch(theShop, "spec: {database: {size: medium, maxConnections: 200}}")
	finishes := unannotate(theDatabase, cnpg.AnnotationLoop)
	// CloudNativePG takes five seconds to notice the change.
	restarts := together(freezeStatus(theDatabase), release("2"), resize, passes(5*time.Second), created(theMigration, 0),
		databaseRestarts(theDatabase), passes(time.Minute), created(theMigration, 0))
	const migrating = web + ", migration: {args: [migrate]}, "
	withData := func(fields string) steps { return steps{apply(namespaces), application("shop", migrating+fields)} }
	// waitsFor checks that a release that also makes the given change starts its migration only after a short wait.
	waitsFor := func(change step, text string) steps {
		return steps{
			together(release("2"), change, passes(5*time.Second), created(theMigration, 0), mentions("MigrationReady", text)),
			ready(theShop), created(theMigration, 1),
		}
	}
	for _, s := range []scenario{
		{name: "until it has finished", before: released(), steps: steps{
			together(restarts, mentions("MigrationReady", "waiting for the database to restart before the migration: "+
				"Cluster shop-db is applying a change: Applying configuration"), says(theShop, "Stalled", ""), finishes),
			ready(theShop), allRun("2"), created(theMigration, 1),
		}},
		{name: "and reports Stalled after ten minutes", before: released(), steps: steps{
			together(restarts, passes(8*time.Minute), says(theShop, "Stalled", ""), passes(2*time.Minute)),
			says(theShop, "Stalled", "True NotReady"), mentions("Stalled", "revert the change to spec.database"), allRun("1"),
			together(patch(theShop, "spec: {database: {size: null, maxConnections: null}}"), finishes), ready(theShop), allRun("2"),
		}},
		{name: "unless it is rolled back", before: released(), steps: steps{
			together(restarts, rollBack(1), passes(time.Second), says(theShop, "MigrationReady", "False RolledBack")), allRun("1"),
		}},
		{name: "but not in an ordinary release", before: released().and(resize), steps: steps{
			together(release("2"), passes(time.Second), created(theMigration, 1)),
		}},
		{name: "of the queue", before: withData("queue: {}"),
			steps: waitsFor(patch(theShop, "spec: {queue: {size: large}}"), "waiting for the queue to restart")},
		{name: "of a highly available cache", before: withData("cache: {highAvailability: true}"),
			steps: waitsFor(patch(theShop, "spec: {cache: {size: large}}"), "waiting for the cache to restart")},
		{name: "of another Application's database",
			before: withData("database: {secretRef: {name: worker-db-app}}").and(application("worker", "database: {}")),
			steps:  waitsFor(patch(theWorker, "spec: {database: {size: large}}"), "Cluster worker-db")},
	} {
		t.Run(s.name, func(t *testing.T) { referenceOf(t, &s) })
	}
}

// TestDatabaseEvents runs without faults, because a lost response also loses an Event.
func TestDatabaseEvents(t *testing.T) {
	start := steps{apply(namespaces), apply(store)}
	for _, s := range []scenario{
		{name: "creation and major upgrade", before: start, steps: steps{
			application("shop", "database: {version: '17'}"), eventsHave("Created Cluster shop-db (new, empty database)", 1),
			patch(theShop, "spec: {database: {version: '18'}}"), ready(theShop),
			eventsHave("Updated Cluster shop-db (stop before the major upgrade from PostgreSQL 17 to 18)", 1),
			eventsHave("Updated Cluster shop-db (major upgrade from PostgreSQL 17 to 18)", 1),
			eventsHave("Updated Cluster shop-db", 2), noEvent("Restored"),
		}},
		{name: "restore", before: start, steps: steps{
			application("shop", "database: {restore: {archive: old, time: '1999-12-01T00:00:00Z'}}"), ready(theShop),
			eventsHave("Created Cluster shop-db (start of the restore from archive old, as of 1999-12-01T00:00:00Z)", 1),
			patch(theShop, "spec: {suspended: true}"), patch(theShop, "spec: {suspended: false}"),
			eventsHave("Normal Restored: Cluster shop-db has been restored from archive old", 1),
		}},
	} {
		t.Run(s.name, func(t *testing.T) { referenceOf(t, &s) })
	}
}

// TestReconcileReinstallsExtensions runs without faults, because a repeated request recreates the object again.
func TestReconcileReinstallsExtensions(t *testing.T) {
	const logical = "Database platform/shop-db"
	start := steps{apply(namespaces), application("shop", web+", database: {extensions: [vector]}")}
	for _, s := range []scenario{
		{name: "once for each request", before: start, steps: steps{
			release("2"), created(logical, 0), tryAgain, ready(theShop), created(logical, 1), noEvent("Drift"),
		}},
		{name: "but never deletes an object that would drop the database", before: start, steps: steps{
			together(patch(logical, "spec: {databaseReclaimPolicy: delete}"), tryAgain), created(logical, 0),
			shows(logical, "{.spec.databaseReclaimPolicy}", "retain"),
		}},
		{name: "but not while the database is stopped", before: start.and(patch(theShop, "spec: {suspended: true}")), steps: steps{
			tryAgain, created(logical, 0),
		}},
	} {
		t.Run(s.name, func(t *testing.T) { referenceOf(t, &s) })
	}
}

// podStarts adds a running pod of the workload, as if Kubernetes had just replaced one.
func podStarts(name string) step {
	return does(func(r *run) error {
		return apply("{apiVersion: v1, kind: Pod, metadata: {name: %s, namespace: platform, labels: {platform.steward.sh/application: shop}}, "+
			"status: {phase: Running, containerStatuses: [{name: shop, state: {running: {startedAt: '%s'}}}]}}",
			name, time.Now().UTC().Format(time.RFC3339)).do(r)
	})
}

// heldReleases returns the scenarios for what happens to the running processes while a release is held.
func heldReleases() []scenario {
	const (
		token       = "TOKEN: Y2FuYXJ5LTE="
		withMyKey   = token + ", SECRET_KEY: Y2FuYXJ5LTI="
		stopsMailer = "spec: {workers: [{name: mail, args: [mail], replicas: 0}]}"
	)
	noRecord := shows(thePods, `{.metadata.annotations.platform\.steward\.sh/withheld-values}`, "")
	keyed := func(data string) steps {
		return steps{apply(namespaces), putSecret("shop", data), application("shop", withKey), podStarts("early"), rememberTemplate}
	}
	overrides := steps{putSecret("shop", withMyKey), says(theShop, "Stalled", "True KeySourceChanged")}
	held := configured().and(rememberTemplate, release("fails"), putSettings("new"))
	removeMailer := together(release("fails"), patch(theShop, "spec: {workers: null}"))
	mailerHas := func(replicas int) step { return shows(theMailer, "{.spec.replicas}", fmt.Sprint(replicas)) }
	return []scenario{
		{name: "reverted-key-replaces-the-pods", before: keyed(token).and(overrides...), steps: steps{
			podStarts("late"), sameTemplate, putSecret("shop", token), hasRestarted, ready(theShop), noRecord, rememberTemplate,
			tryAgain, sameTemplate,
		}},
		{name: "reverted-key-without-a-new-pod", before: keyed(token).and(overrides...), steps: steps{
			putSecret("shop", token), sameTemplate, ready(theShop), noRecord,
		}},
		{name: "reverted-key-leaves-an-empty-secret", before: keyed("").and(putSecret("shop", "SECRET_KEY: Y2FuYXJ5LTI=")), steps: steps{
			podStarts("late"), putSecret("shop", ""), sameTemplate, ready(theShop),
			mentions("WorkloadReady", "then reverted: late. They are not replaced automatically, because Secret shop is missing or empty"),
			remove("Pod platform/late"), passes(time.Minute), noRecord, sameTemplate,
		}},
		{name: "reverted-setting-replaces-the-pods", before: held, steps: steps{
			podStarts("late"), putSettings("old"), sameTemplate, release("1"), hasRestarted, ready(theShop), noRecord,
		}},
		{name: "pod-starts-after-a-setting-was-reverted", before: held.and(putSettings("old")), steps: steps{
			podStarts("late"), release("1"), sameTemplate, ready(theShop), noRecord,
		}},
		{name: "stopped-worker-is-removed", before: released().and(patch(theShop, stopsMailer)), steps: steps{
			removeMailer, mailerHas(0), patch(theShop, "spec: {suspended: true}"), patch(theShop, "spec: {suspended: false}"), mailerHas(0),
			release("2"), absent(theMailer), ready(theShop),
		}},
		{name: "running-worker-is-removed", before: released(), steps: steps{
			removeMailer, mentions("WorkersReady", "shop-mail (removed from the spec, but still runs as part of revision 1): 1 pod is ready"),
			patch(theShop, "spec: {suspended: true}"), patch(theShop, "spec: {suspended: false}"), mailerHas(1),
			patch(theShop, stopsMailer), mailerHas(0),
		}},
	}
}
