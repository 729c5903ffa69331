package main

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/admission"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/plan"
)

// roundTrip is the time that a request to a distantCluster takes on the fake clock of package synctest. Computation
// takes no time on that clock, so it counts the requests that are sent one after another.
const roundTrip = time.Hour

// distantCluster delays and counts the requests of a plan.
type distantCluster struct {
	*clustertest.Cluster
	// unlistable lists the kinds whose objects can be read only by name.
	unlistable []string
	// rejected lists the resources whose dry run fails.
	rejected []string

	mu      sync.Mutex
	running int
	cost    planCost
}

type planCost struct {
	roundTrips, concurrent, listedObjects int
	requests                              []string
}

// serve runs a request after a round trip. A small delay that depends on the request shuffles the responses.
func (c *distantCluster) serve(request string, respond func() error) error {
	c.mu.Lock()
	c.running++
	c.cost.concurrent = max(c.cost.concurrent, c.running)
	c.cost.requests = append(c.cost.requests, request)
	c.mu.Unlock()
	<-time.After(roundTrip + time.Duration(crc32.ChecksumIEEE([]byte(request))))
	c.mu.Lock()
	defer c.mu.Unlock()
	c.running--
	return respond()
}

func (c *distantCluster) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	request := fmt.Sprint("get ", o.GetObjectKind().GroupVersionKind().Kind, " ", key)
	return c.serve(request, func() error { return c.Cluster.Get(ctx, key, o) })
}

func (c *distantCluster) List(ctx context.Context, into client.ObjectList, options ...client.ListOption) error {
	o := (&client.ListOptions{}).ApplyOptions(options)
	kind := strings.TrimSuffix(into.GetObjectKind().GroupVersionKind().Kind, "List")
	return c.serve(fmt.Sprint("list ", kind, " ", o.Namespace, " ", o.LabelSelector, " ", o.Limit, " ", o.Continue), func() error {
		list, isUnstructured := into.(*unstructured.UnstructuredList)
		if !isUnstructured {
			return c.Cluster.List(ctx, into, options...)
		}
		if slices.Contains(c.unlistable, kind) {
			return apierrors.NewForbidden(schema.GroupResource{Resource: kind}, "", errors.New("no role permits it"))
		}
		err := c.Cluster.List(ctx, list, options...)
		start, _ := strconv.Atoi(o.Continue) // the first page has no token
		list.Items = list.Items[start:]
		if o.Limit > 0 && len(list.Items) > int(o.Limit) {
			list.Items = list.Items[:o.Limit]
			list.SetContinue(strconv.Itoa(start + len(list.Items)))
		}
		c.cost.listedObjects += len(list.Items)
		return err
	})
}

// Update answers a dry run with the object that it was sent.
func (c *distantCluster) Update(ctx context.Context, o client.Object, _ ...client.UpdateOption) error {
	return c.serve("update "+o.GetName(), func() error {
		if slices.Contains(c.rejected, o.GetName()) {
			return errors.New("rejected by a policy")
		}
		(&serverWarnings{plugin: &plugin{}}).HandleWarningHeaderWithContext(ctx, 299, "", "use another registry")
		return admission.Admit(ctx, o.(*unstructured.Unstructured)).ToAggregate()
	})
}

func shopManifest(number int, rest string) string {
	return fmt.Sprintf(`{apiVersion: platform.steward.sh/v1alpha1, kind: Application,
  metadata: {namespace: payments, name: shop%d}, spec: {team: payments, owner: alice, database: {}, %s}}`, number, rest)
}

// newDistantCluster returns a cluster with the given number of Applications, and with their children.
func newDistantCluster(t *testing.T, applications int) *distantCluster {
	g := NewWithT(t)
	c := clustertest.New(t).WithCRDs().Put(`{apiVersion: v1, kind: Namespace, metadata: {name: payments}}`)
	c.Serve("postgresql.cnpg.io/v1", "Cluster")
	for i := range applications {
		app := clustertest.Parse(t, shopManifest(i, `workers: [{name: mail}], workload: {image: "shop:1"}`))
		app.SetUID(types.UID(app.GetName()))
		g.Expect(admission.Admit(t.Context(), app)).To(BeEmpty())
		g.Expect(c.Create(t.Context(), app)).To(Succeed())
		children, err := plan.Children(t.Context(), plan.NewCluster(nil, nil), &operators.Settings{}, nil, app)
		g.Expect(err).NotTo(HaveOccurred())
		for _, child := range children {
			child.Object.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(app, app.GroupVersionKind())})
			g.Expect(c.Create(t.Context(), child.Object)).To(Succeed())
		}
	}
	return &distantCluster{Cluster: c}
}

// plan plans a new image and the removal of the worker for the Applications with the given numbers.
func (c *distantCluster) plan(t *testing.T, numbers ...int) (stdout, stderr string, err error) {
	t.Helper()
	var documents []string
	for _, number := range numbers {
		documents = append(documents, shopManifest(number, `workload: {image: "shop:2"}`))
	}
	inDirectory(t, map[string]string{"shops.yaml": "---\n" + strings.Join(documents, "\n---\n")})
	c.cost = planCost{}
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		stdout, stderr, err = executeIn(t, c, "plan -f shops.yaml")
		c.cost.roundTrips = int(time.Since(start) / roundTrip)
	})
	return stdout, stderr, err
}

func upTo(n int) (numbers []int) {
	for i := range n {
		numbers = append(numbers, i)
	}
	return numbers
}

// TestPlanCost excludes discovery, which takes two more round trips.
func TestPlanCost(t *testing.T) {
	c := newDistantCluster(t, 100)
	for _, limit := range []struct{ applications, roundTrips, requests, listedObjects int }{
		{applications: 1, roundTrips: 4, requests: 45, listedObjects: 10},
		{applications: 10, roundTrips: 6, requests: 110, listedObjects: 600},
		{applications: 100, roundTrips: 16, requests: 450, listedObjects: 700},
	} {
		g := NewWithT(t)
		stdout, _, err := c.plan(t, upTo(limit.applications)...)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(strings.Count(stdout, "restart  Deployment")).To(Equal(limit.applications), stdout)
		g.Expect(c.cost.roundTrips).To(BeNumerically("<=", limit.roundTrips), "%+v", limit)
		g.Expect(len(c.cost.requests)).To(BeNumerically("<=", limit.requests), "%+v", limit)
		g.Expect(c.cost.listedObjects).To(BeNumerically("<=", limit.listedObjects), "%+v", limit)
		g.Expect(c.cost.concurrent).To(BeNumerically("<=", 64))
		g.Expect(c.cost.requests).NotTo(ContainElement(HavePrefix("list Secret ")))
		slices.Sort(c.cost.requests)
		g.Expect(slices.Compact(slices.Clone(c.cost.requests))).To(Equal(c.cost.requests), "no request is repeated")
	}
}

func TestPlanReadsLongListsInPages(t *testing.T) {
	g := NewWithT(t)
	c := newDistantCluster(t, 130)
	stdout, _, err := c.plan(t, upTo(130)...)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(strings.Count(stdout, "restart  Deployment")).To(Equal(130), stdout)
	g.Expect(c.cost.requests).To(ContainElement(MatchRegexp(`^list Deployment payments .* 250 250$`)))
	g.Expect(c.cost.requests).NotTo(ContainElement(HavePrefix("get Deployment ")))
}

// TestPlanOfSeveralEqualsThePlansOfEach covers namespaces whose lists are complete, cut off or forbidden.
func TestPlanOfSeveralEqualsThePlansOfEach(t *testing.T) {
	for name, c := range map[string]struct {
		applications          int
		forbidden, unlistable []string
	}{
		"few neighbours":   {applications: 10},
		"many neighbours":  {applications: 40},
		"hidden kinds":     {applications: 10, forbidden: []string{"Cluster", "Secret"}},
		"may get, no list": {applications: 10, unlistable: []string{"Service", "Cluster"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			cluster := newDistantCluster(t, c.applications)
			cluster.Forbidden = c.forbidden
			cluster.unlistable = c.unlistable
			numbers := []int{9, 2, 7, 0, 8}
			var tables, remarks []string
			for _, number := range numbers {
				stdout, stderr, err := cluster.plan(t, number)
				g.Expect(stdout, err).To(MatchRegexp(`delete +Deployment +shop%d-mail`, number))
				table, _, _ := strings.Cut(stdout, "\n\n")
				tables = append(tables, table)
				remarks = append(remarks, stderr)
			}
			stdout, stderr, err := cluster.plan(t, numbers...)
			g.Expect(stdout, err).To(HavePrefix(strings.Join(tables, "\n\n") + "\n\n"))
			g.Expect(stderr).To(HavePrefix("warning: Application payments/shop9: use another registry\n"))
			g.Expect(stderr).To(Equal(strings.Join(remarks, "")))
		})
	}
}

func TestPlanReportsTheFirstRejectedResource(t *testing.T) {
	g := NewWithT(t)
	c := newDistantCluster(t, 8)
	c.rejected = []string{"shop1", "shop2", "shop3", "shop4", "shop5", "shop6"}
	stdout, stderr, err := c.plan(t, upTo(8)...)
	g.Expect(err).To(MatchError("Application shop1: rejected by a policy"))
	g.Expect(stdout + stderr).To(Equal("warning: Application payments/shop0: use another registry\n"))
}
