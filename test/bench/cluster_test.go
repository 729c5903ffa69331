//go:build bench

package bench

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/dynamic/dynamicinformer"
	"k8s.io/client-go/tools/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// newKindDelay is the period after a CRD is installed during which the API server delays each create request for that
// kind by two seconds.
const newKindDelay = 5 * time.Second

// cluster is a new control plane that is stopped when the test ends.
type cluster struct {
	*WithT
	*testenv.Env
	t       *testing.T
	started time.Time
	// limit restricts the memory of operator processes. It is nil for no limit.
	limit *memoryLimit
}

func newCluster(t *testing.T, kube ...string) *cluster {
	t.Helper()
	ctrl.SetLogger(logr.Discard())
	c := &cluster{WithT: NewWithT(t), t: t}
	c.SetDefaultEventuallyTimeout(patience)
	c.SetDefaultEventuallyPollingInterval(250 * time.Millisecond)

	// Change the working directory, because testenv names its audit log and its measurements after it.
	directory := filepath.Join(t.TempDir(), suite(t))
	c.Expect(os.Mkdir(directory, 0o700)).To(Succeed())
	t.Chdir(directory)

	progress(t, "starting a control plane")
	var err error
	c.Env, err = testenv.Start(t.Context(), kube...)
	c.Expect(err).NotTo(HaveOccurred())
	c.started = time.Now()
	t.Cleanup(func() { c.Expect(c.Stop()).To(Succeed()) })
	return c
}

// parallel calls a function n times, with the same concurrency as the operator.
func (c *cluster) parallel(n int, do func(i int) error) {
	c.t.Helper()
	var all errgroup.Group
	all.SetLimit(workers)
	for i := range n {
		all.Go(func() error { return do(i) })
	}
	c.Expect(all.Wait()).To(Succeed())
}

func (c *cluster) parse(manifest string, args ...any) *unstructured.Unstructured {
	c.t.Helper()
	o := &unstructured.Unstructured{}
	c.Expect(yaml.Unmarshal(fmt.Appendf(nil, manifest, args...), o)).To(Succeed())
	return o
}

// create creates an object from its manifest.
func (c *cluster) create(manifest string, args ...any) *unstructured.Unstructured {
	c.t.Helper()
	o := c.parse(manifest, args...)
	c.Expect(c.Admin.Create(c.t.Context(), o)).To(Succeed())
	return o
}

// secondsUntilReady calls work, and returns the number of seconds until n objects of the sample's kind are Ready. It
// times both the operator and the bare loop. It uses a watch, because polling would load the API server and inflate the
// result.
func (c *cluster) secondsUntilReady(sample client.Object, n int, work func()) float64 {
	c.t.Helper()
	pause(c.t, newKindDelay-time.Since(c.started))
	// Send a dry run first, so that the API server compiles the kind's validation rules before the timing starts.
	c.Expect(c.Admin.Create(c.t.Context(), sample, client.DryRunAll)).To(Succeed())

	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()
	ready := sets.New[types.UID]()
	ended := make(chan time.Time, 1)
	observe := func(object any) {
		o := object.(*unstructured.Unstructured)
		if ready.Has(o.GetUID()) || !isReady(o) {
			return
		}
		ready.Insert(o.GetUID())
		if ready.Len() == n {
			ended <- time.Now()
		}
		if ready.Len()%500 == 0 {
			progress(c.t, "%d of %d are Ready", ready.Len(), n)
		}
	}
	informer := c.informer(sample)
	_, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{AddFunc: observe, UpdateFunc: func(_, o any) { observe(o) }})
	c.Expect(err).NotTo(HaveOccurred())
	running.Go(func() { informer.RunWithContext(ctx) })
	c.Expect(cache.WaitForCacheSync(ctx.Done(), informer.HasSynced)).To(BeTrue())

	progress(c.t, "creating %d", n)
	begin := time.Now()
	work()
	select {
	case end := <-ended:
		return end.Sub(begin).Seconds()
	case <-ctx.Done():
		c.t.Fatalf("not all %d are Ready after %s", n, patience)
		return 0
	}
}

// informer returns an informer for all objects of the sample's kind.
func (c *cluster) informer(sample client.Object) cache.SharedIndexInformer {
	kind, err := c.Admin.GroupVersionKindFor(sample)
	c.Expect(err).NotTo(HaveOccurred())
	mapping, err := c.Admin.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	c.Expect(err).NotTo(HaveOccurred())
	api, err := dynamic.NewForConfig(c.Plane.Config)
	c.Expect(err).NotTo(HaveOccurred())
	return dynamicinformer.NewFilteredDynamicInformer(api, mapping.Resource, metav1.NamespaceAll, 0, nil, nil).Informer()
}

func isReady(o *unstructured.Unstructured) bool {
	var typed struct {
		Status struct {
			Conditions []metav1.Condition `json:"conditions"`
		} `json:"status"`
	}
	err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &typed)
	return err == nil && meta.IsStatusConditionTrue(typed.Status.Conditions, "Ready")
}
