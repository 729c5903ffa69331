//go:build e2e

package interop

import (
	"context"
	"crypto/rand"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

const previewNamespace = "payments-preview"

var _ = Describe("Previews of pull requests", Label("recipes", "previews"), Ordered, func() {
	var first, second *example

	BeforeAll(func(ctx SpecContext) {
		installGateway(ctx)
		newNamespace(ctx, previewNamespace)
		program := cluster.Build(ctx, "./test/e2e/payments")
		first = applyPreview(ctx, "pr-12", program)
		second = applyPreview(ctx, "pr-13", program)
	})

	It("serves each with its own image, hostname and database", func(ctx SpecContext) {
		for tag, preview := range map[string]*example{"pr-12": first, "pr-13": second} {
			preview.await(ctx, "Ready", "Ready")
			Expect(preview.get(ctx).Status.Revision.Image).To(HaveSuffix(":" + tag))
			preview.page(ctx, "/version")
		}
		first.post(ctx, "/payments?id=12", "")
		second.post(ctx, "/payments?id=13", "")
		Expect(first.page(ctx, "/payments")).To(MatchJSON("[12]"))
		Expect(second.page(ctx, "/payments")).To(MatchJSON("[13]"))
	})

	It("removes one, and keeps the other", func(ctx SpecContext) {
		cluster.Kubectl(ctx, "delete sapp,configmap -l preview=shop-pr-12 -n", previewNamespace)
		cluster.Kubectl(ctx, "delete secret -l platform.steward.sh/application=shop-pr-12 --wait=false -n", previewNamespace)
		Eventually(ctx, func() error {
			_, err := first.send(ctx, http.MethodGet, "/version", "")
			return err
		}).Should(MatchError(ContainSubstring("404 Not Found")))
		Expect(second.page(ctx, "/payments")).To(MatchJSON("[13]"))
		const kinds = "all,pvc,secrets,configmaps,clusters.postgresql.cnpg.io,httproutes"
		Eventually(ctx, cluster.Kubectl).WithArguments("get", kinds, "-o name -n", previewNamespace).
			ShouldNot(ContainSubstring("pr-12"))
	})
})

// applyPreview applies the preview overlay as the sample CI workflow does. The tag, such as pr-13, identifies the pull
// request.
func applyPreview(ctx context.Context, tag, program string) *example {
	GinkgoHelper()
	preview := &example{
		application: application{previewNamespace, "shop-" + tag},
		browser:     gatewayClient(ctx),
		origin:      "https://shop-" + tag + ".example.com",
	}
	cluster.Load(ctx, cluster.ProgramImage("registry.example.com/shop:"+tag, program))
	// The sample's migration is removed below, because the test program does not implement one.
	const migration = "  migration:\n    args:\n    - migrate\n"
	manifest := cluster.Kubectl(ctx, "kustomize config/samples/stages/preview")
	Expect(manifest).To(ContainSubstring(migration))
	// The node has only the image of the default PostgreSQL version.
	manifest = strings.Replace(manifest, `version: "18"`, "type: postgres", 1)
	manifest = strings.ReplaceAll(manifest, previewNamespace+".example.com", "example.com")
	cluster.Apply(ctx, "", strings.NewReplacer("pr-0", tag, "unreleased", tag, migration, "").Replace(manifest))
	return preview
}

var _ = Describe("MariaDB", Label("recipes", "mariadb"), Ordered, func() {
	const sample = "config/samples/services/mariadb.yaml"
	mariadb := &example{application: application{"mariadb", "mariadb"}}
	shop := application{mariadb.namespace, "shop"}
	text := rand.Text()

	// sql runs statements from the shop's pod, using the environment variables that the guide defines.
	sql := func(ctx context.Context, statements string) (string, error) {
		const script = `MYSQL_PWD=$DB_PASSWORD mariadb --connect-timeout=5 -h "$DB_HOST" -u app -N -e "$1" app`
		output, err := cluster.Exec(ctx, shop.namespace, "deployment/shop", "sh", "-c", script, "sh", statements)
		return strings.TrimSpace(output), err
	}

	BeforeAll(func(ctx SpecContext) {
		cluster.Load(ctx, mariadbImage())
		newNamespace(ctx, mariadb.namespace)
		variables := submatch(cluster.Read("docs/services/examples.md"), "(?s)```yaml\nspec:\n  workload:\n(.+?)```")
		cluster.Apply(ctx, shop.namespace, cluster.Read(testdata+"mariadb-client.yaml")+variables)
		mariadb.apply(ctx)
	})

	It("admits the second Application with the generated password", func(ctx SpecContext) {
		mariadb.await(ctx, "Ready", "Ready")
		shop.await(ctx, "Ready", "Ready")
		Eventually(ctx, sql).WithArguments("SELECT 1").Should(Equal("1"))
		Expect(sql(ctx, "CREATE TABLE notes (note TEXT); INSERT INTO notes VALUES ('"+text+"')")).To(BeEmpty())
	})

	It("keeps its rows when its pod ends", func(ctx SpecContext) {
		mariadb.replacePods(ctx, func() {
			cluster.Kubectl(ctx, "delete pods --now -l platform.steward.sh/application=mariadb -n", mariadb.namespace)
		})
		Eventually(ctx, sql).WithArguments("SELECT note FROM notes").Should(Equal(text))
	})

	It("gets them back from the dump into an empty server, as the sample says", func(ctx SpecContext) {
		mariadb.runJob(ctx, "dump")
		const data = "data: /var/lib/mysql"
		mariadb.apply(ctx, "  team: web\n", "  team: web\n  suspended: true\n", data, "data: /damaged")
		mariadb.await(ctx, "Ready", "Suspended")
		mariadb.apply(ctx, data, "data: /damaged, restored: /var/lib/mysql")
		mariadb.await(ctx, "Ready", "Ready")
		Eventually(ctx, sql).WithArguments("SHOW TABLES").Should(BeEmpty())

		load := submatch(cluster.Read(sample), `kubectl exec deployment/mariadb -- sh -c '(.+)'`)
		Expect(cluster.Exec(ctx, mariadb.namespace, "deployment/mariadb", "sh", "-c", load)).Error().NotTo(HaveOccurred())
		Expect(sql(ctx, "SELECT note FROM notes")).To(Equal(text))
	})
})

// submatch returns the text matched by the only capturing group in pattern.
func submatch(text, pattern string) string {
	GinkgoHelper()
	found := regexp.MustCompile(pattern).FindStringSubmatch(text)
	Expect(found).To(HaveLen(2), pattern)
	return found[1]
}

// mariadbImage builds a substitute for the official MariaDB image from Debian's MariaDB package.
func mariadbImage() node.Image {
	GinkgoHelper()
	Expect("/usr/sbin/mariadbd").To(BeAnExistingFile(), "apt-get install mariadb-server")
	paths := []string{"/usr/sbin/mariadbd", "/usr/share/mysql", "/bin/sh"}
	for _, program := range []string{
		"mariadb", "mariadb-dump", "mariadb-install-db", "my_print_defaults", "resolveip",
		"cat", "chmod", "dirname", "expr", "hostname", "mkdir", "mv", "sed", "sleep", "uname",
	} {
		paths = append(paths, "/usr/bin/"+program)
	}
	return node.Image{
		Name:       "docker.io/library/mariadb:10.11.18",
		Paths:      paths,
		Files:      map[string]string{"/entrypoint": filepath.Join(cluster.Root, testdata, "mariadb-entrypoint.sh")},
		Contents:   map[string]string{"/etc/passwd": "mysql:x:999:999::/var/lib/mysql:/bin/sh\n"},
		Env:        []string{"PATH=/bin:/usr/bin:/usr/sbin"},
		Entrypoint: []string{"/entrypoint"},
	}
}
