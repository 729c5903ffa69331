package live_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func TestPodsWithLabelComeOldestFirst(t *testing.T) {
	g := NewWithT(t)
	volume := objects.Parse[live.Volume](t, `
pods:
  - metadata: {name: second, labels: {job: a}, creationTimestamp: "2026-01-02T00:00:00Z"}
  - metadata: {name: other, labels: {job: b}}
  - metadata: {name: first, labels: {job: a}, creationTimestamp: "2026-01-01T00:00:00Z"}`)
	g.Expect(volume.PodsWithLabel("job", "a")).To(HaveExactElements(HaveField("Name", "first"), HaveField("Name", "second")))
	g.Expect(volume.Pods[0].Name).To(Equal("second"), "the snapshot is unchanged")
}

func TestAssumeStoreKeepsAKnownStore(t *testing.T) {
	g := NewWithT(t)
	for text, want := range map[string]string{"{}": "s3://unknown", "store: {destinationPath: 's3://a'}": "s3://a"} {
		volume := objects.Parse[live.Volume](t, text)
		volume.AssumeStore()
		g.Expect(volume.Store.DestinationPath).To(Equal(want))
		g.Expect(volume.HasPassword).To(BeTrue())
	}
}
