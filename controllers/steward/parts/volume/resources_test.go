package volume_test

import (
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestResticFitsTheLimitRanges(t *testing.T) {
	for _, c := range []struct{ rules, limits, want string }{
		{"", "", "{requests: {cpu: '0', memory: 128Mi}}"},
		{"{type: Container, default: {cpu: 1}}", "", "{requests: {cpu: '0', memory: 128Mi}}"},
		{"{type: Container, min: {cpu: 10m, memory: 200Mi}}", "", "{requests: {cpu: 10m, memory: 200Mi}}"},
		{"{type: Container, min: {cpu: 10m}}, {type: Pod, min: {cpu: 50m}}", "", "{requests: {cpu: 50m, memory: 128Mi}}"},
		{"{type: Container, default: {cpu: 500m}, maxLimitRequestRatio: {cpu: 10}}", "", "{requests: {cpu: 50m, memory: 128Mi}}"},
		{"{type: Container, default: {memory: 64Mi}}", "", "{requests: {cpu: '0', memory: 64Mi}}"},
		{
			"{type: Container, default: {cpu: 100m}, maxLimitRequestRatio: {cpu: 3, memory: 3}}", "cpu: 1, memory: 256Mi",
			"{requests: {cpu: 334m, memory: 342Mi}, limits: {cpu: '1', memory: 1Gi}}",
		},
		{"{type: Container, max: {memory: 512Mi}}", "memory: 256Mi", "{requests: {cpu: '0', memory: 128Mi}, limits: {memory: 512Mi}}"},
		{"{type: PersistentVolumeClaim, min: {storage: 1Gi}}", "", "{requests: {cpu: '0', memory: 128Mi}}"},
	} {
		f := stewardtest.WithVolume(t, "restore: {repository: prod-old}")
		f.Edit("workload: {resources: {limits: {" + c.limits + "}}}")
		f.Given("volume: {limitRanges: [" + c.rules + "]}")
		for _, name := range []string{"CronJob shop.backup", "Job shop.restore"} {
			f.Expect(f.Field(name, "{..containers[0].resources}")).To(MatchYAML(c.want), "%s with %s", name, c.rules)
		}
	}
}

func TestResticWithoutTheRightToReadLimitRanges(t *testing.T) {
	const cronJob, cpu = "CronJob shop.backup", "{..requests.cpu}"
	for _, existing := range []string{"0", "100m"} {
		f := stewardtest.WithVolume(t, "")
		f.Given("volume: {limitRanges: [{type: Container, min: {cpu: " + existing + "}}]}")
		schedule := apply.As[batchv1.CronJob](f.Child(cronJob).Object)
		f.Given("volume: {limitRanges: null, limitRangesHidden: true}")
		f.Expect(f.Field(cronJob, cpu)).To(Equal("100m"), "a new CronJob")
		f.Snap.Volume.Schedule = schedule
		f.Expect(f.Field(cronJob, cpu)).To(Equal(existing))
		f.Expect(f.Child(cronJob).Warnings).To(ConsistOf(ContainSubstring("does not have permission to read LimitRanges")))
	}
}

func TestOtherResourcesReplaceOnlyARestoreThatDoesNotRun(t *testing.T) {
	const restore = "Job shop.restore"
	f := stewardtest.WithVolume(t, "restore: {repository: prod-old}")
	job := apply.As[batchv1.Job](f.Child(restore).Object)
	job.UID = "job"
	f.Snap.Volume.Restore = job
	f.Expect(f.Child(restore).Obsolete).To(BeFalse())

	f.Given("volume: {limitRanges: [{type: Container, min: {cpu: 10m}}]}")
	f.Expect(f.Child(restore).Obsolete).To(BeTrue(), "the LimitRange refuses its pods")

	pod := corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodRunning}}
	pod.Labels = map[string]string{batchv1.ControllerUidLabel: "job"}
	f.Snap.Volume.Pods = []corev1.Pod{pod}
	f.Expect(f.Child(restore).Obsolete).To(BeFalse(), "it runs")

	f.Snap.Volume.Pods[0].Status.Phase = corev1.PodSucceeded
	f.Expect(f.Child(restore).Obsolete).To(BeFalse(), "Kubernetes is about to complete it")
}
