package faults

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// migrationAttempts play what happens to the Job of a migration.
func migrationAttempts() []scenario {
	const pod = "Pod platform/shop-migration-0"
	running, failed := released(), says(theShop, "Stalled", "True MigrationFailed")
	exits := func(code int) step {
		return patch(pod, fmt.Sprintf("status: {containerStatuses: [{name: shop-migration, state: {terminated: {exitCode: %d}}}, "+
			"{name: proxy, state: {running: {}}}]}", code))
	}
	undo := on(thePods, func(r *run, o *unstructured.Unstructured) error {
		old := r.kept["deployment"].(*unstructured.Unstructured)
		o.SetAnnotations(old.GetAnnotations())
		o.Object["spec"] = old.DeepCopy().Object["spec"]
		return r.user.Update(ctx, o, client.FieldOwner("kubectl"))
	})
	remember := checks(func(r *run) error {
		r.kept["deployment"] = r.find(thePods)
		return nil
	})
	round := does(func(r *run) error {
		r.round()
		return nil
	})
	freezeRevisions := does(func(r *run) error {
		r.freeze(false)
		r.cache.Frozen = func(kind string) bool { return kind == "ControllerRevision" }
		return nil
	})
	hanging := running.and(release("hangs"))
	completes := migrationCompletes()
	evict := patch(pod, "status: {conditions: [{type: DisruptionTarget, status: 'True'}]}")
	unknown := mentions("MigrationReady", "unknown result")
	return []scenario{
		{name: "migration-evicted-exits-with-0", before: hanging, steps: steps{
			together(evict, completes), failed, unknown, allRun("1"),
			mentions("Ready", "kubectl terdut reconcile -n platform application/shop"),
			remove(pod), failed, created(theMigration, 0),
			tryAgain, completes, ready(theShop), allRun("hangs"), created(theMigration, 1),
		}},
		{name: "migration-stopped-exits-with-0", before: hanging, steps: steps{
			together(patch(pod, "metadata: {finalizers: [example.com/slow]}"), remove(pod), completes), failed, unknown,
			strip(pod), failed, allRun("1"),
		}},
		{name: "migration-pod-is-gone", before: hanging, steps: steps{
			together(completes, remove(pod)), failed, unknown, allRun("1"),
			remove(theMigration), failed, created(theMigration, 0),
		}},
		{name: "migration-success-outlives-its-pod", before: hanging.and(rollBack(1), completes), steps: steps{
			remove(pod), allRun("1"), setVariable("b"), ready(theShop), allRun("hangs"), created(theMigration, 0),
		}},
		{name: "migration-success-outlives-its-record", before: running, steps: steps{
			together(remove(pod), remove("ControllerRevision platform/shop.1")), ready(theShop),
			shows(theMigration, "{.status.succeeded}", "1"), created(theMigration, 0),
		}},
		{name: "migration-success-behind-the-cache", before: hanging.and(
			rollBack(1), together(freezeRevisions, completes, round, round, remove(pod), setVariable("b"), round, round),
		), steps: steps{
			ready(theShop), allRun("hangs"), noEvent("unknown result"),
		}},
		{name: "migration-failure-behind-the-cache", before: running.and(release("hangs")), steps: steps{
			together(freezeRevisions, migrationEnds("Failed", "BackoffLimitExceeded"), round, round, remove(theMigration), round, round),
			failed, created(theMigration, 0),
		}},
		{name: "migration-failure-outlives-its-job", before: running.and(release("fails")), steps: steps{
			remove(theMigration), failed, mentions("Ready", "its Job no longer exists"), created(theMigration, 0),
			patch(theShop, "spec: {workload: {args: [other]}}"), failed, created(theMigration, 0),
			tryAgain, failed, created(theMigration, 1),
		}, found: []string{
			"429 @ K8S patch ControllerRevision platform/shop.3 #1", "crash-after @ K8S apply Job platform/shop-migration #1",
		}},
		{name: "migration-request-removed", before: running.and(release("fails"), tryAgain), steps: steps{
			unannotate(theShop, steward.AnnotationReconcile), failed, created(theMigration, 0),
		}},
		{name: "migration-success-outlives-an-undo", before: running.and(remember, release("2")), steps: steps{
			together(remove(theMigration), undo), ready(theShop), allRun("2"), created(theMigration, 0),
		}},
		{name: "migration-beside-a-sidecar", before: running.and(release("hangs")), steps: steps{
			exits(0), ready(theShop), allRun("hangs"), absent(theMigration),
		}},
		{name: "migration-fails-beside-a-sidecar", before: running.and(release("hangs")), steps: steps{
			exits(3), failed, mentions("Ready", "exit code 3"), allRun("1"),
		}},
		{name: "migration-deleted-while-it-runs", before: running.and(release("hangs")), steps: steps{
			together(patch(pod, "metadata: {finalizers: [example.com/slow]}"), does(func(r *run) error {
				r.kept["deleted by a person"] = true
				return remove(theMigration).do(r)
			})),
			mentions("Ready", "pod shop-migration-0"), created(theMigration, 0), strip(pod), created(theMigration, 1),
		}},
		{name: "migration-gets-its-pull-secret", before: running.and(release("unpullable")), steps: steps{
			patch(theShop, "spec: {workload: {imagePullSecrets: [{name: registry}]}}"),
			shows(theMigration, "{..imagePullSecrets[*].name}", "registry"),
		}},
	}
}

// migrations play releases of an Application with a migration.
func migrations() []scenario {
	deploy := application("shop", web+", tier: development, database: {extensions: [vector]}, migration: {args: [migrate]}, "+withProcesses)
	running := steps{apply(namespaces), deploy}
	hanging, succeeds, failed := running.and(release("hangs")), migrationCompletes(), says(theShop, "Stalled", "True MigrationFailed")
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
			release("fails"), failed, mentions("Ready", "exit code 3 (Error). Check its logs with kubectl -n platform logs shop-migration-0"), allRun("1"), says(theShop, "WorkloadReady", "True Ready"),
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
		{name: "migration-times-out", before: hanging, steps: steps{migrationEnds("Failed", "DeadlineExceeded"), failed, mentions("Ready", "timed out after 1h0m0s"), allRun("1")}},
		{name: "migration-cannot-start", before: running, steps: steps{
			release("unpullable"), says(theShop, "Ready", "False ImagePullFailed"), allRun("1"), release("2"), ready(theShop), allRun("2"),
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
		{name: "migration-deleted", before: hanging, steps: steps{
			deleteInForeground, mentions("Ready", "the migration is running"), succeeds, absent(theShop, theDatabase, theMigration),
		}},
	}
}
