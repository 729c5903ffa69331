//go:build e2e

package interop

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/postgres"
)

const (
	clusters       = "clusters.postgresql.cnpg.io"
	turnAnnotation = "terdut.ryuvia.com/image-update"
)

// The specs build on each other, and every one of them ends with healthy databases.
var _ = Describe("A PostgreSQL update", Label("image-updates"), Ordered, func() {
	var (
		shop = application{"images-c", "shop"} // development
		blog = application{"images-b", "blog"} // standard, with standbys and backups
		bank = application{"images-d", "bank"} // standard, and after blog by its namespace
		wiki = application{"images-d", "wiki"} // standard, and paused once it is pinned
		// major is the version of the local PostgreSQL, and current is the last good image.
		major, current string
	)
	previousRelease := os.Getenv("PREVIOUS_OPERATOR")

	// load loads a variant of the local PostgreSQL. If script is not empty, it runs whenever the server is started, but
	// neither in the image's test nor when CloudNativePG reads a parameter.
	load := func(ctx context.Context, minor int, script string, without ...string) string {
		image := cluster.PostgresImage(ctx)
		image.Name = fmt.Sprintf("terdut-e2e.local/postgresql:%s.%d", major, minor)
		image.Exclude = append(image.Exclude, without...)
		if script != "" {
			bin, err := postgres.Programs()
			Expect(err).NotTo(HaveOccurred())
			const wrapper = "#!/bin/sh\ncase \"$*\" in *' -C '*) ;; '-D '*) %s ;; esac\nexec %s/postgres \"$@\"\n"
			image.Contents["/bin/postgres"] = fmt.Sprintf(wrapper, script, bin)
		}
		cluster.Load(ctx, image)
		return image.Name
	}
	publish := func(ctx context.Context, image string) {
		cluster.Progressf("      the catalog lists %s", image)
		cluster.Apply(ctx, "", cluster.Read(testdata+"image-catalog.yaml", "major: 18", "major: "+major, "IMAGE", image))
	}
	create := func(ctx context.Context, app application, tier, database string) {
		cluster.Apply(ctx, app.namespace, fmt.Sprintf(`{apiVersion: platform.steward.sh/v1alpha1, kind: Application,
			metadata: {name: %s}, spec: {team: a, owner: a@example.com, tier: %s,
			database: {version: '%s', size: small, storage: 256Mi, extensions: [pg_trgm], %s}}}`, app.name, tier, major, database))
	}
	install := func(ctx context.Context, flags ...string) {
		cluster.InstallChart(ctx, append(flags, "--values=testdata/values.yaml",
			"--set=modules.steward.site.imageCatalog=postgresql-standard-trixie")...)
	}
	installPrevious := func(ctx context.Context) {
		install(ctx, "--set=image.repository=terdut-e2e.local/operator,image.tag=previous")
	}

	BeforeAll(func(ctx SpecContext) {
		cluster.InstallBackups(ctx)
		_, version, _ := strings.Cut(cluster.PostgresImage(ctx).Name, ":")
		major, _, _ = strings.Cut(version, ".")
		current = load(ctx, 90, "")
		publish(ctx, current)
		if previousRelease == "" {
			install(ctx)
		} else {
			cluster.Load(ctx, cluster.ProgramImage("terdut-e2e.local/operator:previous", previousRelease))
			installPrevious(ctx)
		}
		for _, app := range []application{shop, blog, bank} {
			newNamespace(ctx, app.namespace)
		}
		cluster.Apply(ctx, blog.namespace, cluster.Read(testdata+"store.yaml", "BUCKET", strings.ToLower(rand.Text())))
		const single = "highAvailability: false, backup: {enabled: false}"
		create(ctx, shop, "development", single)
		create(ctx, blog, "standard", "highAvailability: true")
		create(ctx, bank, "standard", single)
		create(ctx, wiki, "standard", single)
		for _, app := range []application{shop, bank, wiki, blog} {
			app.await(ctx, "Ready", "Ready")
			writeRows(ctx, app)
		}
		addConsoleWorkload(ctx, shop)
		awaitArchived(ctx, blog, switchWAL(ctx, blog))
		awaitBackup(ctx, blog)
	})

	It("pins the databases, and restarts none in an upgrade or a downgrade of the operator", func(ctx SpecContext) {
		before := serverStarts(ctx, shop, blog, bank, wiki)
		expectPinned := func(logsLockWaits string) {
			GinkgoHelper()
			for _, app := range []application{shop, blog, bank, wiki} {
				Eventually(ctx, app.image).Should(Equal(current + " postgresql-standard-trixie <none> <none>"))
				Eventually(ctx, app.sql).WithArguments("SHOW log_lock_waits").Should(Equal(logsLockWaits))
				app.await(ctx, "Ready", "Ready")
			}
		}
		install(ctx)
		expectPinned("on")
		if previousRelease != "" {
			installPrevious(ctx)
			expectPinned("off")
			install(ctx)
			expectPinned("on")
		}
		Consistently(ctx, func() []string { return serverStarts(ctx, shop, blog, bank, wiki) }, 20*time.Second, 5*time.Second).
			Should(Equal(before))
		wiki.pause(ctx, true)
	})

	It("restarts nothing for an image that is incomplete or cannot be pulled", func(ctx SpecContext) {
		before := serverStarts(ctx, shop, blog, bank, wiki)
		publish(ctx, load(ctx, 91, "", "pg_trgm.so"))
		for _, app := range []application{shop, blog, bank} {
			Eventually(ctx, app.image).Should(HaveSuffix(" TestFailed"))
			app.await(ctx, "Ready", "Ready")
		}
		Eventually(ctx, shop.message).WithArguments("DatabaseReady").Should(ContainSubstring("it failed its test"))
		Expect(cluster.Kubectl(ctx, "logs job/shop-db.image -n", shop.namespace)).To(ContainSubstring("pg_trgm"))

		publish(ctx, "terdut-e2e.local/missing:"+major+".92")
		Eventually(ctx, cluster.Kubectl).WithArguments("get pods -l job-name=shop-db.image -n", shop.namespace).
			Should(ContainSubstring("ImagePullBackOff"))
		Expect(serverStarts(ctx, shop, blog, bank, wiki)).To(Equal(before))
	})

	It("updates the tiers in order across a restart of the operator, and skips a paused Application", func(ctx SpecContext) {
		paused := serverStarts(ctx, wiki)
		current = load(ctx, 93, "")
		publish(ctx, current)
		Eventually(ctx, shop.image).Should(HaveSuffix(" Updating"))
		cluster.Kubectl(ctx, "rollout restart deployment -n", cluster.Namespace)
		for _, app := range []application{shop, blog, bank} {
			Eventually(ctx, app.image).WithTimeout(2 * timeout).Should(Equal(current + " postgresql-standard-trixie <none> <none>"))
			cluster.Progressf("      %s is updated", app.name)
			Eventually(ctx, app.get).Should(HaveField("Status.Database.Image", current))
			Expect(readRows(ctx, app)).To(HaveLen(batchSize))
		}
		starts := serverStarts(ctx, shop, blog, bank)
		Expect(slices.IsSorted(starts)).To(BeTrue(), "%q", starts)
		Expect(wiki.image(ctx)).To(HaveSuffix(current + " Paused"))
		Expect(serverStarts(ctx, wiki)).To(Equal(paused))
	})

	It("reverts an image that crashes, halts in the second namespace, and restores meanwhile", func(ctx SpecContext) {
		untouched := serverStarts(ctx, blog, bank)
		crashing := load(ctx, 94, "exit 1")
		publish(ctx, crashing)
		Eventually(ctx, shop.image).Should(HaveSuffix(" Updating"))
		began := time.Now()
		Eventually(ctx, shop.image).Should(HaveSuffix(" Failed"))
		Eventually(ctx, shop.trySQL).WithArguments("SELECT count(*) FROM orders").Should(Equal(fmt.Sprint(batchSize)))
		cluster.Progressf("      the single instance serves again %s after its turn began", time.Since(began).Round(time.Second))
		Eventually(ctx, blog.image).Should(HaveSuffix(" Failed"))
		Eventually(ctx, bank.image).Should(HaveSuffix(crashing + " Halted"))
		Eventually(ctx, blog.message).WithArguments("DatabaseReady").Should(HavePrefix("Cluster blog-db is ready"))
		Expect(serverStarts(ctx, blog, bank)).To(Equal(untouched), "the primary beside the failed standby kept serving")

		restored := application{blog.namespace, "copy"}
		create(ctx, restored, "development", "restore: {archive: "+archiveOf(ctx, blog)+"}, deletionPolicy: Delete, backup: {enabled: false}")
		restored.await(ctx, "Ready", "Ready")
		Expect(restored.image(ctx)).To(HavePrefix(current + " "))
		Expect(readRows(ctx, restored)).To(Equal(readRows(ctx, blog)))
		Expect(restored.sql(ctx, "SHOW temp_file_limit")).To(Equal("-1"))
		cluster.Kubectl(ctx, "delete sapp copy -n", blog.namespace)
	})

	It("never evicts a slow recovery, continues in other namespaces, and holds a migration", func(ctx SpecContext) {
		blog.pause(ctx, true)
		current = load(ctx, 95, `[ "$NAMESPACE" != `+shop.namespace+` ] || sleep 150`)
		publish(ctx, current)
		Eventually(ctx, shop.image).Should(HaveSuffix(current + " Updating"))
		shop.patch(ctx, `{"migration": {"command": ["psql", "-v", "ON_ERROR_STOP=1", "-c",
			"CREATE TABLE released AS SELECT pg_postmaster_start_time() AS started"]}}`)
		pod := func() (string, error) {
			return cluster.TryKubectl(ctx, "get pod shop-db-1 -o jsonpath={.spec.containers[0].image},{.metadata.uid} -n", shop.namespace)
		}
		Eventually(ctx, pod).Should(HavePrefix(current))
		recovering, err := pod()
		Expect(err).NotTo(HaveOccurred())
		Eventually(ctx, bank.image).Should(HaveSuffix(" Queued"))

		// Date the turn back, instead of waiting until it is overdue.
		turn := cluster.Kubectl(ctx, "get", clusters, `shop-db -o jsonpath={.metadata.annotations.terdut\.ryuvia\.com/image-update} -n`,
			shop.namespace)
		earlier := time.Now().Add(-20 * time.Minute).UTC().Format(time.RFC3339)
		cluster.Kubectl(ctx, "annotate --overwrite", clusters, "shop-db -n", shop.namespace,
			turnAnnotation+"="+regexp.MustCompile(`\d{4}-[^"]+Z`).ReplaceAllString(turn, earlier))
		Eventually(ctx, shop.image).Should(HaveSuffix(" Overdue"))
		Eventually(ctx, bank.image).Should(HaveSuffix(" Updating"))
		Expect(shop.image(ctx)).To(HaveSuffix(" Overdue"))

		for _, app := range []application{shop, bank} {
			Eventually(ctx, app.image).Should(Equal(current + " postgresql-standard-trixie <none> <none>"))
		}
		Expect(pod()).To(Equal(recovering))
		shop.await(ctx, "Ready", "Ready")
		Expect(cluster.Kubectl(ctx, "get pods -o name -l platform.steward.sh/application=shop.migration -n", shop.namespace)).
			To(MatchRegexp(`^\S+\n?$`), "the migration has run once")
		Expect(shop.sql(ctx, "SELECT started = pg_postmaster_start_time() FROM released")).To(Equal("t"))
	})

	It("has the metrics of an abandoned slot, and names the slot when the disk is full", func(ctx SpecContext) {
		bank.sql(ctx, "SELECT pg_create_physical_replication_slot('abandoned', true)")
		for range 10 {
			bank.sql(ctx, "SELECT pg_logical_emit_message(false, 'a', 'b'), pg_switch_wal()")
		}
		metrics := "/api/v1/namespaces/" + bank.namespace + "/pods/bank-db-1:9187/proxy/metrics"
		Eventually(ctx, cluster.Kubectl).WithArguments("get --raw", metrics).Should(And(
			MatchRegexp(`cnpg_pg_replication_slots_active{[^}]*slot_name="abandoned"[^}]*} 0`),
			MatchRegexp(`cnpg_pg_replication_slots_pg_wal_lsn_diff{[^}]*slot_name="abandoned"[^}]*} [\d.]+e\+08`),
			ContainSubstring("cnpg_pg_database_xid_age{"), ContainSubstring("cnpg_pg_database_mxid_age{"),
			ContainSubstring("cnpg_pg_replication_in_recovery 0"),
		))

		// The node's volumes have no size limit, so report the full disk in CloudNativePG's place.
		cluster.Kubectl(ctx, "annotate", clusters, "bank-db cnpg.io/reconciliationLoop=disabled -n", bank.namespace)
		full := []byte(`{"status": {"phase": "Not enough disk space"}}`)
		Expect(cluster.Client.Status().Patch(ctx, objects.New("postgresql.cnpg.io/v1", "Cluster", bank.namespace, "bank-db"),
			client.RawPatch(types.MergePatchType, full))).To(Succeed())
		Eventually(ctx, bank.message).WithArguments("DatabaseReady").Should(ContainSubstring("replication slot abandoned"))
		cluster.Kubectl(ctx, "annotate", clusters, "bank-db cnpg.io/reconciliationLoop- -n", bank.namespace)
		for _, app := range []application{blog, wiki} {
			app.pause(ctx, false)
		}
	})
})

// image returns the columns that the manual's command prints for a database: its image, its catalog, the pending image
// and its state.
func (a application) image(ctx context.Context) string {
	GinkgoHelper()
	command := exec.CommandContext(ctx, "sh", "-c", cluster.CodeBlock("services/database.md", "Security releases", "custom-columns"))
	command.Env = append(os.Environ(), "PATH="+filepath.Dir(cluster.Program("kubectl"))+":"+os.Getenv("PATH"), "KUBECACHEDIR=/run/kubectl")
	output, err := cluster.Run(command)
	Expect(err).NotTo(HaveOccurred())
	for line := range strings.Lines(output) {
		if columns := strings.Fields(line); len(columns) > 2 && columns[0] == a.namespace && columns[1] == a.name+"-db" {
			return strings.Join(columns[2:], " ")
		}
	}
	return ""
}

func (a application) pause(ctx context.Context, isPaused bool) {
	GinkgoHelper()
	cluster.Kubectl(ctx, "annotate --overwrite sapp", a.name, fmt.Sprint("platform.steward.sh/paused=", isPaused), "-n", a.namespace)
}

// serverStarts returns the time at which the primary of each database was started.
func serverStarts(ctx context.Context, apps ...application) (starts []string) {
	GinkgoHelper()
	for _, app := range apps {
		starts = append(starts, app.sql(ctx, "SELECT pg_postmaster_start_time()"))
	}
	return starts
}
