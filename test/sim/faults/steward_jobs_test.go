package faults

import (
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

const tidyJob = "Job platform/shop-tidy-1"

func timeNow() string { return time.Now().UTC().Format(time.RFC3339) }

// startScheduledJob simulates the CronJob controller starting a Job. It creates a pod with the given status, or no pod
// if podStatus is empty.
func startScheduledJob(podStatus string) step {
	job := apply("{apiVersion: batch/v1, kind: Job, metadata: {name: shop-tidy-1, namespace: platform}}")
	return together(job, withObject(tidyJob, func(r *run, o *unstructured.Unstructured) error {
		if podStatus != "" {
			labelled := map[string]string{
				batchv1.ControllerUidLabel: string(o.GetUID()),
				batchv1.JobNameLabel:       o.GetName(),
			}
			r.addPod(o, "0", labelled, podStatus)
		}
		r.setField(o, timeNow(), "status", "startTime")
		active := fmt.Sprintf("status: {lastScheduleTime: '%s', active: [{name: %s, uid: %s}]}", timeNow(), o.GetName(),
			o.GetUID())
		return patch(tidyCronJob, active).do(r)
	}))
}

// failScheduledJob simulates a run of the CronJob whose container has terminated with the given reason.
func failScheduledJob(reason string) step {
	return withObject(tidyCronJob, func(r *run, o *unstructured.Unstructured) error {
		labelled := map[string]string{batchv1.JobNameLabel: fmt.Sprintf("shop-tidy-%d", time.Now().Unix()/60)}
		r.addPod(o, strings.ToLower(reason), labelled,
			"{phase: Failed, containerStatuses: [{name: shop-tidy, state: {terminated: {exitCode: 128, reason: "+
				reason+"}}}]}")
		return patch(tidyCronJob, "status: {lastScheduleTime: '"+timeNow()+"'}").do(r)
	})
}

// podStatusWithProxy returns the status of a scheduled job's pod that has an injected, running sidecar. The state
// parameter is the state of the main container.
func podStatusWithProxy(state string) string {
	return "{phase: Running, containerStatuses: [{name: proxy, state: {running: {}}}, {name: shop-tidy, state: " +
		state + "}]}"
}

// scheduledJobScenarios cover scheduled jobs that fail to start, fail, or never finish.
func scheduledJobScenarios() []scenario {
	start := steps{
		apply(namespacesYAML), applyApplication("shop", webSpec+`, jobs: [{name: tidy, schedule: "@daily"}]`),
	}
	exitWith := func(code int) step {
		return patch("Pod platform/shop-tidy-1-0",
			"status: "+podStatusWithProxy(fmt.Sprintf("{terminated: {exitCode: %d}}", code)))
	}
	expectJobsReady := expectCondition(shopApplication, "JobsReady", "True Ready")
	expectJobNotStarted := expectCondition(shopApplication, "JobsReady", "False JobNotStarted")
	clearActiveJobs := patch(tidyCronJob, "status: {active: null}")
	running := start.and(startScheduledJob(podStatusWithProxy("{running: {}}")))
	return []scenario{
		{name: "job-is-not-created", before: start, steps: steps{
			expectJobsReady,
			advanceClock(24 * time.Hour), expectJobNotStarted, expectMessage("JobsReady", "describe cronjob shop-tidy"),
			expectReady(shopApplication),
			startScheduledJob("{containerStatuses: [{name: shop-tidy, state: {running: {}}}]}"), expectJobsReady,
		}},
		{name: "job-has-no-pod", before: start, steps: steps{
			startScheduledJob(""), expectJobNotStarted, expectMessage("JobsReady", "has no pod"),
			expectReady(shopApplication),
		}},
		{name: "job-lacks-its-image", before: start, steps: steps{
			startScheduledJob("{containerStatuses: [{name: shop-tidy, state: {waiting: {reason: ErrImagePull}}}]}"),
			expectJobNotStarted, expectMessage("JobsReady", "cannot be pulled"), expectReady(shopApplication),
		}},
		{name: "job-gets-a-corrected-image", before: start, steps: steps{
			startScheduledJob("{containerStatuses: [{name: shop-tidy, state: {waiting: {reason: ErrImagePull}}}]}"),
			patch(tidyCronJob, "status: {lastScheduleTime: '1999-12-31T00:00:00Z'}"), expectJobNotStarted,
			expectField(tidyJob, "{.kind}", "Job"),
			release("2"), expectAbsent(tidyJob),
			expectField(tidyCronJob, "{.status.lastScheduleTime}", "1999-12-30T23:59:59Z"),
		}},
		{name: "job-says-why-it-failed", before: start, steps: steps{
			failScheduledJob("StartError"), expectCondition(shopApplication, "JobsReady", "False JobFailed"),
			expectMessage("JobsReady", "could not be started"),
			advanceClock(time.Hour), failScheduledJob("OOMKilled"),
			expectMessage("JobsReady", "CronJob shop-tidy ran out of memory"), expectReady(shopApplication),
			remove("Pod platform/shop-tidy-oomkilled"), advanceClock(time.Hour),
			expectMessage("JobsReady", "has not succeeded"),
			remove("Pod platform/shop-tidy-starterror"),
		}},
		{name: "job-outlasts-a-release", before: running, steps: steps{
			release("2"), expectField(tidyJob, "{.kind}", "Job"),
		}},
		{name: "job-succeeds-beside-a-proxy", before: running, steps: steps{
			expectJobsReady, expectField(tidyJob, "{.kind}", "Job"),
			exitWith(0), expectAbsent(tidyJob),
			clearActiveJobs, expectJobsReady,
		}},
		{name: "job-fails-beside-a-proxy", before: running, steps: steps{
			exitWith(3), expectCondition(shopApplication, "JobsReady", "False JobFailed"),
			expectMessage("JobsReady", "exit code 3"), expectReady(shopApplication),
			expectField(tidyJob, "{.spec.activeDeadlineSeconds}", ""),
			advanceClock(24 * time.Hour), expectField(tidyJob, "{.spec.activeDeadlineSeconds}", "1"),
			expectField(tidyCronJob, "{.status.lastSuccessfulTime}", ""),
			remove(tidyJob),
		}},
	}
}

// thirdPartyScenarios cover surprising behaviour of KEDA, Gateways, and the cache and queue operators.
func thirdPartyScenarios() []scenario {
	const (
		tenantRoute = "HTTPRoute payments/api"
		routeYAML   = `{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: api, namespace: payments},
  spec: {hostnames: [b.example.com, c.example.com], parentRefs: [{namespace: %s, name: public, sectionName: %s}]}}`
		scaledObjectYAML = `{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: consumer, namespace: platform},
  spec: {scaleTargetRef: {name: %s}}}`
		warning = "another namespace also has a route for b.example.com"
	)
	start := steps{apply(namespacesYAML)}
	applyRouted := applyApplication("shop",
		webSpec+", route: {hostnames: [a.example.com, b.example.com], gateway: {name: public}, listener: https}")
	pauseKEDA := together(
		remove("HorizontalPodAutoscaler platform/keda-hpa-shop"), patch(shopDeployment, "spec: {replicas: 0}"),
	)
	scaled := start.and(applyApplication("shop", webSpec), apply(kedaAutoscalerYAML))
	setKEDAAsOwner := withObject("HorizontalPodAutoscaler platform/keda-hpa-shop",
		func(r *run, hpa *unstructured.Unstructured) error {
			owner := r.find("ScaledObject platform/consumer")
			hpa.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(owner, owner.GroupVersionKind())})
			return r.user.Update(ctx, hpa)
		})
	// KEDA scales the Deployment up again before the Deployment controller has observed that it was scaled to zero.
	scaleUpBeforeObserved := steps{
		patch(shopDeployment, "spec: {replicas: 1}"),
		patch(shopDeployment, "status: {replicas: 2, updatedReplicas: 1}"), reconcileOnce(), reconcileOnce(),
	}
	cachePods := []string{"0", "1", "2", "3", "4", "5"}
	return []scenario{
		{name: "hostname-of-two-namespaces", before: start.and(applyRouted), steps: steps{
			apply(routeYAML, "payments", "https"), expectMessageWithout("RouteReady", warning),
			apply(routeYAML, "platform", "http"), expectMessageWithout("RouteReady", warning),
			apply(routeYAML, "platform", "https"), expectMessage("RouteReady", warning), expectEvent(warning),
			expectMessageWithout("RouteReady", "payments"), expectReady(shopApplication),
			remove(tenantRoute), expectMessageWithout("RouteReady", warning),
		}},
		{name: "keda-pauses", before: scaled.and(apply(scaledObjectYAML, "shop")), steps: steps{
			pauseKEDA, expectField(shopDeployment, "{.spec.replicas}", "0"),
			expectCondition(shopApplication, "Ready", "True Idle"), expectMessage("Ready", "ScaledObject consumer"),
			remove("ScaledObject platform/consumer"), advanceClock(2 * resync),
			expectField(shopDeployment, "{.spec.replicas}", "2"),
		}},
		{
			name: "keda-overtakes-a-suspension",
			before: scaled.and(
				apply(scaledObjectYAML, "shop"), setKEDAAsOwner, suspendShop(),
				together(slices.Repeat(scaleUpBeforeObserved, 7).and(expectField(shopDeployment, "{.spec.replicas}",
					"0"))...),
			),
			steps: steps{expectSuspended(shopApplication)},
		},
		{
			name:   "keda-asks-during-a-suspension",
			before: scaled.and(apply(scaledObjectYAML, "shop"), setKEDAAsOwner, suspendShop()),
			steps: steps{
				patch(shopDeployment, "spec: {replicas: 1}"), expectSuspended(shopApplication), expectNoEvent("Drift"),
				expectNoEvent("FieldConflict"),
			},
		},
		{
			name:   "keda-stays-paused",
			before: scaled.and(apply(scaledObjectYAML, "shop"), pauseKEDA, suspendShop()),
			steps: steps{
				resumeShop(), expectField(shopDeployment, "{.spec.replicas}", "0"),
				expectCondition(shopApplication, "Ready", "True Idle"),
			},
		},
		{
			name: "keda-stays-paused-with-pods",
			before: scaled.and(
				apply(scaledObjectYAML, "shop"), pauseKEDA, patch(shopDeployment, "spec: {replicas: 3}"),
				patch("ScaledObject platform/consumer",
					"metadata: {annotations: {autoscaling.keda.sh/paused-replicas: '3'}}"),
				suspendShop(), expectField(shopDeployment, "{.spec.replicas}", "0"),
			),
			steps: steps{resumeShop(), expectField(shopDeployment, "{.spec.replicas}", "3"), expectReady(shopApplication)},
		},
		{name: "keda-scales-another", before: scaled.and(apply(scaledObjectYAML, "other")), steps: steps{
			pauseKEDA, expectField(shopDeployment, "{.spec.replicas}", "2"),
		}},
		{
			name:   "cache-is-ignored",
			before: start.and(applyApplication("shop", "cache: {highAvailability: true}")),
			steps: steps{
				forEach(cachePods, func(i string) step {
					return patch("Pod platform/shop-cache-"+i, "metadata: {labels: null}")
				}),
				expectCondition(shopApplication, "CacheReady", "False NotReady"),
				expectMessage("CacheReady", "modules.steward.site.redisOperatorGroup"),
			},
		},
		{name: "queue-replicates-on-request", before: start, steps: steps{
			applyApplication("shop", "queue: {highAvailability: true}"), expectReady(shopApplication),
			expectMessage("QueueReady", "quorum queues"),
			expectMessage("QueueReady", "rabbitmq-queues grow"),
		}},
	}
}
