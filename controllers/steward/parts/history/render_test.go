package history_test

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/history"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

const (
	first  = "workload: {image: 'shop:1'}\n"
	second = "workload: {image: 'shop:2'}\n"
)

// write stores the pending records in the snapshot, and returns them.
func write(f *stewardtest.Fixture) []history.Record {
	records := history.Pending(f.App, f.Snap, rollout.Choose(f.App, f.Snap))
	for i := range records {
		record := records[i].Record
		isSame := func(old revision.Record) bool { return old.Number == record.Number }
		f.Snap.Revisions.History = revision.NewHistory(append(slices.DeleteFunc(f.Snap.Revisions.History, isSame), record))
	}
	return records
}

// serve applies the spec, and makes all pods of the workload ready.
func serve(f *stewardtest.Fixture) {
	f.Applied()
	deployment := f.Snap.Workload.Deployment
	pods := *deployment.Spec.Replicas
	deployment.Status = appsv1.DeploymentStatus{Replicas: pods, UpdatedReplicas: pods, AvailableReplicas: pods}
}

func TestContentOfARecord(t *testing.T) {
	f := stewardtest.New(t, `
workload: {image: 'shop:1', files: {/a: b}}
workers: [{name: clock}, {name: mail, scaling: {maxReplicas: 3}}]
jobs: [{name: tidy, schedule: '@daily'}]
migration: {args: [migrate]}`)
	records := write(f)
	f.Expect(records).To(HaveLen(1))
	record := records[0]
	f.Expect(record.Image).To(Equal("shop:1"))
	f.Expect(record.Alone).To(Equal([]string{"shop-clock"}))
	f.Expect(f.Field("ConfigMap "+record.Files, "{.data.*}")).To(Equal("b"))
	f.Expect(record.Content.Processes).To(HaveExactElements(
		HaveField("Name", "shop"), HaveField("Name", "shop-clock"), HaveField("Name", "shop-mail"), HaveField("Name", "shop-tidy"),
	))
	f.Expect(f.YAML(record.Content)).NotTo(ContainSubstring(v1alpha1.AnnotationSecretsHash))
	f.Expect(write(f)).To(BeEmpty(), "it is written once")
}

func TestNothingToRecord(t *testing.T) {
	for _, manifest := range []string{"database: {}", "workload: {image: 'shop:1', secretFiles: {/tls: missing}}"} {
		f := stewardtest.New(t, manifest)
		f.NoSecret("missing")
		f.Expect(write(f)).To(BeEmpty(), manifest)
	}
}

func TestRevisionsTakeTurns(t *testing.T) {
	f := stewardtest.New(t, "")
	for i, manifest := range []string{first, second} {
		number := int64(i + 1)
		f.Edit(manifest)
		f.Expect(write(f)).To(ConsistOf(And(HaveField("Number", number), HaveField("Turn", BeZero()))))
		serve(f)
		f.Expect(write(f)).To(ConsistOf(And(HaveField("Turn", number), HaveField("Served", f.Snap.Now))))
	}
}

func TestRevisionThatServedJustBeforeAChangeCounts(t *testing.T) {
	f := stewardtest.New(t, first)
	write(f)
	serve(f)
	f.Edit(second)
	write(f)
	f.Expect(f.Snap.Revisions.History.LastServed().Image).To(Equal("shop:1"))
}

func TestLostRecordIsInferredFromTheDeployment(t *testing.T) {
	f := stewardtest.New(t, first)
	serve(f)
	const fields = `{"f:spec":{"f:replicas":{},"f:template":{` +
		`"f:metadata":{"f:labels":{"f:platform.steward.sh/application":{}}},"f:spec":{"f:containers":{` +
		`"k:{\"name\":\"shop\"}":{".":{},"f:name":{},"f:image":{}}}}}}}`
	f.Snap.Workload.Deployment.ManagedFields = []metav1.ManagedFieldsEntry{
		{Manager: apply.FieldManager, Operation: metav1.ManagedFieldsOperationApply, FieldsV1: metav1.NewFieldsV1(fields)},
	}
	f.Edit(second)
	records := write(f)
	f.Expect(records).To(HaveExactElements(HaveField("Image", "shop:1"), HaveField("Image", "shop:2")))
	f.Expect(records[0].Content.Processes[0].Template().Spec.Containers[0].Image).To(HaveValue(Equal("shop:1")))
}

func TestRestoredWorkloadDisplacesARecordThatNeverServed(t *testing.T) {
	f := stewardtest.New(t, first)
	serve(f)
	for turn, kept := range map[int64]int{0: 0, 1: 1} {
		f.Snap.Revisions.History = revision.History{{Key: revision.Key{Number: 1, ID: "other"}, Facts: revision.Facts{Turn: turn}}}
		f.Expect(history.Kept(f.App, f.Snap, rollout.Choose(f.App, f.Snap))).To(HaveLen(kept), "turn %d", turn)
	}
}
