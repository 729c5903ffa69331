package faults

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// migrationAttemptScenarios cover evictions, deletions and other disruptions of a migration's Job and pod.
func migrationAttemptScenarios() []scenario {
	const pod = "Pod platform/shop-migration-0"
	running, expectFailed := givenReleasedShop(), expectCondition(shopApplication, "Stalled", "True MigrationFailed")
	exitWith := func(code int) step {
		return patch(pod,
			fmt.Sprintf("status: {containerStatuses: [{name: shop-migration, state: {terminated: {exitCode: %d}}}, "+
				"{name: proxy, state: {running: {}}}]}", code))
	}
	undoRollout := withObject(shopDeployment, func(r *run, o *unstructured.Unstructured) error {
		old := r.saved["deployment"].(*unstructured.Unstructured)
		o.SetAnnotations(old.GetAnnotations())
		o.Object["spec"] = old.DeepCopy().Object["spec"]
		return r.user.Update(ctx, o, client.FieldOwner("kubectl"))
	})
	saveDeployment := assertion(func(r *run) error {
		r.saved["deployment"] = r.find(shopDeployment)
		return nil
	})
	freezeRevisions := action(func(r *run) error {
		r.freezeCache(false)
		r.cache.Frozen = func(kind string) bool { return kind == "ControllerRevision" }
		return nil
	})
	hanging := running.and(release("hangs"))
	complete := completeMigration()
	evict := patch(pod, "status: {conditions: [{type: DisruptionTarget, status: 'True'}]}")
	expectUnknownResult := expectMessage("MigrationReady", "unknown result")
	return []scenario{
		{name: "migration-evicted-exits-with-0", before: hanging, steps: steps{
			together(evict, complete), expectFailed, expectUnknownResult, expectImageTag("1"),
			expectMessage("Ready", "kubectl terdut reconcile -n platform application/shop"),
			remove(pod), expectFailed, expectCreations(migrationJob, 0),
			requestRetry(), complete, expectReady(shopApplication), expectImageTag("hangs"),
			expectCreations(migrationJob, 1),
		}},
		{name: "migration-stopped-exits-with-0", before: hanging, steps: steps{
			together(patch(pod, "metadata: {finalizers: [example.com/slow]}"), remove(pod), complete), expectFailed,
			expectUnknownResult,
			removeFinalizers(pod), expectFailed, expectImageTag("1"),
		}},
		{name: "migration-pod-is-gone", before: hanging, steps: steps{
			together(complete, remove(pod)), expectFailed, expectUnknownResult, expectImageTag("1"),
			remove(migrationJob), expectFailed, expectCreations(migrationJob, 0),
		}},
		{name: "migration-success-outlives-its-pod", before: hanging.and(rollBack(1), complete), steps: steps{
			remove(pod), expectImageTag("1"),
			setVariable("b"), expectReady(shopApplication), expectImageTag("hangs"), expectCreations(migrationJob, 0),
		}},
		{name: "migration-success-outlives-its-record", before: running, steps: steps{
			together(remove(pod), remove("ControllerRevision platform/shop.1")), expectReady(shopApplication),
			expectField(migrationJob, "{.status.succeeded}", "1"), expectCreations(migrationJob, 0),
		}},
		{
			name: "migration-success-behind-the-cache",
			before: hanging.and(
				rollBack(1),
				together(
					freezeRevisions, complete, reconcileOnce(), reconcileOnce(), remove(pod), setVariable("b"),
					reconcileOnce(), reconcileOnce(),
				),
			),
			steps: steps{
				expectReady(shopApplication), expectImageTag("hangs"), expectNoEvent("unknown result"),
			},
		},
		// The Job is deleted as soon as the operator has recorded its failure. This happens without faults, because a
		// Job that is deleted before its result has been recorded runs again.
		{
			name: "migration-failure-behind-the-cache",
			before: hanging.and(together(
				freezeRevisions, finishMigrationJob("Failed", "BackoffLimitExceeded"), reconcileOnce(), reconcileOnce(),
				remove(migrationJob), reconcileOnce(), reconcileOnce(),
			)),
			steps: steps{expectFailed, expectAbsent(migrationJob)},
		},
		{name: "migration-failure-outlives-its-job", before: running.and(release("fails")), steps: steps{
			remove(migrationJob), expectFailed, expectMessage("Ready", "its Job no longer exists"),
			expectCreations(migrationJob, 0),
			patch(shopApplication, "spec: {workload: {args: [other]}}"), expectFailed, expectCreations(migrationJob, 0),
			requestRetry(), expectFailed, expectCreations(migrationJob, 1),
		}},
		{name: "migration-request-removed", before: running.and(release("fails"), requestRetry()), steps: steps{
			unannotate(shopApplication, steward.AnnotationReconcile), expectFailed, expectCreations(migrationJob, 0),
		}},
		{name: "migration-success-outlives-an-undo", before: running.and(saveDeployment, release("2")), steps: steps{
			together(remove(migrationJob), undoRollout), expectReady(shopApplication), expectImageTag("2"),
			expectCreations(migrationJob, 0),
		}},
		{name: "migration-beside-a-sidecar", before: running.and(release("hangs")), steps: steps{
			exitWith(0), expectReady(shopApplication), expectImageTag("hangs"), expectAbsent(migrationJob),
		}},
		{name: "migration-fails-beside-a-sidecar", before: running.and(release("hangs")), steps: steps{
			exitWith(3), expectFailed, expectMessage("Ready", "exit code 3"), expectImageTag("1"),
		}},
		{name: "migration-deleted-while-it-runs", before: running.and(release("hangs")), steps: steps{
			together(patch(pod, "metadata: {finalizers: [example.com/slow]}"), action(func(r *run) error {
				r.saved["deleted by a person"] = true
				return remove(migrationJob).do(r)
			})),
			expectMessage("Ready", "pod shop-migration-0"), expectCreations(migrationJob, 0),
			removeFinalizers(pod), expectCreations(migrationJob, 1),
		}},
		{name: "migration-gets-its-pull-secret", before: running.and(release("unpullable")), steps: steps{
			patch(shopApplication, "spec: {workload: {imagePullSecrets: [{name: registry}]}}"),
			expectField(migrationJob, "{..imagePullSecrets[*].name}", "registry"),
		}},
	}
}

// migrationScenarios cover releases of an Application that has a migration.
func migrationScenarios() []scenario {
	deploy := applyApplication("shop",
		webSpec+", tier: development, database: {deletionPolicy: Delete, extensions: [vector]}, migration: {args: [migrate]}, "+processesSpec)
	running := steps{apply(namespacesYAML), deploy}
	hanging := running.and(release("hangs"))
	complete := completeMigration()
	expectFailed := expectCondition(shopApplication, "Stalled", "True MigrationFailed")
	// When a Cluster resumes from hibernation, its Ready condition becomes True before any instance is ready.
	reportReadyWithoutInstances := patch(databaseCluster, "status: {conditions: [{type: Ready, status: 'True'}]}")
	return []scenario{
		{name: "migration", before: running[:1], steps: steps{
			deploy, expectReady(shopApplication),
			release("2"), expectReady(shopApplication), expectImageTag("2"), expectCreations(migrationJob, 2),
			expectNoEvent("Drift"),
		}},
		{name: "migration-is-announced", before: running, steps: steps{
			release("hangs"), expectCondition(shopApplication, "Ready", "False MigrationInProgress"),
			expectCondition(shopApplication, "WorkloadReady", "True Ready"),
			expectEvent("Normal MigrationInProgress"), expectNoEvent("shop:hangs has succeeded"),
			complete, expectReady(shopApplication),
			expectEvent("the migration for example.com/shop:hangs has succeeded"),
		}},
		{name: "migration-runs-once", before: running, steps: steps{
			remove(migrationJob), patch("Secret platform/shop", "data: {A: Y2FuYXJ5LTE=}"),
			expectReady(shopApplication), expectAbsent(migrationJob),
			remove(databaseCluster), expectReady(shopApplication), expectCreations(migrationJob, 1),
			expectCreations("Database platform/shop-db", 1),
		}},
		{name: "migration-fails", before: running, steps: steps{
			release("fails"), expectFailed,
			expectMessage("Ready",
				"exit code 3 (Error). Check its logs with kubectl -n platform logs shop-migration-0"),
			expectImageTag("1"), expectCondition(shopApplication, "WorkloadReady", "True Ready"),
			annotate(shopApplication, steward.Domain+"/reconcile", "again"), expectFailed,
			expectCreations(migrationJob, 2),
			release("1"), expectReady(shopApplication), expectAbsent(migrationJob), expectCreations(migrationJob, 2),
			expectNoEvent("Drift"),
		}},
		{
			name:   "migration-holds-the-old-version",
			before: running.and(patch(shopApplication, "spec: {workload: {files: {/a: old}}}")),
			steps: steps{
				patch(shopApplication,
					"spec: {workload: {image: 'example.com/shop:fails', replicas: 3, files: {/a: new}, "+
						"ports: [{name: web, containerPort: 9090}]}}"),
				expectFailed, expectField(shopDeployment, "{.spec.replicas}", "3"),
				expectField("Service platform/shop", "{.spec.ports[*].port} {.spec.ports[*].targetPort}", "8080 http"),
				expectFiles("new", "old"),
				suspendShop(), expectSuspended(shopApplication), expectField(tidyCronJob, "{.spec.suspend}", "true"),
				resumeShop(), expectField(shopDeployment, "{.spec.replicas}", "3"), expectImageTag("1"),
				release("2"), expectReady(shopApplication), expectFiles("new", "old"), expectNoEvent("Drift"),
			},
		},
		{
			name:   "migration-keeps-removed-services",
			before: running.and(patch(shopApplication, "spec: {cache: {}, queue: {deletionPolicy: Delete}}")),
			steps: steps{
				together(release("fails"), patch(shopApplication, "spec: {cache: null, queue: null}")), expectFailed,
				expectField(cacheDeployment, "{.spec.replicas}", "1"),
				expectField(queueCluster, "{.spec.replicas}", "1"),
				release("2"), expectReady(shopApplication), expectAbsent(cacheDeployment, queueCluster),
			},
		},
		{name: "migration-times-out", before: hanging, steps: steps{
			finishMigrationJob("Failed", "DeadlineExceeded"), expectFailed,
			expectMessage("Ready", "timed out after 1h0m0s"), expectImageTag("1"),
		}},
		{name: "migration-cannot-start", before: running, steps: steps{
			release("unpullable"), expectCondition(shopApplication, "Ready", "False ImagePullFailed"),
			expectImageTag("1"),
			release("2"), expectReady(shopApplication), expectImageTag("2"),
		}},
		{name: "migration-overtaken", before: hanging, steps: steps{
			release("3"), expectMessage("Ready", "the previous migration"), expectImageTag("1"),
			complete, expectReady(shopApplication), expectImageTag("3"), expectCreations(migrationJob, 1),
		}},
		{name: "migration-rolled-back", before: hanging, steps: steps{
			release("1"), expectCondition(shopApplication, "Ready", "False MigrationInProgress"),
			complete, expectReady(shopApplication), expectImageTag("1"), expectCreations(migrationJob, 0),
		}},
		{name: "migration-removed", before: hanging, steps: steps{
			patch(shopApplication, "spec: {migration: null}"), expectImageTag("1"),
			complete, expectReady(shopApplication), expectAbsent(migrationJob),
		}},
		{name: "migration-suspended", before: hanging, steps: steps{
			suspendShop(), expectField(shopDeployment, "{.spec.replicas}", "0"),
			expectField(workerDeployment, "{.spec.replicas}", "0"),
			expectField(databaseCluster, hibernationPath, "off"),
			complete, expectSuspended(shopApplication), expectField(databaseCluster, hibernationPath, "on"),
			release("3"), expectSuspended(shopApplication), expectCreations(migrationJob, 0),
			resumeShop(), expectReady(shopApplication), expectImageTag("3"),
		}},
		{name: "migration-corrected-while-suspended", before: running.and(release("2-fails")), steps: steps{
			expectFailed, expectImageTag("1"),
			suspendShop(), expectSuspended(shopApplication),
			release("3"), expectSuspended(shopApplication), expectImageTag("1"), expectCreations(migrationJob, 0),
			resumeShop(), expectReady(shopApplication), expectCreations(migrationJob, 1),
			expectField(migrationJob, "{..containers[0].image} {.status.succeeded}", "example.com/shop:3 1"),
			expectImageTag("3"), expectRevisions(3, 3, "3", 1, 0),
		}},
		{
			name:   "migration-after-hibernation",
			before: running.and(suspendShop(), freezeStatus(databaseCluster), reportReadyWithoutInstances),
			steps: steps{
				together(resumeShop(), release("2")), expectCondition(shopApplication, "DatabaseReady", "False Progressing"),
				expectCreations(migrationJob, 0),
				patch(databaseCluster, "status: {readyInstances: 1}"), expectReady(shopApplication),
				expectImageTag("2"),
			},
		},
		{name: "migration-deleted", before: hanging, steps: steps{
			removeInForeground(shopApplication), expectMessage("Ready", "the migration is running"),
			complete, expectAbsent(shopApplication, databaseCluster, migrationJob),
		}},
	}
}
