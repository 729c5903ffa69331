package bench

import (
	"bufio"
	"errors"
	"flag"
	"fmt"
	"math"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/test/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/process"
	"git.ryuvia.com/niklas/terdut-operator/test/testenv"
)

var binary = flag.String("operator", "", "a program named terdut-operator to measure with Applications and Apps, in place of this tree")

// cluster is a control plane with the operator as a process of its own, so that its CPU time and memory can be read.
type cluster struct {
	*WithT
	*testenv.Env
	t        *testing.T
	operator *process.Process
	metrics  string
}

func newCluster(t *testing.T, kube ...string) *cluster {
	t.Helper()
	ctrl.SetLogger(logr.Discard())
	c := &cluster{WithT: NewWithT(t), t: t}
	c.SetDefaultEventuallyTimeout(15 * time.Minute)
	c.SetDefaultEventuallyPollingInterval(200 * time.Millisecond)
	if *binary == "" {
		*binary = testenv.Path("bin", "terdut-operator")
		output, err := exec.CommandContext(t.Context(), "go", "build", "-o", *binary, testenv.Path("cmd", "terdut-operator")).CombinedOutput()
		c.Expect(err).NotTo(HaveOccurred(), "%s", output)
	}
	var err error
	c.Env, err = testenv.Start(t.Context(), kube...)
	c.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() {
		c.stopOperator()
		c.Expect(c.Stop()).To(Succeed())
	})
	return c
}

// report publishes a figure under the name of the test, which fails if it is over its budget.
func (c *cluster) report(name string, value float64, unit string, budget float64) {
	c.t.Helper()
	name, value = strings.ToLower(strings.NewReplacer("Test", "", "/", "-").Replace(c.t.Name()))+"-"+name, math.Round(value*100)/100
	c.Expect(figures.Value(suite, name, value, unit)).To(Succeed())
	if value > budget {
		c.t.Errorf("%s is %v, and may be %v", name, value, budget)
	}
}

// restartOperator starts the operator in place of the one that runs. It returns the usage before the start.
func (c *cluster) restartOperator(flags ...string) usage {
	c.stopOperator()
	before := c.requests()
	c.metrics = process.FreeAddress("127.0.0.1")
	var err error
	c.operator, err = process.Start(exec.Command(*binary, append(flags,
		"--kubeconfig="+c.Plane.AdminKubeconfig(), "--metrics-bind-address="+c.metrics, "--health-probe-bind-address=0")...))
	c.Expect(err).NotTo(HaveOccurred())
	c.Eventually(c.scrape, time.Minute).Should(HaveKey("workqueue_depth"))
	return before
}

func (c *cluster) stopOperator() {
	if c.operator != nil {
		c.operator.Stop(time.Second)
		c.operator = nil
	}
}

// scrape returns the sum of the series of each metric of the operator.
func (c *cluster) scrape() (map[string]float64, error) {
	response, err := http.Get("http://" + c.metrics + "/metrics")
	if err != nil {
		return nil, err
	}
	sums, lines := map[string]float64{}, bufio.NewScanner(response.Body)
	for lines.Scan() {
		line := lines.Text()
		if value, parseErr := strconv.ParseFloat(line[strings.LastIndex(line, " ")+1:], 64); parseErr == nil {
			sums[line[:strings.IndexAny(line, " {")]] += value
		}
	}
	return sums, errors.Join(lines.Err(), response.Body.Close())
}

// usage is what the operator has cost. Watches and discovery are not among the reads.
type usage struct{ gets, lists, writes, reconciles, cpu float64 }

func (u usage) since(before usage) usage {
	return usage{u.gets - before.gets, u.lists - before.lists, u.writes - before.writes, u.reconciles - before.reconciles, u.cpu - before.cpu}
}

// requests counts the requests of the operator in the audit log of the API server.
func (c *cluster) requests() (u usage) {
	files, _ := filepath.Glob(testenv.Path(".rbac", suite+"*.log"))
	c.Expect(files).NotTo(BeEmpty())
	for _, file := range files {
		log, err := os.ReadFile(file)
		c.Expect(err).NotTo(HaveOccurred())
		for line := range strings.Lines(string(log)) {
			switch has := func(text string) bool { return strings.Contains(line, text) }; {
			case !has(`"userAgent":"terdut-operator`), !has(`"objectRef"`), has(`"verb":"watch"`):
			case has(`"verb":"get"`):
				u.gets++
			case has(`"verb":"list"`):
				u.lists++
			default:
				u.writes++
			}
		}
	}
	return u
}

// usageAfter waits until the operator has done at least some reconciles and has none to do.
func (c *cluster) usageAfter(reconciles float64) usage {
	var metrics map[string]float64
	c.Eventually(func() (idle bool, err error) {
		c.Expect(pause(c.t.Context(), 2*time.Second)).To(Succeed()) // for events that are on their way, and because a scrape costs CPU
		metrics, err = c.scrape()
		return metrics["controller_runtime_reconcile_total"] >= reconciles && metrics["workqueue_depth"]+metrics["controller_runtime_active_workers"] == 0, err
	}).Should(BeTrue())
	u := c.requests()
	u.reconciles, u.cpu = metrics["controller_runtime_reconcile_total"], metrics["process_cpu_seconds_total"]
	return u
}

// peakMemory returns the highest resident memory of the operator, in MiB. It needs Linux.
func (c *cluster) peakMemory() (mib float64) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", c.operator.PID()))
	c.Expect(err).NotTo(HaveOccurred())
	_, after, _ := strings.Cut(string(text), "VmHWM:")
	c.Expect(fmt.Sscan(after, &mib)).To(Equal(1))
	return mib / 1024
}

// parallel does something n times with the concurrency of the operator.
func (c *cluster) parallel(n int, do func(i int) error) {
	var all errgroup.Group
	all.SetLimit(side)
	for i := range n {
		all.Go(func() error { return do(i) })
	}
	c.Expect(all.Wait()).To(Succeed())
}

func (c *cluster) parse(manifest string, args ...any) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	c.Expect(yaml.Unmarshal(fmt.Appendf(nil, manifest, args...), o)).To(Succeed())
	return o
}

// createAll creates n objects, and returns the time until all are Ready.
func (c *cluster) createAll(n int, object func(i int) *unstructured.Unstructured) time.Duration {
	begin := time.Now()
	c.parallel(n, func(i int) error { return c.Admin.Create(c.t.Context(), object(i)) })
	for i := n - 1; i >= 0; i-- {
		o := object(i)
		c.Eventually(func() ([]any, error) {
			err := c.Admin.Get(c.t.Context(), client.ObjectKeyFromObject(o), o)
			conditions, _, _ := unstructured.NestedSlice(o.Object, "status", "conditions")
			return conditions, err
		}).Should(ContainElement(And(HaveKeyWithValue("type", "Ready"), HaveKeyWithValue("status", "True"))))
	}
	return time.Since(begin)
}

// bareLoop returns the time for each object that a loop needs which only writes: the object, its finalizer,
// copies of the children of the first one, and the status twice. Children are found by a label with its name.
func (c *cluster) bareLoop(first *unstructured.Unstructured, label string, kinds ...string) time.Duration {
	const n = 100
	c.stopOperator()
	ctx, done := c.t.Context(), first.DeepCopy()
	c.Expect(c.Admin.Get(ctx, client.ObjectKeyFromObject(done), done)).To(Succeed())
	var children []string
	for _, kind := range kinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(schema.FromAPIVersionAndKind(strings.Fields(kind)[0], strings.Fields(kind)[1]+"List"))
		c.Expect(c.Admin.List(ctx, list, client.MatchingLabels{label: first.GetName()})).To(Succeed())
		c.Expect(list.Items).NotTo(BeEmpty(), kind)
		for _, o := range list.Items {
			for _, field := range strings.Fields("status spec.clusterIP spec.clusterIPs metadata.uid metadata.resourceVersion metadata.managedFields") {
				unstructured.RemoveNestedField(o.Object, strings.Split(field, ".")...)
			}
			text, err := o.MarshalJSON()
			c.Expect(err).NotTo(HaveOccurred())
			children = append(children, string(text))
		}
	}
	begin := time.Now()
	c.parallel(n, func(i int) error {
		o := first.DeepCopy()
		o.SetName(fmt.Sprint("bare-", i))
		err := errors.Join(c.Admin.Create(ctx, o), c.Admin.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":["example.com/bare"]}}`))))
		rename := strings.NewReplacer(first.GetName(), o.GetName(), string(done.GetUID()), string(o.GetUID()))
		for _, text := range children {
			child := &unstructured.Unstructured{}
			err = errors.Join(err, child.UnmarshalJSON([]byte(rename.Replace(text))), c.Admin.Apply(ctx, client.ApplyConfigurationFromUnstructured(child), client.FieldOwner("bare")))
		}
		for _, token := range []string{"progressing", "ready"} {
			o.Object["status"] = done.DeepCopy().Object["status"]
			err = errors.Join(err, unstructured.SetNestedField(o.Object, token, "status", "reconciled"), c.Admin.Status().Update(ctx, o))
		}
		return err
	})
	return time.Since(begin) / n
}
