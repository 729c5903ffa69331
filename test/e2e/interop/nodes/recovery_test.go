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

// recoveryCase is one way to lose data. It has an Application of its own, whose namespace is also its label.
type recoveryCase struct {
	app application
	// part is the part of make interop.
	part string
	// manifest returns the Application.
	manifest func() string
	// play causes the fault and recovers from it, while the pods write.
	play func(context.Context, *team)
}

// The cases run in this order. A lost node would disturb all others.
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

	// Each Application starts while the case before it plays, to save time. The nodes have no room for all at once.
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

// startClusterWithBackups starts three nodes, or joins kept ones. The bucket and all operators are on the first.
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
		"--set=modules.steward.site.backupStore=backups,modules.steward.site.storageClass="+node.DiskClass)
	Expect(cluster.Node.Uncordon(ctx, allNodes...)).To(Succeed())
}

// readmeManifest returns the Application of the README, under the name that the pages use. Its last block is the database.
func readmeManifest() string {
	return cluster.Read("config/samples/application/application.yaml",
		"name: payments-api", "name: shop", "ghcr.io/org/payments-api:v1.0.0", writerImage)
}

// smallManifest returns an Application with one pod, a generated key, and a database of one instance.
func smallManifest(database string) string {
	return cluster.Read(testdata+"small.yaml", "DATABASE", database)
}

// discard frees the CPU that a namespace uses, and does not wait for its end.
func (a application) discard(ctx context.Context) {
	cluster.Kubectl(ctx, "delete namespace --ignore-not-found --wait=false", a.namespace())
	cluster.Kubectl(ctx, "delete pods --all --now --wait=false -n", a.namespace())
}

// publishRowsLost publishes the sum of all cases. It is a lower bound if a case has failed before it could count.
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
