package database_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

// States of a Cluster with the instances a, b and c.
const (
	allReady = "conditions: [{type: Ready, status: 'True'}], readyInstances: 3, instancesStatus: {healthy: [a, b, c]}"
	withoutC = "conditions: [{type: Ready, status: 'False'}], readyInstances: 2, instancesStatus: {healthy: [a, b]}"
	applying = withoutC + ", phase: Applying configuration"
	inactive = withoutC + ", phase: Waiting for the instances to become active"
)

// Manifests for the pods of the database instances. The fixture's clock is set to 09:12.
const (
	podWithMemory = `metadata: {name: c, annotations: {cnpg.io/podSpec: '{"containers":[{"name":"postgres","resources":{"limits":`
	smallerPod    = podWithMemory + `{"memory":"1Gi"}}}]}'}}`
	currentPod    = podWithMemory + `{"memory":"2Gi"}}}]}'}}`
	absentPod     = smallerPod + ", status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-12-03T09:00:00Z'}]}"
	crashingPod   = currentPod + ", status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-12-03T09:11:50Z'}], " +
		"containerStatuses: [{name: postgres, restartCount: 3, lastState: {terminated: {exitCode: 1}}}]}"
	killedPod = "metadata: {name: a}, status: {containerStatuses: [{name: postgres, restartCount: 1, ready: %t, " +
		"lastState: {terminated: {exitCode: 137, reason: OOMKilled, finishedAt: '2026-12-03T09:11:00Z'}}}]}"
)

// instances is a fake API server that lists one pod of a Cluster. It counts the list requests.
type instances struct {
	client.Reader
	cluster *cnpg.Cluster
	pod     *corev1.Pod
	lists   int
}

func newInstances(t *testing.T, status, pod string) *instances {
	return &instances{
		cluster: objects.Parse[cnpg.Cluster](t, "{metadata: {generation: 2}, "+
			"spec: {instances: 3, resources: {limits: {memory: 2Gi}}}, "+
			"status: {instances: 3, currentPrimary: a, instanceNames: [a, b, c], "+status+"}}"),
		pod: objects.Parse[corev1.Pod](t, "{"+pod+"}"),
	}
}

func (i *instances) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	i.lists++
	list.(*corev1.PodList).Items = []corev1.Pod{*i.pod}
	return nil
}

// served returns a fixture whose database was ready in the previous reconcile, and whose current spec has not been
// observed yet.
func served(t *testing.T) *stewardtest.Fixture {
	f := stewardtest.New(t, "database: {}")
	f.App.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionDatabaseReady, Status: metav1.ConditionTrue}}
	f.Snap.Objects = map[kinds.Ref]client.Object{spec.Database(f.App).Ref: &unstructured.Unstructured{}}
	return f
}

func TestChangeWaitsForABrokenStandby(t *testing.T) {
	for name, c := range map[string]struct {
		status, pod string
		waits       bool
	}{
		"new parameters": {applying, crashingPod, true},
		"a new size":     {inactive, absentPod, true},
		"no change":      {inactive, crashingPod, false},
	} {
		f := served(t)
		api := newInstances(t, c.status, c.pod)
		rep := &report.Report{}
		message, err := database.InstancesStatus(t.Context(), &live.Reader{API: api}, f.App, f.Snap, rep, api.cluster, "")
		f.Expect(err).NotTo(HaveOccurred(), name)
		named := ContainSubstring("(not ready: c); a change to spec.database is pending and will restart the instances")
		if !c.waits {
			named = Not(named)
		}
		f.Expect([]string{message, rep.Degraded.Message}).To(HaveEach(named), name)

		f.Snap.Database = api.cluster
		f.Expect(f.Snap.ClusterServes()).To(BeTrue(), "%s holds back backups", name)
	}
}

func TestKillForMemoryOutlastsTheRestart(t *testing.T) {
	const (
		down = "conditions: [{type: Ready, status: 'True'}], readyInstances: 0"
		kill = "PostgreSQL was killed for lack of memory in pod a at 2026-12-03T09:11:00Z. Raise spec.database.size"
	)
	f := served(t)
	f.App.Status.ObservedGeneration = f.App.Generation
	// reconcile stores the warning codes of the DatabaseReady condition, and returns its message with the warnings.
	reconcile := func(api *instances) string {
		rep := &report.Report{}
		message, err := database.InstancesStatus(t.Context(), &live.Reader{API: api}, f.App, f.Snap, rep, api.cluster, "")
		if err != nil {
			message = err.Error()
		}
		message = warning.Append(message, rep.Warnings[v1alpha1.ConditionDatabaseReady]...)
		f.App.Status.Warnings = []warning.Entry{}
		for _, w := range rep.Warnings[v1alpha1.ConditionDatabaseReady] {
			entry := warning.Entry{Condition: v1alpha1.ConditionDatabaseReady, Code: w.Code}
			f.App.Status.Warnings = append(f.App.Status.Warnings, entry)
		}
		return message
	}

	message := reconcile(newInstances(t, down, fmt.Sprintf(killedPod, false)))
	f.Expect(message).To(And(ContainSubstring(kill), Not(ContainSubstring("hibernated"))))

	healed := newInstances(t, allReady, fmt.Sprintf(killedPod, true))
	message = reconcile(healed)
	f.Expect(message).To(HavePrefix("Cluster shop-db is ready; warning: " + kill))

	f.Snap.Now = f.Snap.Now.Add(24 * time.Hour)
	message = reconcile(healed)
	f.Expect(message).To(Equal("Cluster shop-db is ready"))
	healed.lists = 0
	reconcile(healed)
	f.Expect(healed.lists).To(BeZero())
}
