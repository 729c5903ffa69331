package monitoring_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestMissingBackupsAlert(t *testing.T) {
	const alerts = `{..rules[?(@.alert=="DatabaseBackupTooOld")].alert}{..rules[?(@.alert=="VolumeBackupTooOld")].alert}`
	noStore := func(f *stewardtest.Fixture) { f.Snap.BackupStoreExists = false }
	usesCopy := func(f *stewardtest.Fixture) { f.Snap.UsesDatabaseWithoutBackups = true }
	for name, c := range map[string]struct {
		manifest string
		prepare  func(*stewardtest.Fixture)
		want     string
	}{
		"no store":             {"database: {}", noStore, "DatabaseBackupTooOld"},
		"no password":          {"volume: {storage: 1Gi, paths: {a: /a}}", func(*stewardtest.Fixture) {}, "VolumeBackupTooOld"},
		"turned off":           {"database: {backup: {enabled: false}}", noStore, ""},
		"development":          {"tier: development, database: {}", noStore, ""},
		"a copy in production": {"database: {secretRef: {name: copy-db-app}}", usesCopy, "DatabaseBackupTooOld"},
		"in a sandbox": {"database: {}, volume: {storage: 1Gi, paths: {a: /a}}", func(f *stewardtest.Fixture) {
			noStore(f)
			f.Snap.Network.Sandbox = true
		}, ""},
	} {
		f := stewardtest.New(t, "{workload: {image: shop}, "+c.manifest+"}")
		c.prepare(f)
		f.Applied()
		f.Expect(f.Field("PrometheusRule shop", alerts)).To(Equal(c.want), name)
	}
}
