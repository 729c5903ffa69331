package database_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

const accountPath = "{.spec.serviceAccountName}{.spec.serviceAccountTemplate.metadata.annotations.role}" +
	"{.spec.inheritedMetadata.labels.identity}"

func TestOnlyNewClustersGetTheAccountOfTheSite(t *testing.T) {
	for _, first := range []string{"", "backups"} {
		f := stewardtest.New(t, "database: {}")
		f.Snap.Site.BackupServiceAccount = first
		f.Applied()
		f.Snap.Site.BackupServiceAccount = "other"
		f.Expect(f.Field(stewardtest.Cluster, accountPath)).To(Equal(first))
		f.Expect(f.Child("ConfigMap shop.db-account").Object).To(BeNil())
		f.Snap.Database = nil
		f.Expect(f.Field(stewardtest.Cluster, accountPath)).To(Equal("other"))
		f.Given("{network: {sandbox: true}, backupStoreExists: false}")
		f.Expect(f.Field(stewardtest.Cluster, accountPath)).To(BeEmpty())
	}
}

func TestRepeatedRestoreKeepsAPatchedAccount(t *testing.T) {
	for _, patch := range []string{
		"serviceAccountName: own",
		"serviceAccountTemplate: {metadata: {annotations: {role: own}}}",
		"inheritedMetadata: {labels: {identity: own}}",
	} {
		f := stewardtest.New(t, "database: {restore: {archive: a}}")
		f.Applied()
		f.Given("database: {spec: {" + patch + "}}")
		for range 2 {
			record := f.Child("ConfigMap shop.db-account")
			f.Snap.Children = map[kinds.Ref]client.Object{record.Ref: apply.As[corev1.ConfigMap](record.Object)}
			f.Snap.Database = nil
			f.Applied()
		}
		f.ClusterReports("{currentPrimary: shop-db-1, conditions: [{type: Ready, status: 'True'}]}")
		f.Expect(f.Field(stewardtest.Cluster, accountPath)).To(Equal("own"), patch)
		f.Expect(f.Child("ConfigMap shop.db-account").Object).To(BeNil())
	}
}
