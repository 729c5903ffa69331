package faults

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

const (
	theBox     = "App box"
	theSandbox = "Namespace tend-app-box"
)

// sandboxes play the life of an App.
func sandboxes() []scenario {
	start := steps{together(apply(namespaces), apply(platform))}
	kept, deleted := start.and(apply(box, "Retain")), start.and(apply(box, "Delete"))
	running := kept.and(apply(workloads))
	suspend, resume := patch(theBox, "spec: {suspended: true}"), patch(theBox, "spec: {suspended: false}")
	ask := func(request string) step { return patch(theBox, "spec: {promotion: {request: '"+request+"'}}") }
	merge := func(number int64) step {
		return does(func(r *run) error { return r.git.Merge(ctx, "bob", "", number) })
	}
	gitIs := func(up bool) step { return does(func(r *run) error { r.git.Down = !up; return nil }) }
	return []scenario{
		{name: "sandbox", before: start, steps: steps{apply(box, "Retain"), ready(theBox)}},
		{name: "sandbox-application", before: kept.and(apply(readsData)), steps: steps{
			shows("Deployment tend-app-box/box", "{.spec.template.spec.securityContext.runAsNonRoot}", "true"),
		}},
		{name: "sandbox-gateway-moved", before: kept.and(apply(readsData), shows("Deployment tend-app-box/box", "{.metadata.generation}", "1")), steps: steps{
			patch("AppClass sandbox", "spec: {data: {url: 'https://moved.example.com'}}"), shows("Deployment tend-app-box/box", "{.metadata.generation}", "2"),
		}},
		{name: "sandbox-class-changed", before: kept, steps: steps{
			patch("AppClass sandbox", "spec: {caps: {pods: 5}, policies: [{kind: NetworkPolicy, name: deny, spec: {podSelector: {}}}]}"),
			ready(theBox), absent("NetworkPolicy tend-app-box/gateways"),
		}},
		{name: "sandbox-suspended", before: running, steps: steps{
			suspend, says(theBox, "Running", "False Requested"), isSuspended(theBox), pods(0, 0, 0, 0), resume, ready(theBox), pods(3, 2, 1, 1),
		}},
		{name: "sandbox-suspended-without-class", before: kept.and(apply(legacy, "tend-app-box"), remove("AppClass sandbox")), steps: steps{
			suspend, says(theBox, "Running", "False Requested"), shows("Deployment tend-app-box/shop", "{.spec.replicas}", "0"),
		}, found: []string{"422 @ K8S apply ResourceQuota tend-app-box/tend-caps #1", "422 @ K8S apply AppProject platform/tend-app-box #1"}},
		{name: "sandbox-budget-without-class", before: kept.and(
			together(costing(1), patch(theBox, "spec: {resourceCaps: {monthlyCost: '100'}}")),
		), steps: steps{
			remove("AppClass sandbox"), says(theBox, "CostKnown", "False ClassNotFound"),
			shows(theBox, `{.status.conditions[?(@.type=="Running")].message}`,
				"the sandbox is not suspended; it expires on 2100-01-01 00:00 UTC, which stops its pods but keeps its volumes"),
		}},
		{name: "sandbox-access-while-blocked", before: kept.and(
			together(remove("LimitRange tend-app-box/tend-caps"), apply(foreignLimits)),
			patch(theBox, "spec: {owner: {group: finance}}"), says(theBox, "AccessReady", "False Progressing"),
		), steps: steps{
			patch(theBox, "spec: {owner: {group: null}}"), says(theBox, "AccessReady", "True Ready"),
			remove("RoleBinding tend-app-box/tend-owner"), says(theBox, "AccessReady", "False Progressing"), absent("RoleBinding tend-app-box/tend-owner"),
		}},
		{name: "sandbox-resumed-after-crash", before: running.and(
			together(suspend, crashAfter("K8S patch Deployment tend-app-box/web #1"), resume),
		), steps: steps{ready(theBox), pods(3, 2, 1, 1)}},
		{name: "sandbox-suspended-during-migration", before: running.and(
			childOf("Application tend-app-box/shop", "batch/v1", "Job", "migrate"), childOf("Job tend-app-box/migrate", "v1", "Pod", "migrate"),
			together(suspend, wait, shows("Job tend-app-box/migrate", "{.spec.suspend}", ""), shows("Pod tend-app-box/migrate", "{.kind}", "Pod")),
			shows("Job tend-app-box/migrate", "{.spec.suspend}", "true"), absent("Pod tend-app-box/migrate"), resume,
		), steps: steps{shows("Job tend-app-box/migrate", "{.spec.suspend}", "false")}},
		{name: "sandbox-expired", before: running, steps: steps{
			patch(theBox, "spec: {expiry: '1999-12-31T00:00:00Z'}"), says(theBox, "Running", "False Expired"), pods(0, 0, 0, 0),
			patch(theBox, "spec: {expiry: '2100-01-01T00:00:00Z'}"), ready(theBox), pods(3, 2, 1, 1),
		}},
		{name: "sandbox-over-budget", before: running.and(together(costing(40), patch(theBox, "spec: {resourceCaps: {monthlyCost: '100'}}")), later(24*time.Hour)), steps: steps{
			later(24 * time.Hour), later(time.Hour), says(theBox, "Running", "False BudgetExceeded"), pods(0, 0, 0, 0),
			patch(theBox, "{metadata: {annotations: {tendtech.io/resume: ''}}, spec: {resourceCaps: {monthlyCost: '1000'}}}"), ready(theBox), pods(3, 2, 1, 1),
		}},
		{name: "sandbox-promoted", before: kept.and(build("first")), steps: steps{
			together(gitIs(false), ask("1"), wait, build("second"), wait, gitIs(true)), says(theBox, "Promotion", "False InReview"),
			merge(1), says(theBox, "Promotion", "True Promoted"), pullRequests("first merged"),
		}},
		{name: "sandbox-built-after-crash", before: kept.and(
			build("first"), together(ask("1"), crashAfter("REST POST /api/v1/repos/platform/production/pulls #1"), build("second")),
		), steps: steps{says(theBox, "Promotion", "False InReview"), pullRequests("first open"), proposes("first")}},
		{name: "sandbox-asked-again", before: kept.and(build("first"), ask("1")), steps: steps{
			together(build("second"), wait, ask("2")), says(theBox, "Promotion", "False InReview"), pullRequests("first closed", "second open"),
		}},
		{name: "sandbox-request-repeated", before: kept.and(build("first"), ask("1"), merge(1), build("second"), ask("2"), merge(2), build("another"), ask("1")), steps: steps{
			says(theBox, "Promotion", "False InReview"), pullRequests("first merged", "second merged", "another open"),
		}},
		{name: "sandbox-answers-changed", before: kept.and(build("first"), ask("1")), steps: steps{
			patch(theBox, "spec: {purpose: {decisionsAboutPeople: true}}"), says(theBox, "Promotion", "False AnswersChanged"), pullRequests("first closed"),
		}},
		{name: "sandbox-deleted-in-review", before: kept.and(build("first"), ask("1")), steps: steps{remove(theBox), absent(theBox)}},
		{name: "sandbox-approvers-unknown", before: kept.and(build("first"), patch("AppClass sandbox", "spec: {git: {approverGroup: strangers}}"), ask("1")), steps: steps{
			says(theBox, "Promotion", "False InReview"), shows(theBox, "{.status.promotion.approverGroup}", ""),
		}},
		{name: "sandbox-built-by-resolver", before: kept.and(
			buildWith("first", "{name: build-app}", "{resolver: cluster, params: [{name: kind, value: pipeline}, {name: name, value: build-app}, {name: namespace, value: platform}]}"),
			buildWith("second", "{name: build-app}", "{resolver: cluster, params: [{name: kind, value: pipeline}, {name: name, value: build-app}, {name: namespace, value: mine}]}"),
		), steps: steps{shows(theBox, "{.status.attestationRefs[0]}", "attestation-of-first"), says(theBox, "Build", "False RunIgnored")}},
		{name: "sandbox-built-slowly", before: kept.and(
			buildWith("first", "  completionTime", "  startTime: '1999-12-31T02:00:00Z'\n  completionTime"),
			buildWith("earlier", "  completionTime", "  startTime: '1999-12-31T01:00:00Z'\n  completionTime"),
		), steps: steps{shows(theBox, "{.status.attestationRefs[0]}", "attestation-of-first")}},
		{name: "sandbox-built-without-result", before: kept.and(build("first"), buildWith("second", "name: model", "name: other")), steps: steps{
			ask("1"), says(theBox, "Promotion", "False NoBuild"), pullRequests(),
		}},
		{name: "sandbox-kept", before: kept, steps: steps{
			remove(theBox), absent(theBox), apply(box, "Retain"), says(theBox, "Ready", "False NamespaceTaken"), takeNamespace, ready(theBox),
		}},
		{name: "sandbox-taken-away", before: kept, steps: steps{
			annotate(theSandbox, tend.AnnotationApp, "another/1"), says(theBox, "CapsEnforced", "Unknown NamespaceTaken"), takeNamespace, ready(theBox),
		}},
		{name: "sandbox-deleted", before: deleted.and(apply(workloads)), steps: steps{remove(theBox), absent(theBox, theSandbox), apply(box, "Delete"), ready(theBox)}},
		{name: "sandbox-of-others", before: start.and(apply("{apiVersion: v1, kind: Namespace, metadata: {name: tend-app-box}}")), steps: steps{
			apply(box, "Delete"), says(theBox, "Ready", "False NamespaceTaken"), remove(theBox), absent(theBox),
		}},
		{name: "sandbox-definition-deleted", before: deleted, steps: steps{together(remove("CustomResourceDefinition apps.tendtech.io"), remove(theBox)), absent(theBox)}},
	}
}

// childOf creates an empty object that another one controls.
func childOf(owner, apiVersion, kind, name string) step {
	return on(owner, func(r *run, o *unstructured.Unstructured) error {
		return apply("{apiVersion: %s, kind: %s, metadata: {namespace: %s, name: %s, ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %q, controller: true}]}}",
			apiVersion, kind, o.GetNamespace(), name, o.GetAPIVersion(), o.GetKind(), o.GetName(), o.GetUID()).do(r)
	})
}

// crashAfter lets the operator work until it crashes after a request. It is for the preparation of a scenario.
func crashAfter(request string) step {
	return does(func(r *run) error {
		crash := slices.IndexFunc(modes, func(m mode) bool { return m.name == "crash-after" })
		r.armed, r.fault = true, &fault{&modes[crash], request}
		for range rounds {
			r.others()
			if r.round(); r.fault == nil {
				r.armed, r.writes, r.reads = false, nil, nil
				clear(r.requests)
				return nil
			}
		}
		return fmt.Errorf("the operator did not send %q", request)
	})
}

// pods checks what runs in the sandbox: the pods of two Deployments, and whether a CronJob and an Application run.
func pods(want ...int64) step {
	return checks(func(r *run) error {
		var got []int64
		for _, object := range []string{"Deployment tend-app-box/web", "Deployment tend-app-box/api", "CronJob tend-app-box/report", "Application tend-app-box/shop"} {
			got = append(got, podsOf(r.find(object)))
		}
		if !slices.Equal(got, want) {
			return fmt.Errorf("the sandbox runs %v, not %v", got, want)
		}
		return nil
	})
}

// build is a build that succeeds. The later one has a longer name.
func build(name string) step { return apply(aBuild, name, len(name)) }

// buildWith is a build whose manifest has one text in place of another.
func buildWith(name, old, text string) step {
	return apply(strings.Replace(aBuild, old, text, 1), name, len(name))
}

// proposes checks which build the status records for the promotion.
func proposes(name string) step {
	return checks(func(r *run) error {
		if image := as[tend.App](r.find(theBox)).Status.Promotion.Snapshot.Image; !strings.Contains(image, "/"+name+"@") {
			return fmt.Errorf("the promotion records %s, not the build %s", image, name)
		}
		return nil
	})
}

// costing sets what each sandbox costs a day.
func costing(daily int) step { return does(func(r *run) error { r.dailyCost = daily; return nil }) }

// pullRequests checks all pull requests, each as the build and what became of it.
func pullRequests(want ...string) step {
	return checks(func(r *run) error {
		var got []string
		for _, p := range r.git.Pulls {
			_, image, _ := strings.Cut(fmt.Sprint(p.Head.Files), "registry.example.com/")
			image, _, _ = strings.Cut(image, "@")
			got = append(got, image+" "+p.State)
		}
		withdrawn := strings.Count(fmt.Sprint(want), "closed")
		if !slices.Equal(got, want) || len(r.git.Branches)-1 != len(want)-withdrawn {
			return fmt.Errorf("there are %d branches and the pull requests %q, not %q", len(r.git.Branches)-1, got, want)
		}
		return nil
	})
}

// takeNamespace sets the annotation that the App asks for.
var takeNamespace = on(theBox, func(r *run, o *unstructured.Unstructured) error {
	return annotate(theSandbox, tend.AnnotationApp, "box/"+string(o.GetUID())).do(r)
})

const (
	platform = `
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
  git: {url: "https://` + gitHost + `", repository: platform/production, tokenSecretRef: {namespace: platform, name: gitea}}
  argoCD: {namespace: platform}
  cost: {url: "http://` + costsHost + `", onExceeded: Suspend}`

	box = `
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

	// The Application is paused, because what it does when it is suspended has scenarios of its own.
	workloads = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: tend-app-box, annotations: {` + fromGit + `: web}}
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

	foreignLimits = "{apiVersion: v1, kind: LimitRange, metadata: {name: tend-caps, namespace: tend-app-box}}"

	readsData = `
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: box, namespace: tend-app-box}
spec: {team: payments, owner: alice@example.com, workload: {image: "example.com/shop:1", envFrom: [{configMapRef: {name: tend-sandbox-data}}]}}`

	aBuild = `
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
