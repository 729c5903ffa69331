package main

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

const shop = "apiVersion: platform.steward.sh/v1alpha1\nkind: Application\nmetadata: {name: shop}\nspec:\n  team: a\n  owner: b\n"

func TestRender(t *testing.T) {
	g := NewWithT(t)
	const server = "---\napiVersion: terdut.ryuvia.com/v1alpha1\nkind: TerdutServer\n"
	inDirectory(t, map[string]string{
		"a.yaml": shop + "  workload: {image: a, generate: [{name: KEY}]}\n  migration: {args: [migrate]}\n  database: {}\n",
		"b.yaml": server + "metadata: {name: cnpg}\nspec: {database: {cnpgClusterRef: {name: db}}, networking: {hostname: a.example.com, gatewayListener: https}}\n" +
			server + "metadata: {name: zalando}\nspec: {database: {postgresClusterRef: {name: db, database: pager}}}\n",
	})
	stdout, _, err := execute("render -f . -n team -o json --steward-backup-store=bucket --default-gateway=infra/public")
	g.Expect(err).NotTo(HaveOccurred())
	list, objects := &unstructured.UnstructuredList{}, map[string]string{}
	g.Expect(list.UnmarshalJSON([]byte(stdout))).To(Succeed())
	for _, o := range list.Items {
		objects[resource.Key(o.GetKind(), o.GetNamespace(), o.GetName())] = asJSON(t, o.Object)
	}
	for name, want := range map[string]string{
		"Deployment team/shop": `"platform.steward.sh/tier":"standard"`, "Job team/shop-migration": "DATABASE_URL", "Cluster team/shop-db": `"barmanObjectName":"bucket"`,
		"Deployment team/cnpg": "app@db-rw.team.svc", "HTTPRoute team/cnpg": `"sectionName":"https"`, "Deployment team/zalando": "pager@db.team.svc",
	} {
		g.Expect(objects[name]).To(ContainSubstring(want), name)
	}
	g.Expect(stdout).NotTo(MatchRegexp("secrets-hash|ownerReferences"))
	_, _, err = execute("render -f b.yaml")
	g.Expect(err).To(MatchError(ContainSubstring("set --default-gateway")))
}

func TestRenderNamesAllMistakes(t *testing.T) {
	g := NewWithT(t)
	inDirectory(t, map[string]string{
		"shop.yaml": shop + "  workload: {image: a, replica: 2}\n  database: {storage: 20GB}\n  observability: {objectives: {availability: 99.9}}\n",
	})
	stdout, stderr, err := execute("render -f shop.yaml")
	g.Expect(stderr).To(HavePrefix(`shop.yaml: Application default/shop
  spec.database.storage: storage must be a size of at least 100Mi, such as 20Gi
  spec.observability.objectives.availability: must be text: put the value in quotes; availability must be a percentage from 95 to 99.99, such as 99 or "99.9"
  spec.workload.replica: unknown field: did you mean replicas? spec.workload also accepts `))
	g.Expect(err).To(MatchError("the manifest has 3 mistakes"))
	g.Expect(stdout).To(BeEmpty())
}

func TestRenderRejectsAnOversizedApplication(t *testing.T) {
	g := NewWithT(t)
	workload := "  workload: {image: a, env: [{name: A, value: " + strings.Repeat("x", 750_000) + "}]}\n"
	inDirectory(t, map[string]string{"shop.yaml": shop + workload + "  workers: [{name: a}, {name: b}]\n"})
	stdout, stderr, err := execute("render -f shop.yaml")
	g.Expect(err).To(MatchError("the manifest has 1 mistake"))
	g.Expect(stderr).To(HavePrefix("shop.yaml: Application default/shop\n  the objects of this Application would exceed 2 MiB"))
	g.Expect(stdout).To(BeEmpty())
}

func TestRenderNamesAFractionOnce(t *testing.T) {
	inDirectory(t, map[string]string{"shop.yaml": shop + "  workload: {image: a, resources: {limits: {cpu: 0.5}}}\n"})
	_, stderr, _ := execute("render -f shop.yaml")
	NewWithT(t).Expect(stderr).To(MatchRegexp(`^.*\n  spec.workload.resources.limits.cpu: .*: put the value in quotes\n$`))
}

func TestRenderSamples(t *testing.T) {
	samples := []string{"single-tenant", "cross-namespace", "application", "failed-release", "app", "platform", "platform/payments"}
	for _, sample := range samples {
		_, stderr, err := execute("render --strict=all -k ../../config/samples/" + sample)
		NewWithT(t).Expect(err).NotTo(HaveOccurred(), stderr)
	}
	for _, sample := range []string{"services", "promotion", "local/miniflux.yaml", "local/on-call.yaml"} {
		_, stderr, err := execute("render --strict=all -f ../../config/samples/" + sample)
		NewWithT(t).Expect(err).NotTo(HaveOccurred(), stderr)
	}
}

func TestStrictAll(t *testing.T) {
	for name, c := range map[string]struct {
		spec string
		// failing lists the values of the --strict flag with which the command must fail.
		failing []string
	}{
		"a hint":               {"workload: {image: a, args: [$HOME]}", nil},
		"a mistake":            {"workload: {image: a, resources: {requests: {memory: 512m}}}", []string{"=all"}},
		"a Procfile's command": {"workload: {image: a, command: [bundle exec puma]}", []string{"=all"}},
		"foreign data":         {"database: {version: '17', restore: {archive: other-shop-db-20261203t0912-17}}", []string{"=all"}},
		"an empty block":       {"workload: {image: a}\n  database:", []string{"", "=true", "=1", "=all"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			inDirectory(t, map[string]string{"shop.yaml": shop + "  " + c.spec + "\n"})
			var failing []string
			for _, value := range []string{"", "=true", "=1", "=false", "=all"} {
				_, stderr, err := execute("render -f shop.yaml --strict" + value)
				g.Expect(stderr).NotTo(BeEmpty())
				if err != nil {
					failing = append(failing, value)
				}
			}
			g.Expect(failing).To(Equal(c.failing))
		})
	}
	_, _, err := execute("render -f shop.yaml --strict=some")
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("use true, false or all")))
}

func TestUnknownTimeZoneIsAMistake(t *testing.T) {
	refused := MatchError(ContainSubstring("spec.jobs[tidy].timeZone"))
	for zone, want := range map[string]OmegaMatcher{
		"Europe/Stockholm": Succeed(),
		"UTC":              Succeed(),
		"Europe/Stokholm":  refused,
		"Local":            refused,
	} {
		const spec = "  workload: {image: a}\n  jobs: [{name: tidy, schedule: '@daily', timeZone: %s}]\n"
		inDirectory(t, map[string]string{"shop.yaml": shop + fmt.Sprintf(spec, zone)})
		_, _, err := execute("render --strict=all -f shop.yaml")
		NewWithT(t).Expect(err).To(want, zone)
	}
}

func TestRenderRecipes(t *testing.T) {
	g := NewWithT(t)
	const render = "render --strict=all --steward-backup-store=bucket --default-gateway=infra/public "
	preview, stderr, err := execute(render + "-k ../../config/samples/stages/preview")
	g.Expect(err).NotTo(HaveOccurred(), stderr)
	g.Expect(preview).To(And(ContainSubstring("shop:unreleased"), ContainSubstring("- shop-pr-0.payments-preview.example.com"),
		ContainSubstring("deletion-policy: Delete")))
	g.Expect(preview).NotTo(Or(ContainSubstring("severity: critical"), ContainSubstring("kind: ScheduledBackup")))

	// The production overlay has no manifests until release.sh promotes them, so the test copies them itself.
	deploy := t.TempDir()
	for _, directory := range []string{"/base", "/kustomize", "/staging", "/production"} {
		g.Expect(os.CopyFS(deploy+directory, os.DirFS("../../config/samples/stages"+directory))).To(Succeed())
	}
	for _, shared := range []string{"/base", "/kustomize"} {
		g.Expect(os.CopyFS(deploy+"/production/promoted"+shared, os.DirFS(deploy+shared))).To(Succeed())
	}
	for stage, namespace := range map[string]string{"staging": "payments-staging", "production": "payments"} {
		rendered, remarks, failure := execute(render + "-k " + deploy + "/" + stage)
		g.Expect(rendered, failure).To(ContainSubstring("- shop."+namespace+".example.com"), remarks)
		g.Expect(strings.Contains(rendered, "severity: critical")).To(Equal(stage == "production"), "only production pages")
	}

	mariadb, stderr, err := execute(render + "-f ../../config/samples/services/mariadb.yaml")
	g.Expect(mariadb, err).To(ContainSubstring("name: mariadb.mariadb-password"), stderr)
	g.Expect(stderr).To(BeEmpty())
}

func TestRenderGivesOneResultForBothSpellings(t *testing.T) {
	g := NewWithT(t)
	const spec = `  workload: {image: a, ports: [{name: http, containerPort: 80%s}], resources: {limits: {cpu: %s}}}
  database: {version: %s, backup: {schedule: %q}}
  jobs: [{name: a, schedule: %q}]
  observability: {objectives: {availability: %s}}
`
	inDirectory(t, map[string]string{
		"strict.yaml": shop + fmt.Sprintf(spec, "", `"2"`, `"16"`, "0 0 * * *", "0 0 * * 0", `"99"`),
		"typed.yaml":  shop + fmt.Sprintf(spec, ", protocol: TCP", "2", "16", "@daily", "@Weekly", "99"),
	})
	strict, _, err := execute("render --steward-backup-store=bucket -f strict.yaml")
	g.Expect(strict, err).To(And(ContainSubstring("postgresql:16-"), ContainSubstring("schedule: 0 0 0 * * *")))
	typed, _, err := execute("render --steward-backup-store=bucket -f typed.yaml")
	g.Expect(typed, err).To(Equal(strict))
}

func TestRenderGivesOneResultAtAnyTime(t *testing.T) {
	const command = "render --steward-backup-store=bucket --default-gateway=infra/public -f ../../config/samples/services"
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		first, stderr, err := execute(command)
		g.Expect(err).NotTo(HaveOccurred(), stderr)
		<-time.After(25*time.Hour + time.Minute + time.Second) // advances the fake clock
		later, _, err := execute(command)
		g.Expect(later, err).To(Equal(first))
		g.Expect(later).To(MatchRegexp(`serverName: \S+-db-YYYYMMDDtHHMMSS-\d+\n`))
	})
}

func TestRenderWarnsOfARequestOfHalfAByte(t *testing.T) {
	inDirectory(t, map[string]string{"shop.yaml": shop + "  workload: {image: a, resources: {requests: {memory: 512m}}}\n"})
	_, stderr, err := execute("render -f shop.yaml")
	NewWithT(t).Expect(stderr, err).To(ContainSubstring("spec.workload.resources.requests.memory is 512m, which is less than a megabyte"))
}

func TestRenderSaysWhatWasMeant(t *testing.T) {
	inDirectory(t, map[string]string{"shop.yaml": shop + "  workload: {image: a, resources: {limits: {memory: 512MB}}}\n  database: {version: 16.4}\n" +
		"---\napiVersion: tendtech.io/v1alpha1\nkind: App\nmetadata: {name: a}\nspec: {expiry: 2027-02-30}\n"})
	_, stderr, err := execute("render -f shop.yaml")
	g := NewWithT(t)
	g.Expect(stderr).To(And(ContainSubstring("16 for PostgreSQL 16.4"), ContainSubstring("memory: must be a quantity such as 512Mi"), ContainSubstring("spec.expiry: expiry must be a time")))
	g.Expect(err).To(MatchError("the manifest has 4 mistakes"), stderr)
}

func TestRenderFailsForWhatTheOperatorRefuses(t *testing.T) {
	g := NewWithT(t)
	inDirectory(t, map[string]string{"shop.yaml": shop + "  workload: {image: 'shop:${TAG}'}\n  workers: [{name: mail}]\n  jobs: [{name: tidy, image: a, schedule: 0 22-6 * * *}]\n"})
	stdout, stderr, err := execute("render -f shop.yaml")
	g.Expect(err).To(MatchError("the manifest has 2 mistakes"), stderr)
	g.Expect(stderr).To(MatchRegexp(`^shop.yaml: Application default/shop\n  spec.workload.image .*\n  spec.jobs\[tidy\].schedule .*\n$`))
	g.Expect(stdout).To(BeEmpty())
}
