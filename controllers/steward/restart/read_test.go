package restart_test

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restart"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

// States of a Cluster with the instances a, b and c. The time of the fixture is 09:12.
const (
	allReady    = "conditions: [{type: Ready, status: 'True'}], readyInstances: 3, instancesStatus: {healthy: [a, b, c]}"
	twoReady    = "readyInstances: 2, instancesStatus: {healthy: [a, b]}, phase: Waiting for the instances to become active"
	withoutC    = twoReady + ", conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-12-03T09:11:00Z'}]"
	longWithout = twoReady + ", conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-12-03T08:00:00Z'}]"
)

// States of a pod.
const (
	ready    = "status: {conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-12-01T00:00:00Z'}]}"
	starting = "status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-12-03T09:11:50Z'}]}"
	absent   = "status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-12-03T09:00:00Z'}]}"
	crashing = "status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-12-03T09:11:50Z'}], " +
		"containerStatuses: [{name: server, restartCount: 3, lastState: {terminated: {exitCode: 1}}}]}"
	cloning = "status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-12-03T09:00:00Z'}], " +
		"initContainerStatuses: [{name: bootstrap-instance, state: {running: {}}}]}"
)

// server is a fake API server that serves the object of one data service and its pods.
type server struct {
	object  string
	changed time.Time
	pods    []corev1.Pod
}

func (s *server) Get(_ context.Context, _ client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	err := yaml.Unmarshal([]byte(s.object), &o.(*unstructured.Unstructured).Object)
	o.SetGeneration(2)
	o.SetManagedFields([]metav1.ManagedFieldsEntry{
		{Manager: apply.FieldManager, Operation: metav1.ManagedFieldsOperationApply, Time: new(metav1.NewTime(s.changed))},
	})
	return err
}

func (s *server) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	list.(*corev1.PodList).Items = s.pods
	return nil
}

func TestRestartOfADatabase(t *testing.T) {
	const isApplying = "Cluster shop-db is applying a change: Waiting for the instances to become active"
	instance := func(memory, state string) string {
		return `{metadata: {name: c, annotations: {cnpg.io/podSpec: '{"containers":[{"name":"postgres","resources":` +
			`{"limits":{"memory":"` + memory + `"}}}]}'}}, ` + state + "}"
	}
	for name, c := range map[string]struct {
		age               time.Duration
		status, pod, want string
		idle              time.Duration
	}{
		"just applied": {time.Second, allReady, instance("2Gi", ready),
			"Cluster shop-db is ready, but a recent change may still restart it", time.Second},
		"a change without restart": {age: time.Minute, status: allReady, pod: instance("2Gi", ready)},
		"a size that is not seen": {time.Minute, allReady, instance("1Gi", ready),
			"Cluster shop-db still has to restart to apply a change", time.Minute},
		"a standby restarts":             {time.Minute, withoutC, instance("2Gi", starting), isApplying, time.Minute},
		"a new standby copies the data":  {12 * time.Minute, withoutC, instance("2Gi", cloning), isApplying, 0},
		"an earlier change":              {age: time.Hour, status: withoutC, pod: instance("2Gi", starting)},
		"a standby crashes":              {age: time.Second, status: withoutC, pod: instance("2Gi", crashing)},
		"a standby is away so long":      {age: time.Second, status: withoutC, pod: instance("1Gi", absent)},
		"a standby has long had no pod":  {age: time.Minute, status: longWithout, pod: "{metadata: {name: b}, " + ready + "}"},
		"a rebuild began long before it": {age: time.Minute, status: longWithout, pod: instance("2Gi", cloning)},
	} {
		f := stewardtest.New(t, "database: {}")
		now := f.Snap.Now
		api := &server{changed: now.Add(-c.age), pods: []corev1.Pod{*objects.Parse[corev1.Pod](t, c.pod)},
			object: "{spec: {instances: 3, resources: {limits: {memory: 2Gi}}}, " +
				"status: {instances: 3, currentPrimary: a, instanceNames: [a, b, c], " + c.status + "}}"}
		pending, err := restart.Find(t.Context(), api, f.App, spec.Database(f.App), now.Add(-15*time.Minute), now)
		f.Expect(err).NotTo(HaveOccurred(), name)
		if c.want == "" {
			f.Expect(pending).To(BeNil(), name)
			continue
		}
		f.Expect(pending).To(HaveField("State", c.want), name)
		f.Expect(now.Sub(pending.LastProgress)).To(Equal(c.idle), name)
	}
}

func TestRestartOfAQueueOrCache(t *testing.T) {
	pod := func(metadata, state string) corev1.Pod {
		return *objects.Parse[corev1.Pod](t, "{metadata: {"+metadata+"}, "+state+"}")
	}
	const before, after = "labels: {controller-revision-hash: old}", "labels: {controller-revision-hash: new}"
	old, updated, sentinel := pod(before, ready), pod(after, ready), pod("name: sentinel", starting)
	for name, c := range map[string]struct {
		pods  []corev1.Pod
		waits bool
	}{
		"the first pod terminates": {[]corev1.Pod{old, old, pod(before+", deletionTimestamp: '2026-12-03T09:12:30Z'", ready)}, true},
		"the first pod is gone":    {[]corev1.Pod{old, old}, true},
		"between two pods":         {[]corev1.Pod{old, old, updated}, true},
		"the last pod starts":      {[]corev1.Pod{pod(after, starting), updated, updated}, true},
		"finished":                 {[]corev1.Pod{updated, updated, updated, sentinel}, false},
		"a pod crashes":            {[]corev1.Pod{old, old, pod(after, crashing)}, false},
	} {
		f := stewardtest.New(t, "queue: {}\ncache: {highAvailability: true}")
		now := f.Snap.Now
		api := &server{changed: now.Add(-time.Minute), pods: c.pods, object: "{spec: {replicas: 3}}"}
		for _, service := range []spec.DataService{spec.Queue(f.App), spec.Cache(f.App)} {
			pending, err := restart.Find(t.Context(), api, f.App, service, now.Add(-5*time.Minute), now)
			f.Expect(err).NotTo(HaveOccurred(), name)
			f.Expect(pending != nil).To(Equal(c.waits), "%s of the %s", name, service.Block)
		}
	}
}

func TestLowerConnectionLimitIsAwaitedLonger(t *testing.T) {
	const readyAgain = "readyInstances: 3, instancesStatus: {healthy: [a, b, c]}, " +
		"conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-12-03T09:11:55Z'}]"
	for name, c := range map[string]struct {
		before int32
		age    time.Duration
		status string
		waits  bool
	}{
		"during the shutdown": {200, 20 * time.Second, allReady, true},
		"after the restart":   {200, 20 * time.Second, readyAgain, false},
		"without any sign":    {200, time.Minute, allReady, false},
		"a higher limit":      {100, 20 * time.Second, allReady, false},
	} {
		f := stewardtest.New(t, "database: {maxConnections: 110}")
		f.App.Status.Database = &v1alpha1.DatabaseStatus{MaxConnections: c.before}
		now := f.Snap.Now
		api := &server{changed: now.Add(-c.age), object: "{spec: {instances: 3, postgresql: {parameters: {max_connections: '110'}}}, " +
			"status: {instances: 3, currentPrimary: a, instanceNames: [a, b, c], " + c.status + "}}"}
		pending, err := restart.Find(t.Context(), api, f.App, spec.Database(f.App), now.Add(-15*time.Minute), now)
		f.Expect(pending != nil, err).To(Equal(c.waits), name)
	}
}
