//go:build bench

package bench

import (
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// program returns the path of the operator binary. Unless the -operator flag is set, the first call builds it.
var program = sync.OnceValues(func() (string, error) { return build("terdut-operator", *binary) })

// build builds one of the programs in cmd and returns its path, unless the path of another build is given.
func build(name, given string) (string, error) {
	if given != "" {
		return given, nil
	}
	path := testenv.Path("bin", name)
	cmd := exec.Command("go", "build", "-o", path, "./cmd/"+name)
	cmd.Dir = testenv.Path()
	if output, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build %s: %w: %s", name, err, output)
	}
	return path, nil
}

// operator is an operator that runs as a separate process, so that its CPU time and memory can be measured.
type operator struct {
	*cluster
	process *process.Process
	metrics string
	// earlier is the number of requests in the audit log that previous operator processes sent.
	earlier int
	memory  *memorySampler
}

// startOperator starts an operator process. It is stopped when the test ends, unless the caller stops it earlier.
func (c *cluster) startOperator(flags ...string) *operator {
	path, err := program()
	c.Expect(err).NotTo(HaveOccurred())
	o := &operator{cluster: c, metrics: process.FreeAddress("127.0.0.1"), earlier: len(c.audited())}
	flags = append(flags, "--kubeconfig="+c.Plane.AdminKubeconfig(), "--metrics-bind-address="+o.metrics, "--health-probe-bind-address=0")
	o.process, err = process.Start(c.limit.command(path, flags...))
	c.Expect(err).NotTo(HaveOccurred())
	o.memory = sampleMemory(o.process)
	c.t.Cleanup(o.stop)
	c.Eventually(o.scrape, 2*time.Minute).Should(HaveKey("controller_runtime_max_concurrent_reconciles"))
	return o
}

func (o *operator) stop() { o.process.Stop(time.Second) }

// scrape fetches the operator's metrics, and returns the sum over all series of each metric.
func (o *operator) scrape() (map[string]float64, error) {
	response, err := http.Get("http://" + o.metrics + "/metrics")
	if err != nil {
		return nil, err
	}
	// The response body is only read, so a close error does not matter.
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	sums := map[string]float64{}
	for line := range strings.Lines(string(text)) {
		number := strings.TrimSpace(line[strings.LastIndex(line, " ")+1:])
		if value, parseErr := strconv.ParseFloat(number, 64); parseErr == nil {
			sums[line[:strings.IndexAny(line, " {")]] += value
		}
	}
	return sums, err
}

// usage contains the requests, reconciles and CPU time of an operator process since it started.
type usage struct {
	requests   requests
	reconciles float64
	// cpu is in seconds.
	cpu float64
}

func (u usage) since(before usage) usage {
	return usage{requests: u.requests[len(before.requests):], reconciles: u.reconciles - before.reconciles, cpu: u.cpu - before.cpu}
}

// usageAfter waits until the operator has completed at least the given number of reconciles. It returns the requests
// and reconciles so far.
func (o *operator) usageAfter(reconciles float64) usage {
	var u usage
	o.Eventually(func() float64 {
		metrics, err := o.scrape()
		o.Expect(err).NotTo(HaveOccurred())
		u.reconciles = metrics["controller_runtime_reconcile_total"]
		return u.reconciles
	}, patience, time.Second).Should(BeNumerically(">=", reconciles))
	u.requests = o.audited()[o.earlier:]
	return u
}

// usageWhenIdle waits until the operator has completed at least the given number of reconciles and has then been idle
// for a second. It returns the usage so far.
func (o *operator) usageWhenIdle(reconciles int) usage {
	u := usage{reconciles: -1}
	reported := time.Now()
	o.Eventually(func() bool {
		metrics, err := o.scrape()
		o.Expect(err).NotTo(HaveOccurred())
		before := u.reconciles
		u.reconciles = metrics["controller_runtime_reconcile_total"]
		u.cpu = metrics["process_cpu_seconds_total"]
		pending := metrics["workqueue_depth"] + metrics["controller_runtime_active_workers"]
		if time.Since(reported) > 30*time.Second {
			progress(o.t, "%.0f reconciles are done, %.0f are pending", u.reconciles, pending)
			reported = time.Now()
		}
		return u.reconciles >= float64(reconciles) && u.reconciles == before && pending == 0
	}, patience, time.Second).Should(BeTrue())
	u.requests = o.audited()[o.earlier:]
	return u
}
