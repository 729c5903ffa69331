package faults

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

const (
	theMigration   = "Job platform/shop-migration"
	theMailer      = "Deployment platform/shop-mail"
	theCronJob     = "CronJob platform/shop-tidy"
	theVolume      = "PersistentVolumeClaim platform/shop-data"
	theKey         = "Secret platform/shop.secret-key"
	theStore       = "ObjectStore platform/backups"
	theFirstBackup = "Backup platform/shop-db-first"

	withProcesses = `workers: [{name: mail, args: [mail]}], jobs: [{name: tidy, schedule: "@daily", args: [tidy]}]`
	withKey       = `workload: {image: "example.com/shop:1", generate: [{name: SECRET_KEY}]}`
	withVolume    = "volume: {storage: 2Gi, paths: {media: /media}}"
	hibernated    = `{.metadata.annotations.cnpg\.io/hibernation}`
)

var theProcesses = []string{thePods, theMailer, theCronJob}

// release sets the tag of the image. See runJob for those with a meaning.
func release(tag string) step {
	return patch(theShop, "spec: {workload: {image: 'example.com/shop:"+tag+"'}}")
}

// allRun checks the tag of the image of all processes.
func allRun(tag string) step {
	return each(theProcesses, func(object string) step { return shows(object, "{..containers[0].image}", "example.com/shop:"+tag) })
}

// created checks how often an object was created since the preparation of the scenario.
func created(object string, want int) step {
	return checks(func(r *run) error {
		if got := r.counts["create "+object]; got != want {
			return fmt.Errorf("%s was created %d times, not %d", object, got, want)
		}
		return nil
	})
}

// shopMessage returns the message of a condition of the Application, or "".
func shopMessage(r *run, condition string) string {
	return ptr.Deref(meta.FindStatusCondition(get[steward.Application](r, "platform/shop").Status.Conditions, condition), metav1.Condition{}).Message
}

// mentions checks that the message of a condition of the Application contains a text.
func mentions(condition, text string) step {
	return checks(func(r *run) error {
		if got := shopMessage(r, condition); !strings.Contains(got, text) {
			return fmt.Errorf("%s says %q, without %q", condition, got, text)
		}
		return nil
	})
}

// hasFiles checks the contents of all ConfigMaps with files.
func hasFiles(want ...string) step {
	return checks(func(r *run) error {
		var got []string
		for _, o := range r.world.Objects() {
			if strings.HasPrefix(o.GetName(), "shop-files") {
				got = slices.AppendSeq(got, maps.Values(as[corev1.ConfigMap](o).Data))
			}
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			return fmt.Errorf("the files are %q, not %q", got, want)
		}
		return nil
	})
}

// processes play workers and scheduled jobs.
func processes() []scenario {
	const aRun = "Job platform/shop-tidy-1"
	start := steps{apply(namespaces), application("shop", web+", route: {hostnames: [a.example.com], gateway: {name: public}}, "+withProcesses)}
	stream := patch(theShop, "spec: {workers: [{name: stream, path: /stream, ports: [{name: http, containerPort: 4000}]}]}")
	backends := func(want string) step { return shows("HTTPRoute platform/shop", "{..backendRefs[*].name}", want) }
	startRun := together(apply("{apiVersion: batch/v1, kind: Job, metadata: {name: shop-tidy-1, namespace: platform}}"), on(aRun, func(r *run, o *unstructured.Unstructured) error {
		return patch(theCronJob, fmt.Sprintf("status: {active: [{name: %s, uid: %s}]}", o.GetName(), o.GetUID())).do(r)
	}))
	return []scenario{
		{name: "worker-replaced", before: start, steps: steps{stream, ready(theShop), absent(theMailer), backends("shop shop-stream")}},
		{name: "routed-worker-renamed", before: start.and(stream), steps: steps{
			patch(theShop, "spec: {workers: [{name: live, path: /stream, ports: [{name: http, containerPort: 4000}]}]}"),
			ready(theShop), backends("shop shop-live"), absent("Deployment platform/shop-stream"), noEvent("Drift"),
		}},
		{name: "worker-name-taken", before: start.and(application("shop-stream", web)), steps: steps{
			stream, says(theShop, "WorkersReady", "False NameConflict"), says(theShop, "RouteReady", "True Ready"), backends("shop"),
			mentions("RouteReady", "/stream stays on shop:"), ready("Application platform/shop-stream"),
		}},
		{name: "worker-autoscaled", before: start, steps: steps{
			apply("%s", strings.ReplaceAll(keda, "shop", "shop-mail")), shows(theMailer, "{.spec.replicas}", "6"),
			patch(theMailer, "spec: {replicas: 0}"), shows(theMailer, "{.spec.replicas}", "0"), ready(theShop),
		}},
		{name: "job-fails", before: start, steps: steps{
			patch(theCronJob, "status: {lastScheduleTime: '2000-01-01T03:00:00Z'}"), says(theShop, "JobsReady", "False JobFailed"), ready(theShop),
			patch(theCronJob, "status: {lastSuccessfulTime: '2000-01-01T03:00:05Z'}"), says(theShop, "JobsReady", "True Ready"),
		}},
		{name: "processes-suspended-without-secret", before: start.and(startRun), steps: steps{
			patch(theShop, "spec: {suspended: true, workload: {secretFiles: {/tls: missing}}}"), absent(aRun), patch(theCronJob, "status: {active: null}"),
			isSuspended(theShop), shows(theMailer, "{.spec.replicas}", "0"), shows(theCronJob, "{.spec.suspend}", "true"),
			patch(theShop, "spec: {suspended: false, workload: {secretFiles: null}}"), ready(theShop), shows(theCronJob, "{.spec.suspend}", "false"), noEvent("Drift"),
		}},
	}
}
