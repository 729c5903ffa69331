package faults

import (
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// rollBack is kubectl terdut rollback --to.
func rollBack(to int64) step {
	return does(func(r *run) error {
		current := get[steward.Application](r, "platform/shop").Status.Revision
		request := revision.Rollback{From: revision.Key{Number: current.Wanted, ID: current.ID}, To: to}
		return annotate(theShop, steward.AnnotationRollback, request.String()).do(r)
	})
}

// revisionsAre checks the status: the wanted and the running revision, the tag of the running image, and new and old pods.
func revisionsAre(wanted, running int, tag string, newPods, oldPods int) step {
	const path = "{.status.revision.wanted} {.status.revision.running} {.status.revision.image} " +
		"{.status.revision.newPods} {.status.revision.oldPods}"
	return shows(theShop, path, fmt.Sprintf("%d %d example.com/shop:%s %d %d", wanted, running, tag, newPods, oldPods))
}

// isObserved checks that tools which wait for a generation of the Application get an answer.
var isObserved = checks(func(r *run) error {
	if app := get[steward.Application](r, "platform/shop"); app.Status.ObservedGeneration != app.Generation {
		return fmt.Errorf("observedGeneration is %d, not %d", app.Status.ObservedGeneration, app.Generation)
	}
	return nil
})

// rememberTemplate and sameTemplate check that the workload has exactly its earlier pods again.
var (
	rememberTemplate = checks(func(r *run) error {
		r.kept["template"] = get[appsv1.Deployment](r, "platform/shop").Spec.Template
		return nil
	})
	sameTemplate = checks(func(r *run) error {
		if got := get[appsv1.Deployment](r, "platform/shop").Spec.Template; !equality.Semantic.DeepEqual(got, r.kept["template"]) {
			return fmt.Errorf("the template is %+v, not %+v", got, r.kept["template"])
		}
		return nil
	})
)

func recordOf(number int) string { return fmt.Sprintf("ControllerRevision platform/shop.%d", number) }

var (
	rolledBack      = says(theShop, "Stalled", "True RolledBack")
	rolloutFailed   = says(theShop, "Stalled", "True RolloutFailed")
	rollbackRefused = says(theShop, "Stalled", "True RollbackRefused")
	tryAgain        = annotate(theShop, steward.Domain+"/reconcile", "again")
	cancelRollback  = patch(theShop, "metadata: {annotations: {"+steward.AnnotationRollback+": null}}")
)

// released is an Application with a database, a migration, a worker and a job, which has served with the tag 1.
func released() steps {
	return steps{apply(namespaces), application("shop", web+", tier: development, database: {}, migration: {args: [migrate]}, "+withProcesses)}
}

// rollouts play revisions that do not get ready, and what stays for the old one meanwhile.
func rollouts() []scenario {
	running, simple := released(), steps{apply(namespaces), application("shop", web+", tier: development, database: {}, cache: {}")}
	automatic := patch(theShop, "spec: {rollout: {onFailure: Rollback}}")
	patient := patch(theShop, "spec: {rollout: {timeout: 24h}}") // a step lasts longer than the default
	onVolume := steps{apply(namespaces), application("shop", web+", migration: {args: [migrate]}, "+withVolume)}
	proxied := steps{apply(namespaces), application("shop", "workload: {image: 'example.com/shop:1', scratch: [{name: a, path: /a}], "+
		"sidecars: [{name: nginx, image: nginx, files: {/b: c}, ports: [{name: http, containerPort: 81, appProtocol: kubernetes.io/h2c}]}]}")}
	withoutRights := does(func(r *run) error {
		r.forbidden = "ControllerRevision"
		r.start()
		return nil
	})
	scaling := "{.spec.replicas} {.spec.strategy.type}"
	return []scenario{
		{name: "rollout-fails", before: running.and(patient), steps: steps{
			release("starting"), says(theShop, "Ready", "False RolloutInProgress"), mentions("Ready", "0 of 1 new pods are ready (old pods remaining: 1)"),
			revisionsAre(2, 1, "1", 1, 1),
			release("broken"), rolloutFailed, isObserved, allRun("broken"), revisionsAre(3, 1, "1", 1, 1),
			mentions("Ready", "To return to revision 1, run kubectl terdut rollback -n platform application/shop"),
			release("1"), ready(theShop), revisionsAre(4, 4, "1", 1, 0), created(theMigration, 2),
		}},
		{name: "rollout-returns", before: running.and(automatic, rememberTemplate), steps: steps{
			release("broken"), rolledBack, isObserved, allRun("1"), sameTemplate, revisionsAre(2, 1, "1", 0, 1), created(theMigration, 1),
			tryAgain, rolledBack, allRun("1"), created(theMigration, 1),
			release("2"), ready(theShop), allRun("2"), revisionsAre(3, 3, "2", 1, 0), noEvent("Drift"),
		}},
		{name: "rollout-returns-with-a-long-request", before: running.and(automatic), steps: steps{
			annotate(theShop, steward.AnnotationReconcile, "x"+strings.Repeat("é", 200)), release("broken"), rolledBack, allRun("1"),
			statusHas(theShop, "x"+strings.Repeat("é", 127), "reconciled"),
		}},
		{name: "rollout-returns-with-sidecars", before: proxied.and(automatic, rememberTemplate), steps: steps{
			patch(theShop, "spec: {workload: {image: 'example.com/shop:broken', sidecars: null, scratch: null}}"), rolledBack, sameTemplate,
			shows("Service platform/shop", "{.spec.ports[*].port} {..appProtocol}", "81 kubernetes.io/h2c"),
		}},
		{name: "rollout-returns-with-volume", before: onVolume.and(automatic), steps: steps{
			patch(theShop, "spec: {volume: null, workload: {image: 'example.com/shop:broken'}}"), rolledBack,
			shows(thePods, scaling+" {..claimName}", "1 Recreate shop-data"), shows(theShop, "{.status.retained}", ""),
		}},
		{name: "rollout-of-the-first-revision-fails", before: running[:1], steps: steps{
			application("shop", "workload: {image: 'example.com/shop:broken'}, rollout: {onFailure: Rollback}"), rolloutFailed,
		}},
		{name: "volume-removed", before: onVolume, steps: steps{
			patch(theShop, "spec: {volume: null, scaling: {maxReplicas: 5}, workload: {image: 'example.com/shop:fails'}}"),
			shows(thePods, scaling, "1 Recreate"), absent(theAutoscaler),
			release("2"), ready(theShop), shows(thePods, scaling, "2 RollingUpdate"), isKept(theVolume),
		}},
		{name: "services-wait-for-a-secret", before: simple, steps: steps{
			patch(theShop, "spec: {database: null, cache: {secretRef: {name: later}}, workload: {replicas: 3}}"),
			says(theShop, "Ready", "False SecretNotFound"), shows(thePods, "{.spec.replicas}", "3"),
			shows(theDatabase, "{.spec.instances}", "1"), shows(theCache, "{.spec.replicas}", "1"),
			apply("{apiVersion: v1, kind: Secret, metadata: {name: later, namespace: platform}, data: {uri: Y2FuYXJ5LWxhdGVy}}"),
			ready(theShop), absent(theDatabase, theCache),
		}},
		{name: "services-wait-for-the-rollout", before: simple, steps: steps{
			patch(theShop, "spec: {database: null, cache: null, workload: {image: 'example.com/shop:broken'}}"), rolloutFailed,
			shows(theDatabase, "{.spec.instances}", "1"), shows(theCache, "{.spec.replicas}", "1"),
			release("2"), ready(theShop), absent(theDatabase, theCache),
		}},
		{name: "held-revision-keeps-its-processes", before: running, steps: steps{
			patch(theShop, "spec: {workers: [{name: post}], jobs: null, workload: {image: 'example.com/shop:fails'}}"),
			allRun("1"), absent("Deployment platform/shop-post"), remove(theProcesses...), allRun("1"),
			release("2"), ready(theShop), absent(theMailer, theCronJob),
		}},
		{name: "revisions-without-rights", before: steps{withoutRights}.and(running...), steps: steps{
			release("fails"), allRun("1"), rollBack(1), rolledBack, allRun("1"),
			release("2"), ready(theShop), allRun("2"), revisionsAre(3, 3, "2", 1, 0), mentions("WorkloadReady", "lacks permissions for ControllerRevisions"),
			rollBack(1), rollbackRefused, allRun("2"), absent(recordOf(1), recordOf(3)),
		}},
		{name: "revision-too-large", before: simple, steps: steps{
			patch(theShop, "spec: {workers: [{name: a}, {name: b}, {name: c}], "+
				"workload: {env: [{name: A, value: "+strings.Repeat("a", 300_000)+"}]}}"),
			ready(theShop), mentions("WorkloadReady", "larger than 1 MiB"), absent(recordOf(2)),
		}},
		{name: "first-job-restarts-nothing", before: simple.and(
			patch(theShop, "spec: {workload: {files: {/a: b}}}"), rememberTemplate,
		), steps: steps{
			patch(theShop, "spec: {jobs: [{name: tidy, schedule: '@daily'}]}"), ready(theShop), sameTemplate,
		}},
	}
}

// rollbacks play the annotation of kubectl terdut rollback.
func rollbacks() []scenario {
	second := released().and(rememberTemplate, release("2"))
	return []scenario{
		{name: "rollback", before: second, steps: steps{
			rollBack(1), rolledBack, allRun("1"), sameTemplate, revisionsAre(2, 1, "1", 0, 1),
			patch(theShop, "spec: {tier: standard, team: other}"), rolledBack, isObserved, revisionsAre(2, 1, "1", 0, 2),
			cancelRollback, ready(theShop), allRun("2"), created(theMigration, 0), noEvent("Drift"),
		}},
		{name: "rollback-never-applies-again", before: second.and(rollBack(1)), steps: steps{
			release("3"), ready(theShop), allRun("3"), release("2"), ready(theShop), allRun("2"), revisionsAre(4, 4, "2", 1, 0),
		}},
		{name: "rollback-then-revert", before: second.and(rollBack(1)), steps: steps{
			release("1"), ready(theShop), sameTemplate, created(theMigration, 0),
		}},
		{name: "rollback-then-failure", before: second.and(rollBack(1), patch(theShop, "spec: {rollout: {onFailure: Rollback}}")), steps: steps{
			release("broken"), rolledBack, allRun("1"),
		}},
		{name: "rollback-of-processes-and-files", before: released().and(
			patch(theShop, "spec: {workload: {files: {/a: old}}}"),
			patch(theShop, "spec: {workers: [{name: post}], jobs: null, workload: {image: 'example.com/shop:2', files: {/a: new}}}"),
		), steps: steps{
			rollBack(2), rolledBack, allRun("1"), absent("Deployment platform/shop-post"), hasFiles("new", "old"),
		}},
		{name: "rollback-during-a-migration", before: second.and(release("hangs")), steps: steps{
			rollBack(1), allRun("2"), migrationCompletes(), rolledBack, allRun("1"),
		}, found: []string{"old-cache @ K8S patch ControllerRevision platform/shop.3 #1"}},
		{name: "rollback-while-suspended", before: second.and(patch(theShop, "spec: {suspended: true}")), steps: steps{
			rollBack(1), isSuspended(theShop), shows(thePods, "{.spec.replicas}", "0"),
			patch(theShop, "spec: {suspended: false}"), rolledBack, allRun("1"),
		}},
		{name: "rollback-to-a-deleted-record", before: second, steps: steps{
			remove(recordOf(1)), rollBack(1), rollbackRefused, mentions("Ready", "the revision is not in the revision history"), allRun("2"),
			release("3"), ready(theShop), allRun("3"),
		}},
		{name: "rollback-to-an-unreadable-record", before: second, steps: steps{
			patch(recordOf(1), "data: {processes: null}"), rollBack(1), rollbackRefused, mentions("Ready", "cannot be read"), allRun("2"),
		}},
		{name: "rollback-outlives-its-records", before: second.and(rollBack(1)), steps: steps{
			remove(recordOf(1), recordOf(2)), rolledBack, allRun("1"), revisionsAre(2, 1, "1", 0, 1),
		}},
		{name: "rollback-to-another-database", before: second.and(remove(theDatabase)), steps: steps{
			rollBack(1), rollbackRefused, mentions("Ready", "the database that the revision used has been deleted or replaced"), allRun("2"),
		}},
		{name: "rollback-to-what-ran-on-another-database", before: released().and(release("fails"), remove(theDatabase)), steps: steps{
			rollBack(1), rollbackRefused, mentions("Ready", "the database that the revision used has been deleted or replaced"),
			release("2"), ready(theShop), allRun("2"),
		}},
		{name: "rollback-without-its-cache", before: released().and(patch(theShop, "spec: {cache: {}}"), patch(theShop, "spec: {cache: null}")),
			steps: steps{rollBack(2), rollbackRefused, mentions("Ready", "the cache that the revision used no longer exists")}},
	}
}
