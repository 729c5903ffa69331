// Package controlplane runs a real Kubernetes control plane for tests: etcd, kube-apiserver and kube-controller-manager,
// but no node. Admission, RBAC, garbage collection and the deletion of namespaces are those of a cluster.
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
	startTimeout = 90 * time.Second // for a machine that compiles at the same time
	// stopTimeout is short, because the data are thrown away. The API server would wait for clients that watch.
	stopTimeout = 300 * time.Millisecond
	serviceCIDR = "10.96.0.0/16"
	// service is the address of the Service kubernetes.
	service = "10.96.0.1"
)

// Options of a control plane. The zero value is one with garbage collection.
type Options struct {
	// CRDPaths are files and directories with definitions. They are installed before the controllers start, because the
	// garbage collector looks for new kinds only every 30 seconds.
	CRDPaths []string
	// Controllers are those of kube-controller-manager, as its flag --controllers has them. Default: [DefaultControllers];
	// an empty list starts none.
	Controllers []string
	// AuditLog is a file that gets the metadata of each request.
	AuditLog string
	// Address is the IP address that the API server listens on. Default: 127.0.0.1.
	Address string
	// Port is the port that it listens on. Default: a free one.
	Port string
	// LogDir is a directory that gets the logs. Default: they are removed at the end.
	LogDir string
	// APIServerFlags are further flags of kube-apiserver, by their names without dashes.
	APIServerFlags map[string]string
}

// DefaultControllers returns what every test needs.
func DefaultControllers() []string {
	return []string{"garbage-collector-controller", "namespace-controller"}
}

// WorkloadControllers returns the default controllers and those that create the pods of Deployments and release their claims.
func WorkloadControllers() []string {
	return append(DefaultControllers(), "deployment-controller", "replicaset-controller", "serviceaccount-controller",
		"persistentvolumeclaim-protection-controller")
}

// ControlPlane is a running control plane.
type ControlPlane struct {
	// Config is the access of an administrator.
	Config *rest.Config

	dir     string
	env     *envtest.Environment
	manager *process.Process
}

// Start starts a control plane. It returns when the API server answers and the CRDs are established.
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
	etcd.Configure().Set("unsafe-no-fsync", "true") // envtest looks for this flag in the help, where etcd 3.4 does not list it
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
		args.Disable("disable-admission-plugins") // envtest has nobody who creates ServiceAccounts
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

// certificates writes the certificate of the API server, which pods reach by the address of a Service, and the key that
// signs the tokens of ServiceAccounts. It returns the CA.
func (p *ControlPlane) certificates(address string) ([]byte, error) {
	var ca []byte
	for _, name := range []string{"sa-signer", "apiserver"} {
		var key []byte
		var err error
		ca, key, err = cert.GenerateSelfSignedCertKey(address, []net.IP{net.ParseIP(service)}, []string{"localhost", "kubernetes.default.svc"})
		if err != nil {
			return nil, err
		}
		if err = errors.Join(os.WriteFile(filepath.Join(p.dir, name+".crt"), ca, 0o600), os.WriteFile(filepath.Join(p.dir, name+".key"), key, 0o600)); err != nil {
			return nil, err
		}
	}
	return ca, nil
}

// program returns a command that ends with this process, which envtest does not do for its children, and opens its log.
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
	defer func() { _ = log.Close() }() // the child has it
	cmd := exec.Command(path, "--kubeconfig="+p.AdminKubeconfig(), "--controllers="+strings.Join(options.Controllers, ","),
		"--leader-elect=false", "--secure-port=0",
		"--service-account-private-key-file="+filepath.Join(p.dir, "sa-signer.key"), "--root-ca-file="+filepath.Join(p.dir, "apiserver.crt"),
		"--kube-api-qps=1000", "--kube-api-burst=2000", // the defaults spare a shared API server
	)
	cmd.Stdout, cmd.Stderr = log, log
	p.manager, err = process.Start(cmd)
	return err
}

// AddUser creates a user with a client certificate, who has the rights that RBAC gives to the name and the groups.
func (p *ControlPlane) AddUser(name string, groups ...string) (*envtest.AuthenticatedUser, error) {
	user, err := p.env.AddUser(envtest.User{Name: name, Groups: groups}, &rest.Config{QPS: -1})
	if err != nil {
		return nil, fmt.Errorf("add user %q: %w", name, err)
	}
	return user, nil
}

// EtcdURL returns the address of the store of the API server.
func (p *ControlPlane) EtcdURL() string { return p.env.ControlPlane.Etcd.URL.String() }

// AdminKubeconfig returns the path of a kubeconfig file with the access of an administrator.
func (p *ControlPlane) AdminKubeconfig() string { return filepath.Join(p.dir, "admin.kubeconfig") }

// Kubectl returns a kubectl command with the access of an administrator.
func (p *ControlPlane) Kubectl(ctx context.Context, args ...string) *exec.Cmd {
	path, err := programs.Path("kubectl")
	if err != nil {
		path = "kubectl"
	}
	flags := []string{"--kubeconfig=" + p.AdminKubeconfig(), "--cache-dir=" + filepath.Join(p.dir, "cache")}
	return exec.CommandContext(ctx, path, append(flags, args...)...)
}

// Stop ends all processes and removes their data.
func (p *ControlPlane) Stop() error {
	if p.manager != nil {
		p.manager.Stop(stopTimeout)
	}
	if p.env != nil {
		_ = p.env.Stop() // an error is a process that was killed after stopTimeout
	}
	return os.RemoveAll(p.dir)
}
