package faults

import (
	"fmt"
	"strings"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// expectGenerationObserved checks that the shop Application's observedGeneration equals its generation. Otherwise,
// tools that wait for the two to match would hang.
func expectGenerationObserved() step {
	return assertion(func(r *run) error {
		if app := get[steward.Application](r, "platform/shop"); app.Status.ObservedGeneration != app.Generation {
			return fmt.Errorf("observedGeneration is %d, not %d", app.Status.ObservedGeneration, app.Generation)
		}
		return nil
	})
}

func controllerRevision(number int) string {
	return fmt.Sprintf("ControllerRevision platform/shop.%d", number)
}

// rolloutScenarios cover new revisions that do not become ready, and the objects that the old revision still needs in
// the meantime.
func rolloutScenarios() []scenario {
	running := givenReleasedShop()
	simple := steps{
		apply(namespacesYAML), applyApplication("shop", webSpec+", tier: development, database: {deletionPolicy: Delete}, cache: {}"),
	}
	enableAutoRollback := patch(shopApplication, "spec: {rollout: {onFailure: Rollback}}")
	// Extend the rollout timeout, because the fake time that passes after each action exceeds the default.
	extendTimeout := patch(shopApplication, "spec: {rollout: {timeout: 24h}}")
	onVolume := steps{
		apply(namespacesYAML), applyApplication("shop", webSpec+", migration: {args: [migrate]}, "+volumeSpec),
	}
	proxied := steps{
		apply(namespacesYAML),
		applyApplication("shop", "workload: {image: 'example.com/shop:1', scratch: [{name: a, path: /a}], "+
			"sidecars: [{name: nginx, image: nginx, files: {/b: c}, ports: [{name: http, containerPort: 81, "+
			"appProtocol: kubernetes.io/h2c}]}]}"),
	}
	forbidRevisions := action(func(r *run) error {
		r.forbiddenKind = "ControllerRevision"
		r.startOperator()
		return nil
	})
	scalingPaths := "{.spec.replicas} {.spec.strategy.type}"
	oversize := patch(shopApplication, "spec: {workload: {env: [{name: A, value: "+strings.Repeat("a", 600_000)+"}]}}")
	return []scenario{
		{name: "rollout-fails", before: running.and(extendTimeout), steps: steps{
			release("starting"), expectCondition(shopApplication, "Ready", "False RolloutInProgress"),
			expectMessage("Ready", "0 of 1 new pods are ready (old pods remaining: 1)"),
			expectRevisions(2, 1, "1", 1, 1),
			release("broken"), expectRolloutFailed(), expectGenerationObserved(), expectImageTag("broken"),
			expectRevisions(3, 1, "1", 1, 1),
			expectMessage("Ready", "To return to revision 1, run kubectl terdut rollback -n platform application/shop"),
			release("1"), expectReady(shopApplication), expectRevisions(4, 4, "1", 1, 0),
			expectCreations(migrationJob, 2),
		}},
		{name: "rollout-returns", before: running.and(enableAutoRollback, saveTemplate()), steps: steps{
			release("broken"), expectRolledBack(), expectGenerationObserved(), expectImageTag("1"),
			expectTemplateUnchanged(),
			expectRevisions(2, 1, "1", 0, 1), expectCreations(migrationJob, 1),
			requestRetry(), expectRolledBack(), expectImageTag("1"), expectCreations(migrationJob, 1),
			release("2"), expectReady(shopApplication), expectImageTag("2"), expectRevisions(3, 3, "2", 1, 0),
			expectNoEvent("Drift"),
		}},
		{name: "rollout-returns-with-a-long-request", before: running.and(enableAutoRollback), steps: steps{
			annotate(shopApplication, steward.AnnotationReconcile, "x"+strings.Repeat("é", 200)), release("broken"),
			expectRolledBack(), expectImageTag("1"),
			expectStatusField(shopApplication, "x"+strings.Repeat("é", 127), "reconciled"),
		}},
		{name: "rollout-returns-with-sidecars", before: proxied.and(enableAutoRollback, saveTemplate()), steps: steps{
			patch(shopApplication,
				"spec: {workload: {image: 'example.com/shop:broken', sidecars: null, scratch: null}}"),
			expectRolledBack(), expectTemplateUnchanged(),
			expectField("Service platform/shop", "{.spec.ports[*].port} {..appProtocol}", "81 kubernetes.io/h2c"),
		}},
		{name: "rollout-returns-with-volume", before: onVolume.and(enableAutoRollback), steps: steps{
			patch(shopApplication, "spec: {volume: null, workload: {image: 'example.com/shop:broken'}}"),
			expectRolledBack(),
			expectField(shopDeployment, scalingPaths+" {..claimName}", "1 Recreate shop-data"),
			expectField(shopApplication, "{.status.retained}", ""),
		}},
		{name: "rollout-of-the-first-revision-fails", before: running[:1], steps: steps{
			applyApplication("shop", "workload: {image: 'example.com/shop:broken'}, rollout: {onFailure: Rollback}"),
			expectRolloutFailed(),
		}},
		{name: "volume-removed", before: onVolume, steps: steps{
			patch(shopApplication,
				"spec: {volume: null, scaling: {maxReplicas: 5}, workload: {image: 'example.com/shop:fails'}}"),
			expectField(shopDeployment, scalingPaths, "1 Recreate"), expectAbsent(shopAutoscaler),
			release("2"), expectReady(shopApplication), expectField(shopDeployment, scalingPaths, "2 RollingUpdate"),
			expectRetained(volumeClaim),
		}},
		{name: "services-wait-for-a-secret", before: simple, steps: steps{
			patch(shopApplication,
				"spec: {database: null, cache: {secretRef: {name: later}}, workload: {replicas: 3}}"),
			expectCondition(shopApplication, "Ready", "False SecretNotFound"),
			expectField(shopDeployment, "{.spec.replicas}", "3"),
			expectField(databaseCluster, "{.spec.instances}", "1"),
			expectField(cacheDeployment, "{.spec.replicas}", "1"),
			apply("{apiVersion: v1, kind: Secret, metadata: {name: later, namespace: platform}, " +
				"data: {uri: Y2FuYXJ5LWxhdGVy}}"),
			expectReady(shopApplication), expectAbsent(databaseCluster, cacheDeployment),
		}},
		{name: "services-wait-for-the-rollout", before: simple, steps: steps{
			patch(shopApplication, "spec: {database: null, cache: null, workload: {image: 'example.com/shop:broken'}}"),
			expectRolloutFailed(),
			expectField(databaseCluster, "{.spec.instances}", "1"),
			expectField(cacheDeployment, "{.spec.replicas}", "1"),
			release("2"), expectReady(shopApplication), expectAbsent(databaseCluster, cacheDeployment),
		}},
		{name: "held-revision-keeps-its-processes", before: running, steps: steps{
			patch(shopApplication,
				"spec: {workers: [{name: post}], jobs: null, workload: {image: 'example.com/shop:fails'}}"),
			expectImageTag("1"), expectAbsent("Deployment platform/shop-post"),
			remove(shopProcesses...), expectImageTag("1"),
			release("2"), expectReady(shopApplication), expectAbsent(workerDeployment, tidyCronJob),
		}},
		{name: "revisions-without-rights", before: steps{forbidRevisions}.and(running...), steps: steps{
			release("fails"), expectImageTag("1"),
			rollBack(1), expectRolledBack(), expectImageTag("1"),
			release("2"), expectReady(shopApplication), expectImageTag("2"), expectRevisions(3, 3, "2", 1, 0),
			expectMessage("WorkloadReady", "lacks permissions for ControllerRevisions"),
			rollBack(1), expectRollbackRefused(), expectImageTag("2"),
			expectAbsent(controllerRevision(1), controllerRevision(3)),
		}},
		{name: "revision-too-large", before: simple, steps: steps{
			patch(shopApplication, "spec: {workers: [{name: a}, {name: b}, {name: c}], "+
				"workload: {env: [{name: A, value: "+strings.Repeat("a", 300_000)+"}]}}"),
			expectReady(shopApplication), expectMessage("WorkloadReady", "larger than 1 MiB"),
			expectAbsent(controllerRevision(2)),
		}},
		{name: "oversized-spec-changes-nothing", before: running.and(saveTemplate()), steps: steps{
			oversize, expectCondition(shopApplication, "Stalled", "True Invalid"), expectTemplateUnchanged(),
			expectAbsent(controllerRevision(2)),
			suspendShop(), expectField(shopDeployment, "{.spec.replicas}", "0"),
			expectField(workerDeployment, "{.spec.replicas}", "0"), expectField(tidyCronJob, "{.spec.suspend}", "true"),
			patch(shopApplication, "spec: {suspended: false, workload: {env: null}}"), expectReady(shopApplication),
			expectField(workerDeployment, "{.spec.replicas}", "1"), expectField(tidyCronJob, "{.spec.suspend}", "false"),
			expectTemplateUnchanged(),
		}},
		{name: "oversized-application-is-deleted", before: running.and(oversize), steps: steps{
			remove(shopApplication), expectAbsent(shopApplication, databaseCluster),
		}},
		{
			name: "first-job-restarts-nothing",
			before: simple.and(
				patch(shopApplication, "spec: {workload: {files: {/a: b}}}"), saveTemplate(),
			),
			steps: steps{
				patch(shopApplication, "spec: {jobs: [{name: tidy, schedule: '@daily'}]}"),
				expectReady(shopApplication), expectTemplateUnchanged(),
			},
		},
	}
}

// rollbackScenarios cover rollbacks that are requested with the annotation that kubectl terdut rollback sets.
func rollbackScenarios() []scenario {
	onSecondRelease := givenReleasedShop().and(saveTemplate(), release("2"))
	return []scenario{
		{name: "rollback", before: onSecondRelease, steps: steps{
			rollBack(1), expectRolledBack(), expectImageTag("1"), expectTemplateUnchanged(),
			expectRevisions(2, 1, "1", 0, 1),
			patch(shopApplication, "spec: {tier: standard, team: other}"), expectRolledBack(),
			expectGenerationObserved(),
			expectRevisions(2, 1, "1", 0, 2),
			cancelRollback(), expectReady(shopApplication), expectImageTag("2"), expectCreations(migrationJob, 0),
			expectNoEvent("Drift"),
		}},
		{name: "rollback-never-applies-again", before: onSecondRelease.and(rollBack(1)), steps: steps{
			release("3"), expectReady(shopApplication), expectImageTag("3"),
			release("2"), expectReady(shopApplication), expectImageTag("2"), expectRevisions(4, 4, "2", 1, 0),
		}},
		{name: "rollback-then-revert", before: onSecondRelease.and(rollBack(1)), steps: steps{
			release("1"), expectReady(shopApplication), expectTemplateUnchanged(), expectCreations(migrationJob, 0),
		}},
		{
			name:   "rollback-then-failure",
			before: onSecondRelease.and(rollBack(1), patch(shopApplication, "spec: {rollout: {onFailure: Rollback}}")),
			steps: steps{
				release("broken"), expectRolledBack(), expectImageTag("1"),
			},
		},
		{
			name: "rollback-of-processes-and-files",
			before: givenReleasedShop().and(
				patch(shopApplication, "spec: {workload: {files: {/a: old}}}"),
				patch(shopApplication,
					"spec: {workers: [{name: post}], jobs: null, workload: {image: 'example.com/shop:2', files: {/a: new}}}"),
			),
			steps: steps{
				rollBack(2), expectRolledBack(), expectImageTag("1"), expectAbsent("Deployment platform/shop-post"),
				expectFiles("new", "old"),
			},
		},
		{name: "rollback-during-a-migration", before: onSecondRelease.and(release("hangs")), steps: steps{
			rollBack(1), expectImageTag("2"),
			completeMigration(), expectRolledBack(), expectImageTag("1"),
		}},
		{
			name:   "rollback-while-suspended",
			before: onSecondRelease.and(suspendShop()),
			steps: steps{
				rollBack(1), expectSuspended(shopApplication), expectField(shopDeployment, "{.spec.replicas}", "0"),
				resumeShop(), expectRolledBack(), expectImageTag("1"),
			},
		},
		{name: "rollback-to-a-deleted-record", before: onSecondRelease, steps: steps{
			remove(controllerRevision(1)), rollBack(1), expectRollbackRefused(),
			expectMessage("Ready", "the revision is not in the revision history"), expectImageTag("2"),
			release("3"), expectReady(shopApplication), expectImageTag("3"),
		}},
		{name: "rollback-to-an-unreadable-record", before: onSecondRelease, steps: steps{
			patch(controllerRevision(1), "data: {processes: null}"), rollBack(1), expectRollbackRefused(),
			expectMessage("Ready", "cannot be read"), expectImageTag("2"),
		}},
		{name: "rollback-outlives-its-records", before: onSecondRelease.and(rollBack(1)), steps: steps{
			remove(controllerRevision(1), controllerRevision(2)), expectRolledBack(), expectImageTag("1"),
			expectRevisions(2, 1, "1", 0, 1),
		}},
		{name: "rollback-to-another-database", before: onSecondRelease.and(remove(databaseCluster)), steps: steps{
			rollBack(1), expectRollbackRefused(),
			expectMessage("Ready", "the database that the revision used has been deleted or replaced"),
			expectImageTag("2"),
		}},
		{
			name:   "rollback-to-what-ran-on-another-database",
			before: givenReleasedShop().and(release("fails"), remove(databaseCluster)),
			steps: steps{
				rollBack(1), expectRollbackRefused(),
				expectMessage("Ready", "the database that the revision used has been deleted or replaced"),
				release("2"), expectReady(shopApplication), expectImageTag("2"),
			},
		},
		{
			name: "rollback-without-its-cache",
			before: givenReleasedShop().and(
				patch(shopApplication, "spec: {cache: {}}"), patch(shopApplication, "spec: {cache: null}"),
			),
			steps: steps{
				rollBack(2), expectRollbackRefused(),
				expectMessage("Ready", "the cache that the revision used no longer exists"),
			},
		},
	}
}
