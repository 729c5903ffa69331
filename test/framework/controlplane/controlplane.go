// Package controlplane runs a real Kubernetes control plane for tests. It starts etcd, kube-apiserver and
// kube-controller-manager, but no node. Admission, RBAC, garbage collection and namespace deletion work as in a real
// cluster.
package controlplane

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/cert"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

const (
	// startTimeout is generous, because the machine may be busy compiling other tests.
	startTimeout = 90 * time.Second
	// stopTimeout is how long a component may take to shut down before it is killed. It is short because the data is
	// discarded anyway, and a graceful shutdown of the API server would wait for open watches.
	stopTimeout = 300 * time.Millisecond
	serviceCIDR = "10.96.0.0/16"
	// service is the cluster IP of the "kubernetes" Service.
	service = "10.96.0.1"
)

// Options configures a control plane. With the zero value, the control plane runs the [DefaultControllers].
type Options struct {
	// CRDPaths lists files and directories that contain CRDs. The CRDs are installed before kube-controller-manager
	// starts, because the garbage collector discovers new kinds only every 30 seconds.
	CRDPaths []string
	// Controllers lists the controllers to enable, in the format of kube-controller-manager's --controllers flag. If it
	// is nil, [DefaultControllers] is used. If it is empty but not nil, kube-controller-manager is not started.
	Controllers []string
	// AuditLog is the path of an optional audit log, in which the API server records the metadata of each request.
	AuditLog string
	// Address is the IP address that the API server listens on. It defaults to 127.0.0.1.
	Address string
	// Port is the port that the API server listens on. By default, a free port is chosen.
	Port string
	// LogDir is the directory for the logs of the control plane components. By default, the logs are written to a
	// temporary directory that Stop removes.
	LogDir string
	// APIServerFlags contains additional flags for kube-apiserver, keyed by the flag name without leading dashes.
	APIServerFlags map[string]string
}

// DefaultControllers returns the kube-controller-manager controllers that every test needs: the garbage collector and
// the namespace controller.
func DefaultControllers() []string {
	return []string{"garbage-collector-controller", "namespace-controller"}
}

// WorkloadControllers returns the [DefaultControllers], plus the controllers that are needed to create the pods of a
// Deployment and to finish deleting unused PersistentVolumeClaims.
func WorkloadControllers() []string {
	return append(DefaultControllers(), "deployment-controller", "replicaset-controller", "serviceaccount-controller",
		"persistentvolumeclaim-protection-controller")
}

// ControlPlane is a running Kubernetes control plane.
type ControlPlane struct {
	// Config is a client configuration with cluster administrator permissions.
	Config *rest.Config

	dir     string
	env     *envtest.Environment
	manager *process.Process
}

// Start starts a control plane. It waits until the API server is ready and the CRDs are established.
func Start(ctx context.Context, options Options) (_ *ControlPlane, err error) {
	p := &ControlPlane{}
	if p.dir, err = os.MkdirTemp("", "terdut-controlplane-"); err != nil {
		return nil, fmt.Errorf("start control plane: %w", err)
	}
	defer func() {
		if err != nil {
			err = errors.Join(fmt.Errorf("start control plane: %w", err), p.Stop())
		}
	}()
	if options.Controllers == nil {
		options.Controllers = DefaultControllers()
	}
	if options.Address == "" {
		options.Address = "127.0.0.1"
	}
	if options.LogDir == "" {
		options.LogDir = p.dir
	}
	if err = p.startAPIServer(options); err != nil {
		return nil, err
	}
	if err = os.WriteFile(p.AdminKubeconfig(), p.env.KubeConfig, 0o600); err != nil {
		return nil, err
	}
	return p, p.startManager(options)
}

// startAPIServer starts etcd and kube-apiserver.
func (p *ControlPlane) startAPIServer(options Options) error {
	p.env = &envtest.Environment{
		UseExistingCluster: ptr.To(false), CRDDirectoryPaths: options.CRDPaths, ErrorIfCRDPathMissing: true,
		CRDInstallOptions:        envtest.CRDInstallOptions{MaxTime: startTimeout},
		ControlPlaneStartTimeout: startTimeout, ControlPlaneStopTimeout: stopTimeout,
	}
	etcd, server := &envtest.Etcd{DataDir: filepath.Join(p.dir, "data")}, p.env.ControlPlane.GetAPIServer()
	p.env.ControlPlane.Etcd = etcd
	etcd.URL = &url.URL{Scheme: "http", Host: process.FreeAddress("127.0.0.1")}
	etcd.Configure().Set("listen-peer-urls", "http://"+process.FreeAddress("127.0.0.1"))
	// Set this flag explicitly. envtest sets it only if it appears in etcd's help text, and etcd 3.4 does not list it
	// there.
	etcd.Configure().Set("unsafe-no-fsync", "true")
	server.CertDir = p.dir
	var err error
	if server.SecureServing.CA, err = p.certificates(options.Address); err != nil {
		return err
	}
	if server.SecureServing.Address, server.SecureServing.Port, err = net.SplitHostPort(process.FreeAddress(options.Address)); err != nil {
		return err
	}
	if options.Port != "" {
		server.SecureServing.Port = options.Port
	}
	if etcd.Path, etcd.Out, err = p.program("etcd", options.LogDir); err != nil {
		return err
	}
	if server.Path, server.Out, err = p.program("kube-apiserver", options.LogDir); err != nil {
		return err
	}
	etcd.Err, server.Err = etcd.Out, server.Out

	args := server.Configure()
	for name, value := range options.APIServerFlags {
		args.Set(name, value)
	}
	args.Set("service-cluster-ip-range", serviceCIDR)
	args.Append("enable-admission-plugins", "OwnerReferencesPermissionEnforcement")
	if slices.Contains(options.Controllers, "serviceaccount-controller") || slices.Contains(options.Controllers, "*") {
		// envtest disables the ServiceAccount admission plugin, because it has no controller that creates
		// ServiceAccounts. This control plane runs that controller, so enable the plugin.
		args.Disable("disable-admission-plugins")
	}
	if options.AuditLog != "" {
		policy := filepath.Join(p.dir, "audit-policy.yaml")
		const everything = `{"apiVersion":"audit.k8s.io/v1","kind":"Policy","omitStages":["RequestReceived"],"rules":[{"level":"Metadata"}]}`
		if err = os.WriteFile(policy, []byte(everything), 0o600); err != nil {
			return err
		}
		args.Set("audit-policy-file", policy)
		args.Set("audit-log-path", options.AuditLog)
	}
	if p.Config, err = p.env.Start(); err != nil {
		return fmt.Errorf("%w: the logs end with %q and %q", err, process.LastLine(filepath.Join(options.LogDir, "etcd.log")),
			process.LastLine(filepath.Join(options.LogDir, "kube-apiserver.log")))
	}
	return nil
}

// certificates writes the API server's serving certificate and the key that signs ServiceAccount tokens. The
// certificate is also valid for the "kubernetes" Service, through which pods reach the API server. It returns the CA
// bundle for that certificate.
func (p *ControlPlane) certificates(address string) ([]byte, error) {
	var ca []byte
	for _, name := range []string{"sa-signer", "apiserver"} {
		var key []byte
		var err error
		ca, key, err = cert.GenerateSelfSignedCertKey(address, []net.IP{net.ParseIP(service)},
			[]string{"localhost", "kubernetes.default.svc"})
		if err != nil {
			return nil, err
		}
		err = errors.Join(
			os.WriteFile(filepath.Join(p.dir, name+".crt"), ca, 0o600),
			os.WriteFile(filepath.Join(p.dir, name+".key"), key, 0o600),
		)
		if err != nil {
			return nil, err
		}
	}
	return ca, nil
}

// program returns the path of the executable for a control plane component, and creates the component's log file. On
// Linux, the executable is a wrapper script that makes the kernel kill the component when the test process exits,
// because envtest does not arrange that itself.
func (p *ControlPlane) program(name, logs string) (string, *os.File, error) {
	path, err := programs.Path(name)
	if err != nil {
		return "", nil, err
	}
	log, err := os.Create(filepath.Join(logs, name+".log"))
	if err != nil {
		return "", nil, err
	}
	if runtime.GOOS != "linux" {
		return path, log, nil
	}
	wrapper := filepath.Join(p.dir, name)
	return wrapper, log, os.WriteFile(wrapper, fmt.Appendf(nil, "#!/bin/sh\nexec setpriv --pdeathsig KILL '%s' \"$@\"\n", path), 0o700)
}

func (p *ControlPlane) startManager(options Options) error {
	if len(options.Controllers) == 0 {
		return nil
	}
	path, err := programs.Path("kube-controller-manager")
	if err != nil {
		return err
	}
	log, err := os.Create(filepath.Join(options.LogDir, "kube-controller-manager.log"))
	if err != nil {
		return err
	}
	// The child process has its own file descriptor for the log, so this one can be closed.
	defer func() { _ = log.Close() }()
	cmd := exec.Command(path, "--kubeconfig="+p.AdminKubeconfig(), "--controllers="+strings.Join(options.Controllers, ","),
		"--leader-elect=false", "--secure-port=0",
		"--service-account-private-key-file="+filepath.Join(p.dir, "sa-signer.key"),
		"--root-ca-file="+filepath.Join(p.dir, "apiserver.crt"),
		// Raise the client rate limits, whose defaults are meant to protect a shared API server.
		"--kube-api-qps=1000", "--kube-api-burst=2000",
	)
	cmd.Stdout, cmd.Stderr = log, log
	p.manager, err = process.Start(cmd)
	return err
}

// AddUser creates a user that authenticates with a client certificate. The user has only the permissions that RBAC
// grants to the given name and groups.
func (p *ControlPlane) AddUser(name string, groups ...string) (*envtest.AuthenticatedUser, error) {
	user, err := p.env.AddUser(envtest.User{Name: name, Groups: groups}, &rest.Config{QPS: -1})
	if err != nil {
		return nil, fmt.Errorf("add user %q: %w", name, err)
	}
	return user, nil
}

// EtcdURL returns the URL of the etcd server in which the API server stores its objects.
func (p *ControlPlane) EtcdURL() string { return p.env.ControlPlane.Etcd.URL.String() }

// AdminKubeconfig returns the path of a kubeconfig file with cluster administrator permissions.
func (p *ControlPlane) AdminKubeconfig() string { return filepath.Join(p.dir, "admin.kubeconfig") }

// Kubectl returns a kubectl command that runs with cluster administrator permissions.
func (p *ControlPlane) Kubectl(ctx context.Context, args ...string) *exec.Cmd {
	path, err := programs.Path("kubectl")
	if err != nil {
		path = "kubectl"
	}
	flags := []string{"--kubeconfig=" + p.AdminKubeconfig(), "--cache-dir=" + filepath.Join(p.dir, "cache")}
	return exec.CommandContext(ctx, path, append(flags, args...)...)
}

// Stop terminates all control plane processes and removes their data.
func (p *ControlPlane) Stop() error {
	if p.manager != nil {
		p.manager.Stop(stopTimeout)
	}
	if p.env != nil {
		// An error only means that a process had to be killed after stopTimeout.
		_ = p.env.Stop()
	}
	return os.RemoveAll(p.dir)
}
