//go:build integration

package plugin_test

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func kubectl(t *testing.T, line string, args ...any) {
	t.Helper()
	_, stderr, code := shell(t, fmt.Sprintf("kubectl "+line, args...))
	NewWithT(t).Expect(code).To(BeZero(), stderr)
}

// TestPlanAsApply checks that a plan keeps and removes the same fields as `kubectl apply`.
func TestPlanAsApply(t *testing.T) {
	t.Parallel()
	for _, apply := range []string{"apply", "apply --server-side"} {
		t.Run(apply, func(t *testing.T) {
			x := env.New(t, refserver.Options{})
			with, without := write(t, application(x.Tenant, "shop", "tier: development, database: {deletionPolicy: Delete}")), write(t, application(x.Tenant, "shop", "tier: development"))
			kubectl(t, `%s -f %s && kubectl patch -f %[2]s --type=merge -p '{"spec":{"suspended":true}}'`, apply, with)
			settle(x, parse(x, application(x.Tenant, "shop", "")), "Suspended")
			x.Expect(terdut(t, nil, 0, "plan -f %s", with)).To(Equal("nothing changes\n"))
			x.Expect(terdut(t, nil, 2, "plan -f %s -f %s", without, with)).To(And(ContainSubstring("DATA IS DESTROYED"), Not(ContainSubstring("suspended"))))
		})
	}
}

// TestFailedMigration plans a rollback after a failed migration, and then retries the migration with the command
// suggested in the status.
func TestFailedMigration(t *testing.T) {
	x := env.New(t, refserver.Options{})
	// This label changes the pod template that the operator renders.
	kubectl(t, "label namespace %s pod-security.kubernetes.io/enforce=restricted", x.Tenant)
	version := func(image string) string {
		return application(x.Tenant, "shop", "tier: development, migration: {args: [migrate]}, workload: {ports: [{name: http, containerPort: 80}], image: "+image+"}")
	}
	app, job := parse(x, version("'example.com/shop:1'")), objects.New("batch/v1", "Job", x.Tenant, "shop-migration")
	x.Create(app)
	x.Expect(terdut(t, nil, 0, "status shop --wait --timeout 2m -n %s", x.Tenant)).To(MatchRegexp(`(?m)^workload +1 +Ready +0 +example.com/shop:1$`))
	plant(t, x, version("'example.com/shop:fails'"))
	failure := terdut(t, nil, 1, "status shop --wait --timeout 2m -n %s", x.Tenant)
	t.Log("\n" + failure)
	x.Expect(failure).To(And(ContainSubstring("needs manual action (MigrationFailed)"), MatchRegexp(`Revision: +1, example.com/shop:1; the spec describes revision 2`)))
	settle(x, app, "MigrationFailed")
	x.Expect(terdut(t, nil, 0, "plan -f %s", write(t, version("'example.com/shop:1'")))).NotTo(MatchRegexp(`(?m)^  (restart|run|stall) `))

	failed := x.Field(job, "{.metadata.uid}")
	command := "terdut reconcile -n " + x.Tenant + " application/shop"
	x.Expect(x.Field(app, "{.status.conditions[*].message}")).To(ContainSubstring("kubectl " + command))
	kubectl(t, "%s", command)
	x.Eventually(func() string { return x.Field(job, "{.metadata.uid}") }).ShouldNot(BeElementOf("", failed))
}
