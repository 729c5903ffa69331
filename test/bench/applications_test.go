package bench

import (
	"cmp"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/testenv"
)

const (
	application = `{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {namespace: team-%d, name: app-%04d}, spec: {
  team: bench, owner: bench, scaling: {minReplicas: 2, maxReplicas: 4},
  workload: {image: "example.com/app:1", ports: [{name: http, containerPort: 8080}], envFrom: [{secretRef: {name: token-%[2]d}}]}}}`
	appClass = `{apiVersion: tendtech.io/v1alpha1, kind: AppClass, metadata: {name: sandbox}, spec: {
  policies: [{kind: NetworkPolicy, name: deny, spec: {podSelector: {}}}], caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}}}`
	app = `{apiVersion: tendtech.io/v1alpha1, kind: App, metadata: {name: app-%04d}, spec: {classRef: {name: sandbox}, owner: {user: alice}}}`
)

// budget has the limits of one measurement. All but memory and bareLoop are for one object.
type budget struct{ reads, writes, restartReads, resyncRequests, memory, bareLoop float64 }

// TestApplications measures Applications with seven children, and with nine where the other operators' kinds are installed.
func TestApplications(t *testing.T) {
	cpuAt100 := 0.0
	for _, size := range []struct {
		name          string
		n, namespaces int
		neighbours    bool
		memory        float64
	}{
		{"100", 100, 1, true, 75}, {"300-alone", 300, 1, false, 80}, {"1000", 1000, 1, true, 200}, {"1000-spread", 1000, 100, true, 200},
	} {
		t.Run(size.name, func(t *testing.T) {
			c := newCluster(t)
			kinds := []string{"v1 ServiceAccount", "v1 ConfigMap", "v1 Secret", "apps/v1 Deployment", "v1 Service", "autoscaling/v2 HorizontalPodAutoscaler", "policy/v1 PodDisruptionBudget"}
			if size.neighbours {
				c.Expect(c.InstallCRDs("*.cnpg.io_*", "monitoring.coreos.com_*", "rabbitmq.com_*", "gateway.networking.k8s.io_*")).To(Succeed())
				kinds = append(kinds, "monitoring.coreos.com/v1 ServiceMonitor", "monitoring.coreos.com/v1 PrometheusRule")
			}
			c.parallel(size.namespaces, func(i int) error {
				return c.Admin.Create(t.Context(), c.parse("{apiVersion: v1, kind: Namespace, metadata: {name: team-%d}}", i))
			})
			c.parallel(size.n, func(i int) error {
				return c.Admin.Create(t.Context(), testenv.NewSecret(fmt.Sprint("team-", i%size.namespaces), fmt.Sprint("token-", i), "TOKEN", "the-same-token-for-all"))
			})
			object := func(i int) *unstructured.Unstructured { return c.parse(application, i%size.namespaces, i) }
			cpu := c.measure("steward", size.n, object, steward.LabelApplication, kinds,
				budget{reads: 6, writes: float64(len(kinds) + 5), restartReads: 1, memory: size.memory, bareLoop: 1.5})
			if size.n == 100 {
				cpuAt100 = cpu
			} else if size.n == 1000 && cpuAt100 > 0 {
				c.report("create-cpu-against-100", cpu/cpuAt100, "", 1.3)
			}
		})
	}
}

// TestApps has no budget for time: Apps wait for the controller of quotas, which the bare loop does not.
func TestApps(t *testing.T) {
	c := newCluster(t, "serviceaccount-controller", "resourcequota-controller")
	c.Expect(c.Admin.Create(t.Context(), c.parse(appClass))).To(Succeed())
	c.Expect(c.Admin.Create(t.Context(), testenv.NewOwnerRole())).To(Succeed())
	c.measure("tend", 100, func(i int) *unstructured.Unstructured { return c.parse(app, i) }, tend.LabelApp,
		[]string{"v1 Namespace", "v1 ResourceQuota", "v1 LimitRange", "networking.k8s.io/v1 NetworkPolicy", "rbac.authorization.k8s.io/v1 RoleBinding"},
		budget{reads: 25, writes: 15, restartReads: 4, resyncRequests: 5, memory: 75, bareLoop: noBudget})
}

// measure creates n objects, adds a Secret that none of them reads, restarts the operator and lets it
// resync. It returns the CPU time for each new object. label and kinds are for the bare loop.
func (c *cluster) measure(module string, n int, object func(i int) *unstructured.Unstructured, label string, kinds []string, b budget) float64 {
	count, modules := float64(n), "--modules="+module
	c.restartOperator(modules)
	empty := c.usageAfter(0)
	took := c.createAll(n, object)
	settled := c.usageAfter(count)
	create := settled.since(empty)
	c.report("create-seconds", took.Seconds(), "s", noBudget)
	c.report("create-reads", (create.gets+create.lists)/count, "", b.reads)
	c.report("create-writes", create.writes/count, "", b.writes)
	c.report("create-cpu", create.cpu*1000/count, "ms", noBudget)

	c.Expect(c.Admin.Create(c.t.Context(), testenv.NewSecret(cmp.Or(object(0).GetNamespace(), "default"), "unrelated", "TOKEN", "a-token-that-nobody-reads"))).To(Succeed())
	unrelated := c.usageAfter(0).since(settled)
	c.report("unrelated-secret-requests", unrelated.gets+unrelated.lists+unrelated.writes, "", 0)
	c.report("unrelated-secret-reconciles", unrelated.reconciles, "", 0)
	memory := c.peakMemory()

	stopped := c.restartOperator(modules)
	restart := c.usageAfter(count).since(stopped)
	c.report("restart-gets", restart.gets/count, "", b.restartReads)
	c.report("restart-writes", restart.writes, "", 0)
	c.report("restart-cpu", restart.cpu, "s", noBudget)
	c.report("memory", max(memory, c.peakMemory()), "MiB", b.memory)

	c.restartOperator(modules, "--resync=15s")
	started := c.usageAfter(count)
	again := c.usageAfter(started.reconciles + count).since(started)
	c.report("resync-requests", (again.gets+again.lists+again.writes)/again.reconciles, "", b.resyncRequests)
	c.report("create-against-bare-loop", float64(took)/count/float64(c.bareLoop(object(0), label, kinds...)), "", b.bareLoop)
	return create.cpu / count
}
