package live_test

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestVolumeBackupSchedule(t *testing.T) {
	const nightly = "0 2 * * *"
	complete := site.Settings{BackupStore: "backups", VolumeBackupSecret: "restic"}
	for name, c := range map[string]struct {
		manifest           string
		site               site.Settings
		isRunning, sandbox bool
		want               string
	}{
		"by the tier":         {manifest: "volume: {}", site: complete, want: nightly},
		"no store":            {manifest: "volume: {}"},
		"no password":         {manifest: "volume: {}", site: site.Settings{BackupStore: "backups"}, want: nightly},
		"in a sandbox":        {manifest: "volume: {}", site: site.Settings{BackupStore: "backups"}, sandbox: true},
		"ended by the site":   {manifest: "volume: {}", site: site.Settings{BackupStore: "backups", NoVolumeBackups: true}, isRunning: true},
		"development":         {manifest: "{tier: development, volume: {}}", site: complete},
		"the tier is lowered": {manifest: "{tier: development, volume: {}}", site: complete, isRunning: true, want: nightly},
		"ended by the team":   {manifest: "volume: {backup: {enabled: false}}", site: complete, isRunning: true},
		"requested":           {manifest: "volume: {backup: {schedule: '0  1 * * 5-7'}}", want: "0 1 * * 5,6,0"},
	} {
		f := stewardtest.New(t, c.manifest)
		f.Snap.Site = c.site
		f.Snap.Network.Sandbox = c.sandbox
		if c.isRunning {
			f.Snap.Existing = sets.New(spec.VolumeBackupCronJob(f.App))
		}
		f.Expect(f.Snap.VolumeBackupSchedule(f.App)).To(Equal(c.want), name)
	}
}

func TestDatabaseBackupsSurviveALowerTier(t *testing.T) {
	f := stewardtest.New(t, "database: {}")
	f.Applied()
	f.Snap.Existing = sets.New(kinds.ScheduledBackup.Named("shop-db"))
	f.Edit("tier: development")
	f.Expect(f.Snap.BackupSchedule(f.App)).To(Equal("0 3 * * *"))

	f.Snap.BackupStoreExists = false
	f.Expect(f.Snap.BackupSchedule(f.App)).To(BeEmpty(), "unarchived WAL would fill the disk")

	f.Snap.BackupStoreExists = true
	f.Edit("database: {backup: {enabled: false}}")
	f.Expect(f.Snap.BackupSchedule(f.App)).To(BeEmpty())
}
