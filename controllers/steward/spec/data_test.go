package spec_test

import (
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

func TestOnlyAnExplicitDeleteLowersThePolicy(t *testing.T) {
	g := NewWithT(t)
	for _, c := range []struct{ manifest, recorded, want string }{
		{"tier: development, database: {}", "", "Retain"},
		{"tier: development, database: {}", "Delete", "Retain"},
		{"tier: development, database: {}", "Retain", "Retain"},
		{"database: {deletionPolicy: Delete}", "Retain", "Delete"},
		{"database: {}", "Delete", "Retain"},
		{"", "Retain", "Retain"},
		{"", "Delete", "Delete"},
	} {
		annotations := map[string]string{v1alpha1.AnnotationDeletionPolicy: c.recorded}
		g.Expect(string(spec.Database(shop(t, c.manifest)).Policy(annotations))).To(Equal(c.want), "%+v", c)
	}
}

func TestNamesOfManagedData(t *testing.T) {
	g := NewWithT(t)
	for manifest, want := range map[string][]string{
		"database: {}, queue: {}, volume: {}":         {"shop-db", "shop-queue", "shop-data"},
		"database: {secretRef: {name: a}}, cache: {}": nil,
		"cache: {storage: 1Gi}":                       {"shop-cache"},
		"cache: {storage: 1Gi, highAvailability: true}": {
			"data-rfr-shop-cache-0", "data-rfr-shop-cache-1", "data-rfr-shop-cache-2",
		},
	} {
		var got []string
		for _, service := range spec.Persistent(shop(t, manifest)) {
			if service.Managed {
				got = append(got, service.Name)
			}
		}
		g.Expect(got).To(Equal(want), manifest)
	}
}

func TestTemporaryCopyIsDeletedUntilACutover(t *testing.T) {
	for _, c := range []struct{ manifest, recorded, want string }{
		{"tier: development, database: {}", "", "Delete"},
		{"tier: development, database: {}", "Retain", "Retain"},
		{"tier: standard, database: {}", "Delete", "Retain"},
		{"tier: development, database: {deletionPolicy: Retain}", "Delete", "Retain"},
	} {
		app := shop(t, c.manifest)
		app.Annotations = map[string]string{v1alpha1.AnnotationTemporaryCopy: "true"}
		annotations := map[string]string{v1alpha1.AnnotationDeletionPolicy: c.recorded}
		NewWithT(t).Expect(string(spec.Database(app).Policy(annotations))).To(Equal(c.want), "%+v", c)
	}
}
