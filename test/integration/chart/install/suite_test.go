//go:build integration

// Package install_test installs, upgrades and removes the chart on a real API server. It runs the operator with the
// ServiceAccount and the flags of the chart's Deployment; no pods run.
package install_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/controlplane"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/helm"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

const (
	root  = "../../../.."
	chart = root + "/charts/terdut-operator"
	// release is the name of the Helm release and of the operator's objects.
	release = "terdut-operator"
	timeout = 60 * time.Second
)

var (
	plane *controlplane.ControlPlane
	admin client.Client
	// program and plugin are the paths of the operator and of kubectl-terdut.
	program, plugin string
)

func TestMain(m *testing.M) {
	code, err := run(m)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}

func run(m *testing.M) (code int, err error) {
	ctx := context.Background()
	ctrl.SetLogger(logr.Discard())
	SetDefaultEventuallyTimeout(timeout)
	SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	dir, err := os.MkdirTemp("", "terdut-chart-")
	if err != nil {
		return 0, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	program, plugin = filepath.Join(dir, "terdut-operator"), filepath.Join(dir, "kubectl-terdut")
	build := exec.CommandContext(ctx, "go", "build", "-ldflags=-s -w", "-o", dir, "./cmd/terdut-operator", "./cmd/kubectl-terdut")
	build.Dir = root
	if output, buildErr := build.CombinedOutput(); buildErr != nil {
		return 0, fmt.Errorf("build the operator: %w: %s", buildErr, output)
	}
	audit, err := testenv.AuditLog("chart")
	if err != nil {
		return 0, err
	}
	// Install the CRDs up front for TestLife, because the garbage collector only discovers new kinds every 30 seconds.
	// TestNamespaced covers installing them through the chart.
	plane, err = controlplane.Start(ctx, controlplane.Options{
		CRDPaths:    []string{root + "/config/crd"},
		AuditLog:    audit,
		Controllers: append(controlplane.DefaultControllers(), "clusterrole-aggregation-controller", "resourcequota-controller"),
	})
	if err != nil {
		return 0, err
	}
	defer func() {
		err = errors.Join(err, plane.Stop())
	}()
	scheme := controllers.Scheme()
	utilruntime.Must(apiextensionsv1.AddToScheme(scheme))
	if admin, err = client.New(plane.Config, client.Options{Scheme: scheme}); err != nil {
		return 0, err
	}
	return m.Run(), nil
}

// world is the environment of one test: a Helm client, a namespace for the operator and a namespace for a TerdutServer.
type world struct {
	*WithT
	t              *testing.T
	helm           *helm.Helm
	system, oncall string
}

func newWorld(t *testing.T, name string) *world {
	t.Helper()
	w := &world{WithT: NewWithT(t), t: t, system: "system-" + name, oncall: "oncall-" + name}
	w.helm = &helm.Helm{Kubeconfig: plane.AdminKubeconfig(), Home: t.TempDir()}
	w.Expect(admin.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: w.oncall}})).To(Succeed())
	w.Expect(admin.Create(t.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: w.oncall, Name: "terdut-database"}, StringData: map[string]string{"password": "secret"},
	})).To(Succeed())
	return w
}

// run runs a helm command on the release. It also works during the test's clean-up, when the test's context has ended.
func (w *world) run(command string, args ...string) string {
	w.t.Helper()
	ctx := context.WithoutCancel(w.t.Context())
	output, err := w.helm.Run(ctx, append([]string{command, release, "--namespace=" + w.system}, args...)...)
	w.Expect(err).NotTo(HaveOccurred())
	return output
}

// install installs or upgrades the Helm release, with values that enable a TerdutServer.
func (w *world) install(args ...string) string {
	w.t.Helper()
	return w.run("upgrade", append([]string{
		chart, "--install", "--create-namespace", "--set=server.enabled=true", "--set=server.namespace=" + w.oncall,
		"--set=server.database.dsn=postgres://terdut@db:5432/terdut?sslmode=require",
		"--set=server.database.passwordSecret.name=terdut-database",
	}, args...)...)
}

func (w *world) server() *v1alpha1.TerdutServer {
	return &v1alpha1.TerdutServer{ObjectMeta: metav1.ObjectMeta{Namespace: w.oncall, Name: "terdut"}}
}

// serverDeployment is the Deployment of the TerdutServer.
func (w *world) serverDeployment() *appsv1.Deployment {
	return &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: w.oncall, Name: "terdut"}}
}

func (w *world) read(obj client.Object) error {
	return admin.Get(w.t.Context(), client.ObjectKeyFromObject(obj), obj)
}

func (w *world) eventuallyGone(obj client.Object) {
	w.t.Helper()
	w.Eventually(func() bool { return apierrors.IsNotFound(w.read(obj)) }).Should(BeTrue(), "%T %s", obj, obj.GetName())
}

// startOperator runs the operator as a local process, with the arguments and ServiceAccount of the named Deployment,
// and returns its log. The given flags override the Deployment's. The stop function fails the test if the log contains
// a "forbidden" error.
func (w *world) startOperator(name string, flags ...string) (log *gbytes.Buffer, stop func()) {
	w.t.Helper()
	deployment := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: w.system, Name: name}}
	w.Expect(w.read(deployment)).To(Succeed())
	pod := deployment.Spec.Template.Spec

	kubeconfig, err := clientcmd.LoadFromFile(plane.AdminKubeconfig())
	w.Expect(err).NotTo(HaveOccurred())
	for _, user := range kubeconfig.AuthInfos {
		user.Impersonate = "system:serviceaccount:" + w.system + ":" + pod.ServiceAccountName
		user.ImpersonateGroups = []string{"system:serviceaccounts", "system:authenticated"}
	}
	path := filepath.Join(w.t.TempDir(), "kubeconfig")
	w.Expect(clientcmd.WriteToFile(*kubeconfig, path)).To(Succeed())

	log = gbytes.NewBuffer()
	args := append(pod.Containers[0].Args,
		"--metrics-bind-address=0", "--health-probe-bind-address=0", "--leader-election-namespace="+w.system)
	cmd := exec.Command(program, append(args, flags...)...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+path)
	cmd.Stdout, cmd.Stderr = log, log
	running, err := process.Start(cmd)
	w.Expect(err).NotTo(HaveOccurred())
	w.t.Cleanup(func() {
		running.Stop(0)
		if w.t.Failed() {
			w.t.Logf("log of the operator:\n%s", log.Contents())
		}
	})
	return log, func() {
		w.t.Helper()
		running.Stop(timeout)
		for line := range strings.SplitSeq(string(log.Contents()), "\n") {
			w.Expect(line).NotTo(ContainSubstring("forbidden"))
		}
	}
}
