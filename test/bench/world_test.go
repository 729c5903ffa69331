//go:build bench

package bench

import (
	"fmt"
	"net/http"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

const (
	// tenants is the number of namespaces that the teams are spread over.
	tenants = 20
	// serverLatency is the time that the reference server takes for each request.
	serverLatency = 5 * time.Millisecond
	// The defaults of --resync, --server-qps and --server-burst.
	defaultResync = 10 * time.Minute
	defaultQPS    = 200
	defaultBurst  = 400
)

// world is a test environment with one terdut-server and teams in many namespaces. The operator runs in the test
// process, so the test can count its requests to the server and measure its heap.
type world struct {
	*cluster
	server  *v1alpha1.TerdutServer
	peer    *testenv.Peer
	tenants []string
	// stop is nil until an operator has been started.
	stop func() error

	mu    sync.Mutex // guards calls
	calls cost
}

func newWorld(t *testing.T) *world {
	w := &world{cluster: newCluster(t)}
	for range tenants {
		w.addTenant()
	}
	platform, err := w.Namespace(t.Context(), "platform", nil)
	w.Expect(err).NotTo(HaveOccurred())
	w.server = testenv.NewServer(platform)
	w.server.Spec.Database.PasswordSecretRef = nil
	w.peer, err = w.Network.Serve(platform, w.server.Name, refserver.Options{SkipValidation: true, Latency: serverLatency})
	w.Expect(err).NotTo(HaveOccurred())
	return w
}

// addTenant creates a namespace whose teams may use the server, and returns its index in w.tenants.
func (w *world) addTenant() int {
	tenant, err := w.Namespace(w.t.Context(), "tenant", map[string]string{testenv.AdmittedLabel: "true"})
	w.Expect(err).NotTo(HaveOccurred())
	w.tenants = append(w.tenants, tenant)
	return len(w.tenants) - 1
}

// cost counts the requests that the operator has sent.
type cost struct {
	// apiWrites is the number of writes to the Kubernetes API server, excluding Events.
	apiWrites float64
	// calls is the total number of requests to terdut-server. The other fields count subsets of these requests.
	calls, serverWrites, teamLists, accountLists float64
}

// RoundTrip implements http.RoundTripper for the operator's calls to the server.
func (w *world) RoundTrip(req *http.Request) (*http.Response, error) {
	w.mu.Lock()
	w.calls.calls++
	switch {
	case req.Method != http.MethodGet:
		w.calls.serverWrites++
	case req.URL.Path == "/api/teams":
		w.calls.teamLists++
	case req.URL.Path == wire.Path(wire.ListServiceAccounts):
		w.calls.accountLists++
	}
	w.mu.Unlock()
	return w.Network.RoundTrip(req)
}

// costOf counts the requests that the operator sends while the given function runs.
func (w *world) costOf(do func()) cost {
	namespaces := append([]string{w.server.Namespace}, w.tenants...)
	writes := len(w.Requests.Writes(namespaces...))
	w.mu.Lock()
	w.calls = cost{}
	w.mu.Unlock()
	do()
	w.mu.Lock()
	defer w.mu.Unlock()
	sent := w.calls
	sent.apiWrites = float64(len(w.Requests.Writes(namespaces...)) - writes)
	return sent
}

// restart stops the running operator, if any, and starts a new one.
func (w *world) restart(options controllers.Options, wrap ...func(http.RoundTripper) http.RoundTripper) {
	if w.stop != nil {
		w.Expect(w.stop()).To(Succeed())
	}
	options.Transport = w
	var err error
	w.stop, err = w.StartOperator(options, wrap...)
	w.Expect(err).NotTo(HaveOccurred())
}

// install starts an operator, creates the TerdutServer, and waits until the TerdutServer is Ready.
func (w *world) install() {
	w.restart(controllers.Options{Resync: defaultResync})
	w.Expect(w.Admin.Create(w.t.Context(), w.server)).To(Succeed())
	w.waitForServer(func() bool { return meta.IsStatusConditionTrue(w.server.Status.Conditions, v1alpha1.ConditionReady) })
}

func (w *world) waitForServer(done func() bool) {
	w.Eventually(func() (bool, error) {
		err := w.Admin.Get(w.t.Context(), client.ObjectKeyFromObject(w.server), w.server)
		return done(), err
	}).Should(BeTrue())
}

// team returns a TerdutTeam in one of the tenant namespaces, without creating it.
func (w *world) team(tenant int, prefix string, i int) *v1alpha1.TerdutTeam {
	name := fmt.Sprintf("%s-%04d", prefix, i)
	team := testenv.NewTeamResources(w.server, w.tenants[tenant%len(w.tenants)], name, name).Team
	team.Spec.DeletionPolicy = "" // measure the default
	return team
}

// createAll creates n teams across all tenant namespaces, and returns the number of seconds until they are Ready.
func (w *world) createAll(n int) float64 {
	return w.secondsUntilReady(w.team(0, "team", 0), n, func() {
		w.parallel(n, func(i int) error { return w.Admin.Create(w.t.Context(), w.team(i, "team", i)) })
	})
}

func (w *world) waitUntilReady(team *v1alpha1.TerdutTeam) {
	w.Eventually(func() (bool, error) {
		err := w.Admin.Get(w.t.Context(), client.ObjectKeyFromObject(team), team)
		return meta.IsStatusConditionTrue(team.Status.Conditions, v1alpha1.ConditionReady), err
	}).Should(BeTrue())
}

// reconciles returns the total number of TerdutTeam reconciles by all operators that have run in this process.
func (w *world) reconciles() int {
	families, err := metrics.Registry.Gather()
	w.Expect(err).NotTo(HaveOccurred())
	total := 0.0
	for _, family := range families {
		if family.GetName() != "controller_runtime_reconcile_total" {
			continue
		}
		for _, series := range family.GetMetric() {
			// The first label is "controller".
			if series.GetLabel()[0].GetValue() == "terdutteam" {
				total += series.GetCounter().GetValue()
			}
		}
	}
	return int(total)
}

// restartAndReconcile restarts the operator, and waits until it has completed the given number of TerdutTeam
// reconciles.
func (w *world) restartAndReconcile(options controllers.Options, reconciles int) {
	w.Expect(w.stop()).To(Succeed())
	before := w.reconciles()
	w.restart(options)
	w.Eventually(w.reconciles).Should(BeNumerically(">=", before+reconciles))
}
