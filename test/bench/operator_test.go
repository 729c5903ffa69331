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

// program returns the path of the operator, which it builds at the first call.
var program = sync.OnceValues(func() (string, error) {
	if *binary != "" {
		return *binary, nil
	}
	path := testenv.Path("bin", "terdut-operator")
	build := exec.Command("go", "build", "-o", path, "./cmd/terdut-operator")
	build.Dir = testenv.Path()
	if output, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build the operator: %w: %s", err, output)
	}
	return path, nil
})

// operator is the operator as a process of its own, so that its CPU time and memory can be read.
type operator struct {
	*cluster
	process *process.Process
	metrics string
	// earlier is the number of requests that its predecessors have sent.
	earlier int
	memory  *memorySampler
}

// startOperator starts an operator, which ends with the test at the latest.
func (c *cluster) startOperator(flags ...string) *operator {
	path, err := program()
	c.Expect(err).NotTo(HaveOccurred())
	o := &operator{cluster: c, metrics: process.FreeAddress("127.0.0.1"), earlier: len(c.audited())}
	flags = append(flags, "--kubeconfig="+c.Plane.AdminKubeconfig(), "--metrics-bind-address="+o.metrics, "--health-probe-bind-address=0")
	o.process, err = process.Start(exec.Command(path, flags...))
	c.Expect(err).NotTo(HaveOccurred())
	o.memory = sampleMemory(o.process)
	c.t.Cleanup(o.stop)
	c.Eventually(o.scrape, 2*time.Minute).Should(HaveKey("controller_runtime_max_concurrent_reconciles"))
	return o
}

func (o *operator) stop() { o.process.Stop(time.Second) }

// scrape returns the sum of the series of each metric.
func (o *operator) scrape() (map[string]float64, error) {
	response, err := http.Get("http://" + o.metrics + "/metrics")
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }() // it was read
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

// usage is what an operator has cost since its start.
type usage struct {
	requests   requests
	reconciles float64
	// cpu is in seconds.
	cpu float64
}

func (u usage) since(before usage) usage {
	return usage{requests: u.requests[len(before.requests):], reconciles: u.reconciles - before.reconciles, cpu: u.cpu - before.cpu}
}

// usageAfter waits until the operator has done a number of reconciles.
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

// usageWhenIdle waits until the operator has done at least a number of reconciles, and then none for a second.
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
