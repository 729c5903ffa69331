package kinds_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

func TestRefNamesKindAndObject(t *testing.T) {
	g := NewWithT(t)
	g.Expect(kinds.Claim.Named("shop-data").String()).To(Equal("PersistentVolumeClaim shop-data"))
}

func TestPreviousIgnoresRepairs(t *testing.T) {
	g := NewWithT(t)
	for record, want := range map[string]int{`{"spec": {"instances": 1}}`: 1, "": 3, "{broken": 3} {
		var object kinds.Object[struct{ Instances int }, struct{}]
		object.Annotations = map[string]string{apply.RenderedAnnotation: record}
		object.Spec.Instances = 3
		g.Expect(object.Previous().Instances).To(Equal(want), record)
	}
}
