package live_test

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

const failedJob = "{status: {conditions: [{type: Failed, status: 'True'}]}}"

func TestStateOfAMigration(t *testing.T) {
	g := NewWithT(t)
	type state struct{ running, succeeded, failed bool }
	for text, want := range map[string]state{
		"":                                      {},
		"job: {}":                               {running: true},
		"leftover: pod":                         {running: true},
		"job: {}, stuck: {}":                    {},
		"job: {}, exitCode: 0":                  {succeeded: true},
		"job: {}, exitCode: 1":                  {failed: true},
		"job: " + failedJob:                     {failed: true},
		"neverStarted: true, job: " + failedJob: {},
	} {
		snap := objects.Parse[live.Snapshot](t, "migration: {"+text+"}")
		m := snap.Migration
		g.Expect(state{m.Running(), m.Succeeded(), m.Failed()}).To(Equal(want), text)
		g.Expect(snap.StopsData(shop(t, "suspended: true"))).To(Equal(!want.running), text)
	}
}

func TestEachRequestGivesOneAttempt(t *testing.T) {
	g := NewWithT(t)
	app := shop(t, "")
	job := objects.Parse[batchv1.Job](t, failedJob)
	snap := &live.Snapshot{}
	g.Expect(snap.RetriesJob(app, job)).To(BeFalse())
	snap.Retry = true
	for _, request := range []string{"first", "second"} {
		app.Annotations = map[string]string{v1alpha1.AnnotationReconcile: request}
		g.Expect(snap.RetriesJob(app, job)).To(BeTrue(), request)
		job.Annotations = live.RetryAnnotations(app)
		g.Expect(snap.RetriesJob(app, job)).To(BeFalse(), request)
	}
}

func TestRunIsOverdueAfterTwoMinutes(t *testing.T) {
	g := NewWithT(t)
	cronJob := objects.Parse[batchv1.CronJob](t,
		"{metadata: {name: tidy}, spec: {schedule: 0 3 * * *}, status: {lastScheduleTime: '2026-01-01T03:00:00Z'}}")
	due := time.Date(2026, 1, 2, 3, 0, 0, 0, time.UTC)
	late := due.Add(2 * time.Minute)
	g.Expect(live.AwaitedRun(cronJob, due)).To(Equal(live.Run{Recheck: 2 * time.Minute}))
	g.Expect(live.AwaitedRun(cronJob, late).Problem).To(
		HaveField("Message", HavePrefix("CronJob tidy has not started the run scheduled for 2026-01-02T03:00:00Z")))
	cronJob.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: apply.FieldManager, Time: &metav1.Time{Time: late}}}
	g.Expect(live.AwaitedRun(cronJob, late)).To(Equal(live.Run{Recheck: 2 * time.Minute}), "it was just resumed")
	cronJob.Spec.Schedule = "invalid"
	g.Expect(live.AwaitedRun(cronJob, late)).To(Equal(live.Run{}))
}

func TestContainerBesideAnInjectedSidecar(t *testing.T) {
	g := NewWithT(t)
	type state struct {
		started, finished bool
		exit              *int32
	}
	for _, c := range []struct {
		own, proxy, condition string
		want                  state
	}{
		{"waiting: {}", "running", "Ready", state{}},
		{"running: {}", "running", "Ready", state{started: true}},
		{"terminated: {exitCode: 3}", "running", "Ready", state{true, true, ptr.To[int32](3)}},
		{"terminated: {exitCode: 3}", "terminated", "Ready", state{true, true, nil}},
		{"terminated: {exitCode: 3}", "running", "DisruptionTarget", state{true, true, nil}},
	} {
		pod := objects.Parse[corev1.Pod](t, fmt.Sprintf(`
metadata: {labels: {batch.kubernetes.io/job-name: shop-tidy-2900}}
status:
  containerStatuses: [{name: proxy, state: {%s: {}}}, {name: shop-tidy, state: {%s}}]
  conditions: [{type: %s, status: "True"}]`, c.proxy, c.own, c.condition))
		got := state{live.ContainerStarted(*pod), live.ContainerFinished(pod), live.ExitBesideSidecar(pod)}
		g.Expect(got).To(Equal(c.want), "%+v", c)
	}
}

func TestUnreadySidecarIsReportedAfterAMinute(t *testing.T) {
	g := NewWithT(t)
	attempts := []corev1.Pod{*objects.Parse[corev1.Pod](t, `
metadata: {namespace: prod, labels: {batch.kubernetes.io/job-name: tidy}}
spec: {initContainers: [{name: proxy, restartPolicy: Always}]}
status: {initContainerStatuses: [{name: proxy, state: {running: {startedAt: "2026-01-01T00:00:00Z"}}}]}`)}
	deadline := time.Date(2026, 1, 1, 0, 1, 0, 0, time.UTC)
	g.Expect(live.WhyNotStarted(attempts, deadline)).To(BeNil())
	g.Expect(live.WhyNotStarted(attempts, deadline.Add(time.Second))).To(
		HaveField("Message", "sidecar proxy has not passed its health check. Check its logs with kubectl -n prod logs job/tidy -c proxy"))
}
