package backup

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
)

func TestFoldersThatRelease08Forgot(t *testing.T) {
	g := NewWithT(t)
	app := newShop(t)
	app.Status.Database.PreviousArchive = ""
	api := clustertest.New(t)
	g.Expect(ForgottenFolders(t.Context(), api, app)).To(BeEmpty())

	api.Put(`{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {namespace: prod, name: shop-db,
		annotations: {platform.steward.sh/backup-place: "digest 2026-12-03T09:12:00Z last-archive"}},
		spec: {plugins: [{name: barman-cloud.cloudnative-pg.io,
			parameters: {barmanObjectName: backups, serverName: prod-shop-db-20261203t091200}}]}}`,
		`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: prod, name: shop-data,
		creationTimestamp: "2026-11-01T08:00:00Z",
		annotations: {platform.steward.sh/backup-place: "digest 2026-12-03T09:12:00Z last-repository"}}}`)
	catalog := List(app, database.Usage{})
	catalog.Forgotten = ForgottenFolders(t.Context(), api, app)
	g.Expect(catalog.Text()).To(MatchRegexp(`(?s)last-archive\s+last-repository\s+prod-shop-data-20261101t080000-.*current backup location`))

	api.Put(`{apiVersion: barmancloud.cnpg.io/v1, kind: ObjectStore, metadata: {namespace: prod, name: backups},
		status: {serverRecoveryWindow: {
			prod-shop-db-20260101t080000: {lastSuccessfulBackupTime: "2026-10-31T03:00:00Z"},
			prod.shop-db-20261101t080000-17: {lastSuccessfulBackupTime: "2026-12-03T03:00:00Z"},
			prod.shop-db-20261203t091135-17: {},
			prod-shop-db-20261203t091200: {lastSuccessfulBackupTime: "2026-12-20T03:00:00Z"},
			prod.wiki-db-20261101t080000-17: {lastSuccessfulBackupTime: "2026-12-20T03:00:00Z"}}}}`)
	g.Expect(ForgottenArchive(t.Context(), api, app)).To(Equal("prod.shop-db-20261101t080000-17"), "after a corrected typo")

	app.Status.Database.PreviousArchive = "known"
	app.Status.Volume.PreviousRepository = "known"
	g.Expect(ForgottenFolders(t.Context(), api, app)).To(BeEmpty())
}
