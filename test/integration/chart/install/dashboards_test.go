//go:build integration

package install_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	stewardv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tendv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/promtool"
)

// dashboard contains the fields of a Grafana dashboard that the test reads.
type dashboard struct {
	Templating struct {
		List []struct {
			Name  string
			Query any
		}
	}
	Panels []struct {
		Title   string
		Targets []struct{ Expr string }
	}
}

// TestDashboards checks that every dashboard query returns data from a real Prometheus when the cluster contains
// unhealthy resources.
func TestDashboards(t *testing.T) {
	program := promtool.Program(t, "prometheus")
	w := newWorld(t, "dashboards")
	w.install("--set=modules.steward.enabled=true", "--set=modules.tend.enabled=true", "--set=metrics.dashboards.enabled=true",
		"--set=leaseSuffix=blue")
	defer w.addUnstagedDatabase()()
	targets, stops := map[string]string{}, []func(){}
	for _, name := range []string{release, release + "-steward", release + "-tend"} {
		address := process.FreeAddress("127.0.0.1")
		_, stop := w.startOperator(name, "--metrics-bind-address="+address)
		targets[name+"-metrics"], stops = address, append(stops, stop)
	}
	objects := w.problems()
	db := w.startPrometheus(program, targets)

	configMaps := &corev1.ConfigMapList{}
	w.Expect(admin.List(t.Context(), configMaps, client.InNamespace(w.system), client.MatchingLabels{"grafana_dashboard": "1"})).To(Succeed())
	w.Expect(configMaps.Items).To(HaveLen(3))
	for _, configMap := range configMaps.Items {
		for file, text := range configMap.Data {
			var d dashboard
			w.Expect(json.Unmarshal([]byte(text), &d)).To(Succeed(), file)
			variables := db.variables(w, &d)
			for _, panel := range d.Panels {
				for _, target := range panel.Targets {
					t.Run(file+" "+panel.Title, func(t *testing.T) { db.answers(t, variables.Replace(target.Expr)) })
				}
			}
		}
	}

	// Clean up while the operators still run, because the next test deletes the CRDs.
	for _, object := range append(objects, w.server()) {
		w.Expect(admin.Delete(t.Context(), object)).To(Succeed())
		w.eventuallyGone(object)
	}
	for _, stop := range stops {
		stop()
	}
	w.run("uninstall")
}

// addUnstagedDatabase creates a retained database whose image catalog is missing. It returns a function that removes the
// database and its CRD.
func (w *world) addUnstagedDatabase() (remove func()) {
	w.t.Helper()
	const definition = root + "/test/integration/crds/postgresql.cnpg.io_clusters.yaml"
	const database = `{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: old-db, namespace: %s,
  labels: {app.kubernetes.io/managed-by: terdut-operator}, annotations: {terdut.ryuvia.com/owner: Application/old}},
  spec: {instances: 1, imageCatalogRef: {apiGroup: postgresql.cnpg.io, kind: ClusterImageCatalog, name: missing, major: 18}}}`
	w.mustKubectl("apply", "--server-side", "-f", definition)
	w.awaitDefinitions()
	w.kubectl(fmt.Sprintf(database, w.oncall), "apply -f -")
	w.mustKubectl("patch", "clusters.postgresql.cnpg.io/old-db", "-n", w.oncall, "--subresource=status", "--type=merge",
		"-p", `{"status": {"currentPrimary": "old-db-1"}}`)
	return func() { w.mustKubectl("delete", "-f", definition) }
}

// problems creates unhealthy resources: an unreachable server, a team that cannot page, an Application without pods,
// and an App that has no class, expires soon and has spent most of its budget.
func (w *world) problems() []client.Object {
	w.t.Helper()
	about := metav1.ObjectMeta{Namespace: w.oncall, Name: "web"}
	server := &v1alpha1.TerdutServer{ObjectMeta: about}
	server.Spec.External = &v1alpha1.ServerExternal{
		URL: "http://nowhere." + w.oncall + ".svc", AdminKeySecretRef: v1alpha1.SecretKeyRef{Name: "terdut-database", Key: "password"},
	}
	application := &stewardv1alpha1.Application{ObjectMeta: about, Spec: stewardv1alpha1.ApplicationSpec{
		Team: "shop", Owner: "shop", Workload: &stewardv1alpha1.Workload{Image: "shop:v1"},
	}}
	app := idea("bot", "", "", &tendv1alpha1.Owner{User: "alice"})
	app.Spec.Expiry = &metav1.Time{Time: time.Now().Add(7 * 24 * time.Hour)}
	team := &v1alpha1.TerdutTeam{ObjectMeta: about, Spec: v1alpha1.TerdutTeamSpec{
		ServerRef: v1alpha1.ServerRef{Name: "missing"}, DisplayName: "Web",
	}}
	objects := []client.Object{team, server, application, app}
	for _, object := range objects {
		w.Expect(admin.Create(w.t.Context(), object)).To(Succeed())
	}
	w.Eventually(func() error {
		if err := w.read(app); err != nil {
			return err
		}
		app.Status.CostStatus = &tendv1alpha1.CostStatus{State: tendv1alpha1.CostWarning90, Spent: "95", Limit: "100"}
		return admin.Status().Update(w.t.Context(), app)
	}).Should(Succeed())
	w.Eventually(func() error {
		if err := w.read(team); err != nil {
			return err
		}
		meta.SetStatusCondition(&team.Status.Conditions, metav1.Condition{
			Type: v1alpha1.ConditionCannotPage, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonNobodyToPage,
		})
		return admin.Status().Update(w.t.Context(), team)
	}).Should(Succeed())
	return objects
}

// prometheus is the address of a running Prometheus.
type prometheus string

// startPrometheus starts a Prometheus that scrapes the operators and the third-party metrics in
// testdata/neighbours.prom. targets maps job names to addresses. Each target has the labels that a ServiceMonitor would
// add.
func (w *world) startPrometheus(program string, targets map[string]string) prometheus {
	w.t.Helper()
	text, err := os.ReadFile("testdata/neighbours.prom")
	w.Expect(err).NotTo(HaveOccurred())
	neighbours := httptest.NewServer(http.HandlerFunc(func(response http.ResponseWriter, _ *http.Request) {
		_, _ = strings.NewReplacer("shop", w.oncall, "NOW", fmt.Sprint(time.Now().Unix())).WriteString(response, string(text))
	}))
	w.t.Cleanup(neighbours.Close)
	targets["neighbours"] = neighbours.Listener.Addr().String()

	var jobs []any
	for job, address := range targets {
		jobs = append(jobs, map[string]any{"job_name": job, "honor_labels": true, "static_configs": []any{map[string]any{
			"targets": []string{address}, "labels": map[string]string{"namespace": w.system, "pod": job + "-1", "service": job, "container": "operator", "endpoint": "metrics"},
		}}})
	}
	config, err := json.Marshal(map[string]any{"global": map[string]any{"scrape_interval": "1s", "scrape_timeout": "1s"}, "scrape_configs": jobs})
	w.Expect(err).NotTo(HaveOccurred())
	dir, address := w.t.TempDir(), process.FreeAddress("127.0.0.1")
	file := filepath.Join(dir, "prometheus.yaml")
	w.Expect(os.WriteFile(file, config, 0o600)).To(Succeed()) // JSON is valid YAML
	cmd := exec.Command(program, "--config.file="+file, "--storage.tsdb.path="+dir, "--web.listen-address="+address, "--log.level=error")
	cmd.Stdout, cmd.Stderr = os.Stderr, os.Stderr
	running, err := process.Start(cmd)
	w.Expect(err).NotTo(HaveOccurred())
	w.t.Cleanup(func() { running.Stop(timeout) })
	return prometheus("http://" + address + "/api/v1/")
}

// get queries the Prometheus API and decodes the "data" field of the response.
func (p prometheus) get(path string, query url.Values, data any) error {
	response, err := http.Get(string(p) + path + "?" + query.Encode())
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }() // a close error does not matter after the body has been read
	answer := struct {
		Error string
		Data  any
	}{Data: data}
	if err = json.NewDecoder(response.Body).Decode(&answer); err == nil && answer.Error != "" {
		err = fmt.Errorf("%s: %s", query, answer.Error)
	}
	return err
}

var labelValues = regexp.MustCompile(`^label_values\((.+), (\w+)\)$`)

// variables returns a replacer that expands each dashboard variable to all of its values, as Grafana does.
func (p prometheus) variables(w *world, d *dashboard) *strings.Replacer {
	w.t.Helper()
	known := []string{"$__rate_interval", "5s"}
	for _, variable := range d.Templating.List {
		query, ok := variable.Query.(map[string]any)
		if !ok {
			// The variable is the data source, or a text box whose query is its default value.
			known = append(known, "$"+variable.Name, variable.Query.(string))
			continue
		}
		call := labelValues.FindStringSubmatch(strings.NewReplacer(known...).Replace(query["query"].(string)))
		w.Expect(call).NotTo(BeNil(), "%v", query)
		var values []string
		w.Eventually(func(g Gomega) {
			g.Expect(p.get("label/"+call[2]+"/values", url.Values{"match[]": {call[1]}}, &values)).To(Succeed())
			g.Expect(values).NotTo(BeEmpty(), call[0])
		}).Should(Succeed())
		known = append(known, "$"+variable.Name, strings.Join(values, "|"))
	}
	return strings.NewReplacer(known...)
}

var (
	// labelsAndRanges matches the parts of a query that contain no metric name: strings, matchers, ranges and lists of labels.
	labelsAndRanges = regexp.MustCompile(
		`"[^"]*"|\{("[^"]*"|[^}])*\}|\[[^]]*\]|\b(by|without|on|ignoring|group_left|group_right) *\([^)]*\)`)
	// identifier matches a metric or function name. For a function, the match includes the opening parenthesis.
	identifier = regexp.MustCompile(`\b(ALERTS|[a-z][a-z0-9:]*_[a-z0-9_:]+) *\(?`)
)

// namedMetrics returns the metrics that a query selects directly by name. It skips optional metrics, which the
// dashboards select through the __name__ label.
func namedMetrics(query string) (names []string) {
	for _, name := range identifier.FindAllString(labelsAndRanges.ReplaceAllString(query, ";"), -1) {
		if !strings.HasSuffix(name, "(") {
			names = append(names, strings.TrimSpace(name))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// answers checks that a query returns a result, and that every metric that it names exists.
func (p prometheus) answers(t *testing.T, query string) {
	names := namedMetrics(query)
	NewWithT(t).Eventually(func(g Gomega) {
		var data struct{ Result []any }
		g.Expect(p.get("query", url.Values{"query": {query}}, &data)).To(Succeed())
		g.Expect(data.Result).NotTo(BeEmpty(), query)
		var metrics []string
		g.Expect(p.get("label/__name__/values", nil, &metrics)).To(Succeed())
		g.Expect(metrics).To(ContainElements(names), query)
	}).Should(Succeed())
}
