package faults

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

const (
	theMigration   = "Job platform/shop-migration"
	theMailer      = "Deployment platform/shop-mail"
	theCronJob     = "CronJob platform/shop-tidy"
	theVolume      = "PersistentVolumeClaim platform/shop-data"
	theKey         = "Secret platform/shop.secret-key"
	theStore       = "ObjectStore platform/backups"
	theFirstBackup = "Backup platform/shop-db-first"

	withProcesses = `workers: [{name: mail, args: [mail]}], jobs: [{name: tidy, schedule: "@daily", args: [tidy]}]`
	withKey       = `workload: {image: "example.com/shop:1", generate: [{name: SECRET_KEY}]}`
	withVolume    = "volume: {storage: 2Gi, paths: {media: /media}}"
	hibernated    = `{.metadata.annotations.cnpg\.io/hibernation}`
)

var theProcesses = []string{thePods, theMailer, theCronJob}

// release sets the tag of the image. See runJob for those with a meaning.
func release(tag string) step {
	return patch(theShop, "spec: {workload: {image: 'example.com/shop:"+tag+"'}}")
}

// allRun checks the tag of the image of all processes.
func allRun(tag string) step {
	return each(theProcesses, func(object string) step { return shows(object, "{..containers[0].image}", "example.com/shop:"+tag) })
}

// created checks how often an object was created since the preparation of the scenario.
func created(object string, want int) step {
	return checks(func(r *run) error {
		if got := r.counts["create "+object]; got != want {
			return fmt.Errorf("%s was created %d times, not %d", object, got, want)
		}
		return nil
	})
}

// shopMessage returns the message of a condition of the Application, or "".
func shopMessage(r *run, condition string) string {
	return ptr.Deref(meta.FindStatusCondition(get[steward.Application](r, "platform/shop").Status.Conditions, condition), metav1.Condition{}).Message
}

// mentions checks that the message of a condition of the Application contains a text.
func mentions(condition, text string) step {
	return checks(func(r *run) error {
		if got := shopMessage(r, condition); !strings.Contains(got, text) {
			return fmt.Errorf("%s says %q, without %q", condition, got, text)
		}
		return nil
	})
}

// migrations play releases of an Application with a migration.
func migrations() []scenario {
	deploy := application("shop", web+", tier: development, database: {extensions: [vector]}, migration: {args: [migrate]}, "+withProcesses)
	running := steps{apply(namespaces), deploy}
	hanging, succeeds, failed := running.and(release("hangs")), migrationEnds("Complete", "CompletionsReached"), says(theShop, "Stalled", "True MigrationFailed")
	suspend, resume := patch(theShop, "spec: {suspended: true}"), patch(theShop, "spec: {suspended: false}")
	// After a hibernation, Ready is True before an instance is.
	starting := patch(theDatabase, "status: {conditions: [{type: Ready, status: 'True'}]}")
	deleteInForeground := on(theShop, func(r *run, o *unstructured.Unstructured) error {
		return r.user.Delete(ctx, o, client.PropagationPolicy(metav1.DeletePropagationForeground))
	})
	return []scenario{
		{name: "migration", before: running[:1], steps: steps{deploy, ready(theShop), release("2"), ready(theShop), allRun("2"), created(theMigration, 2), noEvent("Drift")}},
		{name: "migration-is-announced", before: running, steps: steps{
			release("hangs"), says(theShop, "Ready", "False MigrationInProgress"), says(theShop, "WorkloadReady", "True Ready"),
			hasEvent("Normal MigrationInProgress"), noEvent("shop:hangs has succeeded"),
			succeeds, ready(theShop), hasEvent("the migration for example.com/shop:hangs has succeeded"),
		}},
		{name: "migration-runs-once", before: running, steps: steps{
			remove(theMigration), patch("Secret platform/shop", "data: {A: Y2FuYXJ5LTE=}"), ready(theShop), absent(theMigration),
			remove(theDatabase), ready(theShop), created(theMigration, 1), created("Database platform/shop-db", 1),
		}},
		{name: "migration-fails", before: running, steps: steps{
			release("fails"), failed, mentions("Ready", "exit code 3 (Error): see kubectl -n platform logs shop-migration-0"), allRun("1"), says(theShop, "WorkloadReady", "True Ready"),
			annotate(theShop, steward.Domain+"/reconcile", "again"), failed, created(theMigration, 2),
			release("1"), ready(theShop), absent(theMigration), created(theMigration, 2), noEvent("Drift"),
		}, found: []string{"422 @ K8S delete Job platform/shop-migration #2"}},
		{name: "migration-holds-the-old-version", before: running.and(patch(theShop, "spec: {workload: {files: {/a: old}}}")), steps: steps{
			patch(theShop, "spec: {workload: {image: 'example.com/shop:fails', replicas: 3, files: {/a: new}, ports: [{name: web, containerPort: 9090}]}}"), failed,
			shows(thePods, "{.spec.replicas}", "3"), shows("Service platform/shop", "{.spec.ports[*].port} {.spec.ports[*].targetPort}", "8080 http"), hasFiles("new", "old"),
			suspend, isSuspended(theShop), shows(theCronJob, "{.spec.suspend}", "true"), resume, shows(thePods, "{.spec.replicas}", "3"), allRun("1"),
			release("2"), ready(theShop), hasFiles("new", "old"), noEvent("Drift"),
		}},
		{name: "migration-keeps-removed-services", before: running.and(patch(theShop, "spec: {cache: {}, queue: {}}")), steps: steps{
			together(release("fails"), patch(theShop, "spec: {cache: null, queue: null}")), failed,
			shows(theCache, "{.spec.replicas}", "1"), shows(theQueue, "{.spec.replicas}", "1"), release("2"), ready(theShop), absent(theCache, theQueue),
		}},
		{name: "migration-times-out", before: hanging, steps: steps{migrationEnds("Failed", "DeadlineExceeded"), failed, mentions("Ready", "stopped after 1h0m0s"), allRun("1")}},
		{name: "migration-cannot-start", before: running, steps: steps{
			release("unknown"), says(theShop, "Ready", "False ImagePullFailed"), allRun("1"), release("2"), ready(theShop), allRun("2"),
		}},
		{name: "migration-overtaken", before: hanging, steps: steps{
			release("3"), mentions("Ready", "the previous migration"), allRun("1"), succeeds, ready(theShop), allRun("3"), created(theMigration, 1),
		}},
		{name: "migration-rolled-back", before: hanging, steps: steps{
			release("1"), says(theShop, "Ready", "False MigrationInProgress"), succeeds, ready(theShop), allRun("1"), created(theMigration, 0),
		}},
		{name: "migration-removed", before: hanging, steps: steps{
			patch(theShop, "spec: {migration: null}"), allRun("1"), succeeds, ready(theShop), absent(theMigration),
		}, found: []string{
			"refused @ K8S patch ControllerRevision platform/shop.2 #1", "422 @ K8S patch ControllerRevision platform/shop.2 #1",
		}},
		{name: "migration-suspended", before: hanging, steps: steps{
			suspend, shows(thePods, "{.spec.replicas}", "0"), shows(theMailer, "{.spec.replicas}", "0"), shows(theDatabase, hibernated, "off"),
			succeeds, isSuspended(theShop), shows(theDatabase, hibernated, "on"),
			release("3"), isSuspended(theShop), created(theMigration, 0), resume, ready(theShop), allRun("3"),
		}},
		{name: "migration-after-hibernation", before: running.and(suspend, freezeStatus(theDatabase), starting), steps: steps{
			together(resume, release("2")), says(theShop, "DatabaseReady", "False Progressing"), created(theMigration, 0),
			patch(theDatabase, "status: {readyInstances: 1}"), ready(theShop), allRun("2"),
		}},
		{name: "migration-deleted", before: hanging, steps: steps{deleteInForeground, mentions("Ready", "the migration runs"), succeeds, absent(theShop, theDatabase, theMigration)}},
	}
}

// hasFiles checks the contents of all ConfigMaps with files.
func hasFiles(want ...string) step {
	return checks(func(r *run) error {
		var got []string
		for _, o := range r.world.Objects() {
			if strings.HasPrefix(o.GetName(), "shop-files") {
				got = slices.AppendSeq(got, maps.Values(as[corev1.ConfigMap](o).Data))
			}
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			return fmt.Errorf("the files are %q, not %q", got, want)
		}
		return nil
	})
}

// processes play workers and scheduled jobs.
func processes() []scenario {
	const aRun = "Job platform/shop-tidy-1"
	start := steps{apply(namespaces), application("shop", web+", route: {hostnames: [a.example.com], gateway: {name: public}}, "+withProcesses)}
	stream := patch(theShop, "spec: {workers: [{name: stream, path: /stream, ports: [{name: http, containerPort: 4000}]}]}")
	backends := func(want string) step { return shows("HTTPRoute platform/shop", "{..backendRefs[*].name}", want) }
	startRun := together(apply("{apiVersion: batch/v1, kind: Job, metadata: {name: shop-tidy-1, namespace: platform}}"), on(aRun, func(r *run, o *unstructured.Unstructured) error {
		return patch(theCronJob, fmt.Sprintf("status: {active: [{name: %s, uid: %s}]}", o.GetName(), o.GetUID())).do(r)
	}))
	return []scenario{
		{name: "worker-replaced", before: start, steps: steps{stream, ready(theShop), absent(theMailer), backends("shop shop-stream")}},
		{name: "routed-worker-renamed", before: start.and(stream), steps: steps{
			patch(theShop, "spec: {workers: [{name: live, path: /stream, ports: [{name: http, containerPort: 4000}]}]}"),
			ready(theShop), backends("shop shop-live"), absent("Deployment platform/shop-stream"), noEvent("Drift"),
		}},
		{name: "worker-name-taken", before: start.and(application("shop-stream", web)), steps: steps{
			stream, says(theShop, "WorkersReady", "False NameConflict"), says(theShop, "RouteReady", "True Ready"), backends("shop"),
			mentions("RouteReady", "/stream stays on shop:"), ready("Application platform/shop-stream"),
		}},
		{name: "worker-autoscaled", before: start, steps: steps{
			apply("%s", strings.ReplaceAll(keda, "shop", "shop-mail")), shows(theMailer, "{.spec.replicas}", "6"),
			patch(theMailer, "spec: {replicas: 0}"), shows(theMailer, "{.spec.replicas}", "0"), ready(theShop),
		}},
		{name: "job-fails", before: start, steps: steps{
			patch(theCronJob, "status: {lastScheduleTime: '2000-01-01T03:00:00Z'}"), says(theShop, "JobsReady", "False JobFailed"), ready(theShop),
			patch(theCronJob, "status: {lastSuccessfulTime: '2000-01-01T03:00:05Z'}"), says(theShop, "JobsReady", "True Ready"),
		}},
		{name: "processes-suspended-without-secret", before: start.and(startRun), steps: steps{
			patch(theShop, "spec: {suspended: true, workload: {secretFiles: {/tls: missing}}}"), absent(aRun), patch(theCronJob, "status: {active: null}"),
			isSuspended(theShop), shows(theMailer, "{.spec.replicas}", "0"), shows(theCronJob, "{.spec.suspend}", "true"),
			patch(theShop, "spec: {suspended: false, workload: {secretFiles: null}}"), ready(theShop), shows(theCronJob, "{.spec.suspend}", "false"), noEvent("Drift"),
		}},
	}
}

// volumes play claims, generated keys, and the caches that keep jobs.
func volumes() []scenario {
	const cacheClaim, failover = "PersistentVolumeClaim platform/shop-cache", "RedisFailover platform/shop-cache"
	deploy := application("shop", withKey+", cache: {storage: 1Gi}, "+withVolume)
	start, kept := steps{apply(namespaces), deploy}, each([]string{theVolume, cacheClaim}, isKept)
	return []scenario{
		{name: "volume-kept", before: start[:1], steps: steps{
			deploy, ready(theShop), remove(theShop), kept, deploy, ready(theShop), created(theKey, 1), created(theVolume, 1),
			patch(theShop, "spec: {volume: null, cache: {storage: null}, workload: {generate: null}}"), kept, ready(theShop),
		}, found: []string{"lagging-cache @ K8S patch Application platform/shop #3"}},
		{name: "volume-deleted", before: start, steps: steps{
			patch(theShop, "spec: {volume: {deletionPolicy: Delete}, cache: {deletionPolicy: Delete}}"), remove(theShop), absent(theShop, theVolume, cacheClaim),
		}},
		{name: "volume-only-grows", before: start, steps: steps{
			patch(theShop, "spec: {volume: {storage: 5Gi}}"), patch(theShop, "spec: {volume: {storage: 1Gi}}"),
			shows(theVolume, "{.spec.resources.requests.storage}", "5Gi"), mentions("VolumeReady", "keeps its 5Gi"), noEvent("Drift"),
		}},
		{name: "volume-name-taken", before: start[:1].and(apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: shop-data, namespace: platform}}")), steps: steps{
			deploy, says(theShop, "Ready", "False NameConflict"), absent(thePods),
		}},
		{name: "volume-lost", before: start, steps: steps{
			together(lose(theVolume), remove("Pod platform/shop")),
			says(theShop, "Stalled", "True DataLost"), absent(theVolume), startEmpty, ready(theShop),
		}},
		{name: "generated-key-lost", before: start, steps: steps{
			lose(theKey), keyIsLost, remove(theShop), deploy, keyIsLost, absent(thePods), putKeyBack, ready(theShop),
			patch(theShop, "spec: {workload: {generate: [{name: SECRET_KEY}, {name: NEW_KEY}]}}"), ready(theShop), created("Secret platform/shop.new-key", 1),
		}},
		{name: "cache-failover", before: start[:1], steps: steps{
			application("shop", web+", cache: {highAvailability: true, storage: 1Gi}"), ready(theShop),
			patch("Pod platform/shop-cache-0", "metadata: {labels: {redisfailovers-role: slave}}"), says(theShop, "Ready", "False NotReady"),
			remove("Secret platform/shop-cache"), ready(theShop), created(failover, 2),
			patch(theShop, "spec: {suspended: true}"), isSuspended(theShop), absent(failover), patch(theShop, "spec: {suspended: false}"), ready(theShop),
			patch(theShop, "spec: {cache: null}"), absent(failover), isKept("PersistentVolumeClaim platform/data-rfr-shop-cache-2"),
		}, found: []string{"old-cache @ K8S patch PersistentVolumeClaim platform/data-rfr-shop-cache-0 #1"}},
	}
}

// lose deletes data by accident.
func lose(object string) step {
	allow := func(is bool) step { return does(func(r *run) error { r.deletable[object] = is; return nil }) }
	return together(allow(true), remove(object), allow(false))
}

// followAdvice patches the Application with what a pattern finds in its condition Stalled.
func followAdvice(pattern, format string) step {
	return does(func(r *run) error {
		match := regexp.MustCompile(pattern).FindStringSubmatch(shopMessage(r, "Stalled"))
		if match == nil {
			return fmt.Errorf("%q does not match %s", shopMessage(r, "Stalled"), pattern)
		}
		return patch(theShop, fmt.Sprintf(format, match[1])).do(r)
	})
}

var (
	startEmpty   = followAdvice(`start-empty=(\S+)`, "metadata: {annotations: {platform.steward.sh/start-empty: %q}}")
	pasteRestore = followAdvice(`spec.database.restore: (\{.*\})`, "spec: {database: {restore: %s}}")
	keyIsLost    = together(says(theShop, "Stalled", "True KeyLost"), absent(theKey))
	putKeyBack   = apply("{apiVersion: v1, kind: Secret, metadata: {name: shop.secret-key, namespace: platform}, data: {SECRET_KEY: Y2FuYXJ5LTE=}}")
)

// losses play backups, the loss of a database, and restores.
func losses() []scenario {
	empty, deploy := steps{together(apply(namespaces), apply(store))}, application("shop", withKey+", migration: {args: [migrate]}, database: {version: '17'}")
	start, lost := empty.and(deploy), together(says(theShop, "Stalled", "True DataLost"), absent(theDatabase))
	window := func(want string) step { return shows(theShop, "{.status.database.firstRecoverabilityPoint}", want) }
	major := func(want string) step {
		return shows(theDatabase, "{.spec.imageName}", "ghcr.io/cloudnative-pg/postgresql:"+want+"-standard-trixie")
	}
	restore := func(block string) step { return patch(theShop, "spec: {database: {restore: "+block+"}}") }
	return []scenario{
		{name: "database-restored", before: start.and(patch(theDatabase, "spec: {imageName: 'mirror/pg:17.2-bookworm'}")), steps: steps{
			lose(theDatabase), lost, window(backupTime), pasteRestore, ready(theShop), mentions("DatabaseReady", "remove spec.database.restore"),
			shows(theDatabase, "{.spec.imageName}", "mirror/pg:17.2-bookworm"), created(theFirstBackup, 1), created(theMigration, 1), lose(theDatabase), lost,
		}},
		{name: "database-given-up", before: start.and(lose(theDatabase)), steps: steps{
			startEmpty, ready(theShop), shows(theDatabase, "{.spec.bootstrap.recovery}", ""), lose(theDatabase), lost,
		}},
		{name: "database-restore-fails", before: start.and(lose(theDatabase)), steps: steps{
			restore("{archive: missing}"), says(theShop, "Stalled", "True RestoreFailed"), created(theMigration, 0), restore("null"), lose(theDatabase), lost,
			pasteRestore, ready(theShop),
		}},
		{name: "database-restore-cannot-start", before: empty, steps: steps{
			application("shop", "database: {restore: {archive: unknown-image}}"), says(theShop, "Ready", "False ImagePullFailed"),
		}},
		{name: "database-restore-without-loss", before: start, steps: steps{
			restore("{archive: other}"), ready(theShop), mentions("DatabaseReady", "changes nothing"), shows(theDatabase, "{.metadata.generation}", "1"),
		}},
		{name: "database-in-a-new-cluster", before: empty, steps: steps{
			together(deploy, restore("{archive: old}")), keyIsLost, absent(thePods, theMigration), putKeyBack, ready(theShop),
			restore("null"), shows(theDatabase, "{.spec.externalClusters..serverName}", "old"),
		}},
		{name: "database-restored-after-an-empty-start", before: start, steps: steps{
			restore("{archive: platform.shop-db-19991231t120000-17}"), lose(theDatabase),
			says(theShop, "Stalled", "True KeyLost"), absent(theDatabase),
			patch(theKey, "data: {SECRET_KEY: Y2FuYXJ5LTE=}"), ready(theShop),
		}},
		{name: "database-plugin-not-started", before: start.and(patch(theStore, "status: {serverRecoveryWindow: null}")), steps: steps{
			freezeStatus(theDatabase),
			patch(theDatabase, "status: {conditions: [{type: Ready, status: 'True'}, {type: LastBackupSucceeded, status: 'False', message: requested plugin is not available}]}"),
			mentions("BackupReady", "restart with the backup plugin"),
		}},
		{name: "database-upgraded", before: start, steps: steps{patch(theShop, "spec: {database: {version: '18'}}"), created(theFirstBackup, 1), window(backupTime)}},
		{name: "database-version-unknown", before: start, steps: steps{
			patch(theShop, "spec: {database: {version: '81'}}"), says(theShop, "DatabaseReady", "False ImagePullFailed"), major("17"),
			patch(theShop, "spec: {database: {version: '18'}}"), ready(theShop), major("18"), absent("Job platform/shop-db-image"),
		}},
		{name: "database-first-backup-fails", before: empty.and(together(
			annotate(theStore, "down", "true"), deploy, does(func(r *run) error { return r.settle(time.Second) }),
			shows(theFirstBackup, "{.status.phase}", "failed"), window(""), annotate(theStore, "down", "false"),
		)), steps: steps{window(backupTime)}},
	}
}
