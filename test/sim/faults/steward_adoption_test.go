package faults

import (
	"time"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// adoptionScenarios cover the operator's writes when an Application adopts an existing Deployment and Service. The
// effect on the pods is tested in test/integration/steward.
func adoptionScenarios() []scenario {
	const (
		shopService = "Service platform/shop"
		shopLabel   = "{platform.steward.sh/application: shop}"
		shopAccount = "ServiceAccount platform/shop"
		chartLabels = "{app.kubernetes.io/name: web, app.kubernetes.io/instance: shop}"
		ownersPath  = "{.metadata.ownerReferences[*].kind}"
	)
	prepared := steps{together(
		apply(namespacesYAML), apply(legacyDeploymentYAML, "platform"),
		patch(shopDeployment, "spec: {replicas: 2, template: {metadata: {labels: "+shopLabel+"}}}"),
		apply("{apiVersion: v1, kind: Service, metadata: {name: shop, namespace: platform}, "+
			"spec: {selector: %s, ports: [{name: old, port: 80, protocol: TCP, targetPort: 8080}]}}", shopLabel),
	)}
	deploy := applyApplication("shop", webSpec+", migration: {args: [migrate]}")
	requestAdoption := annotate(shopApplication, steward.AnnotationAdopt, "true")
	expectUntouched := together(
		expectField(shopDeployment, "{..containers[0].name}", "legacy"), expectField(shopService, ownersPath, ""),
	)
	expectAdopted := together(expectReady(shopApplication), expectField(shopService, ownersPath, "Application"),
		expectField(shopService, `{.spec.ports[?(@.port==80)].name}`, "old"),
		expectCreations(shopService, 0), expectCreations(shopDeployment, 1))
	applyForeignConfigMap := apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: shop, namespace: platform}}")
	chartObjects := together(
		patch(shopDeployment, "spec: {template: {metadata: {labels: "+chartLabels+"}}}"),
		apply("{apiVersion: v1, kind: ServiceAccount, metadata: {name: shop, namespace: platform}, "+
			"automountServiceAccountToken: true}"),
		apply("{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: chart, namespace: platform}, "+
			"spec: {podSelector: {matchLabels: %s}}}", chartLabels),
	)
	return []scenario{
		{name: "adoption-of-a-chart", before: prepared.and(chartObjects), steps: steps{
			together(deploy, requestAdoption), expectUntouched,
			expectMessage("WorkloadReady", "ServiceAccount shop is not adopted"),
			annotate(shopAccount, steward.AnnotationAdopt, "true"), advanceClock(time.Minute), expectUntouched,
			expectMessage("WorkloadReady", "NetworkPolicy chart selects its pods"),
			expectField(shopAccount, ownersPath, ""),
			patch(shopApplication, "spec: {workload: {podLabels: {app.kubernetes.io/name: web}}}"), expectAdopted,
			unannotate(shopApplication, steward.AnnotationAdopt), expectReady(shopApplication),
			expectField(shopAccount, ownersPath, "Application"), expectCreations(shopAccount, 0),
			expectField(shopAccount, "{.automountServiceAccountToken}", "true"),
			expectField(shopDeployment, "{.spec.template.spec.automountServiceAccountToken}", "false"),
			expectField(shopDeployment, `{.spec.template.metadata.labels.app\.kubernetes\.io/name}`, "web"),
		}},
		{name: "adoption", before: prepared, steps: steps{
			deploy, expectUntouched,
			requestAdoption, expectAdopted,
		}},
		{name: "adoption-with-a-failed-migration", before: prepared.and(deploy, release("fails")), steps: steps{
			requestAdoption, expectCondition(shopApplication, "Stalled", "True MigrationFailed"),
			expectField(shopService, ownersPath, ""),
			release("2"), expectAdopted,
		}},
		{name: "adoption-with-a-failed-rollout", before: prepared.and(deploy, release("broken")), steps: steps{
			requestAdoption, expectRolloutFailed(), expectField(shopService, ownersPath, ""),
			expectField(shopService, "{.spec.ports[*].targetPort}", "8080"),
			release("2"), expectAdopted,
		}},
		{name: "adoption-waits", before: prepared.and(applyForeignConfigMap), steps: steps{
			together(deploy, requestAdoption), expectUntouched, expectMessage("WorkloadReady", "ConfigMap shop"),
			patch(shopApplication, "spec: {workload: {envFrom: [{secretRef: {name: vault}}]}}"),
			remove("ConfigMap platform/shop"), expectUntouched,
			expectCondition(shopApplication, "WorkloadReady", "False SecretNotFound"),
			applySecret("vault", ""), expectAdopted,
		}},
	}
}
