//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	ctrl "sigs.k8s.io/controller-runtime"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

const (
	// patience is the default timeout for a change to take effect. After a crash, the operator's leader lease stays
	// valid for another 15 seconds, and the next crash may happen before the operator has caught up.
	patience = 4 * time.Minute
	// stepLimit is the timeout for a single step.
	stepLimit = 10 * time.Minute
)

// step depends on the state left by the previous step. If kill is true, an operator pod is killed while the step runs.
type step struct {
	name string
	do   func(context.Context)
	kill bool
}

// lifecycleSteps covers the lifecycle of an installation.
var lifecycleSteps = []step{
	{"Helm installs the operator", install, false},
	{"the sample becomes Ready, on a real PostgreSQL", applySample, true},
	{"Alertmanager pages through the generated Secret", page, true},
	{"the password of the database is changed", changePassword, true},
	{"the key of the operator is rotated", rotateKey, true},
	{"API server and etcd are restarted", restartControlPlane, true},
	{"the pod of the server is killed", killServer, true},
	{"the server is deleted, and applied again", deleteAndApply, true},
	{"CloudNativePG and module steward are installed", installNeighbours, false},
	// A node with 2 cores can run only one Application of this size at a time.
	{"a sandbox of the documented class runs an application with three instances of PostgreSQL", startSandbox, false},
	{"the sandbox is suspended and resumed, and no number is lost", suspendSandbox, false},
	{"the sandbox goes with its App", deleteSandbox, false},
	{"the Application of the README is Ready, with three instances of PostgreSQL", applyApplication, true},
	{"the primary of the database ends, and no number is lost", killPrimary, true},
	{"at rest, no operator changes what another one wrote", rest, false},
	{"what was changed by hand is restored", changeByHand, false},
	{"rolling updates and a renamed port drop no request", rollOutUnderLoad, false},
	{"the database is kept without its block, and taken back", removeDatabase, true},
	{"outages and a test alert reach a team and a webhook, through Prometheus and Alertmanager", onCall, true},
	{"Helm uninstalls the operator, and no resource is changed", uninstall, false},
	{"the full removal leaves nothing", remove, false},
	{"the operator works with Roles in two namespaces", namespaced, false},
}

func TestEndToEnd(t *testing.T) {
	if os.Getenv("E2E") == "" {
		t.Skip("this needs a whole node: make e2e")
	}
	ctrl.SetLogger(logr.Discard())
	RegisterFailHandler(Fail)
	SetDefaultEventuallyTimeout(patience)
	SetDefaultEventuallyPollingInterval(500 * time.Millisecond)
	suite, reporter := GinkgoConfiguration()
	suite.FailFast = true
	RunSpecs(t, "End to end", suite, reporter)
}

var _ = Describe("An installation", Ordered, func() {
	passed := 0
	steps := lifecycleSteps
	if previousCheckout != "" {
		steps = upgradeSteps
	}

	BeforeAll(func(ctx SpecContext) {
		Expect(start(ctx)).To(Succeed())
	}, NodeTimeout(stepLimit))

	for i, s := range steps {
		It(fmt.Sprintf("%02d %s", i+1, s.name), func(ctx SpecContext) {
			begin := time.Now()
			var killing sync.WaitGroup
			var killed error
			if s.kill {
				killing.Go(func() { killed = kill(ctx) })
			}
			s.do(ctx)
			killing.Wait()
			Expect(killed).To(Succeed(), "end a pod of the operator")
			passed++
			say("%2d/%d ok, %3.0f s: %s", i+1, len(steps), time.Since(begin).Seconds(), s.name)
		}, NodeTimeout(stepLimit))
	}

	AfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() && cluster.Client != nil {
			cluster.Dump(ctx, cluster.Dir)
		}
	})

	AfterAll(func() {
		Expect(errors.Join(
			stop(),
			figures.Value("e2e", "e2e-operator-kills", kills, ""),
			figures.Count("e2e", "e2e-steps", passed, len(steps)),
		)).To(Succeed())
	})
})
