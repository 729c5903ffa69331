package faults

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// processScenarios cover an Application's workers and scheduled jobs.
func processScenarios() []scenario {
	const startedJob = "Job platform/shop-tidy-1"
	start := steps{
		apply(namespacesYAML),
		applyApplication("shop",
			webSpec+", route: {hostnames: [a.example.com], gateway: {name: public}}, "+processesSpec),
	}
	setStreamWorker := patch(shopApplication,
		"spec: {workers: [{name: stream, path: /stream, ports: [{name: http, containerPort: 4000}]}]}")
	expectBackends := func(want string) step {
		return expectField("HTTPRoute platform/shop", "{..backendRefs[*].name}", want)
	}
	startRun := together(
		apply("{apiVersion: batch/v1, kind: Job, metadata: {name: shop-tidy-1, namespace: platform}}"),
		withObject(startedJob, func(r *run, o *unstructured.Unstructured) error {
			return patch(tidyCronJob,
				fmt.Sprintf("status: {active: [{name: %s, uid: %s}]}", o.GetName(), o.GetUID())).do(r)
		}),
	)
	return []scenario{
		{name: "worker-replaced", before: start, steps: steps{
			setStreamWorker, expectReady(shopApplication), expectAbsent(workerDeployment),
			expectBackends("shop shop-stream"),
		}},
		{name: "routed-worker-renamed", before: start.and(setStreamWorker), steps: steps{
			patch(shopApplication,
				"spec: {workers: [{name: live, path: /stream, ports: [{name: http, containerPort: 4000}]}]}"),
			expectReady(shopApplication), expectBackends("shop shop-live"),
			expectAbsent("Deployment platform/shop-stream"), expectNoEvent("Drift"),
		}},
		{name: "worker-name-taken", before: start.and(applyApplication("shop-stream", webSpec)), steps: steps{
			setStreamWorker, expectCondition(shopApplication, "WorkersReady", "False NameConflict"),
			expectCondition(shopApplication, "RouteReady", "True Ready"), expectBackends("shop"),
			expectMessage("RouteReady", "/stream stays on shop:"), expectReady("Application platform/shop-stream"),
		}},
		{name: "worker-autoscaled", before: start, steps: steps{
			apply("%s", strings.ReplaceAll(kedaAutoscalerYAML, "shop", "shop-mail")),
			expectField(workerDeployment, "{.spec.replicas}", "6"),
			patch(workerDeployment, "spec: {replicas: 0}"), expectField(workerDeployment, "{.spec.replicas}", "0"),
			expectReady(shopApplication),
		}},
		{name: "job-alone", before: steps{apply(namespacesYAML)}, steps: steps{
			applyApplication("shop",
				`workload: {image: "example.com/shop:1", replicas: 0}, jobs: [{name: tidy, schedule: "0 3 * * *"}]`),
			expectCondition(shopApplication, "Ready", "True Ready"), expectField(shopApplication, "{.status.phase}", "Ready"),
			expectMessage("WorkloadReady", "does not stop the scheduled jobs"),
			expectField(tidyCronJob, "{.spec.suspend}", "false"), expectAbsent("Service platform/shop"),
			release("2"), expectCondition(shopApplication, "Ready", "True Ready"),
			expectField(tidyCronJob, "{..containers[0].image}", "example.com/shop:2"),
			expectNoEvent("are being stopped"),
		}},
		{name: "job-fails", before: start, steps: steps{
			patch(tidyCronJob, "status: {lastScheduleTime: '2000-01-01T03:00:00Z'}"),
			expectCondition(shopApplication, "JobsReady", "False JobFailed"), expectReady(shopApplication),
			patch(tidyCronJob, "status: {lastSuccessfulTime: '2000-01-01T03:00:05Z'}"),
			expectCondition(shopApplication, "JobsReady", "True Ready"),
		}},
		{name: "processes-suspended-without-secret", before: start.and(startRun), steps: steps{
			patch(shopApplication, "spec: {suspended: true, workload: {secretFiles: {/tls: missing}}}"),
			expectAbsent(startedJob),
			patch(tidyCronJob, "status: {active: null}"), expectSuspended(shopApplication),
			expectField(workerDeployment, "{.spec.replicas}", "0"), expectField(tidyCronJob, "{.spec.suspend}", "true"),
			patch(shopApplication, "spec: {suspended: false, workload: {secretFiles: null}}"),
			expectReady(shopApplication), expectField(tidyCronJob, "{.spec.suspend}", "false"), expectNoEvent("Drift"),
		}},
	}
}
