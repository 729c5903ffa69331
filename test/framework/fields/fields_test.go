package fields_test

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/fields"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func TestEachFieldHasAChange(t *testing.T) {
	g := NewWithT(t)
	raw, err := os.ReadFile("../../../config/crd/platform.steward.sh_applications.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	definition := objects.Parse[apiextensionsv1.CustomResourceDefinition](t, string(raw))
	schema := definition.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
	var changed []string
	for _, change := range fields.Changes() {
		changed = append(changed, change.Path)
	}
	g.Expect(fieldsBelow(&schema, "", changed)).To(ConsistOf(changed), "each field of the spec needs one change in fields.go")
}

// fieldsBelow returns the paths of a schema's leaf fields, except those that have only one possible value. The paths in
// the `whole` parameter are treated as leaves, because the test changes each of these fields as a unit.
func fieldsBelow(schema *apiextensionsv1.JSONSchemaProps, path string, whole []string) []string {
	switch {
	case len(schema.Enum) == 1:
		return nil
	case slices.Contains(whole, path), len(schema.Properties) == 0 && schema.Items == nil:
		return []string{path}
	case schema.Items != nil:
		return fieldsBelow(schema.Items.Schema, path+"[]", whole)
	}
	var out []string
	for _, name := range slices.Sorted(maps.Keys(schema.Properties)) {
		property := schema.Properties[name]
		out = append(out, fieldsBelow(&property, strings.TrimPrefix(path+"."+name, "."), whole)...)
	}
	return out
}

// unrendered lists the fields whose changes have no immediate effect on a child object, or affect only the status.
// Their test cases inspect the Application itself. The packages that implement these fields test their effect.
var unrendered = []string{
	"database.backup.drill.query", "database.backup.drill.timeout", "rollout.onFailure", "volume.restore", "database.importFrom",
	"observability.objectives.availability",
}

// TestEachChangeIsRendered fails for a field that is declared in the API, but has no effect on the rendered objects.
func TestEachChangeIsRendered(t *testing.T) {
	for name, sequence := range fields.All {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, sequence.Spec)
			f.Snap.Site.RouteAnnotationKeys = []string{fields.RouteAnnotation}
			f.Snap.Site.VolumeBackupSecret = "restic"
			f.Snap.Volume.AssumeStore()
			for _, change := range sequence.Changes {
				_, object, _ := strings.Cut(change.Object, " ")
				rendered := func() string { return strings.ReplaceAll(f.Field(object, change.JSONPath), f.App.Namespace, "") }
				before := rendered()
				f.Change(change)
				assumeRollout(f)
				if slices.Contains(unrendered, change.Path) {
					continue
				}
				if after := rendered(); after != change.Want || before == change.Want {
					t.Errorf("%s: %s of %s changes from %q to %q, want a change to %q",
						change.Path, change.JSONPath, object, before, after, change.Want)
				}
			}
		})
	}
}

// assumeRollout simulates a completed rollout in which every process has a Service. The operator routes traffic to a
// worker only in that state.
func assumeRollout(f *stewardtest.Fixture) {
	f.Snap.Settled = true
	for _, p := range spec.Processes(f.App) {
		f.Snap.SetPods(f.App, p.Ref, live.Pods{Service: &corev1.Service{}})
	}
}
