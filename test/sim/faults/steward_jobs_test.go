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

const theRun = "Job platform/shop-tidy-1"

func timeNow() string { return time.Now().UTC().Format(time.RFC3339) }

// runStarts plays the controller of CronJobs. The pod has a status, and with "" there is none.
func runStarts(podStatus string) step {
	job := apply("{apiVersion: batch/v1, kind: Job, metadata: {name: shop-tidy-1, namespace: platform}}")
	return together(job, on(theRun, func(r *run, o *unstructured.Unstructured) error {
		if podStatus != "" {
			labelled := map[string]string{batchv1.ControllerUidLabel: string(o.GetUID()), batchv1.JobNameLabel: o.GetName()}
			r.addPod(o, "0", labelled, podStatus)
		}
		r.set(o, timeNow(), "status", "startTime")
		active := fmt.Sprintf("status: {lastScheduleTime: '%s', active: [{name: %s, uid: %s}]}", timeNow(), o.GetName(), o.GetUID())
		return patch(theCronJob, active).do(r)
	}))
}

// runFails plays a scheduled run whose container has ended for a reason.
func runFails(reason string) step {
	return on(theCronJob, func(r *run, o *unstructured.Unstructured) error {
		labelled := map[string]string{batchv1.JobNameLabel: fmt.Sprintf("shop-tidy-%d", time.Now().Unix()/60)}
		r.addPod(o, strings.ToLower(reason), labelled,
			"{phase: Failed, containerStatuses: [{name: shop-tidy, state: {terminated: {exitCode: 128, reason: "+reason+"}}}]}")
		return patch(theCronJob, "status: {lastScheduleTime: '"+timeNow()+"'}").do(r)
	})
}

// besideProxy returns the status of the pod of a run with an injected container.
func besideProxy(state string) string {
	return "{phase: Running, containerStatuses: [{name: proxy, state: {running: {}}}, {name: shop-tidy, state: " + state + "}]}"
}

// runs play scheduled jobs that do not start, or do not end.
func runs() []scenario {
	start := steps{apply(namespaces), application("shop", web+`, jobs: [{name: tidy, schedule: "@daily"}]`)}
	exits := func(code int) step {
		return patch("Pod platform/shop-tidy-1-0", "status: "+besideProxy(fmt.Sprintf("{terminated: {exitCode: %d}}", code)))
	}
	scheduled, notStarted := says(theShop, "JobsReady", "True Ready"), says(theShop, "JobsReady", "False JobNotStarted")
	ended, running := patch(theCronJob, "status: {active: null}"), start.and(runStarts(besideProxy("{running: {}}")))
	return []scenario{
		{name: "job-is-not-created", before: start, steps: steps{
			scheduled, later(24 * time.Hour), notStarted, mentions("JobsReady", "describe cronjob shop-tidy"), ready(theShop),
			runStarts("{containerStatuses: [{name: shop-tidy, state: {running: {}}}]}"), scheduled,
		}},
		{name: "job-has-no-pod", before: start, steps: steps{
			runStarts(""), notStarted, mentions("JobsReady", "has no pod"), ready(theShop),
		}},
		{name: "job-lacks-its-image", before: start, steps: steps{
			runStarts("{containerStatuses: [{name: shop-tidy, state: {waiting: {reason: ErrImagePull}}}]}"),
			notStarted, mentions("JobsReady", "cannot be pulled"), ready(theShop),
		}},
		{name: "job-gets-a-corrected-image", before: start, steps: steps{
			runStarts("{containerStatuses: [{name: shop-tidy, state: {waiting: {reason: ErrImagePull}}}]}"),
			patch(theCronJob, "status: {lastScheduleTime: '1999-12-31T00:00:00Z'}"), notStarted, shows(theRun, "{.kind}", "Job"),
			release("2"), absent(theRun), shows(theCronJob, "{.status.lastScheduleTime}", "1999-12-30T23:59:59Z"),
		}},
		{name: "job-says-why-it-failed", before: start, steps: steps{
			runFails("StartError"), says(theShop, "JobsReady", "False JobFailed"), mentions("JobsReady", "could not be started"),
			later(time.Hour), runFails("OOMKilled"), mentions("JobsReady", "CronJob shop-tidy ran out of memory"), ready(theShop),
			remove("Pod platform/shop-tidy-oomkilled"), later(time.Hour), mentions("JobsReady", "has not succeeded"),
			remove("Pod platform/shop-tidy-starterror"),
		}},
		{name: "job-outlasts-a-release", before: running, steps: steps{release("2"), shows(theRun, "{.kind}", "Job")}},
		{name: "job-succeeds-beside-a-proxy", before: running, steps: steps{
			scheduled, shows(theRun, "{.kind}", "Job"), exits(0), absent(theRun), ended, scheduled,
		}},
		{name: "job-fails-beside-a-proxy", before: running, steps: steps{
			exits(3), says(theShop, "JobsReady", "False JobFailed"), mentions("JobsReady", "exit code 3"), ready(theShop),
			shows(theRun, "{.spec.activeDeadlineSeconds}", ""), later(24 * time.Hour), shows(theRun, "{.spec.activeDeadlineSeconds}", "1"),
			shows(theCronJob, "{.status.lastSuccessfulTime}", ""), remove(theRun),
		}},
	}
}

// omits checks that the message of a condition of the Application lacks a text.
func omits(condition, text string) step {
	return checks(func(r *run) error {
		if got := shopMessage(r, condition); strings.Contains(got, text) {
			return fmt.Errorf("%s says %q", condition, got)
		}
		return nil
	})
}

func hasEvent(text string) step {
	return checks(func(r *run) error {
		if !slices.ContainsFunc(r.events, func(e string) bool { return strings.Contains(e, text) }) {
			return fmt.Errorf("no Event says %q", text)
		}
		return nil
	})
}

// otherOperators play what KEDA, a Gateway and the operators of cache and queue do differently than one might expect.
func otherOperators() []scenario {
	const (
		theirRoute = "HTTPRoute payments/api"
		route      = `{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: api, namespace: payments},
  spec: {hostnames: [b.example.com, c.example.com], parentRefs: [{namespace: %s, name: public, sectionName: %s}]}}`
		scaledObject = `{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: consumer, namespace: platform},
  spec: {scaleTargetRef: {name: %s}}}`
		warning = "another namespace also has a route for b.example.com"
	)
	start := steps{apply(namespaces)}
	routed := application("shop", web+", route: {hostnames: [a.example.com, b.example.com], gateway: {name: public}, listener: https}")
	pause := together(remove("HorizontalPodAutoscaler platform/keda-hpa-shop"), patch(thePods, "spec: {replicas: 0}"))
	scaled := start.and(application("shop", web), apply(keda))
	ownedByKEDA := on("HorizontalPodAutoscaler platform/keda-hpa-shop", func(r *run, hpa *unstructured.Unstructured) error {
		owner := r.find("ScaledObject platform/consumer")
		hpa.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(owner, owner.GroupVersionKind())})
		return r.user.Update(ctx, hpa)
	})
	round := does(func(r *run) error { r.round(); return nil })
	// KEDA sets its number again before the controller of Deployments has seen the 0.
	kedaIsFaster := steps{patch(thePods, "spec: {replicas: 1}"), patch(thePods, "status: {replicas: 2, updatedReplicas: 1}"), round, round}
	suspend := patch(theShop, "spec: {suspended: true}")
	resume := patch(theShop, "spec: {suspended: false}")
	cachePods := []string{"0", "1", "2", "3", "4", "5"}
	return []scenario{
		{name: "hostname-of-two-namespaces", before: start.and(routed), steps: steps{
			apply(route, "payments", "https"), omits("RouteReady", warning), apply(route, "platform", "http"), omits("RouteReady", warning),
			apply(route, "platform", "https"), mentions("RouteReady", warning), hasEvent(warning), omits("RouteReady", "payments"),
			ready(theShop), remove(theirRoute), omits("RouteReady", warning),
		}},
		{name: "keda-pauses", before: scaled.and(apply(scaledObject, "shop")), steps: steps{
			pause, shows(thePods, "{.spec.replicas}", "0"), says(theShop, "Ready", "True Idle"), mentions("Ready", "ScaledObject consumer"),
			remove("ScaledObject platform/consumer"), later(2 * resync), shows(thePods, "{.spec.replicas}", "2"),
		}},
		{name: "keda-overtakes-a-suspension", before: scaled.and(
			apply(scaledObject, "shop"), ownedByKEDA, patch(theShop, "spec: {suspended: true}"),
			together(slices.Repeat(kedaIsFaster, 7).and(shows(thePods, "{.spec.replicas}", "0"))...),
		), steps: steps{isSuspended(theShop)}},
		{name: "keda-asks-during-a-suspension", before: scaled.and(apply(scaledObject, "shop"), ownedByKEDA, suspend), steps: steps{
			patch(thePods, "spec: {replicas: 1}"), isSuspended(theShop), noEvent("Drift"), noEvent("FieldConflict"),
		}},
		{name: "keda-stays-paused", before: scaled.and(apply(scaledObject, "shop"), pause, suspend), steps: steps{
			resume, shows(thePods, "{.spec.replicas}", "0"), says(theShop, "Ready", "True Idle"),
		}},
		{name: "keda-stays-paused-with-pods", before: scaled.and(
			apply(scaledObject, "shop"), pause, patch(thePods, "spec: {replicas: 3}"),
			patch("ScaledObject platform/consumer", "metadata: {annotations: {autoscaling.keda.sh/paused-replicas: '3'}}"),
			suspend, shows(thePods, "{.spec.replicas}", "0"),
		), steps: steps{resume, shows(thePods, "{.spec.replicas}", "3"), ready(theShop)}},
		{name: "keda-scales-another", before: scaled.and(apply(scaledObject, "other")), steps: steps{
			pause, shows(thePods, "{.spec.replicas}", "2"),
		}},
		{name: "cache-is-ignored", before: start.and(application("shop", "cache: {highAvailability: true}")), steps: steps{
			each(cachePods, func(i string) step { return patch("Pod platform/shop-cache-"+i, "metadata: {labels: null}") }),
			says(theShop, "CacheReady", "False NotReady"), mentions("CacheReady", "modules.steward.site.redisOperatorGroup"),
		}},
		{name: "queue-replicates-on-request", before: start, steps: steps{
			application("shop", "queue: {highAvailability: true}"), ready(theShop), mentions("QueueReady", "quorum queues"),
			mentions("QueueReady", "rabbitmq-queues grow"),
		}},
	}
}
