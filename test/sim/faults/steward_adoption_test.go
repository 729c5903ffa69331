package faults

import (
	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// adoptions play the writes of an adoption. test/integration/steward has the pods.
func adoptions() []scenario {
	const (
		theService = "Service platform/shop"
		ourLabel   = "{platform.steward.sh/application: shop}"
		owners     = "{.metadata.ownerReferences[*].kind}"
	)
	prepared := steps{together(
		apply(namespaces), apply(legacy, "platform"),
		patch(thePods, "spec: {replicas: 2, template: {metadata: {labels: "+ourLabel+"}}}"),
		apply("{apiVersion: v1, kind: Service, metadata: {name: shop, namespace: platform}, "+
			"spec: {selector: %s, ports: [{name: old, port: 80, protocol: TCP, targetPort: 8080}]}}", ourLabel),
	)}
	deploy := application("shop", web+", migration: {args: [migrate]}")
	request := annotate(theShop, steward.AnnotationAdopt, "true")
	untouched := together(shows(thePods, "{..containers[0].name}", "legacy"), shows(theService, owners, ""))
	adopted := together(ready(theShop), shows(theService, owners, "Application"),
		shows(theService, `{.spec.ports[?(@.port==80)].name}`, "old"),
		created(theService, 0), created(thePods, 1))
	otherConfigMap := apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: shop, namespace: platform}}")
	return []scenario{
		{name: "adoption", before: prepared, steps: steps{deploy, untouched, request, adopted}},
		{name: "adoption-with-a-failed-migration", before: prepared.and(deploy, release("fails")), steps: steps{
			request, says(theShop, "Stalled", "True MigrationFailed"), shows(theService, owners, ""), release("2"), adopted,
		}},
		{name: "adoption-waits", before: prepared.and(otherConfigMap), steps: steps{
			together(deploy, request), untouched, mentions("WorkloadReady", "ConfigMap shop"),
			patch(theShop, "spec: {workload: {envFrom: [{secretRef: {name: vault}}]}}"), remove("ConfigMap platform/shop"),
			untouched, says(theShop, "WorkloadReady", "False SecretNotFound"), putSecret("vault", ""), adopted,
		}},
	}
}
