package volume_test

import (
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func TestResticRunsAsTheNamespaceAdmits(t *testing.T) {
	f := stewardtest.WithVolume(t, "")
	pod := func() corev1.PodSpec {
		return apply.As[batchv1.CronJob](f.Child("CronJob shop.backup").Object).Spec.JobTemplate.Spec.Template.Spec
	}
	f.App.Spec.Workload.RunAsUser = 33
	f.Expect(pod().SecurityContext.RunAsUser).To(HaveValue(BeZero()))
	f.Snap.Restricted = true
	f.Expect(pod().SecurityContext.RunAsUser).To(HaveValue(Equal(int64(33))))
	f.Expect(pod().Containers[0].SecurityContext.Capabilities.Add).To(BeEmpty())
}

func TestResticLimits(t *testing.T) {
	for limits, want := range map[string]string{
		"{memory: 256Mi}":                          `{"memory":"1Gi"}`,
		"{memory: 4Gi, cpu: 2, nvidia.com/gpu: 1}": `{"cpu":"2","memory":"4Gi"}`,
	} {
		f := stewardtest.WithVolume(t, "")
		f.Edit("workload: {resources: {limits: " + limits + "}}")
		f.Expect(f.Field("CronJob shop.backup", "{..limits}")).To(Equal(want), limits)
	}
}

func TestResticUsesTheStore(t *testing.T) {
	f := stewardtest.WithVolume(t, "restore: {repository: prod-old, time: '2026-12-01T12:00:00+01:00'}")
	f.Snap.Volume.Store = objects.Parse[restic.Store](t, `
destinationPath: s3://bucket/team/
endpointURL: https://s3.example.com
endpointCA: {name: authority, key: root.pem}
s3Credentials: {accessKeyId: {name: bucket, key: id}}`)
	for path, want := range map[string]string{
		`{..env[?(@.name=="RESTIC_REPOSITORY")].value}`: "s3:https://s3.example.com/bucket/team/prod-old",
		`{..env[?(@.name=="AWS_ACCESS_KEY_ID")]..key}`:  "id",
		`{..env[?(@.name=="RESTIC_CACERT")].value}`:     "/ca/ca.crt",
		`{..env[?(@.name=="UNTIL")].value}`:             "2026-12-01T11:00:00Z",
		`{..secret.secretName} {..secret.items[0].key}`: "authority root.pem",
	} {
		f.Expect(f.Field("Job shop.restore", path)).To(Equal(want), path)
	}
}

func TestResticUsesTheAccountOfTheSite(t *testing.T) {
	f := stewardtest.WithVolume(t, "restore: {repository: prod-old}")
	f.Snap.Site.BackupServiceAccount = "backups"
	for name, want := range map[string]string{"Job shop.restore": "backups", "CronJob shop.backup": "backups", "Deployment shop": "shop"} {
		f.Expect(f.Field(name, "{..serviceAccountName}")).To(Equal(want), name)
	}
}

func TestUpgradeLetsARestoreEnd(t *testing.T) {
	f := stewardtest.WithVolume(t, "restore: {repository: prod-old}")
	job := f.EndedJob("shop.restore", batchv1.JobFailed)
	job.Spec.Template.Spec.Containers[0].Command[2] = "an earlier script"
	job.Annotations["platform.steward.sh/template-hash"] = "earlier"
	f.Snap.Volume.Restore = job
	f.Expect(f.Child("Job shop.restore").Obsolete).To(BeTrue(), "it has failed")
	job.Status.Conditions = nil
	f.Expect(f.Child("Job shop.restore").Obsolete).To(BeFalse(), "it runs")
	f.Edit("volume: {restore: {repository: prod-other}}")
	f.Expect(f.Child("Job shop.restore").Obsolete).To(BeTrue(), "it was corrected")
}

func TestRefusedOwnersAreReported(t *testing.T) {
	f := stewardtest.WithVolume(t, "restore: {repository: restic_prod.old}")
	f.Snap.Volume.Restore = f.EndedJob("shop.restore", batchv1.JobComplete)
	f.ResticExits(f.Snap.Volume.Restore, 0, restic.ChownDenied)
	f.Expect(f.Child("PersistentVolumeClaim shop-data").Warnings).To(ConsistOf(ContainSubstring("without their original ownership")))
}

func TestClaimKeepsItsRepository(t *testing.T) {
	f := stewardtest.WithVolume(t, "")
	claim := f.Snap.Claims["shop-data"]
	repository := func() string {
		claim.Annotations = apply.As[corev1.PersistentVolumeClaim](f.Child("PersistentVolumeClaim shop-data").Object).Annotations
		return f.Field("CronJob shop.backup", `{..env[?(@.name=="RESTIC_REPOSITORY")].value}`)
	}
	f.Expect(repository()).To(HaveSuffix("/restic_prod.shop-data-20261203t091200-dd1b3c"))
	claim.Annotations = nil
	f.Expect(repository()).To(HaveSuffix("/prod-shop-data-20261203t091200-dd1b3c"), "a claim of 0.4")
}
