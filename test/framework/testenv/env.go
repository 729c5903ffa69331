// Package testenv runs the operator on a real API server, against reference servers in
// place of terdut-server, and has the steps in which its tests are written.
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
	// parallel is how many tests of a package run at the same time: they wait most of the time.
	parallel = "16"
	// patience is how long a test waits for something that takes a second on an idle machine. It outlasts every poll.
	patience = 90 * time.Second
	// poll is long enough that waiting tests do not keep the API server busy.
	poll = 200 * time.Millisecond
	// shutdown is how long an operator may take to end.
	shutdown = 3 * time.Second
)

// Resync is the default of the operator's --resync flag. It is far longer than any test waits, so a change that is
// neither watched nor polled fails the test. Only tests of the resync itself use a shorter one.
const Resync = 10 * time.Minute

// Env is a control plane, and what the operator needs around it.
type Env struct {
	Plane *controlplane.ControlPlane
	// Admin may do everything, and reads live.
	Admin client.Client
	// Network is how the operator reaches servers.
	Network *Network
	// Requests are those of the operator to the API server.
	Requests *Requests

	config, operator *rest.Config
	mu               sync.Mutex // guards stops
	stops            []func() error
}

// Main runs the tests of a package on one control plane, and exits. setUp starts the
// operator. kube are the controllers of kube-controller-manager, as for Start.
func Main(m *testing.M, setUp func(*Env) error, kube ...string) {
	flag.Parse()
	gomega.SetDefaultEventuallyTimeout(patience)
	gomega.SetDefaultEventuallyPollingInterval(poll)
	ctrl.SetLogger(Logger(io.Discard))
	klog.SetLogger(ctrl.Log) // client-go logs there, such as a refused Event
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

// Start starts a control plane with the CRDs, and gives the operator's user the generated
// role. Without kube, Deployments are rolled out at once and have no pods.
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
	e.config.QPS = -1 // as in cmd/terdut-operator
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

// Grant adds a user with the ClusterRole in a file of the source tree, and the name of that role. Operators that are started
// after it run as this user.
func (e *Env) Grant(ctx context.Context, path ...string) error {
	role := &rbacv1.ClusterRole{}
	if err := readManifest(role, path...); err != nil {
		return err
	}
	binding := &rbacv1.ClusterRoleBinding{ObjectMeta: metav1.ObjectMeta{Name: role.Name}, RoleRef: roleRef("ClusterRole", role.Name), Subjects: user(role.Name)}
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

// InstallCRDs installs custom resource definitions of other projects, as [crds.Paths] finds them.
func (e *Env) InstallCRDs(patterns ...string) error {
	paths, err := crds.Paths(patterns...)
	if err != nil {
		return err
	}
	_, err = envtest.InstallCRDs(e.Plane.Config, envtest.CRDInstallOptions{Paths: paths, MaxTime: time.Minute})
	return err
}

// Namespace creates a namespace with a generated name.
func (e *Env) Namespace(ctx context.Context, prefix string, labels map[string]string) (string, error) {
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: prefix + "-", Labels: labels}}
	if err := e.Admin.Create(ctx, ns); err != nil {
		return "", fmt.Errorf("create a namespace: %w", err)
	}
	return ns.Name, nil
}

// StartOperator runs an operator until the function that it returns is called, or until
// Stop. Its requests to the API server go through wrap. It reaches servers by the Network,
// unless the options have another transport.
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

// StartModules runs an operator for each of the options' modules until Stop, each with the role of its module. terdut must
// come first: it runs with the role from [Start], which each later module replaces.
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

// StartNeighbours runs the stand-ins that add registers, as an administrator and until Stop.
func (e *Env) StartNeighbours(add func(ctrl.Manager) error) error {
	options := ctrl.Options{Scheme: controllers.Scheme()}
	options.Controller.MaxConcurrentReconciles = 4
	_, err := e.run(e.config, options, func(_ context.Context, mgr ctrl.Manager) error { return add(mgr) })
	return err
}

func (e *Env) run(config *rest.Config, options ctrl.Options, register func(context.Context, ctrl.Manager) error) (func() error, error) {
	options.Metrics = metricsserver.Options{BindAddress: "0"}
	options.Controller.SkipNameValidation = ptr.To(true)
	options.GracefulShutdownTimeout = ptr.To(shutdown)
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
	var asked atomic.Bool
	stop := sync.OnceValue(func() error {
		cancel()
		return <-ended
	})
	e.mu.Lock()
	defer e.mu.Unlock()
	e.stops = append(e.stops, func() error {
		if asked.Load() { // the caller has the error
			return nil
		}
		return stop()
	})
	return func() error {
		asked.Store(true)
		return stop()
	}, nil
}

// Stop stops everything. It returns an error if the operator has asked for something that
// its role does not permit, or if a secret value is anywhere but in a Secret. The rights
// that were used are left for test/integration/rbac.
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

// Path returns a path below the root of the source tree.
func Path(elements ...string) string {
	_, file, _, _ := runtime.Caller(0)
	return filepath.Join(append([]string{filepath.Dir(file), "..", "..", ".."}, elements...)...)
}

// AuditLog returns the path of the audit log of a suite, which test/integration/rbac reads. It removes that of the last run.
func AuditLog(suite string) (string, error) {
	old, err := filepath.Glob(Path(".rbac", suite+"*.log"))
	for _, file := range old {
		err = errors.Join(err, os.Remove(file))
	}
	return Path(".rbac", suite+".log"), errors.Join(err, os.MkdirAll(Path(".rbac"), 0o755))
}

// suiteName returns the name of the suite, which is that of its directory.
func suiteName() (string, error) {
	directory, err := os.Getwd()
	if err != nil {
		return "", fmt.Errorf("find the name of the suite: %w", err)
	}
	return filepath.Base(directory), nil
}
