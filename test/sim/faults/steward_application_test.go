package faults

import (
	"fmt"
	"slices"
)

// applicationScenarios cover the creation, update, suspension and deletion of an Application.
func applicationScenarios() []scenario {
	start := steps{apply(namespacesYAML)}
	applyWithData := func(tier, policy string) step { return apply(shopWithDataYAML, tier, policy) }
	small := start.and(apply(shopYAML, ""))
	standard := start.and(applyWithData("standard", ""))
	withDeletePolicy := start.and(applyWithData("standard", "Delete"))
	removeData := patch(shopApplication, "spec: {database: null, queue: null}")
	expectDataRetained := forEach([]string{databaseCluster, queueCluster}, expectRetained)
	return []scenario{
		{name: "shop", before: start, steps: steps{
			apply(shopYAML,
				"  cache: {}\n  queue: {}\n  route: {hostnames: [shop.example.com], gateway: {name: public, "+
					"namespace: infra}}"),
			expectReady(shopApplication),
		}},
		{name: "shop-waits-for-credentials", before: start, steps: steps{
			apply(shopYAML, ""), expectReady(shopApplication),
		}},
		{name: "shop-changed", before: small, steps: steps{
			patch(shopApplication, "spec: {tier: critical, workload: {image: 'example.com/shop:2'}}"),
			expectReady(shopApplication),
		}},
		{name: "shop-suspended", before: small, steps: steps{
			suspendShop(), expectSuspended(shopApplication),
			resumeShop(), expectReady(shopApplication),
		}},
		{name: "shop-children-deleted", before: small, steps: steps{
			remove("Deployment platform/shop", "Service platform/shop", "ConfigMap platform/shop",
				"HorizontalPodAutoscaler platform/shop"),
			expectReady(shopApplication),
		}},
		{name: "shop-data-kept", before: standard, steps: steps{
			removeData, expectDataRetained, expectReady(shopApplication),
			applyWithData("standard", ""), expectReady(shopApplication),
		}},
		{name: "shop-data-deleted", before: withDeletePolicy, steps: steps{
			removeData, expectAbsent(databaseCluster, queueCluster),
			applyWithData("standard", "Delete"), expectReady(shopApplication),
		}},
		{
			name:   "shop-second-thoughts",
			before: withDeletePolicy,
			steps: steps{
				together(
					removeData, reconcileOnce(),
					applyWithData("standard", "Retain"),
				),
				expectReady(shopApplication),
			},
		},
		{
			name: "shop-data-wanted-behind-the-cache",
			before: withDeletePolicy.and(
				together(
					removeData, action(func(r *run) error { r.freezeCache(true); return nil }),
					applyWithData("standard", "Retain"),
				),
			),
			steps: steps{expectReady(shopApplication)},
		},
		{name: "shop-tier-lowered", before: start.and(applyWithData("critical", "")), steps: steps{
			patch(shopApplication, "spec: {tier: development}"),
			removeData, expectDataRetained,
		}},
		{name: "shop-deleted-data-kept", before: standard, steps: steps{
			remove(shopApplication), expectAbsent(shopApplication), expectDataRetained,
			applyWithData("standard", ""), expectReady(shopApplication),
		}},
		{name: "shop-in-development-keeps-data", before: start.and(applyWithData("development", "")), steps: steps{
			removeData, expectDataRetained,
		}},
		{name: "shop-deleted-with-data", before: withDeletePolicy, steps: steps{
			remove(shopApplication), expectAbsent(shopApplication, databaseCluster, queueCluster),
		}},
		{name: "shop-last-word", before: withDeletePolicy, steps: steps{
			together(
				patch(shopApplication, "spec: {database: {deletionPolicy: Retain}, queue: {deletionPolicy: Retain}}"),
				remove(shopApplication),
			),
			expectAbsent(shopApplication), expectDataRetained,
		}},
	}
}

// coexistenceScenarios cover Applications whose children conflict with existing objects, and Applications that share
// data services.
func coexistenceScenarios() []scenario {
	start := steps{together(apply(namespacesYAML), apply(storeYAML))}
	expectNameConflict := expectCondition(shopApplication, "Ready", "False NameConflict")
	applyRouted := applyApplication("shop",
		webSpec+
			", scaling: {minReplicas: 1, maxReplicas: 2}, route: {hostnames: [a.example.com], gateway: {name: public}}")
	expectNoDependents := expectAbsent(shopAutoscaler, "HTTPRoute platform/shop", "PodDisruptionBudget platform/shop",
		"Service platform/shop")
	shared := start.and(
		applyApplication("shop", "tier: development, database: {deletionPolicy: Delete}, cache: {}"),
		applyApplication("worker",
			webSpec+", database: {secretRef: {name: shop-db-app}}, cache: {secretRef: {name: shop-cache}}"),
	)
	return []scenario{
		{name: "shop-foreign-deployment", before: start.and(apply(legacyDeploymentYAML, "platform")), steps: steps{
			applyRouted, expectNameConflict, expectNoDependents, expectField(shopDeployment, "{.spec.replicas}", "8"),
			remove(shopDeployment), expectReady(shopApplication),
		}},
		{name: "shop-deployment-taken-away", before: start.and(applyRouted), steps: steps{
			patch(shopDeployment, "metadata: {ownerReferences: null, labels: null}"), expectNameConflict,
			expectNoDependents,
		}},
		{
			name:   "shop-foreign-service",
			before: start.and(apply("{apiVersion: v1, kind: Service, metadata: {name: shop, namespace: platform}}")),
			steps: steps{
				applyRouted, expectNameConflict, expectAbsent("HTTPRoute platform/shop"),
			},
		},
		{
			name: "shop-foreign-database",
			before: start.and(apply("{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: shop-db, " +
				"namespace: platform}, spec: {instances: 1}}")),
			steps: steps{
				applyApplication("shop", webSpec+", database: {}"), expectNameConflict,
				expectAbsent(shopDeployment, scheduledBackup),
			},
		},
		{name: "shop-shared", before: shared, steps: steps{
			expectField("NetworkPolicy platform/shop-cache", "{.spec.ingress[*].from[*].podSelector.matchLabels.*}",
				"shop worker"),
			expectReady(otherApplication),
			suspendShop(),
			expectCondition(otherApplication, "DatabaseReady", "False NotReady"),
			expectCondition(otherApplication, "CacheReady", "False NotReady"),
			resumeShop(), expectReady(otherApplication),
			remove(shopApplication), expectAbsent(shopApplication), expectRetained(databaseCluster),
		}},
	}
}

// restartScenarios cover changes to the Secrets and ConfigMaps that pods read. They detect a restart by the
// Deployment's generation, which increases with each new pod template.
func restartScenarios() []scenario {
	const settingsConfigMap, tokenSecret = "ConfigMap platform/settings", "Secret platform/token"
	running := steps{
		together(apply(namespacesYAML), apply(envSourcesYAML)),
		applyApplication("shop", `cache: {}, workload: {image: "example.com/shop:1", replicas: 2, files: {/a: b},
  envFrom: [{configMapRef: {name: settings}}], env: [{name: A, valueFrom: {secretKeyRef: {name: token, key: used}}}]}`),
	}
	expectGenerations := func(workload, cache string) step {
		return together(
			expectField(shopDeployment, "{.metadata.generation}", workload),
			expectField(cacheDeployment, "{.metadata.generation}", cache),
		)
	}
	return []scenario{
		{name: "shop-restarts", before: running, steps: steps{
			patch(shopApplication, "spec: {team: other, owner: other, tier: critical}"),
			patch(tokenSecret, "data: {unused: Y2FuYXJ5LTM=}"), expectGenerations("1", "1"),
			patch(tokenSecret, "data: {used: Y2FuYXJ5LTQ=}"), expectGenerations("2", "1"),
			patch(settingsConfigMap, "data: {LEVEL: debug}"), expectGenerations("3", "1"),
			remove("Secret platform/shop-cache"), expectGenerations("4", "2"), expectReady(shopApplication),
		}},
		{name: "shop-cannot-start", before: running, steps: steps{
			remove(settingsConfigMap), expectCondition(shopApplication, "Ready", "False ConfigMissing"),
			patch(tokenSecret, "data: {used: null}"),
			expectCondition(shopApplication, "Ready", "False SecretKeyMissing"),
			patch(shopApplication, "spec: {workload: {files: null}}"), expectFiles("b"), expectGenerations("1", "1"),
			apply(envSourcesYAML), expectReady(shopApplication), expectFiles("b"),
			expectField(shopDeployment, "{..volumes}", ""), expectGenerations("2", "1"),
		}},
		{name: "shop-stopped-without-secret", before: running.and(remove(tokenSecret)), steps: steps{
			suspendShop(), expectSuspended(shopApplication),
			expectField(shopDeployment, "{.spec.replicas}", "0"),
			together(apply(envSourcesYAML), resumeShop()),
			expectReady(shopApplication), expectField(shopDeployment, "{.spec.replicas}", "2"), expectNoEvent("Drift"),
		}},
	}
}

// replicaScenarios cover users and autoscalers that change the replica count of the workload's Deployment.
func replicaScenarios() []scenario {
	start := steps{apply(namespacesYAML), applyApplication("shop", webSpec)}
	scale := func(n int) step { return patch(shopDeployment, fmt.Sprintf("spec: {replicas: %d}", n)) }
	expectReplicas := func(n string) step { return expectField(shopDeployment, "{.spec.replicas}", n) }
	freezeChildren := action(func(r *run) error { r.freezeCache(false); return nil })
	scaleUpRepeatedly := together(slices.Repeat(steps{scale(1), reconcileOnce()}, 7)...)
	return []scenario{
		{name: "shop-foreign-autoscaler", before: start, steps: steps{
			apply(kedaAutoscalerYAML), expectReplicas("6"), expectReady(shopApplication),
			scale(0), expectReplicas("0"), expectCondition(shopApplication, "Ready", "True Idle"),
			expectCondition(shopApplication, "WorkloadReady", "False Idle"),
			scale(1),
			patch(shopApplication, "spec: {scaling: {minReplicas: 1, maxReplicas: 2}}"), expectReplicas("6"),
			expectAbsent(shopAutoscaler), expectNoEvent("Drift"),
		}},
		{
			name:   "shop-scaled-to-zero",
			before: start.and(patch(shopApplication, "spec: {scaling: {minReplicas: 3, maxReplicas: 5}}")),
			steps:  steps{scale(0), expectReplicas("4"), expectReady(shopApplication)},
		},
		{
			name: "shop-scaled-behind-the-cache",
			before: start.and(together(
				patch(shopApplication, "spec: {scaling: {minReplicas: 3, maxReplicas: 5}}"), reconcileOnce(),
				freezeChildren, scale(4), patch(shopApplication, "spec: {workload: {image: 'example.com/shop:2'}}"),
			)),
			steps: steps{expectReplicas("4"), expectReady(shopApplication)},
		},
		{name: "shop-no-replicas", before: start, steps: steps{
			patch(shopApplication, "spec: {workload: {replicas: 0}}"), expectSuspended(shopApplication),
		}},
		{
			name: "shop-suspension-overridden",
			before: start.and(
				suspendShop(),
				together(scaleUpRepeatedly, expectCondition(shopApplication, "Stalled", "True SuspensionOverridden")),
			),
			steps: steps{expectReplicas("0"), expectSuspended(shopApplication)},
		},
	}
}
