//go:build e2e

package nodes

import (
	"context"
	"slices"
	"strconv"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// recoveryCase is a data loss scenario. Each case has its own Application, whose namespace is also the case's Ginkgo
// label.
type recoveryCase struct {
	app application
	// part is the value of PARTS that selects this case in `make interop`.
	part string
	// manifest returns the Application's manifest.
	manifest func() string
	// play injects the fault and recovers from it, while the pods keep writing.
	play func(context.Context, *team)
}

// The cases run in this order. The node loss comes last, because it would disrupt all other cases.
var recoveryCases = []recoveryCase{
	{"full-of-wal/shop", "recovery", func() string { return smallManifest("{storage: " + smallDisk + "}") }, fillWithWAL},
	{"full-of-data/shop", "recovery", func() string { return readmeManifest() + "    storage: " + smallDisk }, fillWithData},
	{"removed/shop", "recovery", func() string { return smallManifest("{deletionPolicy: Delete}") }, removeDatabase},
	{"git-first/shop", "recovery", func() string { return smallManifest("{}") }, applyGitFirst},
	{"saved/shop", "velero", func() string { return smallManifest("{}") }, restoreWithVelero},
	{"broken-standby/shop", "recovery", standbyManifest, breakStandby},
	{withoutSlots, "recovery", func() string { return standbyManifest() + "    version: 18\n" }, breakStandby},
	{"dropped-table/shop", "recovery", readmeManifest, dropTable},
	{losesNode, "recovery", readmeManifest, loseNode},
}

func (c recoveryCase) labels() Labels { return Label(c.part, c.app.namespace()) }

var _ = Describe("Recovery", Ordered, ContinueOnFailure, func() {
	logs := &writerLogs{apps: []application{restoredByVelero}}
	var teams []*team

	// To save time, each Application is deployed while the previous case runs. The nodes do not have the capacity to
	// run all of them at the same time.
	deployed := 0
	deployNext := func(ctx context.Context) {
		if deployed == len(teams) {
			return
		}
		next := teams[deployed]
		deployed++
		next.createNamespace(ctx)
		next.deploy(ctx)
	}

	BeforeAll(func(ctx SpecContext) {
		startClusterWithBackups(ctx)
		DeferCleanup(repeat(time.Second, logs.open))
		DeferCleanup(repeat(2*time.Second, narrator{}.tell))
		DeferCleanup(publishRowsLost, teams)
		if slices.ContainsFunc(teams, func(t *team) bool { return t.app == withoutSlots }) {
			cluster.Load(ctx, cluster.CondaPostgresImage(18))
		}
		deployNext(ctx)
	})

	for _, c := range recoveryCases {
		t := &team{recoveryCase: c, logs: logs}
		logs.apps = append(logs.apps, c.app)
		if c.labels().MatchesLabelFilter(GinkgoLabelFilter()) {
			teams = append(teams, t)
		}
		It(c.app.namespace(), c.labels(), func(ctx SpecContext) {
			DeferCleanup(func(ctx SpecContext) { t.app.discard(ctx) })
			deployNext(ctx)
			t.openShell(ctx)
			t.startWriting(ctx)
			c.play(ctx, t)
		})
	}
})

// startClusterWithBackups starts three nodes, or reuses a cluster kept from an earlier run. The S3 server and all
// operators run on the first node.
func startClusterWithBackups(ctx context.Context) {
	cluster.Start(ctx, "interop/recovery")
	if cluster.Node == nil {
		Expect(node.Names()).To(Equal(allNodes), "NODE must be a cluster that this part has kept")
		return
	}
	say("adding two nodes")
	Expect(cluster.Node.Add(ctx)).To(Equal(lostNode))
	Expect(cluster.Node.Add(ctx)).To(Equal(thirdNode))
	installDatabasesAndWriter(ctx)
	cluster.InstallBackups(ctx)
	installOperator(ctx, "--values=../testdata/isolation/values.yaml",
		"--set=modules.steward.site.backupStore=backups,modules.steward.site.volumeBackupSecret=none",
		"--set=modules.steward.site.storageClass="+node.DiskClass)
	Expect(cluster.Node.Uncordon(ctx, allNodes...)).To(Succeed())
}

// readmeManifest returns the README's sample Application, renamed to "shop" to match the guides. The manifest ends with
// spec.database, so callers can append database fields.
func readmeManifest() string {
	return cluster.Read("config/samples/application/application.yaml",
		"name: payments-api", "name: shop", "ghcr.io/org/payments-api:v1.0.0", writerImage)
}

// smallManifest returns an Application with one pod, a generated key, and a database of one instance.
func smallManifest(database string) string {
	return cluster.Read(testdata+"small.yaml", "DATABASE", database)
}

// discard starts deleting the Application's namespace, and deletes its pods immediately to free their CPU. It does not
// wait for the deletion to finish.
func (a application) discard(ctx context.Context) {
	cluster.Kubectl(ctx, "delete namespace --ignore-not-found --wait=false", a.namespace())
	cluster.Kubectl(ctx, "delete pods --all --now --wait=false -n", a.namespace())
}

// publishRowsLost publishes the total number of rows lost in all cases. The total is marked as a lower bound if a case
// failed before it counted its rows.
func publishRowsLost(teams []*team) {
	sum := 0
	bound := ""
	for _, t := range teams {
		sum += t.rowsLost
		if !t.hasCounted {
			bound = ">="
		}
	}
	publish("recovery-rows-lost", bound+strconv.Itoa(sum), "")
}
