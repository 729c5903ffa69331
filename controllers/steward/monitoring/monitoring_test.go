package monitoring

import (
	"encoding/json"
	"os"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/promtool"
)

// object is what the tests read of both kinds.
type object struct {
	Kind     string
	Metadata metav1.ObjectMeta
	Spec     struct {
		Selector  metav1.LabelSelector
		Endpoints []map[string]string
		Groups    []struct {
			Name, Interval string
			Rules          []struct {
				Alert, Record, Expr string
				Labels, Annotations map[string]string
			}
		}
	}
}

// payments has everything that there are alerts for.
func payments() *v1alpha1.Application {
	return &v1alpha1.Application{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "payments"},
		Spec: v1alpha1.ApplicationSpec{
			Team: "money", Tier: v1alpha1.TierCritical,
			Workload:      &v1alpha1.Workload{Ports: []v1alpha1.Port{{Name: "http", ContainerPort: 8080}}},
			Scaling:       &v1alpha1.Scaling{MinReplicas: 3, MaxReplicas: 12},
			Database:      &v1alpha1.Database{},
			Observability: &v1alpha1.Observability{Objectives: &v1alpha1.Objectives{LatencyP99: "300ms"}},
		},
		Status: v1alpha1.ApplicationStatus{Effective: &v1alpha1.Effective{
			ScrapeInterval: "15s", Availability: "99.9", BackupSchedule: "0 3 * * *",
		}},
	}
}

func render(t *testing.T, app *v1alpha1.Application) []object {
	t.Helper()
	rendered := Render(app, map[string]string{"of": "application"}, Site{Labels: map[string]string{"release": "prometheus"}})
	text, err := json.Marshal(rendered)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	var out []object
	NewWithT(t).Expect(json.Unmarshal(text, &out)).To(Succeed())
	return out
}

// severities returns the severity of each alert.
func severities(t *testing.T, app *v1alpha1.Application) map[string]string {
	t.Helper()
	out := map[string]string{}
	for _, rule := range render(t, app)[1].Spec.Groups[0].Rules {
		if rule.Alert != "" {
			out[rule.Alert] = rule.Labels["severity"]
		}
	}
	return out
}

func TestObjectsAreFoundByPrometheus(t *testing.T) {
	g := NewWithT(t)
	objects := render(t, payments())
	g.Expect(objects).To(HaveLen(3), "with a PodMonitor for the database")
	for i, kind := range []string{MonitorKind.Kind, RuleKind.Kind} {
		g.Expect(objects[i].Kind).To(Equal(kind))
		g.Expect(objects[i].Metadata.Namespace + "/" + objects[i].Metadata.Name).To(Equal("shop/payments"))
		g.Expect(objects[i].Metadata.Labels).To(Equal(map[string]string{"of": "application", "release": "prometheus"}))
	}
	g.Expect(objects[0].Spec.Selector.MatchLabels).To(Equal(map[string]string{v1alpha1.LabelApplication: "payments"}))
}

func TestScrapedPort(t *testing.T) {
	http, metrics := v1alpha1.Port{Name: "http"}, v1alpha1.Port{Name: "metrics"}
	for name, test := range map[string]struct {
		ports   []v1alpha1.Port
		metrics v1alpha1.Metrics
		want    map[string]string
	}{
		"the first":        {ports: []v1alpha1.Port{http, {Name: "grpc"}}, want: map[string]string{"port": "http", "path": "/metrics", "interval": "15s"}},
		"that for metrics": {ports: []v1alpha1.Port{http, metrics}, want: map[string]string{"port": "metrics", "path": "/metrics", "interval": "15s"}},
		"that of the spec": {
			ports: []v1alpha1.Port{http, metrics}, metrics: v1alpha1.Metrics{Port: "http", Path: "/prometheus"},
			want: map[string]string{"port": "http", "path": "/prometheus", "interval": "15s"},
		},
		"none":       {},
		"turned off": {ports: []v1alpha1.Port{http}, metrics: v1alpha1.Metrics{Enabled: ptr.To(false)}},
	} {
		t.Run(name, func(t *testing.T) {
			app := payments()
			app.Spec.Workload.Ports, app.Spec.Observability.Metrics = test.ports, &test.metrics
			objects := render(t, app)
			if test.want == nil {
				NewWithT(t).Expect(objects).To(BeEmpty())
				return
			}
			NewWithT(t).Expect(objects[0].Spec.Endpoints).To(Equal([]map[string]string{test.want}))
		})
	}
	dataOnly := payments()
	dataOnly.Spec.Workload, dataOnly.Spec.Observability = nil, nil
	NewWithT(t).Expect(render(t, dataOnly)).To(BeEmpty())
}

func TestAlertsFollowTheTier(t *testing.T) {
	g := NewWithT(t)
	app := payments()
	g.Expect(severities(t, app)).To(And(HaveKeyWithValue("ErrorBudgetBurnsFast", critical), HaveKeyWithValue("ErrorBudgetBurnsSlowly", warning)))
	app.Spec.Tier = v1alpha1.TierStandard
	g.Expect(severities(t, app)).To(And(HaveKeyWithValue("ErrorBudgetBurnsFast", warning), Not(ContainElement(critical))))
	app.Spec.Tier = v1alpha1.TierDevelopment
	g.Expect(severities(t, app)).To(And(Not(HaveKey("ErrorBudgetBurnsFast")), HaveKey("ErrorBudgetBurnsSlowly")))

	// Without objectives, data, and room to scale, only the pods are watched.
	app.Spec.Observability, app.Status.Effective.Availability = nil, ""
	app.Spec.Database.SecretRef = &v1alpha1.SecretRef{Name: "own"}
	app.Spec.Scaling.MinReplicas = app.Spec.Scaling.MaxReplicas
	g.Expect(severities(t, app)).To(Equal(map[string]string{"NoReadyPod": warning, "CrashLooping": warning}))
}

func TestBackupAgeFollowsTheSchedule(t *testing.T) {
	for schedule, hours := range map[string]int{"0 3 * * *": 26, "0 */6 * * *": 26, "0 3 * * 0": 8 * 24, "0 3 1 * *": 32 * 24} {
		NewWithT(t).Expect(backupHours(schedule)).To(Equal(hours), schedule)
	}
}

// TestAlerts runs the unit tests of testdata on the rules.
func TestAlerts(t *testing.T) {
	g := NewWithT(t)
	rendered, err := json.Marshal(Render(payments(), nil, Site{})[1])
	g.Expect(err).NotTo(HaveOccurred())
	var rule struct{ Spec json.RawMessage }
	g.Expect(json.Unmarshal(rendered, &rule)).To(Succeed())
	fires := promtool.Test(t, rule.Spec, "testdata/firing.yaml", "testdata/silent.yaml", "testdata/days.yaml") // JSON is YAML

	for alert := range severities(t, payments()) {
		if !fires[alert] {
			t.Errorf("alert %s fires in no case of testdata", alert)
		}
	}
}

// TestRecorded: the dashboard reads what is recorded for each application, with and without objectives.
func TestRecorded(t *testing.T) {
	g := NewWithT(t)
	dashboard, err := os.ReadFile("../../../charts/terdut-operator/dashboards/steward.json")
	g.Expect(err).NotTo(HaveOccurred())
	app := payments()
	app.Spec.Observability, app.Status.Effective.Availability = nil, ""
	for _, rule := range render(t, app)[1].Spec.Groups[0].Rules[:2] {
		g.Expect(rule.Record).NotTo(BeEmpty())
		g.Expect(string(dashboard)).To(ContainSubstring(rule.Record + "{"))
	}
}

// A label of the site does not replace one by which the operator finds its objects.
func TestOwnLabelsWin(t *testing.T) {
	site := Site{Labels: map[string]string{"release": "prometheus", "app.kubernetes.io/managed-by": "Helm"}}
	got := site.With(map[string]string{"app.kubernetes.io/managed-by": "terdut-operator"})
	NewWithT(t).Expect(got).To(Equal(map[string]string{"release": "prometheus", "app.kubernetes.io/managed-by": "terdut-operator"}))
}
