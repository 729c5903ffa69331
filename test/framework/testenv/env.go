// Package testenv is the framework for the integration tests. It runs the operator's controllers in the test process
// against a real API server. Reference servers from test/fake/refserver take the place of terdut-server.
//
// Start reading at [Main], which creates one [Env] that all tests of a package share. A test then creates an [Install],
// which provides its own namespaces, a TerdutServer, and helpers to change objects and wait for conditions.
//
// The operator runs with its real RBAC role. When the suite ends, [Env.Stop] fails it if RBAC denied any of the
// operator's requests, or if a secret value appeared anywhere outside a Secret.
package testenv

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/neighbours"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/controlplane"
	"git.ryuvia.com/niklas/terdut-operator/test/integration/crds"
)

const (
	// parallel is the number of tests in a package that run at the same time. It is high because the tests spend most
	// of their time waiting.
	parallel = "16"
	// waitTimeout is the default timeout for a test's assertions. Most changes take about a second on an idle machine.
	// The timeout is longer than any of the intervals at which the operator polls.
	waitTimeout = 90 * time.Second
	// pollInterval is the interval at which waiting tests check their condition. It is long enough that they do not
	// overload the API server.
	pollInterval = 200 * time.Millisecond
	// shutdownTimeout is the graceful shutdown timeout of an operator under test.
	shutdownTimeout = 3 * time.Second
)

// Resync is the default value of the operator's --resync flag, which the integration tests also use. It is far longer
// than any test timeout, so a test fails if the operator notices a change only through the periodic resync instead of a
// watch or a poll. Only tests of the resync itself use a shorter interval.
const Resync = 10 * time.Minute

// Env is the environment of an integration suite: a control plane, the operators that run against it, and a simulated
// network of reference servers.
type Env struct {
	// Plane is the Kubernetes control plane.
	Plane *controlplane.ControlPlane
	// Admin is an uncached client with cluster administrator permissions.
	Admin client.Client
	// Network routes the operator's HTTP requests to the reference servers.
	Network *Network
	// Requests records the operator's requests to the API server.
	Requests *Requests

	config, operator *rest.Config
	// mu guards the stops slice.
	mu    sync.Mutex
	stops []func() error
}

// Main implements TestMain for an integration suite. It starts one control plane, calls setUp to start the operator,
// runs the package's tests, and exits the process. The kube parameter lists the controllers of kube-controller-manager
// to enable; see [Start].
func Main(m *testing.M, setUp func(*Env) error, kube ...string) {
	flag.Parse()
	gomega.SetDefaultEventuallyTimeout(waitTimeout)
	gomega.SetDefaultEventuallyPollingInterval(pollInterval)
	ctrl.SetLogger(Logger(io.Discard))
	// client-go logs through klog, for example when the API server rejects an Event.
	klog.SetLogger(ctrl.Log)
	code := 1
	e, err := Start(context.Background(), kube...)
	if err == nil {
		if err = errors.Join(flag.Set("test.parallel", parallel), setUp(e)); err == nil {
			code = m.Run()
		}
		err = errors.Join(err, e.Stop())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "FAIL:", err)
		code = 1
	}
	os.Exit(code)
}

// Start starts a control plane with the operator's CRDs, and grants the ClusterRole in config/rbac/role.yaml to the
// operator's user.
//
// The kube parameter lists the controllers of kube-controller-manager to enable. If it is omitted, the default
// controllers run, and a fake controller immediately reports each Deployment as rolled out without creating pods.
func Start(ctx context.Context, kube ...string) (*Env, error) {
	suite, err := suiteName()
	if err != nil {
		return nil, err
	}
	audit, err := AuditLog(suite)
	if err != nil {
		return nil, err
	}
	plane, err := controlplane.Start(ctx, controlplane.Options{
		CRDPaths: []string{Path("config", "crd")}, Controllers: kube, AuditLog: audit,
	})
	if err != nil {
		return nil, err
	}
	dropped := &droppedFields{}
	plane.Config.WarningHandlerWithContext = dropped
	e := &Env{Plane: plane, Network: &Network{}, Requests: &Requests{}, stops: []func() error{plane.Stop, dropped.check}}
	if err = e.prepare(ctx, suite); err == nil && len(kube) == 0 {
		_, err = e.run(e.config, controllers.ManagerOptions(), func(_ context.Context, mgr ctrl.Manager) error {
			return neighbours.Rollouts(mgr)
		})
	}
	if err != nil {
		return nil, errors.Join(err, e.Stop())
	}
	return e, nil
}

func (e *Env) prepare(ctx context.Context, suite string) (err error) {
	e.config = rest.CopyConfig(e.Plane.Config)
	// Disable client-side rate limiting, as cmd/terdut-operator does.
	e.config.QPS = -1
	if e.Admin, err = client.New(e.config, client.Options{Scheme: controllers.Scheme()}); err != nil {
		return fmt.Errorf("create the administrator's client: %w", err)
	}
	secrets, err := watchSecrets(e.config)
	if err != nil {
		return err
	}
	e.stops = append(e.stops, func() error { return e.searchSecrets(secrets, suite) })
	return e.Grant(ctx, "config", "rbac", "role.yaml")
}

// Grant creates the ClusterRole from a manifest file, and binds it to a new user with the same name as the role. The
// path is relative to the repository root. Operators that are started afterwards run as this user.
func (e *Env) Grant(ctx context.Context, path ...string) error {
	role := &rbacv1.ClusterRole{}
	if err := readManifest(role, path...); err != nil {
		return err
	}
	binding := &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: role.Name},
		RoleRef:    roleRef("ClusterRole", role.Name),
		Subjects:   user(role.Name),
	}
	if err := errors.Join(e.Admin.Create(ctx, role), e.Admin.Create(ctx, binding)); err != nil {
		return fmt.Errorf("give the operator its rights: %w", err)
	}
	account, err := e.Plane.AddUser(role.Name)
	if err != nil {
		return err
	}
	e.operator = account.Config()
	e.operator.Wrap(e.Requests.wrap)
	return nil
}

// InstallCRDs installs the third-party CRDs that match the patterns. See [crds.Paths] for how the files are found.
func (e *Env) InstallCRDs(patterns ...string) error {
	paths, err := crds.Paths(patterns...)
	if err != nil {
		return err
	}
	_, err = envtest.InstallCRDs(e.Plane.Config, envtest.CRDInstallOptions{Paths: paths, MaxTime: time.Minute})
	return err
}

// Namespace creates a namespace whose name is generated from the prefix, and returns the name.
func (e *Env) Namespace(ctx context.Context, prefix string, labels map[string]string) (string, error) {
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: prefix + "-", Labels: labels}}
	if err := e.Admin.Create(ctx, ns); err != nil {
		return "", fmt.Errorf("create a namespace: %w", err)
	}
	return ns.Name, nil
}

// StartOperator starts an operator, which runs until the returned function or [Env.Stop] is called. The optional wrap
// functions intercept its requests to the API server. Its requests to terdut-server go through [Env.Network], unless
// the options specify another transport.
func (e *Env) StartOperator(options controllers.Options, wrap ...func(http.RoundTripper) http.RoundTripper) (stop func() error, err error) {
	if options.Transport == nil {
		options.Transport = e.Network
	}
	options.Resync = cmp.Or(options.Resync, Resync)
	options.DiscoveryInterval = cmp.Or(options.DiscoveryInterval, time.Second)
	config := rest.CopyConfig(e.operator)
	for _, w := range wrap {
		config.Wrap(w)
	}
	return e.run(config, controllers.ManagerOptions(options.Namespaces...), func(ctx context.Context, mgr ctrl.Manager) error {
		return controllers.Register(ctx, mgr, options)
	})
}

// StartModules starts a separate operator for each module in the options, so that each module runs with only its own
// RBAC role. The operators run until [Env.Stop] is called.
//
// If the terdut module is included, it must come first. It runs as the user that [Start] has set up, and each of the
// other modules replaces that user with its own.
func (e *Env) StartModules(options controllers.Options, wrap ...func(http.RoundTripper) http.RoundTripper) error {
	for _, module := range options.Modules {
		if module != "terdut" {
			if err := e.Grant(context.Background(), "config", "rbac", module, "role.yaml"); err != nil {
				return err
			}
		}
		single := options
		single.Modules = []string{module}
		if _, err := e.StartOperator(single, wrap...); err != nil {
			return err
		}
	}
	return nil
}

// StartFakeControllers starts a manager for fake controllers, such as those in test/fake/neighbours. The add function
// registers the controllers. They run with cluster administrator permissions until [Env.Stop] is called.
func (e *Env) StartFakeControllers(add func(ctrl.Manager) error) error {
	options := ctrl.Options{Scheme: controllers.Scheme()}
	options.Controller.MaxConcurrentReconciles = 4
	_, err := e.run(e.config, options, func(_ context.Context, mgr ctrl.Manager) error { return add(mgr) })
	return err
}

func (e *Env) run(config *rest.Config, options ctrl.Options, register func(context.Context, ctrl.Manager) error) (func() error, error) {
	options.Metrics = metricsserver.Options{BindAddress: "0"}
	options.Controller.SkipNameValidation = ptr.To(true)
	options.GracefulShutdownTimeout = ptr.To(shutdownTimeout)
	mgr, err := controllers.NewManager(config, options)
	if err != nil {
		return nil, fmt.Errorf("set up a manager: %w", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	if err = register(ctx, mgr); err != nil {
		cancel()
		return nil, err
	}
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	var stoppedByCaller atomic.Bool
	stop := sync.OnceValue(func() error {
		cancel()
		return <-ended
	})
	e.mu.Lock()
	defer e.mu.Unlock()
	e.stops = append(e.stops, func() error {
		// If the caller has already stopped this manager, it has received the error, so do not report it again.
		if stoppedByCaller.Load() {
			return nil
		}
		return stop()
	})
	return func() error {
		stoppedByCaller.Store(true)
		return stop()
	}, nil
}

// Stop stops the operators and the control plane. It returns an error if RBAC denied one of the operator's requests, or
// if a secret value was found anywhere outside a Secret. It leaves the audit log in place, so that
// test/integration/rbac can determine which permissions were used.
func (e *Env) Stop() error {
	var err error
	for i := len(e.stops) - 1; i >= 0; i-- {
		err = errors.Join(err, e.stops[i]())
	}
	e.stops = nil
	if forbidden := e.Requests.Forbidden(); len(forbidden) > 0 {
		err = errors.Join(err, fmt.Errorf("the operator's role does not permit: %v", forbidden))
	}
	return err
}

// Path joins path elements to the repository root.
func Path(elements ...string) string {
	_, file, _, _ := runtime.Caller(0)
	return filepath.Join(append([]string{filepath.Dir(file), "..", "..", ".."}, elements...)...)
}

// AuditLog returns the path for a suite's API server audit log, which test/integration/rbac reads later. It deletes the
// audit logs from the suite's previous run.
func AuditLog(suite string) (string, error) {
	old, err := filepath.Glob(Path(".rbac", suite+"*.log"))
	for _, file := range old {
		err = errors.Join(err, os.Remove(file))
	}
	return Path(".rbac", suite+".log"), errors.Join(err, os.MkdirAll(Path(".rbac"), 0o755))
}

// suiteName returns the name of the running test suite, which is the name of its directory.
func suiteName() (string, error) {
	directory, err := os.Getwd()
	if err != nil {
		return "", fmt.Errorf("find the name of the suite: %w", err)
	}
	return filepath.Base(directory), nil
}
