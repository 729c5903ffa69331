package faults

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

// sitePeers configures the infrastructure pods that the generated NetworkPolicies admit, such as the Gateway and
// Prometheus. It omits the queue operator.
var sitePeers = func() site.Peers {
	peers := site.AssumedPeers()
	delete(peers, site.RoleQueueOperator)
	return peers
}()

const (
	workloadPolicy = "NetworkPolicy platform/shop.workload"
	databasePolicy = "NetworkPolicy platform/shop.database"
	cachePolicy    = "NetworkPolicy platform/shop-cache"

	// admittedAppsPath is a JSONPath that lists the Applications in the same namespace from which a NetworkPolicy
	// allows traffic.
	admittedAppsPath = `{.spec.ingress[*].from[*].podSelector.matchLabels.platform\.steward\.sh/application}`
)

// isolationScenarios cover the NetworkPolicies that the operator creates for spec.network.
func isolationScenarios() []scenario {
	isolate := patch(shopApplication, "spec: {network: {}}")
	servedSpec := `workload: {image: "example.com/shop:1", ports: [{name: http, containerPort: 8080}]}, tier: development, `
	simple := steps{apply(namespacesYAML), applyApplication("shop", servedSpec+"database: {}, cache: {}")}
	expectScrapePorts := func(ports string) step {
		return expectField(workloadPolicy, "{.spec.ingress[1].ports[*].port}", ports)
	}
	return []scenario{
		{name: "shop-isolated", before: simple, steps: steps{
			isolate, expectCondition(shopApplication, "NetworkReady", "True Ready"),
			expectField(databasePolicy, admittedAppsPath, "shop"),
			expectField(shopDeployment, "{.metadata.generation}", "1"),
			suspendShop(), expectSuspended(shopApplication),
			expectField(databasePolicy, admittedAppsPath, "shop"),
			patch(shopApplication, "spec: {suspended: false, network: null}"), expectReady(shopApplication),
			expectAbsent(workloadPolicy, databasePolicy),
		}},
		{name: "shop-isolated-without-peers", before: simple, steps: steps{
			patch(shopApplication, "spec: {network: {}, queue: {deletionPolicy: Delete}}"),
			expectCondition(shopApplication, "Stalled", "True PeersUnknown"),
			expectAbsent(workloadPolicy, databasePolicy), expectCondition(shopApplication, "QueueReady", "True Ready"),
			patch(shopApplication, "spec: {queue: null}"), expectReady(shopApplication), expectScrapePorts("http 8080"),
		}},
		{name: "new-shop-waits-for-isolation", before: steps{apply(namespacesYAML)}, steps: steps{
			applyApplication("shop", servedSpec+"network: {}, database: {}, queue: {}"),
			expectCondition(shopApplication, "Stalled", "True PeersUnknown"), expectAbsent(shopDeployment, databaseCluster),
			patch(shopApplication, "spec: {queue: null}"), expectReady(shopApplication), expectScrapePorts("http 8080"),
		}},
		{name: "restored-shop-does-not-wait-for-isolation", before: steps{together(apply(namespacesYAML), apply(storeYAML))}, steps: steps{
			applyApplication("shop", servedSpec+"network: {}, database: {restore: {archive: old}}, queue: {}"),
			expectCondition(shopApplication, "Stalled", "True PeersUnknown"),
			expectCondition(shopApplication, "WorkloadReady", "True Ready"),
		}},
		{
			name: "shop-isolated-rolled-back",
			before: steps{
				apply(namespacesYAML),
				applyApplication("shop",
					servedSpec+"cache: {}, workers: [{name: mail, ports: [{name: smtp, containerPort: 25}]}]"),
				patch(shopApplication, "spec: {workers: null, workload: {ports: [{name: web, containerPort: 9000}]}}"),
			},
			steps: steps{
				isolate, expectScrapePorts("web 9000"),
				rollBack(1), expectRolledBack(), expectScrapePorts("http 8080"),
				expectField("NetworkPolicy platform/shop.worker.mail", admittedAppsPath, "shop"),
				expectField(cachePolicy, "{..matchExpressions[*].values[*]}", "shop"),
			},
		},
		{
			name: "sandbox-isolated",
			before: steps{
				together(apply(namespacesYAML), apply(sandboxPlatformYAML)), apply(boxAppYAML, "Retain"),
				apply(sandboxApplicationYAML),
			},
			steps: steps{
				patch(sandboxApplication,
					"spec: {cache: {highAvailability: true}, network: {allowFrom: [{application: shop, "+
						"namespace: platform}]}}"),
				expectCondition(sandboxApplication, "NetworkReady", "True Ready"),
				expectAbsent("NetworkPolicy tend-app-box/box.workload"),
				expectField("NetworkPolicy tend-app-box/box-cache", "{..namespaceSelector}", ""), expectReady(boxApp),
				applyControlledPolicy("{ingress: [{from: [{namespaceSelector: {}}]}]}"),
				expectCondition(boxApp, "PerimeterReady", "False ForeignPolicy"),
				applyControlledPolicy("{ingress: [{from: [{podSelector: {}}]}]}"), expectReady(boxApp),
				applyControlledPolicy("{egress: [{}]}"),
				expectCondition(boxApp, "PerimeterReady", "False ForeignPolicy"),
			},
		},
	}
}

const sandboxApplication = "Application tend-app-box/box"

// applyControlledPolicy applies a NetworkPolicy with the given spec in the sandbox. A Deployment is the policy's
// controller.
func applyControlledPolicy(spec string) step {
	return withObject("Deployment tend-app-box/box", func(r *run, owner *unstructured.Unstructured) error {
		return apply(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, spec: %s, metadata: {namespace: tend-app-box, name: other,
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: box, uid: %q, controller: true}]}}`, spec,
			owner.GetUID()).do(r)
	})
}

// sharedServiceScenarios cover an Application that uses the database and the cache of another Application, which has
// network isolation enabled.
func sharedServiceScenarios() []scenario {
	expectAdmitted := func(names string) step {
		return together(
			expectField("NetworkPolicy platform/data.database", admittedAppsPath, names),
			expectField("NetworkPolicy platform/data-cache", admittedAppsPath, names))
	}
	sharing := steps{
		apply(namespacesYAML), applyApplication("data", "tier: development, database: {}, cache: {}, network: {}"),
		applyApplication("shop",
			webSpec+", database: {secretRef: {name: data-db-app}}, cache: {secretRef: {name: data-cache}}"),
	}
	stopSharing := patch(shopApplication, "spec: {database: null, cache: null}")
	return []scenario{
		{name: "shop-leaves-shared-services", before: sharing, steps: steps{
			expectAdmitted("data shop"),
			together(stopSharing, release("starting")), expectAdmitted("data shop"),
			release("2"), expectAdmitted("data"),
		}},
		{name: "shop-returns-to-shared-services", before: sharing.and(stopSharing), steps: steps{
			expectAdmitted("data"),
			rollBack(1), expectRolledBack(), expectAdmitted("data shop"),
		}},
	}
}
