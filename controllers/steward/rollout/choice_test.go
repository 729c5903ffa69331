package rollout_test

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

const newImage = "workload: {image: 'shop:2'}"

func TestStatusFollowsARollout(t *testing.T) {
	f := serving(t, "")
	f.Edit(newImage)
	f.deploy()
	id := f.choose().Wanted.ID
	f.Expect(*f.App.Status.Revision).To(Equal(v1alpha1.RevisionStatus{Wanted: 2, ID: id, Running: 1, Image: "shop:1", OldPods: 2}))
	f.Expect(f.choose().Replaced(f.App, f.Snap)).To(BeFalse())
	f.becomeReady()
	f.Expect(*f.App.Status.Revision).To(Equal(v1alpha1.RevisionStatus{Wanted: 2, ID: id, Running: 2, Image: "shop:2", NewPods: 2}))
	f.Expect(f.choose().Replaced(f.App, f.Snap)).To(BeTrue())
}

func TestAnnotationsAreLostDuringARollout(t *testing.T) {
	f := serving(t, "")
	f.Edit(newImage)
	f.deploy()
	f.Snap.Workload.Deployment.Annotations = nil
	f.Expect(f.choose().Applied.Number).To(BeEquivalentTo(2))
}

func TestWhatMakesANewRevision(t *testing.T) {
	for change, want := range map[string]int64{
		"workload: {replicas: 5}":                   1,
		"suspended: true":                           1,
		"jobs: [{name: tidy, schedule: 0 0 * * 7}]": 1,
		"jobs: [{name: tidy, schedule: 0 0 * * 1}]": 2,
		"cache: {}": 2,
		newImage:    2,
	} {
		f := serving(t, "jobs: [{name: tidy, schedule: '@weekly'}]")
		f.Edit(change)
		f.Expect(f.choose().Wanted.Number).To(Equal(want), change)
	}
}

func TestHeldRevisionRunsWhileASecretIsMissing(t *testing.T) {
	for name, lose := range map[string]func(*cluster){
		"nothing":        func(*cluster) {},
		"the Deployment": func(f *cluster) { f.Snap.Workload.Deployment = nil },
		"the records": func(f *cluster) {
			f.Snap.Revisions.History = nil
			clear(f.contents)
		},
	} {
		t.Run(name+" lost", func(t *testing.T) {
			f := serving(t, "jobs: [{name: tidy, schedule: '@daily'}]")
			f.Edit("{workload: {image: 'shop:2', envFrom: [{secretRef: {name: late}}]}, jobs: []}")
			lose(f)
			f.Expect(f.choose().Held).To(HaveField("Reason", v1alpha1.ReasonSecretNotFound))
			f.Expect(f.image()).To(Equal("shop:1"))
			f.Expect(fmt.Sprint(f.choose().RunningProcesses(f.App, f.Snap))).To(Equal("[Deployment shop CronJob shop-tidy]"))
			f.Secret("late")
			f.Expect(f.image()).To(Equal("shop:2"))
			f.Expect(fmt.Sprint(f.choose().RunningProcesses(f.App, f.Snap))).To(Equal("[Deployment shop]"))
		})
	}
}

func TestFailedMigrationHoldsTheRevisionUntilARetrySucceeds(t *testing.T) {
	f := serving(t, "migration: {}")
	f.Edit(newImage)
	f.endMigration(batchv1.JobFailed)
	f.Snap.Migration.Job = nil
	f.record()
	f.Expect(f.choose().MigrationHasFailed(f.App, f.Snap)).To(BeTrue(), "the failure outlives its Job")
	f.Expect(f.image()).To(Equal("shop:1"))
	f.RequestRetry()
	f.record()
	f.Expect(f.Snap.Revisions.History.Find(2).Migration.Result).To(Equal(revision.Retried))
	f.endMigration(batchv1.JobComplete)
	f.Expect(f.image()).To(Equal("shop:2"))
}

func TestNoRevisionStartsOnAnUnmigratedDatabase(t *testing.T) {
	f := serving(t, "migration: {}")
	f.Edit(newImage)
	f.Expect(f.choose().AwaitsMigrationOfNewData(f.App, f.Snap)).To(BeFalse())
	f.Snap.Database.UID = "second"
	f.Expect(f.choose().AwaitsMigrationOfNewData(f.App, f.Snap)).To(BeTrue())
	f.endMigration(batchv1.JobComplete)
	f.Expect(f.choose().AwaitsMigrationOfNewData(f.App, f.Snap)).To(BeFalse())
}

func TestRecordIsInferredFromTheWorkload(t *testing.T) {
	f := serving(t, "migration: {}")
	want := revision.Facts{Image: "shop:1", Database: "first", Migration: f.Snap.Revisions.History.Find(1).Migration}
	f.Snap.Revisions.History = nil
	f.Expect(f.choose().InferRecord(f.App, f.Snap).Facts).To(Equal(want))
	f.Snap.Database = nil
	want.Database = "lost"
	f.Expect(f.choose().InferRecord(f.App, f.Snap).Facts).To(Equal(want))
}

func TestRevisionAfterADowngrade(t *testing.T) {
	for name, c := range map[string]struct {
		release, editUnder03 string
		want                 int64
	}{
		"another image":          {newImage, "", 2},
		"other arguments":        {"workload: {args: [bad]}", "", 2},
		"a release of the older": {newImage, "workload: {image: 'shop:3'}", 3},
	} {
		t.Run(name, func(t *testing.T) {
			f := serving(t, "")
			f.Edit(c.release)
			f.deploy()
			f.Edit(c.editUnder03)
			f.deploy()
			f.becomeReady()

			// Simulate that operator version 0.3 applied the spec. That version does not record revisions.
			f.Snap.Revisions.History = f.Snap.Revisions.History[:2]
			f.Snap.Workload.Deployment.Annotations = nil
			f.Snap.Workload.Deployment.ManagedFields[0].Time = &metav1.Time{Time: f.Snap.Now}
			f.App.Status = v1alpha1.ApplicationStatus{}
			f.App.Status.ObservedGeneration = f.App.Generation

			f.requestRollback(1)
			f.record()
			f.Expect(f.App.Status.Revision.Running).To(Equal(c.want))
			f.Expect(f.image()).To(Equal("shop:1"))
			f.Expect(f.Field(stewardtest.Workload, "{..args}")).To(BeEmpty())
		})
	}
}

func TestRequestCannotExhaustTheNumbers(t *testing.T) {
	f := serving(t, "")
	f.App.Annotations = map[string]string{v1alpha1.AnnotationRollback: "from=2147483647,id=ab,to=1"}
	f.Expect(f.choose().Wanted.Number).To(BeEquivalentTo(1))
}

func TestOvertakenMigrationIsRecorded(t *testing.T) {
	results := map[batchv1.JobConditionType]revision.Result{batchv1.JobComplete: revision.Succeeded, batchv1.JobFailed: revision.Failed}
	for end, want := range results {
		f := serving(t, "migration: {}")
		f.Edit(newImage)
		f.record()
		job := f.EndedJob("shop-migration", end)
		job.UID = "overtaken"
		f.Edit("workload: {image: 'shop:3'}")
		f.Snap.Migration.Job = job
		f.record()
		f.Expect(f.Snap.Revisions.History.MigratedSince(1)).To(
			ConsistOf(And(HaveField("Image", "shop:2"), HaveField("Migration.Result", want))))
	}
}

func TestTemplateWithoutMetadataIsNotRecorded(t *testing.T) {
	f := serving(t, "")
	f.Snap.Revisions.History = nil
	f.Snap.Workload.Deployment.ManagedFields[0].FieldsV1 = metav1.NewFieldsV1(
		`{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"shop\"}":{".":{},"f:name":{}}}}}}}`)
	f.Edit(newImage)
	f.record()
	f.Expect(f.Snap.Revisions.History).To(ConsistOf(HaveField("Image", "shop:2")))
}
