//go:build bench

package bench

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/latency"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

const (
	// otherTeam is the namespace of a team that must still be served.
	otherTeam = "other"
	// With 32 processes, oversizedEnv bytes of env are far above the limit on an Application's size, and
	// acceptedEnv bytes are just below it.
	oversizedEnv, acceptedEnv = 900_000, 60_000

	tooLarge = "would exceed 2 MiB"
	ready    = " True "
)

// TestRejectedInputs checks that Applications and responses that are too large do not exhaust the operator's memory.
func TestRejectedInputs(t *testing.T) {
	c := newLimitedCluster(t)
	c.survives("rejected", containerMemory, func() {
		var all []*unstructured.Unstructured
		for i := range 2 {
			all = append(all, c.createCrowded(i, oversizedEnv))
		}
		longList := c.createServer(namespace, "long", "["+strings.Repeat(`{"id":1},`, 3_500_000)+"{}]")
		denseList := c.createServer(namespace, "dense", "["+strings.Repeat("{},", 1_300_000)+"{}]")
		c.await(tooLarge, all...)
		c.await("the body is too large", longList, denseList)
		deployments := &appsv1.DeploymentList{}
		c.Expect(c.Admin.List(t.Context(), deployments, client.InNamespace(namespace))).To(Succeed())
		c.Expect(deployments.Items).To(BeEmpty())
	})
}

// TestOversizedApplicationsFromAnUpgrade starts with the children that an operator without the limit has written. The
// Applications must keep them, and it must be possible to suspend, shrink and delete them.
func TestOversizedApplicationsFromAnUpgrade(t *testing.T) {
	c := newLimitedCluster(t)
	c.start()
	first, second := c.createCrowded(0, 1), c.createCrowded(1, 1)
	c.await(ready, first, second)
	c.operator.stop()
	c.setEnv(first, oversizedEnv)
	c.setEnv(second, oversizedEnv)
	c.enlargeChildren()

	workload := func(app *unstructured.Unstructured) *appsv1.Deployment {
		deployment := &appsv1.Deployment{}
		c.Expect(c.Admin.Get(t.Context(), client.ObjectKeyFromObject(app), deployment)).To(Succeed())
		return deployment
	}
	before := workload(first)
	c.survives("upgraded", containerMemory, func() { c.await(tooLarge, first, second) })
	c.Expect(workload(first).Generation).To(Equal(before.Generation))

	c.survives("upgraded-and-changed", containerMemory, func() {
		c.patch(second, `{"spec": {"suspended": true}}`)
		c.await(tooLarge, second)
		c.Expect(workload(second).Spec.Replicas).To(HaveValue(BeZero()))
		c.setEnv(first, 1)
		c.await(ready, first)
		c.Expect(c.Admin.Delete(t.Context(), second)).To(Succeed())
		c.Eventually(func() error { return c.read(second) }).Should(MatchError(ContainSubstring("not found")))
	})
}

// TestLargestInputs checks the memory that the operator needs for the largest Applications and responses that it
// accepts.
func TestLargestInputs(t *testing.T) {
	t.Run("applications", func(t *testing.T) {
		c := newLimitedCluster(t)
		c.survives("largest-applications", containerMemory, func() {
			var all []*unstructured.Unstructured
			for i := range scaled(20) {
				all = append(all, c.createCrowded(i, acceptedEnv))
			}
			c.await(ready, all...)
		})
	})
	t.Run("lists", func(t *testing.T) {
		team := fmt.Sprintf(`{"id":1,"name":"%s"}`, strings.Repeat("a", terdutapi.MaxList/terdutapi.MaxElements-20))
		list := "[" + strings.Repeat(team+",", terdutapi.MaxElements-1) + team + "]"
		c := newLimitedCluster(t)
		c.survives("largest-lists", containerMemory, func() {
			var all []*unstructured.Unstructured
			for i := range scaled(4) {
				all = append(all, c.createServer(namespace, fmt.Sprint("full-", i), list))
			}
			c.await(ready, all...)
		})
	})
}

// limitedCluster is a cluster with two teams, whose operator runs with the chart's memory limit.
type limitedCluster struct {
	*cluster
	operator *operator
	// served counts the calls of expectService.
	served int
}

func newLimitedCluster(t *testing.T) *limitedCluster {
	c := &limitedCluster{cluster: newApplicationCluster(t, 0)}
	c.limit = newMemoryLimit(t)
	c.create("{apiVersion: v1, kind: Namespace, metadata: {name: %s}}", otherTeam)
	c.createServer(otherTeam, "terdut", "")
	return c
}

func (c *limitedCluster) start() {
	c.operator = c.startOperator("--modules=terdut,steward", "--test-allow-loopback-servers")
}

// survives starts an operator, calls provoke, and then restarts the operator. Both processes must serve the other team
// and stay within the budget, which is in MiB.
func (c *limitedCluster) survives(name string, budget float64, provoke func()) {
	r := newReport(c.t, "limit-%s", name)
	c.start()
	provoke()
	c.expectService()
	r.figure("memory", c.operator.peakMemory(), "MiB", budget)
	c.operator.stop()

	progress(c.t, "restarting")
	c.start()
	c.expectService()
	r.figure("restart-memory", c.operator.peakMemory(), "MiB", budget)
	c.operator.stop()
}

// expectService waits until a new Application and a new TerdutTeam of the other team are Ready, and the operator has
// finished all other work.
func (c *limitedCluster) expectService() {
	c.served++
	const metadata = "metadata: {namespace: " + otherTeam + ", name: new-%d}"
	c.await(ready,
		c.create("{apiVersion: platform.steward.sh/v1alpha1, kind: Application, "+metadata+
			", spec: {team: other, owner: other, workload: {image: 'example.com/app:1'}}}", c.served),
		c.create("{apiVersion: %s, kind: TerdutTeam, "+metadata+", spec: {serverRef: {name: terdut}, displayName: new-%[2]d}}",
			v1alpha1.SchemeGroupVersion, c.served))
	c.operator.usageWhenIdle(0)
}

// read refreshes an object. It fails the test if the operator has exited.
func (c *limitedCluster) read(o *unstructured.Unstructured) error {
	select {
	case <-c.operator.process.Done():
		c.t.Fatalf("the operator exited with code %d at %.0f MiB", c.operator.process.ExitCode(), c.operator.peakMemory())
	default:
	}
	return c.Admin.Get(c.t.Context(), client.ObjectKeyFromObject(o), o)
}

// await waits until the Ready condition of each object describes its current spec, and its status or message contains
// the text.
func (c *limitedCluster) await(text string, all ...*unstructured.Unstructured) {
	c.t.Helper()
	const condition = `{.status.conditions[?(@.type=="Ready")]['observedGeneration','status','message']}`
	for _, o := range all {
		c.Eventually(func() (string, error) {
			if err := c.read(o); err != nil {
				return "", err
			}
			return objects.JSONPath(o.Object, condition)
		}, 5*time.Minute).Should(And(HavePrefix("%d ", o.GetGeneration()), ContainSubstring(text)), o.GetName())
	}
}

// createCrowded creates an Application with the most workers and jobs, all of which inherit a variable of the given
// size.
func (c *limitedCluster) createCrowded(index, envBytes int) *unstructured.Unstructured {
	env := "env: [{name: A, value: " + strings.Repeat("x", envBytes) + "}]"
	return c.create(withWorkload(env+processes("workers", 15, "")+processes("jobs", 16, "schedule: '@daily'")), index)
}

func (c *limitedCluster) patch(o *unstructured.Unstructured, merge string) {
	c.Expect(c.Admin.Patch(c.t.Context(), o, client.RawPatch(types.MergePatchType, []byte(merge)))).To(Succeed())
}

func (c *limitedCluster) setEnv(app *unstructured.Unstructured, size int) {
	c.patch(app, `{"spec": {"workload": {"env": [{"name": "A", "value": "`+strings.Repeat("x", size)+`"}]}}}`)
}

// enlargeChildren writes a variable of oversizedEnv bytes into all Deployments and CronJobs of the first team, under the
// operator's field manager.
func (c *limitedCluster) enlargeChildren() {
	const manager = v1alpha1.ManagedBy
	ctx, value := c.t.Context(), strings.Repeat("x", oversizedEnv)
	deployments, cronJobs := &appsv1.DeploymentList{}, &batchv1.CronJobList{}
	c.Expect(c.Admin.List(ctx, deployments, client.InNamespace(namespace))).To(Succeed())
	c.Expect(c.Admin.List(ctx, cronJobs, client.InNamespace(namespace))).To(Succeed())
	for i := range deployments.Items {
		config, err := appsv1ac.ExtractDeployment(&deployments.Items[i], manager)
		c.Expect(err).NotTo(HaveOccurred())
		config.Spec.Template.Spec.Containers[0].Env[0].WithValue(value)
		c.Expect(c.Admin.Apply(ctx, config, client.FieldOwner(manager))).To(Succeed())
	}
	for i := range cronJobs.Items {
		config, err := batchv1ac.ExtractCronJob(&cronJobs.Items[i], manager)
		c.Expect(err).NotTo(HaveOccurred())
		config.Spec.JobTemplate.Spec.Template.Spec.Containers[0].Env[0].WithValue(value)
		c.Expect(c.Admin.Apply(ctx, config, client.FieldOwner(manager))).To(Succeed())
	}
}

// createServer starts a reference server, and creates an external TerdutServer for it. If teams is not empty, it is
// the server's response to a request for the list of teams.
func (c *limitedCluster) createServer(in, name, teams string) *unstructured.Unstructured {
	reference, err := refserver.New(refserver.Options{SkipValidation: true})
	c.Expect(err).NotTo(HaveOccurred())
	_, key, err := reference.AddUser("root")
	c.Expect(err).NotTo(HaveOccurred())
	routes := http.NewServeMux()
	routes.Handle("/", reference)
	if teams != "" {
		routes.HandleFunc(wire.ListTeams, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			// The operator closes the connection if the list is too long.
			_, _ = io.WriteString(w, teams)
		})
	}
	server := latency.Start(c.t, routes, 0)
	ca, err := os.ReadFile(server.CAFile)
	c.Expect(err).NotTo(HaveOccurred())
	c.Expect(c.Admin.Create(c.t.Context(), testenv.NewSecret(in, name+"-ca", "ca.crt", string(ca)))).To(Succeed())
	c.Expect(c.Admin.Create(c.t.Context(), testenv.NewSecret(in, name+"-admin", "key", key))).To(Succeed())
	return c.create("{apiVersion: %s, kind: TerdutServer, metadata: {namespace: %s, name: %s}, "+
		"spec: {external: {url: '%s', adminKeySecretRef: {name: %[3]s-admin}, caSecretRef: {name: %[3]s-ca}}}}",
		v1alpha1.SchemeGroupVersion, in, name, server.URL)
}
