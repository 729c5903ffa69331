package faults

import (
	"fmt"
	"slices"

	kstatus "github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

const (
	theShop       = "Application platform/shop"
	theDatabase   = "Cluster platform/shop-db"
	thePods       = "Deployment platform/shop"
	theCache      = "Deployment platform/shop-cache"
	theAutoscaler = "HorizontalPodAutoscaler platform/shop"
	theSchedule   = "ScheduledBackup platform/shop-db"
	theWorker     = "Application platform/worker"
	theQueue      = "RabbitmqCluster platform/shop-queue"
)

// applications play the life of an Application.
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
		{name: "shop-waits-for-credentials", before: start, steps: steps{apply(shop, ""), ready(theShop)}},
		{name: "shop-changed", before: small, steps: steps{patch(theShop, "spec: {tier: critical, workload: {image: 'example.com/shop:2'}}"), ready(theShop)}},
		{name: "shop-suspended", before: small, steps: steps{
			patch(theShop, "spec: {suspended: true}"), isSuspended(theShop), patch(theShop, "spec: {suspended: false}"), ready(theShop),
		}},
		{name: "shop-children-deleted", before: small, steps: steps{
			remove("Deployment platform/shop", "Service platform/shop", "ConfigMap platform/shop", "HorizontalPodAutoscaler platform/shop"), ready(theShop),
		}},
		{name: "shop-data-kept", before: standard, steps: steps{without, kept, ready(theShop), data("standard", ""), ready(theShop)}},
		{name: "shop-data-deleted", before: deleting, steps: steps{without, absent(theDatabase, theQueue), data("standard", "Delete"), ready(theShop)}},
		{name: "shop-second-thoughts", before: deleting, steps: steps{
			together(without, does(func(r *run) error { r.round(); return nil }), data("standard", "Retain")), ready(theShop),
		}, found: []string{"frozen-children @ K8S delete Cluster platform/shop-db #1", "old-cache @ K8S delete Cluster platform/shop-db #1", "late @ K8S delete Cluster platform/shop-db #1"}},
		{name: "shop-data-wanted-behind-the-cache", before: deleting.and(
			together(without, does(func(r *run) error { r.freeze(true); return nil }), data("standard", "Retain")),
		), steps: steps{ready(theShop)}},
		{name: "shop-tier-lowered", before: start.and(data("critical", "")), steps: steps{patch(theShop, "spec: {tier: development}"), without, kept}},
		{name: "shop-deleted-data-kept", before: standard, steps: steps{remove(theShop), absent(theShop), kept, data("standard", ""), ready(theShop)}},
		{name: "shop-deleted-with-data", before: start.and(data("development", "")), steps: steps{remove(theShop), absent(theShop, theDatabase, theQueue)}},
		{name: "shop-last-word", before: deleting, steps: steps{
			together(patch(theShop, "spec: {database: {deletionPolicy: Retain}, queue: {deletionPolicy: Retain}}"), remove(theShop)), absent(theShop), kept,
		}, found: []string{"old-cache @ K8S patch Application platform/shop #1"}},
	}
}

// application applies an Application with the fields of a spec.
func application(name, spec string) step {
	return apply("{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {name: %s, namespace: platform}, spec: {team: a, owner: b, %s}}", name, spec)
}

// neighbours play Applications beside objects of others.
func neighbours() []scenario {
	start, conflict := steps{together(apply(namespaces), apply(store))}, says(theShop, "Ready", "False NameConflict")
	routed := application("shop", web+", scaling: {minReplicas: 1, maxReplicas: 2}, route: {hostnames: [a.example.com], gateway: {name: public}}")
	nothingRefers := absent(theAutoscaler, "HTTPRoute platform/shop", "PodDisruptionBudget platform/shop", "Service platform/shop")
	shared := start.and(application("shop", "tier: development, database: {}, cache: {}"),
		application("worker", web+", database: {secretRef: {name: shop-db-app}}, cache: {secretRef: {name: shop-cache}}"))
	return []scenario{
		{name: "shop-foreign-deployment", before: start.and(apply(legacy, "platform")), steps: steps{
			routed, conflict, nothingRefers, shows(thePods, "{.spec.replicas}", "8"), remove(thePods), ready(theShop),
		}},
		{name: "shop-deployment-taken-away", before: start.and(routed), steps: steps{
			patch(thePods, "metadata: {ownerReferences: null, labels: null}"), conflict, nothingRefers,
		}},
		{name: "shop-foreign-service", before: start.and(apply("{apiVersion: v1, kind: Service, metadata: {name: shop, namespace: platform}}")), steps: steps{
			routed, conflict, absent("HTTPRoute platform/shop"),
		}},
		{name: "shop-foreign-database", before: start.and(apply("{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: shop-db, namespace: platform}, spec: {instances: 1}}")), steps: steps{
			application("shop", web+", database: {}"), conflict, absent(thePods, theSchedule),
		}},
		{name: "shop-shared", before: shared, steps: steps{
			shows("NetworkPolicy platform/shop-cache", "{.spec.ingress[*].from[*].podSelector.matchLabels.*}", "shop worker"), ready(theWorker),
			patch(theShop, "spec: {suspended: true}"), says(theWorker, "DatabaseReady", "False NotReady"), says(theWorker, "CacheReady", "False NotReady"),
			patch(theShop, "spec: {suspended: false}"), ready(theWorker), remove(theShop), absent(theShop), isKept(theDatabase),
		}},
	}
}

// restarts play changes of what pods read. Each new pod template is a new generation of its Deployment.
func restarts() []scenario {
	const settings, token = "ConfigMap platform/settings", "Secret platform/token"
	running := steps{together(apply(namespaces), apply(sources)), application("shop", `cache: {}, workload: {image: "example.com/shop:1", replicas: 2, files: {/a: b},
  envFrom: [{configMapRef: {name: settings}}], env: [{name: A, valueFrom: {secretKeyRef: {name: token, key: used}}}]}`)}
	generations := func(workload, cache string) step {
		return together(shows(thePods, "{.metadata.generation}", workload), shows(theCache, "{.metadata.generation}", cache))
	}
	return []scenario{
		{name: "shop-restarts", before: running, steps: steps{
			patch(theShop, "spec: {team: other, owner: other, tier: critical}"), patch(token, "data: {unused: Y2FuYXJ5LTM=}"), generations("1", "1"),
			patch(token, "data: {used: Y2FuYXJ5LTQ=}"), generations("2", "1"),
			patch(settings, "data: {LEVEL: debug}"), generations("3", "1"),
			remove("Secret platform/shop-cache"), generations("4", "2"), ready(theShop),
		}},
		{name: "shop-cannot-start", before: running, steps: steps{
			remove(settings), says(theShop, "Ready", "False ConfigMissing"),
			patch(token, "data: {used: null}"), says(theShop, "Ready", "False SecretKeyMissing"),
			patch(theShop, "spec: {workload: {files: null}}"), hasFiles("b"), generations("1", "1"),
			apply(sources), ready(theShop), hasFiles("b"), shows(thePods, "{..volumes}", ""), generations("2", "1"),
		}},
		{name: "shop-stopped-without-secret", before: running.and(remove(token)), steps: steps{
			patch(theShop, "spec: {suspended: true}"), isSuspended(theShop), shows(thePods, "{.spec.replicas}", "0"),
			together(apply(sources), patch(theShop, "spec: {suspended: false}")), ready(theShop), shows(thePods, "{.spec.replicas}", "2"), noEvent("Drift"),
		}},
	}
}

// replicas play others who set the number of pods.
func replicas() []scenario {
	start := steps{apply(namespaces), application("shop", web)}
	scale := func(n int) step { return patch(thePods, fmt.Sprintf("spec: {replicas: %d}", n)) }
	has := func(n string) step { return shows(thePods, "{.spec.replicas}", n) }
	round, freeze := does(func(r *run) error { r.round(); return nil }), does(func(r *run) error { r.freeze(false); return nil })
	fight := together(slices.Repeat(steps{scale(1), round}, 7)...)
	return []scenario{
		{name: "shop-foreign-autoscaler", before: start, steps: steps{
			apply(keda), has("6"), ready(theShop), scale(0), has("0"), says(theShop, "Ready", "True Idle"), says(theShop, "WorkloadReady", "False Idle"),
			scale(1), patch(theShop, "spec: {scaling: {minReplicas: 1, maxReplicas: 2}}"), has("6"), absent(theAutoscaler), noEvent("Drift"),
		}},
		{name: "shop-scaled-to-zero", before: start.and(patch(theShop, "spec: {scaling: {minReplicas: 3, maxReplicas: 5}}")), steps: steps{scale(0), has("4"), ready(theShop)}},
		{name: "shop-scaled-behind-the-cache", before: start.and(together(
			patch(theShop, "spec: {scaling: {minReplicas: 3, maxReplicas: 5}}"), round, freeze, scale(4), patch(theShop, "spec: {workload: {image: 'example.com/shop:2'}}"),
		)), steps: steps{has("4"), ready(theShop)}},
		{name: "shop-no-replicas", before: start, steps: steps{patch(theShop, "spec: {workload: {replicas: 0}}"), isSuspended(theShop)}},
		{name: "shop-suspension-overridden", before: start.and(
			patch(theShop, "spec: {suspended: true}"), together(fight, says(theShop, "Stalled", "True SuspensionOverridden")),
		), steps: steps{has("0"), isSuspended(theShop)}},
	}
}

// isSuspended checks that an object says so, and that Flux does not wait for it.
func isSuspended(object string) step {
	return together(says(object, "Ready", "True Suspended"), checks(on(object, func(_ *run, o *unstructured.Unstructured) error {
		result, err := kstatus.Compute(o)
		if err == nil && result.Status != kstatus.CurrentStatus {
			return fmt.Errorf("%s is %s: %s", object, result.Status, result.Message)
		}
		return err
	}).do))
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
	web   = `workload: {image: "example.com/shop:1", ports: [{name: http, containerPort: 8080}]}`
	store = "{apiVersion: barmancloud.cnpg.io/v1, kind: ObjectStore, metadata: {name: backups, namespace: platform}}"

	legacy = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop, namespace: %s}
spec: {replicas: 8, template: {spec: {containers: [{name: legacy}]}}}`

	keda = `
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: keda-hpa-shop, namespace: platform}
spec: {scaleTargetRef: {kind: Deployment, name: shop}, minReplicas: 5, maxReplicas: 9}`

	sources = `
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: platform}, data: {LEVEL: info}}
---
{apiVersion: v1, kind: Secret, metadata: {name: token, namespace: platform}, data: {used: Y2FuYXJ5LTE=, unused: Y2FuYXJ5LTI=}}`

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
