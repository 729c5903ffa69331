package faults

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// sandboxScenarios cover the lifecycle of an App: its creation, suspension, promotion and deletion.
func sandboxScenarios() []scenario {
	start := steps{together(apply(namespacesYAML), apply(sandboxPlatformYAML))}
	withRetainPolicy, withDeletePolicy := start.and(apply(boxAppYAML, "Retain")), start.and(apply(boxAppYAML, "Delete"))
	running := withRetainPolicy.and(apply(sandboxWorkloadsYAML))
	suspend, resume := patch(boxApp, "spec: {suspended: true}"), patch(boxApp, "spec: {suspended: false}")
	requestPromotion := func(request string) step {
		return patch(boxApp, "spec: {promotion: {request: '"+request+"'}}")
	}
	merge := func(number int64) step {
		return action(func(r *run) error { return r.git.Merge(ctx, "bob", "", number) })
	}
	setGitUp := func(up bool) step { return action(func(r *run) error { r.git.Down = !up; return nil }) }
	return []scenario{
		{name: "sandbox", before: start, steps: steps{apply(boxAppYAML, "Retain"), expectReady(boxApp)}},
		{name: "sandbox-application", before: withRetainPolicy.and(apply(sandboxApplicationYAML)), steps: steps{
			expectField("Deployment tend-app-box/box", "{.spec.template.spec.securityContext.runAsNonRoot}", "true"),
		}},
		{
			name: "sandbox-gateway-moved",
			before: withRetainPolicy.and(
				apply(sandboxApplicationYAML),
				expectField("Deployment tend-app-box/box", "{.metadata.generation}", "1"),
			),
			steps: steps{
				patch("AppClass sandbox", "spec: {data: {url: 'https://moved.example.com'}}"),
				expectField("Deployment tend-app-box/box", "{.metadata.generation}", "2"),
			},
		},
		{name: "sandbox-class-changed", before: withRetainPolicy, steps: steps{
			patch("AppClass sandbox",
				"spec: {caps: {pods: 5}, policies: [{kind: NetworkPolicy, name: deny, spec: {podSelector: {}}}]}"),
			expectReady(boxApp), expectAbsent("NetworkPolicy tend-app-box/gateways"),
		}},
		{name: "sandbox-suspended", before: running, steps: steps{
			suspend, expectCondition(boxApp, "Running", "False Requested"), expectSuspended(boxApp),
			expectSandboxReplicas(0, 0, 0, 0),
			resume, expectReady(boxApp), expectSandboxReplicas(3, 2, 1, 1),
		}},
		{
			name:   "sandbox-suspended-without-class",
			before: withRetainPolicy.and(apply(legacyDeploymentYAML, "tend-app-box"), remove("AppClass sandbox")),
			steps: steps{
				suspend, expectCondition(boxApp, "Running", "False Requested"),
				expectField("Deployment tend-app-box/shop", "{.spec.replicas}", "0"),
			},
		},
		{
			name: "sandbox-budget-without-class",
			before: withRetainPolicy.and(
				together(setDailyCost(1), patch(boxApp, "spec: {resourceCaps: {monthlyCost: '100'}}")),
			),
			steps: steps{
				remove("AppClass sandbox"), expectCondition(boxApp, "CostKnown", "False ClassNotFound"),
				expectField(boxApp, `{.status.conditions[?(@.type=="Running")].message}`,
					"the sandbox is not suspended; it expires on 2100-01-01 00:00 UTC, "+
						"which stops its pods but keeps its volumes"),
			},
		},
		{
			name: "sandbox-access-while-blocked",
			before: withRetainPolicy.and(
				together(remove("LimitRange tend-app-box/tend-caps"), apply(foreignLimitRangeYAML)),
				patch(boxApp, "spec: {owner: {group: finance}}"),
				expectCondition(boxApp, "AccessReady", "False Progressing"),
			),
			steps: steps{
				patch(boxApp, "spec: {owner: {group: null}}"), expectCondition(boxApp, "AccessReady", "True Ready"),
				remove("RoleBinding tend-app-box/tend-owner"),
				expectCondition(boxApp, "AccessReady", "False Progressing"),
				expectAbsent("RoleBinding tend-app-box/tend-owner"),
			},
		},
		{
			name: "sandbox-resumed-after-crash",
			before: running.and(
				together(suspend, crashAfter("K8S patch Deployment tend-app-box/web #1"), resume),
			),
			steps: steps{expectReady(boxApp), expectSandboxReplicas(3, 2, 1, 1)},
		},
		{
			name: "sandbox-suspended-during-migration",
			before: running.and(
				createChildOf("Application tend-app-box/shop", "batch/v1", "Job", "migrate"),
				createChildOf("Job tend-app-box/migrate", "v1", "Pod", "migrate"),
				together(
					suspend, settleBriefly(), expectField("Job tend-app-box/migrate", "{.spec.suspend}", ""),
					expectField("Pod tend-app-box/migrate", "{.kind}", "Pod"),
				),
				expectField("Job tend-app-box/migrate", "{.spec.suspend}", "true"),
				expectAbsent("Pod tend-app-box/migrate"),
				resume,
			),
			steps: steps{expectField("Job tend-app-box/migrate", "{.spec.suspend}", "false")},
		},
		{name: "sandbox-expired", before: running, steps: steps{
			patch(boxApp, "spec: {expiry: '1999-12-31T00:00:00Z'}"),
			expectCondition(boxApp, "Running", "False Expired"), expectSandboxReplicas(0, 0, 0, 0),
			patch(boxApp, "spec: {expiry: '2100-01-01T00:00:00Z'}"), expectReady(boxApp),
			expectSandboxReplicas(3, 2, 1, 1),
		}},
		{
			name: "sandbox-over-budget",
			before: running.and(
				together(setDailyCost(40), patch(boxApp, "spec: {resourceCaps: {monthlyCost: '100'}}")),
				advanceClock(24*time.Hour),
			),
			steps: steps{
				advanceClock(24 * time.Hour), advanceClock(time.Hour),
				expectCondition(boxApp, "Running", "False BudgetExceeded"), expectSandboxReplicas(0, 0, 0, 0),
				patch(boxApp,
					"{metadata: {annotations: {tendtech.io/resume: ''}}, spec: {resourceCaps: {monthlyCost: '1000'}}}"),
				expectReady(boxApp), expectSandboxReplicas(3, 2, 1, 1),
			},
		},
		{name: "sandbox-promoted", before: withRetainPolicy.and(completeBuild("first")), steps: steps{
			together(
				setGitUp(false), requestPromotion("1"), settleBriefly(), completeBuild("second"), settleBriefly(),
				setGitUp(true),
			),
			expectCondition(boxApp, "Promotion", "False InReview"),
			merge(1), expectCondition(boxApp, "Promotion", "True Promoted"), expectPullRequests("first merged"),
		}},
		{
			name: "sandbox-built-after-crash",
			before: withRetainPolicy.and(
				completeBuild("first"),
				together(
					requestPromotion("1"), crashAfter("REST POST /api/v1/repos/platform/production/pulls #1"),
					completeBuild("second"),
				),
			),
			steps: steps{
				expectCondition(boxApp, "Promotion", "False InReview"), expectPullRequests("first open"),
				expectPromotedBuild("first"),
			},
		},
		{
			name:   "sandbox-asked-again",
			before: withRetainPolicy.and(completeBuild("first"), requestPromotion("1")),
			steps: steps{
				together(completeBuild("second"), settleBriefly(), requestPromotion("2")),
				expectCondition(boxApp, "Promotion", "False InReview"),
				expectPullRequests("first closed", "second open"),
			},
		},
		{
			name: "sandbox-request-repeated",
			before: withRetainPolicy.and(
				completeBuild("first"), requestPromotion("1"), merge(1), completeBuild("second"), requestPromotion("2"),
				merge(2), completeBuild("another"), requestPromotion("1"),
			),
			steps: steps{
				expectCondition(boxApp, "Promotion", "False InReview"),
				expectPullRequests("first merged", "second merged", "another open"),
			},
		},
		{
			name:   "sandbox-answers-changed",
			before: withRetainPolicy.and(completeBuild("first"), requestPromotion("1")),
			steps: steps{
				patch(boxApp, "spec: {purpose: {decisionsAboutPeople: true}}"),
				expectCondition(boxApp, "Promotion", "False AnswersChanged"), expectPullRequests("first closed"),
			},
		},
		{
			name:   "sandbox-deleted-in-review",
			before: withRetainPolicy.and(completeBuild("first"), requestPromotion("1")),
			steps:  steps{remove(boxApp), expectAbsent(boxApp)},
		},
		{
			name: "sandbox-approvers-unknown",
			before: withRetainPolicy.and(
				completeBuild("first"), patch("AppClass sandbox", "spec: {git: {approverGroup: strangers}}"),
				requestPromotion("1"),
			),
			steps: steps{
				expectCondition(boxApp, "Promotion", "False InReview"),
				expectField(boxApp, "{.status.promotion.approverGroup}", ""),
			},
		},
		{
			name: "sandbox-built-by-resolver",
			before: withRetainPolicy.and(
				completeBuildWith("first", "{name: build-app}",
					"{resolver: cluster, params: [{name: kind, value: pipeline}, {name: name, value: build-app}, "+
						"{name: namespace, value: platform}]}"),
				completeBuildWith("second", "{name: build-app}",
					"{resolver: cluster, params: [{name: kind, value: pipeline}, {name: name, value: build-app}, "+
						"{name: namespace, value: mine}]}"),
			),
			steps: steps{
				expectField(boxApp, "{.status.attestationRefs[0]}", "attestation-of-first"),
				expectCondition(boxApp, "Build", "False RunIgnored"),
			},
		},
		{
			name: "sandbox-built-slowly",
			before: withRetainPolicy.and(
				completeBuildWith("first", "  completionTime", "  startTime: '1999-12-31T02:00:00Z'\n  completionTime"),
				completeBuildWith("earlier", "  completionTime",
					"  startTime: '1999-12-31T01:00:00Z'\n  completionTime"),
			),
			steps: steps{expectField(boxApp, "{.status.attestationRefs[0]}", "attestation-of-first")},
		},
		{
			name: "sandbox-built-without-result",
			before: withRetainPolicy.and(
				completeBuild("first"), completeBuildWith("second", "name: model", "name: other"),
			),
			steps: steps{
				requestPromotion("1"), expectCondition(boxApp, "Promotion", "False NoBuild"), expectPullRequests(),
			},
		},
		{name: "sandbox-kept", before: withRetainPolicy, steps: steps{
			remove(boxApp), expectAbsent(boxApp),
			apply(boxAppYAML, "Retain"), expectCondition(boxApp, "Ready", "False NamespaceTaken"),
			assignNamespaceToApp(), expectReady(boxApp),
		}},
		{name: "sandbox-taken-away", before: withRetainPolicy, steps: steps{
			annotate(sandboxNamespace, tend.AnnotationApp, "another/1"),
			expectCondition(boxApp, "CapsEnforced", "Unknown NamespaceTaken"),
			assignNamespaceToApp(), expectReady(boxApp),
		}},
		{name: "sandbox-deleted", before: withDeletePolicy.and(apply(sandboxWorkloadsYAML)), steps: steps{
			remove(boxApp), expectAbsent(boxApp, sandboxNamespace),
			apply(boxAppYAML, "Delete"), expectReady(boxApp),
		}},
		{
			name:   "sandbox-of-others",
			before: start.and(apply("{apiVersion: v1, kind: Namespace, metadata: {name: tend-app-box}}")),
			steps: steps{
				apply(boxAppYAML, "Delete"), expectCondition(boxApp, "Ready", "False NamespaceTaken"),
				remove(boxApp), expectAbsent(boxApp),
			},
		},
		{name: "sandbox-definition-deleted", before: withDeletePolicy, steps: steps{
			together(remove("CustomResourceDefinition apps.tendtech.io"), remove(boxApp)), expectAbsent(boxApp),
		}},
	}
}

// createChildOf creates an object without a spec, whose controller reference points to the owner.
func createChildOf(owner, apiVersion, kind, name string) step {
	return withObject(owner, func(r *run, o *unstructured.Unstructured) error {
		return apply("{apiVersion: %s, kind: %s, metadata: {namespace: %s, name: %s, "+
			"ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %q, controller: true}]}}",
			apiVersion, kind, o.GetNamespace(), name, o.GetAPIVersion(), o.GetKind(), o.GetName(), o.GetUID()).do(r)
	})
}

// crashAfter runs the controllers until the operator sends the named request, and crashes the operator just after it.
// Use it only in a scenario's setup.
func crashAfter(request string) step {
	return action(func(r *run) error {
		crash := slices.IndexFunc(faultModes, func(m faultMode) bool { return m.name == "crash-after" })
		r.recording, r.fault = true, &fault{&faultModes[crash], request}
		for range maxRounds {
			r.runFakeControllers()
			if r.reconcileDue(); r.fault == nil {
				r.recording, r.writes, r.reads = false, nil, nil
				clear(r.requests)
				return nil
			}
		}
		return fmt.Errorf("the operator did not send %q", request)
	})
}

// completeBuildWith is like completeBuild, but first replaces the string old with text in the PipelineRun manifest.
func completeBuildWith(name, old, text string) step {
	return apply(strings.Replace(pipelineRunYAML, old, text, 1), name, len(name))
}

// expectPromotedBuild checks that the App's status records the named build as the one to promote.
func expectPromotedBuild(name string) step {
	return assertion(func(r *run) error {
		if image := as[tend.App](r.find(boxApp)).Status.Promotion.Snapshot.Image; !strings.Contains(image,
			"/"+name+"@") {
			return fmt.Errorf("the promotion records %s, not the build %s", image, name)
		}
		return nil
	})
}

// setDailyCost sets the cost per day that the fake OpenCost reports for each sandbox.
func setDailyCost(daily int) step {
	return action(func(r *run) error { r.dailyCost = daily; return nil })
}

// assignNamespaceToApp annotates the sandbox namespace with the App's name and UID, which allows the App to take it
// over.
func assignNamespaceToApp() step {
	return withObject(boxApp, func(r *run, o *unstructured.Unstructured) error {
		return annotate(sandboxNamespace, tend.AnnotationApp, "box/"+string(o.GetUID())).do(r)
	})
}

const (
	sandboxPlatformYAML = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: apps.tendtech.io, finalizers: [customresourcecleanup.apiextensions.k8s.io]}
---
apiVersion: v1
kind: Secret
metadata: {name: registry, namespace: platform}
stringData: {password: pulls-images-canary}
---
apiVersion: v1
kind: Secret
metadata: {name: gitea, namespace: platform}
stringData: {token: writes-to-production-canary}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: tend-sandbox-owner}
---
apiVersion: tendtech.io/v1alpha1
kind: AppClass
metadata: {name: sandbox}
spec:
  policies:
  - {kind: NetworkPolicy, name: deny, spec: {podSelector: {}}}
  - {kind: NetworkPolicy, name: gateways, spec: {podSelector: {}, egress: [{}]}}
  caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}
  data: {url: "https://data.example.com"}
  pullSecretRef: {namespace: platform, name: registry}
  build: {namespace: platform, pipelines: [build-app]}
  git: {url: "https://` + gitHost +
		`", repository: platform/production, namespace: app-__APP__, tokenSecretRef: {namespace: platform, name: gitea}}
  argoCD: {namespace: platform}
  cost: {url: "http://` + costsHost + `", onExceeded: Suspend}`

	boxAppYAML = `
apiVersion: tendtech.io/v1alpha1
kind: App
metadata: {name: box}
spec:
  classRef: {name: sandbox}
  owner: {user: alice}
  expiry: "2100-01-01T00:00:00Z"
  purpose: {summary: answers questions about invoices, decisionsAboutPeople: false}
  dataScopes: [{name: invoices}]
  deletionPolicy: %s`

	// The Application in this manifest is paused, because separate scenarios test how an Application handles a
	// suspension.
	sandboxWorkloadsYAML = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: tend-app-box, annotations: {` + argoTrackingAnnotation + `: web}}
spec: {replicas: 3, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: tend-app-box}
spec: {replicas: 2, selector: {matchLabels: {app: api}}, template: {metadata: {labels: {app: api}}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report, namespace: tend-app-box}
spec: {schedule: "0 0 * * *"}
---
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: shop, namespace: tend-app-box, annotations: {platform.steward.sh/paused: "true"}}
spec: {team: payments, owner: alice@example.com, workload: {image: "example.com/shop:1"}}`

	foreignLimitRangeYAML = "{apiVersion: v1, kind: LimitRange, metadata: {name: tend-caps, namespace: tend-app-box}}"

	sandboxApplicationYAML = `
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: box, namespace: tend-app-box}
spec: {team: payments, owner: alice@example.com, workload: {image: "example.com/shop:1", envFrom: [{configMapRef: {name: tend-sandbox-data}}]}}`

	pipelineRunYAML = `
apiVersion: tekton.dev/v1
kind: PipelineRun
metadata: {name: %[1]s, namespace: platform, labels: {tendtech.io/app: box}}
spec: {pipelineRef: {name: build-app}}
status:
  completionTime: "1999-12-31T0%[2]d:00:00Z"
  conditions: [{type: Succeeded, status: "True", reason: Succeeded, message: "", lastTransitionTime: "1999-12-31T00:00:00Z"}]
  results:
  - {name: image, value: "registry.example.com/%[1]s@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}
  - {name: attestation-digest, value: attestation-of-%[1]s}
  - {name: prompt-hash, value: prompt-of-%[1]s}
  - {name: model, value: model}`
)
