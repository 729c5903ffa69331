package faults

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

// sitePeers has all roles but the operator of queues.
var sitePeers = func() site.Peers {
	peers := site.AssumedPeers()
	delete(peers, site.RoleQueueOperator)
	return peers
}()

const (
	workloadPolicy = "NetworkPolicy platform/shop.workload"
	databasePolicy = "NetworkPolicy platform/shop.database"
	cachePolicy    = "NetworkPolicy platform/shop-cache"

	// admitted are the workloads of the same namespace that a policy admits.
	admitted = `{.spec.ingress[*].from[*].podSelector.matchLabels.platform\.steward\.sh/application}`
)

// isolations play spec.network.
func isolations() []scenario {
	isolate := patch(theShop, "spec: {network: {}}")
	served := `workload: {image: "example.com/shop:1", ports: [{name: http, containerPort: 8080}]}, tier: development, `
	simple := steps{apply(namespaces), application("shop", served+"database: {}, cache: {}")}
	scrapedAt := func(ports string) step { return shows(workloadPolicy, "{.spec.ingress[1].ports[*].port}", ports) }
	return append(sharedServices(), []scenario{
		{name: "shop-isolated", before: simple, steps: steps{
			isolate, says(theShop, "NetworkReady", "True Ready"), shows(databasePolicy, admitted, "shop"),
			shows(thePods, "{.metadata.generation}", "1"),
			patch(theShop, "spec: {suspended: true}"), isSuspended(theShop), shows(databasePolicy, admitted, "shop"),
			patch(theShop, "spec: {suspended: false, network: null}"), ready(theShop), absent(workloadPolicy, databasePolicy),
		}},
		{name: "shop-isolated-without-peers", before: simple, steps: steps{
			patch(theShop, "spec: {network: {}, queue: {}}"), says(theShop, "Stalled", "True PeersUnknown"), absent(workloadPolicy, databasePolicy),
			says(theShop, "QueueReady", "True Ready"), patch(theShop, "spec: {queue: null}"), ready(theShop), scrapedAt("http 8080"),
		}},
		{name: "shop-isolated-rolled-back", before: steps{
			apply(namespaces), application("shop", served+"cache: {}, workers: [{name: mail, ports: [{name: smtp, containerPort: 25}]}]"),
			patch(theShop, "spec: {workers: null, workload: {ports: [{name: web, containerPort: 9000}]}}"),
		}, steps: steps{
			isolate, scrapedAt("web 9000"), rollBack(1), rolledBack, scrapedAt("http 8080"),
			shows("NetworkPolicy platform/shop.worker.mail", admitted, "shop"), shows(cachePolicy, "{..matchExpressions[*].values[*]}", "shop"),
		}},
		{name: "sandbox-isolated", before: steps{
			together(apply(namespaces), apply(platform)), apply(box, "Retain"), apply(readsData),
		}, steps: steps{
			patch(boxApplication, "spec: {cache: {highAvailability: true}, network: {allowFrom: [{application: shop, namespace: platform}]}}"),
			says(boxApplication, "NetworkReady", "True Ready"), absent("NetworkPolicy tend-app-box/box.workload"),
			shows("NetworkPolicy tend-app-box/box-cache", "{..namespaceSelector}", ""), ready(theBox),
			controlledPolicy("{ingress: [{from: [{namespaceSelector: {}}]}]}"), says(theBox, "PerimeterReady", "False ForeignPolicy"),
			controlledPolicy("{ingress: [{from: [{podSelector: {}}]}]}"), ready(theBox),
			controlledPolicy("{egress: [{}]}"), says(theBox, "PerimeterReady", "False ForeignPolicy"),
		}},
	}...)
}

const boxApplication = "Application tend-app-box/box"

// controlledPolicy replaces a policy in the sandbox that a Deployment controls.
func controlledPolicy(spec string) step {
	return on("Deployment tend-app-box/box", func(r *run, owner *unstructured.Unstructured) error {
		return apply(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, spec: %s, metadata: {namespace: tend-app-box, name: other,
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: box, uid: %q, controller: true}]}}`, spec, owner.GetUID()).do(r)
	})
}

// sharedServices play the shop as a user of the database and the cache of an isolated Application.
func sharedServices() []scenario {
	admits := func(names string) step {
		return together(
			shows("NetworkPolicy platform/data.database", admitted, names),
			shows("NetworkPolicy platform/data-cache", admitted, names))
	}
	sharing := steps{
		apply(namespaces), application("data", "tier: development, database: {}, cache: {}, network: {}"),
		application("shop", web+", database: {secretRef: {name: data-db-app}}, cache: {secretRef: {name: data-cache}}"),
	}
	leave := patch(theShop, "spec: {database: null, cache: null}")
	return []scenario{
		{name: "shop-leaves-shared-services", before: sharing, steps: steps{
			admits("data shop"), together(leave, release("starting")), admits("data shop"), release("2"), admits("data"),
		}},
		{name: "shop-returns-to-shared-services", before: sharing.and(leave), steps: steps{
			admits("data"), rollBack(1), rolledBack, admits("data shop"),
		}},
	}
}
