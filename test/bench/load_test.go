//go:build bench

package bench

import (
	"cmp"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// load is a number of equal objects for an operator process, with their budgets.
type load struct {
	module string
	n      int
	// manifest has the number of the object as its only argument.
	manifest string
	// reads and writes are for each new object, restartReads for each object, and restRequests for each reconcile at rest.
	reads, writes, restartReads, restRequests float64
	// memory is in MiB.
	memory float64
}

func (l load) flag() string { return "--modules=" + l.module }

// objects parses the manifests, which would else be part of the measured time.
func (c *cluster) objects(l load) []*unstructured.Unstructured {
	all := make([]*unstructured.Unstructured, l.n)
	for i := range all {
		all[i] = c.parse(l.manifest, i)
	}
	return all
}

// creation is what the operator needs to make all objects of a load Ready.
type creation struct {
	usage
	seconds float64
	// memory is in MiB.
	memory float64
}

// createAll runs an operator until all objects of a load are created and Ready.
func (c *cluster) createAll(l load) creation {
	o := c.startOperator(l.flag())
	defer o.stop()
	all := c.objects(l)
	empty := o.usageWhenIdle(0)
	seconds := c.secondsUntilReady(all[0].DeepCopy(), l.n, func() {
		c.parallel(l.n, func(i int) error { return c.Admin.Create(c.t.Context(), all[i]) })
	})
	used := o.usageWhenIdle(l.n).since(empty)
	c.Expect(len(used.requests)).To(BeNumerically(">=", l.n), "the audit log shows the requests of a program named terdut-operator")
	progress(c.t, "all are Ready after %.1f s and %v", seconds, used.requests)
	return creation{usage: used, seconds: seconds, memory: o.peakMemory()}
}

// countAll checks all counts and the memory of a load. It returns the seconds until all were Ready.
func (c *cluster) countAll(r report, l load) float64 {
	created := c.createAll(l)
	r.requests("create-reads", created.requests.reads(), l.n, l.reads)
	r.requests("create-writes", created.requests.writes(), l.n, l.writes)
	r.figure("create-cpu", created.cpu*1000/float64(l.n), "ms", noBudget)
	settled := c.countSettled(r, l, 2)
	r.figure("memory", max(created.memory, settled), "MiB", l.memory)
	return created.seconds
}

const (
	// restartDiscovery is the budget of discovery requests in a restart, whatever the number of objects.
	restartDiscovery = 40
	// At rest, the operator may ask once in discoveryInterval for each kind that is needed and not installed. For the
	// Applications here, these are ServiceMonitor and PrometheusRule.
	discoveryInterval = 30 * time.Second
	missingKinds      = 2
)

// countSettled checks what Ready objects cost: in a restart, when a Secret is created that none of them reads, and in a number
// of resyncs. It returns the highest anonymous memory of the restart.
func (c *cluster) countSettled(r report, l load, resyncs int) float64 {
	progress(c.t, "restarting")
	o := c.startOperator(l.flag())
	restart := o.usageWhenIdle(l.n)
	discovery := restart.requests.discovery()
	r.requests("restart-discovery", discovery, 1, restartDiscovery)
	r.requests("restart-reads", restart.requests.reads().without(discovery), l.n, l.restartReads)
	r.requests("restart-writes", restart.requests.writes(), 1, 0)
	r.figure("restart-cpu", restart.cpu, "s", noBudget)

	namespace := cmp.Or(c.parse(l.manifest, 0).GetNamespace(), "default")
	c.Expect(c.Admin.Create(c.t.Context(), testenv.NewSecret(namespace, "unrelated", "TOKEN", "a-token-that-nobody-reads"))).To(Succeed())
	unrelated := o.usageWhenIdle(0).since(restart)
	r.requests("unrelated-secret-requests", unrelated.requests, 1, 0)
	r.figure("unrelated-secret-reconciles", unrelated.reconciles, "", 0)
	memory := o.peakMemory()
	o.stop()

	// With a short resync the operator is never idle, so no moment divides its start from the time at rest. What it sends
	// beyond the requests of the restart above is sent at rest.
	progress(c.t, "waiting for %d resyncs", resyncs)
	began := time.Now()
	o = c.startOperator(l.flag(), "--resync=1s")
	defer o.stop()
	rest := o.usageAfter(restart.reconciles + float64(resyncs*l.n))
	atRest := rest.requests.without(restart.requests)
	rechecks := int(time.Since(began) / discoveryInterval)
	r.requests("rest-discovery", atRest.discovery(), 1, float64(missingKinds*rechecks))
	r.requests("rest-requests", atRest.without(atRest.discovery()), int(rest.reconciles-restart.reconciles), l.restRequests)
	return memory
}
