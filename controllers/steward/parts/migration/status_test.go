package migration

import (
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func TestHowToRepeatAToleratedMigration(t *testing.T) {
	for block, want := range map[string]string{
		"{args: [migrate]}":                    "kubectl terdut run -n prod shop --keep-entrypoint -- ARGS",
		"{command: [migrate]}":                 "kubectl terdut run -n prod shop -- COMMAND",
		"{image: flyway}":                      "spec.migration.timeout to any other value",
		"{env: [{name: MIGRATE, value: all}]}": "spec.migration.timeout to any other value",
	} {
		app := objects.Parse[v1alpha1.Application](t, "{metadata: {namespace: prod, name: shop}, spec: {migration: "+block+"}}")
		NewWithT(t).Expect(howToRepeat(app)).To(HaveSuffix(want), block)
	}
}
