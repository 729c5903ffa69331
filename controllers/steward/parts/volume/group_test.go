package volume_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/history"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestResticUsesTheGroupsOfTheWorkload(t *testing.T) {
	const groups = "{..runAsGroup}/{..fsGroup}"
	for job, volume := range map[string]string{"CronJob shop.backup": "", "Job shop.restore": "restore: {repository: old}"} {
		f := stewardtest.WithVolume(t, volume)
		f.Edit("workload: {runAsUser: 33, runAsGroup: 34, fsGroup: 2899}")
		f.Expect(f.Field(stewardtest.Workload, groups)).To(Equal("34/2899"))
		f.Expect(f.Field(job, groups)).To(Equal("/2899"), job)
		f.Snap.Restricted = true
		f.Expect(f.Field(job, groups)).To(Equal("34/2899"), job)
	}
}

func TestBackupKeepsTheGroupOfAHeldWorkload(t *testing.T) {
	f := stewardtest.WithVolume(t, "")
	f.Edit("workload: {fsGroup: 2899}")
	first := history.Pending(f.App, f.Snap, rollout.Choose(f.App, f.Snap))[0]
	f.AppliedOnly(f.Child(stewardtest.Workload))
	f.Snap.Revisions = live.Revisions{History: revision.History{first.Record}, Content: first.Content}

	f.Edit("workload: {fsGroup: 3000, envFrom: [{secretRef: {name: missing}}]}")
	f.Expect(f.Field(stewardtest.Workload, "{..fsGroup}")).To(Equal("2899"))
	f.Expect(f.Field("CronJob shop.backup", "{..fsGroup}")).To(Equal("2899"))
}
