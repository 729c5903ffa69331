package alerts

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/robfig/cron/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/promtool"
)

var everything = Parts{Workload: true, Requests: true, Database: true, DatabaseApart: true, BackupSchedule: "0 3 * * *",
	Cache: true, Queue: true, Deployments: []Deployment{{Scaling: payments().Spec.Scaling}}}

// payments returns an Application that enables the features for which alerts are generated.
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
			ScrapeInterval: "15s", Availability: "99.9", BackupSchedule: "0 3 * * *", DatabaseInstances: 3,
		}},
	}
}

// severities returns the severity of each alert.
func severities(app *v1alpha1.Application, parts Parts) map[string]string {
	out := map[string]string{}
	for _, r := range For(app, app.Status.Effective, parts).Rules {
		if r.Alert != "" {
			out[r.Alert] = r.Labels["severity"]
		}
	}
	return out
}

// run runs the given promtool test files against the rules of an Application, and returns the alerts that fire.
func run(t *testing.T, app *v1alpha1.Application, files ...string) map[string]bool {
	t.Helper()
	rules, err := json.Marshal(File{Groups: []Group{For(app, app.Status.Effective, everything)}})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return promtool.Test(t, rules, files...)
}

func TestAlerts(t *testing.T) {
	fires := run(t, payments(),
		"testdata/firing.yaml", "testdata/silent.yaml", "testdata/days.yaml", "testdata/nodes.yaml", "testdata/queue.yaml")
	for alert := range severities(payments(), everything) {
		if !fires[alert] {
			t.Errorf("alert %s fires in no case of testdata", alert)
		}
	}
}

// TestLibraries checks that the alerts work with the metric names of each instrumentation library. In the input series,
// every request is slow and fails.
func TestLibraries(t *testing.T) {
	const test = `
rule_files: [rules.yaml]
tests:
  - interval: 1m
    input_series:
      - {series: '%s{namespace="shop",job="payments",%s}', values: 0+600x10}
      - {series: '%s_bucket{namespace="shop",job="payments",le="0.5"}', values: 0x10}
      - {series: '%[3]s_bucket{namespace="shop",job="payments",le="+Inf"}', values: 0+600x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing",severity="critical"})
        eval_time: 10m
        exp_samples: [{labels: '{alertname="ErrorBudgetBurnsFast"}', value: 1}, {labels: '{alertname="RequestsAreSlow"}', value: 1}]`
	for library, c := range map[string]struct {
		counter, status, histogram string
		spec                       *v1alpha1.Metrics
	}{
		"Spring":             {"http_server_requests_seconds_count", `status="500"`, "http_server_requests_seconds", nil},
		"Django":             {"django_http_responses_total_by_status_total", `status="500"`, "django_http_requests_latency_seconds_by_view_method", nil},
		"Express":            {"http_request_duration_seconds_count", `status_code="500"`, "http_request_duration_seconds", nil},
		"FastAPI":            {"http_requests_total", `status="5xx"`, "http_request_duration_highr_seconds", nil},
		"OpenTelemetry":      {"http_server_request_duration_seconds_count", `http_response_status_code="500"`, "http_server_request_duration_seconds", nil},
		"OpenTelemetry JS":   {"http_server_request_duration_count", `http_response_status_code="500"`, "http_server_request_duration", nil},
		"promhttp":           {"http_requests_total", `code="500"`, "http_request_duration_seconds", nil},
		"promhttp histogram": {"http_request_duration_seconds_count", `code="500"`, "http_request_duration_seconds", nil},
		"another":            {"calls_total", `result="503"`, "call_seconds", &v1alpha1.Metrics{RequestCounter: "calls_total", StatusLabel: "result", DurationHistogram: "call_seconds"}},
	} {
		t.Run(library, func(t *testing.T) {
			app, file := payments(), filepath.Join(t.TempDir(), "test.yaml")
			app.Spec.Observability.Metrics = c.spec
			NewWithT(t).Expect(os.WriteFile(file, fmt.Appendf(nil, test, c.counter, c.status, c.histogram), 0o600)).To(Succeed())
			run(t, app, file)
		})
	}
}

func TestKeywordsAsNames(t *testing.T) {
	const test = `
rule_files: [rules.yaml]
tests:
  - interval: 1m
    input_series: [{series: '{__name__="on",namespace="shop",job="payments",by="503"}', values: 0+200x10}]
    promql_expr_test:
      - {expr: 'round(sum(application:http_failures:increase1m))', eval_time: 10m, exp_samples: [{labels: '{}', value: 200}]}`
	app, file := payments(), filepath.Join(t.TempDir(), "test.yaml")
	app.Spec.Observability.Metrics = &v1alpha1.Metrics{RequestCounter: "on", StatusLabel: "by", DurationHistogram: "bool"}
	NewWithT(t).Expect(os.WriteFile(file, []byte(test), 0o600)).To(Succeed())
	run(t, app, file)
}

func TestBucketsChange(t *testing.T) { run(t, payments(), "testdata/buckets.yaml") }

// TestDottedNames checks metric and label names that contain dots. promtool 2 does not accept dotted labels in input
// series, so those cases are skipped with it. The rules must still load in that version, and match the names with
// underscores.
func TestDottedNames(t *testing.T) {
	const test = `
rule_files: [rules.yaml]
tests:
  - interval: 1m
    input_series:
      - {series: '{__name__="%s_count",namespace="shop",job="payments",%s="200"}', values: 0+400x10}
      - {series: '{__name__="%[1]s_count",namespace="shop",job="payments",%[2]s="503"}', values: 0+200x10}
      - {series: '{__name__="%[1]s_bucket",namespace="shop",job="payments",le="0.5"}', values: 0+500x10}
      - {series: '{__name__="%[1]s_bucket",namespace="shop",job="payments",le="+Inf"}', values: 0+600x10}
    promql_expr_test:
      - {expr: 'round(sum(application:http_requests:increase1m))', eval_time: 10m, exp_samples: [{labels: '{}', value: 600}]}
      - {expr: 'round(sum(application:http_failures:increase1m))', eval_time: 10m, exp_samples: [{labels: '{}', value: 200}]}
      - {expr: 'round(sum(application:http_slow_requests:increase1m))', eval_time: 10m, exp_samples: [{labels: '{}', value: 100}]}`
	own := &v1alpha1.Metrics{RequestCounter: "rpc.call_count", StatusLabel: "rpc.status", DurationHistogram: "rpc.call"}
	for _, c := range []struct {
		histogram, status string
		spec              *v1alpha1.Metrics
	}{
		{"http.server.request.duration_seconds", `"http.response.status_code"`, nil},
		{"http.server.request.duration", `"http.response.status_code"`, nil},
		{"rpc.call", `"rpc.status"`, own},
		{"rpc_call", "rpc_status", own},
	} {
		t.Run(c.histogram, func(t *testing.T) {
			if strings.Contains(c.status, ".") && promtool.IsVersion2(t) {
				t.Skip("this needs promtool 3: make interop PARTS=monitoring")
			}
			app, file := payments(), filepath.Join(t.TempDir(), "test.yaml")
			app.Spec.Observability.Metrics = c.spec
			NewWithT(t).Expect(os.WriteFile(file, fmt.Appendf(nil, test, c.histogram, c.status), 0o600)).To(Succeed())
			run(t, app, file)
		})
	}
}

func TestNumbersBelow(t *testing.T) {
	milliseconds := []time.Duration{1, 5, 10, 99, 100, 250, 299, 300, 301, 305, 1000, 1005, 1500, 2000, 9999, 10000, 10500, 25000, 100000, 120000}
	for _, limit := range milliseconds {
		below := regexp.MustCompile("^(" + numbersBelow(limit*time.Millisecond) + ")$")
		want := map[string]bool{"+Inf": false, "5e-05": true, "0": true}
		for _, bound := range milliseconds {
			want[fmt.Sprint(float64(bound)/1000)], want[fmt.Sprintf("%.3f", float64(bound)/1000)] = bound < limit, bound < limit
		}
		for label, isBelow := range want {
			NewWithT(t).Expect(below.MatchString(label)).To(Equal(isBelow), "%s and %d ms", label, limit)
		}
	}
}

func TestAlertsFollowTheTier(t *testing.T) {
	g, app := NewWithT(t), payments()
	g.Expect(severities(app, everything)).To(And(HaveKeyWithValue("ErrorBudgetBurnsFast", Critical), HaveKeyWithValue("ErrorBudgetBurnsSlowly", warning)))
	app.Spec.Tier = v1alpha1.TierStandard
	g.Expect(severities(app, everything)).To(And(HaveKeyWithValue("ErrorBudgetBurnsFast", warning), Not(ContainElement(Critical))))
	app.Spec.Tier = v1alpha1.TierDevelopment
	g.Expect(severities(app, everything)).To(And(Not(HaveKey("ErrorBudgetBurnsFast")), HaveKey("ErrorBudgetBurnsSlowly")))

	// Without objectives, data services or room to scale, only the alerts about pods remain.
	app.Spec.Observability, app.Status.Effective.Availability = nil, ""
	app.Spec.Scaling.MinReplicas = app.Spec.Scaling.MaxReplicas
	parts := Parts{Workload: true, Requests: true, Deployments: []Deployment{{Scaling: app.Spec.Scaling}}}
	g.Expect(severities(app, parts)).To(Equal(map[string]string{
		"NoReadyPod": warning, "PodsDegraded": warning, "CrashLooping": warning, "NodeLost": warning, "DownOnLostNode": warning,
	}))
}

func TestBackupAgeFollowsTheSchedule(t *testing.T) {
	for schedule, hours := range map[string]int{
		"0 3 * * *":      26,
		"0 */6 * * *":    26,
		"0 3 ? * *":      26,
		"0 3 * * 1-7":    26,
		"0 3 1-31 * *":   26,
		"0 2 */2 * *":    3 * 24,
		"0 2 * * 1-6":    3 * 24,
		"0 * * * 1-5":    49 + 24,
		"0,30 2 * * SUN": 8 * 24,
		"0 3 * * 0":      8 * 24,
		"0 3 * * 7":      8 * 24,
		"0 3 1 * 1":      8 * 24,
		"0 2 1,15 * *":   18 * 24,
		"0 3 1 * *":      32 * 24,
		"0 0 31 * *":     62 * 24,
		"0 0 1 */3 *":    93 * 24,
		"0 0 1 1 *":      367 * 24,
		"0 0 29 2 *":     (4*365 + 2) * 24,
		"0 0 30 2 *":     367 * 24, // never runs
		"0 22-6 * * *":   26,       // is not valid
	} {
		t.Run(schedule, func(t *testing.T) {
			NewWithT(t).Expect(backupHours(schedule, cron.ParseStandard)).To(Equal(hours))
		})
	}
}

func TestDatabaseScheduleNeedsBothDays(t *testing.T) {
	for schedule, hours := range map[string]int{"0 3 */2 * 1-5": 144, "0 3 1-7 * */7": 864, "0 3 1 * 1": 8 * 24, "0 3 * * *": 26} {
		NewWithT(t).Expect(backupHours(schedule, parseLikeCloudNativePG)).To(Equal(hours), schedule)
	}
}

// TestRecorded checks that the dashboard uses the recording rules that every Application has, even without objectives.
func TestRecorded(t *testing.T) {
	g := NewWithT(t)
	dashboard, err := os.ReadFile("../../../charts/terdut-operator/dashboards/steward.json")
	g.Expect(err).NotTo(HaveOccurred())
	app := payments()
	app.Spec.Observability, app.Status.Effective.Availability = nil, ""
	for _, rule := range For(app, app.Status.Effective, everything).Rules[:2] {
		g.Expect(rule.Record).NotTo(BeEmpty())
		g.Expect(string(dashboard)).To(ContainSubstring(rule.Record + "{"))
	}
}

// An Application may still use a retained database through a secretRef. The database's alerting rules cannot detect
// this, so they must not advise stopping it.
func TestNoAlertAdvisesToStopARetainedDatabase(t *testing.T) {
	g := NewWithT(t)
	rules := ForRetained(payments()).Rules
	g.Expect(rules).To(HaveLen(2))
	for _, r := range rules {
		g.Expect(r.Annotations["description"]).To(And(ContainSubstring("may still use it"), Not(MatchRegexp("hibernate|delete|stop"))))
	}
}
