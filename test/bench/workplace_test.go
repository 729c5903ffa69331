//go:build bench

package bench

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/neighbours"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/latency"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/postgres"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

const (
	// shop is the Application on which the commands are measured. Its arguments are its index and its image tag.
	shop = `
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: team, name: app-%04d}
spec:
  team: bench
  owner: bench
  workload:
    image: example.com/app:%d
    ports: [{name: http, containerPort: 8080}]
    envFrom: [{secretRef: {name: token-%04[1]d}}, {configMapRef: {name: settings-%04[1]d}}]
  database: {}
  workers: [{name: mail}]
  onCall: {}`

	// unconverted is the input of convert. It has the same arguments.
	unconverted = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: app-%04d}
spec:
  selector: {matchLabels: {app: app-%04[1]d}}
  template:
    metadata: {labels: {app: app-%04[1]d}}
    spec:
      containers: [{name: app, image: "example.com/app:%[2]d", ports: [{name: http, containerPort: 8080}]}]
---
apiVersion: v1
kind: Service
metadata: {name: app-%04[1]d}
spec: {selector: {app: app-%04[1]d}, ports: [{name: http, port: 80, targetPort: http}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: app-%04[1]d}
spec:
  ingressClassName: public
  rules:
  - host: app-%04[1]d.example.com
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: app-%04[1]d, port: {number: 80}}}}]}`

	backupFlag = "--steward-backup-store=backups"
	// operatorDeployment shows the plugin how the operator is configured.
	operatorDeployment = `
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: system, name: operator, labels: {app.kubernetes.io/name: terdut-operator}}
spec:
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec:
      containers: [{name: operator, image: example.com/operator, args: [--modules=steward, ` + backupFlag + `]}]`

	objectStore = `
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {namespace: team, name: backups}
spec: {configuration: {destinationPath: "s3://backups"}}`

	// configMapAge is the age at which status --wait no longer expects a ConfigMap to restart any pods.
	configMapAge = 9 * time.Second
)

func shopName(i int) string { return fmt.Sprintf("app-%04d", i) }

var pluginProgram = sync.OnceValues(func() (string, error) { return build("kubectl-terdut", *pluginBinary) })

// workplace is what a user of the plugin works with: manifests, a distant cluster with Ready Applications, and a distant
// terdut-server.
type workplace struct {
	*cluster
	size                       inputSize
	directory, plugin, kubectl string
	api, server                *latency.Proxy
	key                        string
	kubelet                    *kubelet
}

func newWorkplace(t *testing.T, size inputSize, delay time.Duration) *workplace {
	// The build overlaps with the start of the control plane. Its result is checked below.
	go func() { _, _ = pluginProgram() }()
	w := &workplace{cluster: newApplicationCluster(t, size.applications), size: size, directory: t.TempDir()}
	w.Expect(w.InstallCRDs("*.cnpg.io_*", "monitoring.coreos.com_*")).To(Succeed())
	w.parallel(size.applications, func(i int) error {
		settings := w.parse("{apiVersion: v1, kind: ConfigMap, metadata: {namespace: team, name: settings-%04d}, data: {A: b}}", i)
		return w.Admin.Create(t.Context(), settings)
	})
	configured := time.Now()
	w.startServer(delay)
	w.write("apps.yaml", shop, size.applications, 1)
	w.write("changed.yaml", shop, size.applications, 2)
	w.write("one.yaml", shop, 1, 2)
	w.write("ten.yaml", shop, min(size.applications, 10), 2)
	w.write("documents.yaml", shop, size.documents, 1)
	w.write("deployments.yaml", unconverted, size.documents, 1)
	w.Expect(os.WriteFile(filepath.Join(w.directory, "values.yaml"), []byte("replicas: 1"), 0o600)).To(Succeed())
	w.startApplications()

	var err error
	w.plugin, err = pluginProgram()
	w.Expect(err).NotTo(HaveOccurred())
	w.kubectl, err = programs.Path("kubectl")
	w.Expect(err).NotTo(HaveOccurred())
	w.kubelet = &kubelet{cluster: w.cluster, api: latency.APIServer(t, w.Plane.Config)}
	w.api = latency.Start(t, w.kubelet.handler(), delay)
	// kubectl keeps the result of discovery on disk, so fill that cache.
	w.runKubectl("get sapp/app-0000")
	pause(t, configMapAge-time.Since(configured))
	return w
}

// write writes a file with n copies of a manifest.
func (w *workplace) write(name, manifest string, n, tag int) {
	var text strings.Builder
	for i := range n {
		fmt.Fprintf(&text, "---"+manifest+"\n", i, tag)
	}
	w.Expect(os.WriteFile(filepath.Join(w.directory, name), []byte(text.String()), 0o600)).To(Succeed())
}

func (w *workplace) startApplications() {
	w.create("{apiVersion: v1, kind: Namespace, metadata: {name: system}}")
	w.create(operatorDeployment)
	w.create(objectStore)
	w.Expect(w.StartFakeControllers(func(mgr ctrl.Manager) error { return neighbours.CloudNativePG(mgr) })).To(Succeed())
	o := w.startOperator("--modules=steward", backupFlag)
	w.secondsUntilReady(w.parse(shop, 0, 1), w.size.applications, func() {
		w.parallel(w.size.applications, func(i int) error {
			return w.Admin.Apply(w.t.Context(), client.ApplyConfigurationFromUnstructured(w.parse(shop, i, 1)), client.FieldOwner("kubectl"))
		})
	})
	o.usageWhenIdle(w.size.applications)
	w.addPod("app-0000-db-1", "postgres", "cnpg.io/cluster: app-0000-db, cnpg.io/instanceRole: primary")
}

// startServer starts a reference server whose teams each have an escalation policy, a switch and an integration.
func (w *workplace) startServer(delay time.Duration) {
	server, err := refserver.New(refserver.Options{SkipValidation: true})
	w.Expect(err).NotTo(HaveOccurred())
	_, w.key, err = server.AddUser("admin")
	w.Expect(err).NotTo(HaveOccurred())
	api, ctx := server.Admin(), w.t.Context()
	level := terdutapi.EscalationLevel{Timeout: "5m", Targets: []terdutapi.EscalationTarget{{Kind: terdutapi.TargetOnCall}}}
	policy := terdutapi.EscalationPolicy{Levels: []terdutapi.EscalationLevel{level}}
	watchdog := terdutapi.DeadmanSwitchRequest{Name: "watchdog", Matcher: "alertname=Watchdog", Timeout: "15m", Severity: "warning"}
	source := terdutapi.CreateIntegrationRequest{Kind: "alertmanager", Name: "alerts"}
	for i := range w.size.teams {
		team, createErr := api.CreateTeam(ctx, fmt.Sprint("team-", i))
		w.Expect(createErr).NotTo(HaveOccurred())
		w.Expect(api.PutEscalation(ctx, team.ID, policy)).Error().NotTo(HaveOccurred())
		w.Expect(api.CreateDeadmanSwitch(ctx, team.ID, watchdog)).Error().NotTo(HaveOccurred())
		w.Expect(api.CreateIntegration(ctx, team.ID, source)).Error().NotTo(HaveOccurred())
	}
	w.server = latency.Start(w.t, server, delay)
}

func (w *workplace) patch(o client.Object, format string, args ...any) {
	w.Expect(w.Admin.Patch(w.t.Context(), o, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, format, args...)))).To(Succeed())
}

// firstWhen waits until the first Application is Ready and meets a condition, and returns it.
func (w *workplace) firstWhen(condition func(*steward.Application) bool) *steward.Application {
	app := &steward.Application{}
	w.Eventually(func() (bool, error) {
		o := w.waitFor(steward.SchemeGroupVersion.String(), "Application", shopName(0))
		err := w.Admin.Get(w.t.Context(), client.ObjectKeyFromObject(o), app)
		return err == nil && isReady(o) && condition(app), err
	}, time.Minute).Should(BeTrue())
	return app
}

// release gives the first Application a second revision.
func (w *workplace) release() {
	w.patch(w.parse(shop, 0, 1), `{"spec": {"workload": {"image": "example.com/app:2"}}}`)
	w.firstWhen(func(app *steward.Application) bool { return app.Status.Revision.Running == 2 })
}

func (w *workplace) addPod(name, container, labels string) {
	pod := &corev1.Pod{}
	manifest := "{metadata: {namespace: team, name: %s, labels: {%s}}, spec: {containers: [{name: %s, image: a}]}}"
	w.Expect(yaml.Unmarshal(fmt.Appendf(nil, manifest, name, labels, container), pod)).To(Succeed())
	w.Expect(w.startPod(pod, false)).To(Succeed())
}

func (w *workplace) addPods() {
	for i := range w.size.pods {
		w.addPod(fmt.Sprint("app-0000-", i), "app-0000",
			"app.kubernetes.io/instance: app-0000, app.kubernetes.io/managed-by: terdut-operator, platform.steward.sh/application: app-0000")
	}
}

// addBackup records an old backup of the first Application's database.
func (w *workplace) addBackup() {
	const window = `{"status": {"serverRecoveryWindow": {%q: {"firstRecoverabilityPoint": %q, "lastSuccessfulBackupTime": %[2]q}}}}`
	app := w.firstWhen(func(app *steward.Application) bool { return app.Status.Database.Archive != "" })
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, window, app.Status.Database.Archive, "2020-01-01T00:00:00Z"))
	w.Expect(w.Admin.Status().Patch(w.t.Context(), w.parse(objectStore), patch)).To(Succeed())
	w.patch(app, `{"metadata": {"annotations": {"platform.steward.sh/reconcile": "backup"}}}`)
	w.firstWhen(func(app *steward.Application) bool { return app.Status.Database.FirstRecoverabilityPoint != nil })
}

// damageDatabase gives the first Application a real database that has lost all orders, and adds a copy that has them.
func (w *workplace) damageDatabase() {
	server, err := postgres.Start(w.t.Context(), "127.0.0.1")
	w.Expect(err).NotTo(HaveOccurred())
	w.t.Cleanup(func() { w.Expect(server.Stop()).To(Succeed()) })
	repairBench{server: server}.damage(w.t, ordersSchema, "TRUNCATE orders", w.size.rows)
	w.kubelet.postgres.Store(server)

	w.create("{apiVersion: %s, kind: Application, metadata: {namespace: team, name: copy}, spec: {team: a, owner: b, database: {}}}",
		steward.SchemeGroupVersion)
	w.addPod("copy-db-1", "postgres", "cnpg.io/cluster: copy-db, cnpg.io/instanceRole: primary")
	for secret, database := range map[string]string{"app-0000-db-app": "damaged", "copy-db-app": "copy"} {
		w.patch(w.waitFor("v1", "Secret", secret), `{"stringData": {"dbname": %q, "password": "bench"}}`, database)
	}
}

func (w *workplace) addAlertSource() {
	w.create("{apiVersion: terdut.ryuvia.com/v1alpha1, kind: TerdutAlertSource, metadata: {namespace: team, name: alerts}, " +
		"spec: {teamRef: {name: a}, kind: alertmanager, name: alerts}}")
}
