package status

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

var style = Style{Now: time.Date(2027, time.January, 1, 12, 0, 0, 0, time.UTC), Red: func(text string) string { return "<" + text + ">" }}

func pod(name, label, image, status string) string {
	return fmt.Sprintf(`{apiVersion: v1, kind: Pod, metadata: {namespace: payments, name: %s, creationTimestamp: "2027-01-01T11:55:00Z", labels: {
  app.kubernetes.io/instance: shop, app.kubernetes.io/managed-by: terdut-operator, platform.steward.sh/application: %q}},
  spec: {nodeName: n1, containers: [{image: %q}]}, status: {%s}}`, name, label, image, status)
}

// duringRollout returns a cluster in which the new image of an Application cannot be pulled.
func duringRollout(t *testing.T) *clustertest.Cluster {
	const ready = `phase: Running, conditions: [{type: Ready, status: "True"}], containerStatuses: [{restartCount: 1}]`
	return clustertest.New(t).WithCRDs().Put(`{kind: Application, metadata: {namespace: payments, name: shop,
  creationTimestamp: "2026-12-29T12:00:00Z"}, status: {
  url: "https://shop.example.com", revision: {wanted: 2, running: 1, image: "shop:1"}, database: {lastSuccessfulBackup: "2027-01-01T02:00:00Z"},
  conditions: [
    {type: Ready, status: "False", reason: ImagePullFailed, message: the image cannot be pulled},
    {type: BackupReady, status: "True", reason: Ready, message: the last backup has succeeded},
    {type: DatabaseReady, status: "True", reason: Ready, message: it has 1 instance},
    {type: MonitoringReady, status: "False", reason: DependencyNotInstalled, message: it needs the Prometheus operator},
    {type: Reconciling, status: "True", reason: Progressing},
    {type: WorkloadReady, status: "False", reason: ImagePullFailed, message: the image cannot be pulled}]}}`,
		pod("shop-a", "shop", "shop:1", ready), pod("shop-b", "shop", "shop:1", ready),
		pod("shop-c", "shop", "shop:2", "containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]"),
		pod("shop-cache-a", "shop-cache", "valkey:9", "phase: Running"),
		pod("shop-migration-a", "shop.migration", "shop:2", "phase: Succeeded"),
		pod("of-a-server", "", "terdut:1", ready))
}

func load(t *testing.T, c client.Client, args ...string) *Report {
	t.Helper()
	selection, err := Select(args, "payments", false)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	report, err := Load(t.Context(), c, selection)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return report
}

func TestDetails(t *testing.T) {
	NewWithT(t).Expect(load(t, duringRollout(t), "shop").Text(style)).To(Equal(`<Application payments/shop is not ready: ImagePullFailed>

Revision:      1, shop:1; the spec describes revision 2
Address:       https://shop.example.com
Last backup:   10h ago

PART         READY   MESSAGE
Database     True    it has 1 instance
<Workload     False   the image cannot be pulled>
Backup       True    the last backup has succeeded
<Monitoring   False   it needs the Prometheus operator (does not affect Ready)>

PROCESS     PODS   STATE              RESTARTS   IMAGE
workload    2      Ready              2          shop:1
workload    1      ImagePullBackOff   0          shop:2
cache       1      NotReady           0          valkey:9
migration   1      Completed          0          shop:2
`))
}

func TestDatabaseAfterASwitch(t *testing.T) {
	const (
		shop = `{kind: Application, metadata: {namespace: payments, name: shop, uid: a},
  spec: {workload: {}, database: {secretRef: {name: copy-db-app}}},
  status: {database: {lastSuccessfulBackup: "2027-01-01T02:00:00Z"}}}`
		owner = `{kind: Application, metadata: {namespace: payments, name: copy}, spec: {database: {%s}},
  status: {database: {lastSuccessfulBackup: "2027-01-01T11:00:00Z"}}}`
		workload = `{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: payments, name: shop,
  ownerReferences: [{uid: a, controller: true}]},
  spec: {template: {spec: {containers: [{env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: shop-db-app, key: uri}}}]}]}}}}`
	)
	g := NewWithT(t)
	c := clustertest.New(t).WithCRDs().Put(shop, fmt.Sprintf(owner, ""))
	g.Expect(load(t, c, "shop").Text(style)).To(HaveSuffix(`
Database:      Cluster copy-db of Application copy
Last backup:   60m ago, by Application copy
`))
	c.Put(workload, fmt.Sprintf(owner, "secretRef: {name: hosted}"))
	g.Expect(load(t, c, "shop").Text(style)).To(HaveSuffix("\nDatabase:   Cluster shop-db; Cluster copy-db is wanted\n"))
}

func TestWide(t *testing.T) {
	g := NewWithT(t)
	c := duringRollout(t)
	wide := style
	wide.Wide = true
	g.Expect(load(t, c).Text(wide)).To(MatchRegexp(`\nApplication payments/shop +False +ImagePullFailed +shop:1 +https://shop.example.com +3d\n`))
	g.Expect(load(t, c, "shop").Text(wide)).To(MatchRegexp(`\nworkload +shop-c +ImagePullBackOff +0 +shop:2 +n1 +5m\n`))
}

func TestSaysWhatItMayNotRead(t *testing.T) {
	c := duringRollout(t)
	c.Forbidden = []string{"Pod", "TerdutServer"}
	NewWithT(t).Expect(load(t, c).Forbidden).To(ConsistOf("TerdutServer"))
	NewWithT(t).Expect(load(t, c, "sapp/shop").Forbidden).To(ConsistOf("Pod"))
}

func TestServerWithItsTeams(t *testing.T) {
	c := clustertest.New(t).WithCRDs().Put(
		`{kind: TerdutServer, metadata: {namespace: payments, name: terdut}, status: {image: "terdut:1", conditions: [{type: Ready, status: "True", reason: Ready}]}}`,
		`{kind: TerdutTeam, metadata: {namespace: other, name: a, annotations: {terdut.ryuvia.com/paused: "true"}},
  spec: {serverRef: {namespace: payments, name: terdut}}, status: {conditions: [{type: Ready, status: Unknown, reason: Paused, message: remove it}]}}`,
		`{kind: TerdutAlertSource, metadata: {namespace: other, name: a}, spec: {teamRef: {name: a}}, status: {conditions: [
  {type: Ready, status: "True", reason: Ready}, {type: Degraded, status: "True", reason: NodeLost, message: n1 is lost}]}}`)
	NewWithT(t).Expect(load(t, c, "terdut").Text(style)).To(Equal(`TerdutServer payments/terdut is ready

Image:   terdut:1

RESOURCE                      READY     REASON
TerdutTeam other/a            Unknown   Paused
  TerdutAlertSource other/a   True      Ready (degraded)

<TerdutTeam other/a is not ready: Paused>
  remove it

<TerdutAlertSource other/a is degraded: NodeLost>
  n1 is lost
`))
}

// outage is a special entry in history.states that simulates an unreachable API server.
const outage = "outage"

// history is a fake cluster that returns the next entry in states for each read of the Application. After the last
// entry, it keeps returning that entry.
type history struct {
	*clustertest.Cluster
	states []string
}

func (h *history) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	if o.GetObjectKind().GroupVersionKind() != resource.Application.GroupVersionKind {
		return h.Cluster.Get(ctx, key, o)
	}
	state := h.states[0]
	if len(h.states) > 1 {
		h.states = h.states[1:]
	}
	if state == outage {
		return errors.New("connection refused")
	}
	return h.Put(state).Get(ctx, key, o)
}

func TestUntilReady(t *testing.T) {
	// state returns the manifest of an Application at generation 2 whose status reports on the given generation.
	state := func(generation int, reason string, annotations ...string) string {
		status := "False"
		if reason == "Ready" {
			status = "True"
		}
		conditions := fmt.Sprintf("{type: Ready, status: %q, reason: %s, message: why, observedGeneration: %d}", status, reason, generation)
		if strings.HasSuffix(reason, "Failed") {
			conditions += fmt.Sprintf(`, {type: Stalled, status: "True", reason: %s, message: why}`, reason)
		}
		return fmt.Sprintf("{kind: Application, metadata: {namespace: payments, name: shop, generation: 2, annotations: {%s}}, status: {conditions: [%s]}}",
			strings.Join(annotations, ", "), conditions)
	}
	const unhandled = "the operator has not handled the last change yet"
	ready := state(2, "Ready")
	for name, c := range map[string]struct {
		states   []string
		progress []string
		failure  string
	}{
		"a release":              {[]string{state(1, "Ready"), state(2, "RolloutInProgress"), ready}, []string{unhandled, "RolloutInProgress: why"}, ""},
		"a release that fails":   {[]string{state(1, "Ready"), state(2, "MigrationFailed")}, []string{unhandled}, "needs manual action (MigrationFailed): why"},
		"a fix after a failure":  {[]string{state(1, "MigrationFailed"), ready}, []string{unhandled}, ""},
		"a retry":                {[]string{state(2, "MigrationFailed", "platform.steward.sh/reconcile: a"), ready}, []string{"the reconcile request yet"}, ""},
		"an outage":              {[]string{state(1, "Ready"), outage, ready}, []string{unhandled, "is not responding: connection refused"}, ""},
		"an outage at the start": {[]string{outage, ready}, nil, "connection refused"},
		"a pause":                {[]string{state(1, "Ready", `platform.steward.sh/paused: "true"`)}, nil, "is not ready, and it is paused"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var progress []string
			w := Waiter{Client: &history{clustertest.New(t), c.states}, Interval: time.Millisecond, Timeout: time.Minute}
			w.Progress = func(text string) { progress = append(progress, text) }
			_, err := w.UntilReady(t.Context(), Selection{Objects: []*unstructured.Unstructured{resource.Application.Object("payments", "shop")}})
			if c.failure == "" {
				g.Expect(err).NotTo(HaveOccurred())
			} else {
				g.Expect(err).To(MatchError(ContainSubstring(c.failure)))
			}
			g.Expect(progress).To(HaveLen(len(c.progress)))
			for i, want := range c.progress {
				g.Expect(progress[i]).To(HaveSuffix(want))
			}
		})
	}
}

func TestUntilReadyGivesUp(t *testing.T) {
	w := Waiter{Client: duringRollout(t), Interval: time.Millisecond, Progress: func(string) {}}
	report, err := w.UntilReady(t.Context(), Selection{Namespace: "payments"})
	g := NewWithT(t)
	g.Expect(err).To(MatchError(HavePrefix("timed out after 0s: Application payments/shop: ImagePullFailed: the image cannot be pulled")))
	g.Expect(report.Roots).To(HaveLen(1))
}
