package faults

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

const (
	theShop     = "Application platform/shop"
	theDatabase = "Cluster platform/shop-db"
	theQueue    = "RabbitmqCluster platform/shop-queue"
)

// applications play the life of an Application. Most have no workload: hashing the credentials of the pods takes most of the
// time of a run.
func applications() []scenario {
	start := steps{apply(namespaces)}
	data := func(tier, policy string) step { return apply(shopWithData, tier, policy) }
	small, standard, deleting := start.and(apply(shop, "")), start.and(data("standard", "")), start.and(data("standard", "Delete"))
	without := patch(theShop, "spec: {database: null, queue: null}")
	kept := each([]string{theDatabase, theQueue}, isKept)
	return []scenario{
		{name: "shop", before: start, steps: steps{
			apply(shop, "  cache: {}\n  queue: {}\n  route: {hostnames: [shop.example.com], gateway: {name: public, namespace: infra}}"), ready(theShop),
		}, found: []string{"frozen-children @ K8S apply Secret platform/shop-cache #1"}},
		{name: "shop-changed", before: small, steps: steps{patch(theShop, "spec: {tier: critical, workload: {image: 'example.com/shop:2'}}"), ready(theShop)}},
		{name: "shop-suspended", before: small, steps: steps{
			patch(theShop, "spec: {suspended: true}"), says(theShop, "Ready", "False Suspended"), patch(theShop, "spec: {suspended: false}"), ready(theShop),
		}},
		{name: "shop-children-deleted", before: small, steps: steps{
			remove("Deployment platform/shop", "Service platform/shop", "ConfigMap platform/shop", "HorizontalPodAutoscaler platform/shop"), ready(theShop),
		}},
		{name: "shop-data-kept", before: standard, steps: steps{without, kept, ready(theShop), data("standard", ""), ready(theShop)}},
		{name: "shop-data-deleted", before: deleting, steps: steps{without, absent(theDatabase, theQueue), data("standard", "Delete"), ready(theShop)}},
		{name: "shop-second-thoughts", before: deleting, steps: steps{
			together(without, does(func(r *run) error { r.round(); return nil }), data("standard", "Retain")), ready(theShop),
		}, found: []string{"old-cache @ K8S delete Cluster platform/shop-db #1"}},
		{name: "shop-tier-lowered", before: start.and(data("critical", "")), steps: steps{patch(theShop, "spec: {tier: development}"), without, kept}},
		{name: "shop-deleted-data-kept", before: standard, steps: steps{remove(theShop), absent(theShop), kept, data("standard", ""), ready(theShop)}},
		{name: "shop-deleted-with-data", before: start.and(data("development", "")), steps: steps{remove(theShop), absent(theShop, theDatabase, theQueue)}},
		{name: "shop-last-word", before: deleting, steps: steps{
			together(patch(theShop, "spec: {database: {deletionPolicy: Retain}, queue: {deletionPolicy: Retain}}"), remove(theShop)), absent(theShop), kept,
		}, found: []string{"old-cache @ K8S patch Application platform/shop #1"}},
	}
}

// isKept checks that data is marked as kept.
func isKept(object string) step {
	s := on(object, func(_ *run, o *unstructured.Unstructured) error {
		if o.GetAnnotations()[steward.AnnotationRetained] == "" {
			return fmt.Errorf("%s is not marked as kept", object)
		}
		return nil
	})
	return checks(s.do)
}

const (
	shop = `
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: shop, namespace: platform}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: "example.com/shop:1", ports: [{name: http, containerPort: 8080}]}
  scaling: {minReplicas: 3, maxReplicas: 12}
  database: {}
%s`

	shopWithData = `
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: shop, namespace: platform}
spec:
  team: payments
  owner: payments@example.com
  tier: %[1]s
  database: {deletionPolicy: "%[2]s"}
  queue: {deletionPolicy: "%[2]s"}`
)
