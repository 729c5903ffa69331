package process_test

import (
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func TestSuspendedJobThatHasFailed(t *testing.T) {
	f := stewardtest.New(t, stewardtest.Web+"jobs: [{name: a, schedule: '0 1 * * *', suspend: true}, {name: b, schedule: '0 1 * * *'}]")
	rep := &report.Report{}
	for _, c := range f.Render() {
		rep.Results = append(rep.Results, child.Result{Child: c})
	}
	hasFailed := func(name, cronSpec string) {
		manifest := "{metadata: {name: " + name + "}, spec: {" + cronSpec + "}, status: {lastScheduleTime: '2026-12-03T01:00:00Z'}}"
		f.Snap.Processes[kinds.CronJob.Named(name)] = live.Pods{CronJob: objects.Parse[batchv1.CronJob](t, manifest)}
	}

	hasFailed("shop-a", "suspend: true")
	f.Expect(process.JobsStatus(f.App, f.Snap, rep)).To(Equal("scheduled: shop-b; suspended: shop-a (its last run has not succeeded)"))
	f.Expect(f.Field("PrometheusRule shop", "{..labels.cronjob}")).To(Equal("b"))

	hasFailed("shop-b", "")
	f.Expect(process.JobsStatus(f.App, f.Snap, rep)).Error().To(MatchError(ContainSubstring("the last run of CronJob shop-b")))

	hasFailed("shop-a", "suspend: false")
	f.Expect(process.JobsStatus(f.App, f.Snap, rep)).Error().To(MatchError(ContainSubstring(
		"CronJob shop-a should be suspended, but a user or another controller keeps resuming it")))
}
