package faults

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
)

// dataChanges play changes that another controller has to carry out.
func dataChanges() []scenario {
	const cacheClaim = "PersistentVolumeClaim platform/shop-cache"
	start := steps{apply(namespaces), application("shop", web+", queue: {}, cache: {storage: 1Gi}")}
	observed := on(theQueue, func(r *run, queue *unstructured.Unstructured) error {
		return patch(theQueue, fmt.Sprintf("status: {observedGeneration: %d}", queue.GetGeneration())).do(r)
	})
	has := func(size string) step { return patch(cacheClaim, "status: {capacity: {storage: "+size+"}}") }
	return []scenario{
		{name: "queue-resized", before: start.and(observed), steps: steps{
			patch(theShop, "spec: {queue: {size: large}}"), says(theShop, "QueueReady", "False Progressing"), observed, ready(theShop),
		}},
		{name: "cache-grows", before: start.and(has("1Gi")), steps: steps{
			patch(theShop, "spec: {cache: {storage: 2Gi}}"), mentions("Ready", "is being expanded from 1Gi to 2Gi"), has("2Gi"), ready(theShop),
		}},
	}
}

// providers play migrations on the database of another Application.
func providers() []scenario {
	const migration = ", migration: {args: [migrate]}"
	reading := func(secret string) string {
		return "workload: {image: 'example.com/shop:1', env: [{name: OTHER, valueFrom: {secretKeyRef: {name: " + secret + ", key: uri}}}]}"
	}
	const provider = "Cluster platform/worker-db"
	fails := patch(provider, "status: {readyInstances: 0, instancesStatus: null, conditions: [{type: Ready, status: 'False'}]}")
	recovers := annotate(provider, cnpg.AnnotationLoop, "enabled")
	down := steps{apply(namespaces), application("worker", "database: {}"), freezeStatus(provider), fails}
	waits := steps{mentions("MigrationReady", "the database of Application worker"), absent(theMigration), recovers, ready(theShop)}
	return []scenario{
		{name: "provider-by-secret-ref", before: down, steps: steps{
			application("shop", web+migration+", database: {secretRef: {name: worker-db-app}}"),
		}.and(waits...)},
		{name: "provider-by-variable", before: down, steps: steps{application("shop", reading("worker-db-app")+migration)}.and(waits...)},
		{name: "providers-of-each-other", before: down[:1], steps: steps{
			together(application("shop", reading("worker-db-app")+migration+", database: {}"),
				application("worker", reading("shop-db-app")+migration+", database: {}")),
			ready(theShop, theWorker),
		}},
	}
}

// dataServices play repairs, backups and what the operators of data services report.
func dataServices() []scenario {
	start := steps{apply(namespaces), application("shop", "database: {version: '17'}, queue: {}")}
	backup := func(archiving, last, reason, want string) steps {
		return steps{patch(theDatabase, fmt.Sprintf("status: {conditions: [{type: Ready, status: 'True'}, {type: ContinuousArchiving, status: '%s'}, "+
			"{type: LastBackupSucceeded, status: '%s', reason: %s}]}", archiving, last, reason)), says(theShop, "BackupReady", want), ready(theShop)}
	}
	const repairable, hibernation = "{.spec.resources.limits.memory} {.spec.instances} {.spec.storage.size} {.spec..serverName}", `{.metadata.annotations.cnpg\.io/hibernation}`
	return []scenario{
		{name: "shop-repaired", before: start.and(apply(store)), steps: steps{
			patch(theDatabase, "spec: {resources: {limits: {memory: 4Gi}}, instances: 5, storage: {size: 50Gi}, "+
				"plugins: [{name: barman-cloud.cloudnative-pg.io, parameters: {serverName: v2}}]}"),
			patch(theShop, "spec: {owner: other}"), shows(theDatabase, `{.metadata.labels.platform\.steward\.sh/owner} `+repairable, "other 4Gi 5 50Gi v2"),
			patch(theShop, "spec: {database: {size: large}}"), shows(theDatabase, repairable, "8Gi 5 50Gi v2"), ready(theShop),
		}},
		{name: "shop-backups", before: start.and(freezeStatus(theDatabase)), steps: slices.Concat(
			steps{says(theShop, "BackupReady", "False NoBackupStore"), shows(theDatabase, "{.spec.plugins}", ""), absent(theSchedule)},
			steps{apply(store), says(theShop, "BackupReady", "False Progressing"), shows(theFirstBackup, "{.spec.cluster.name}", "shop-db"), noEvent("Drift")},
			backup("True", "False", "BackupStarted", "False Progressing"), backup("True", "True", "Done", "True Ready"),
			backup("True", "False", "BackupStarted", "True Ready"), backup("True", "False", "Failed", "False NotReady"), backup("False", "True", "Done", "False NotReady"),
		)},
		{name: "shop-kept-with-backups", before: start.and(apply(store)), steps: steps{
			patch(theShop, "spec: {database: null}"), remove(theShop), shows(theSchedule, "{.metadata.ownerReferences[*].kind}", "Cluster"),
			application("shop", "database: {}"), shows(theSchedule, "{.metadata.ownerReferences[*].kind}", "Application Cluster"),
		}},
		{name: "shop-retained-while-stalled", before: start.and(patch(theShop, "spec: {database: {deletionPolicy: Delete}}")), steps: steps{
			patch(theShop, "spec: {database: {version: '16', deletionPolicy: Retain}}"), patch(theShop, "spec: {database: null}"), isKept(theDatabase),
		}},
		{name: "shop-downgraded", before: start, steps: steps{
			patch(theShop, "spec: {suspended: true, database: {version: '16'}}"), says(theShop, "Stalled", "True Invalid"),
			shows(theDatabase, hibernation+" {.spec.imageName}", "on ghcr.io/cloudnative-pg/postgresql:17-standard-trixie"),
			patch(theShop, "spec: {suspended: false, database: {version: null}}"), shows(theDatabase, hibernation, "off"), ready(theShop), noEvent("Drift"),
		}},
		{name: "shop-data-broken", before: start.and(freezeStatus(theDatabase)), steps: steps{
			patch(theQueue, "status: {conditions: [{type: AllReplicasReady, status: 'True'}, {type: ReconcileSuccess, status: 'False'}]}"), says(theShop, "QueueReady", "False NotReady"),
			patch(theDatabase, "status: {phase: Cluster is unrecoverable and needs manual intervention, phaseReason: no volume}"),
			shows(theShop, `{.status.conditions[?(@.type=="Stalled")].message}`, "Cluster shop-db is not ready: Cluster is unrecoverable and needs manual intervention: no volume"),
		}},
	}
}
