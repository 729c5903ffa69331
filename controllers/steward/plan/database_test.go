package plan_test

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

func TestSmallerDatabaseGetsHints(t *testing.T) {
	hint := func(text string) any {
		return And(HaveField("Severity", warning.SeverityHint), HaveField("Text", ContainSubstring(text)))
	}
	const medium = "database: {size: medium, maxConnections: 200}"
	for name, c := range map[string]struct {
		stored, edit string
		want         []any
	}{
		"both settings are removed": {
			medium, "database: {size: '', maxConnections: 0}",
			[]any{hint("from 2Gi to 512Mi"), hint("from 200 to 100")},
		},
		"fewer connections than the default": {
			"database: {}", "database: {maxConnections: 50}",
			[]any{hint("from 100 to 50")},
		},
		"the deletion policy changes too": {
			medium, "database: {maxConnections: 150, deletionPolicy: Delete}",
			[]any{hint("from 200 to 150"), HaveField("Severity", warning.SeverityData)},
		},
		"a larger database":          {"database: {}", medium, nil},
		"the default is spelled out": {"database: {}", "database: {size: small, maxConnections: 100}", nil},
		"a new database":             {stewardtest.Web, "database: {maxConnections: 50}", nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, c.stored)
			f.App.Status.Effective = spec.Effective(f.App)
			stored := f.App.DeepCopy()
			f.Edit(c.edit)

			scheme := runtime.NewScheme()
			f.Expect(clientgoscheme.AddToScheme(scheme)).To(Succeed())
			f.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
			all, err := plan.Preview(t.Context(), preview.NewCluster(nil, scheme, nil), nil, stored, f.App)
			f.Expect(err).NotTo(HaveOccurred())
			f.Expect(all).To(ContainElement(And(HaveField("Kind", "Cluster"), HaveField("Warnings", ConsistOf(c.want...)))))
		})
	}
}
