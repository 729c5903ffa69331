package main

import (
	"errors"
	"flag"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/distribution/reference"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/controllers/lease"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
)

// settings are the flags.
type settings struct {
	resync      time.Duration
	modules     string
	qps         float64
	burst       int
	failures    int
	probePause  time.Duration
	gateway     string
	proxy       string
	loopback    bool
	metrics     string
	probes      string
	leaderElect bool
	leaseSuffix string
	namespace   string
	watch       string
	crds        bool
	version     bool
	site        site.Settings
	siteLabels  string
	log         zap.Options
}

func parse() settings {
	var s settings
	flag.StringVar(&s.modules, "modules", "terdut", "modules to run, separated by commas")
	flag.DurationVar(&s.resync, "resync", 10*time.Minute,
		"time between two reconciles of a settled object; drift on a server is corrected within two of them")
	flag.Float64Var(&s.qps, "server-qps", 200, "requests per second to one terdut-server")
	flag.IntVar(&s.burst, "server-burst", 400, "requests to one terdut-server at once after a quiet time")
	flag.IntVar(&s.failures, "server-failures", 3, "failed requests in a row that open the circuit breaker of a terdut-server")
	flag.DurationVar(&s.probePause, "server-probe-pause", time.Second, "time after which an open circuit breaker lets one request through")
	flag.StringVar(&s.gateway, "default-gateway", "",
		"Gateway of TerdutServers whose gatewayListener names only a listener, as namespace/name")
	flag.StringVar(&s.proxy, "server-proxy", "",
		"URL of a forward proxy for calls to terdut-servers; the environment's proxy is never used")
	flag.BoolVar(&s.loopback, "test-allow-loopback-servers", false,
		"for tests only: call terdut-servers on loopback addresses")
	flag.StringVar(&s.metrics, "metrics-bind-address", ":8080", "address of the metrics endpoint; 0 turns it off")
	flag.StringVar(&s.probes, "health-probe-bind-address", ":8081", "address of /healthz and /readyz; 0 turns them off")
	flag.BoolVar(&s.leaderElect, "leader-elect", false, "run only while holding the leader lease, so that several replicas may stand by")
	flag.StringVar(&s.leaseSuffix, "lease-suffix", "", "suffix for the name of the leader lease, for a second operator in the same namespace")
	flag.StringVar(&s.namespace, "leader-election-namespace", "", "namespace of the leader lease; the pod's own when empty")
	flag.StringVar(&s.watch, "watch-namespaces", "",
		"namespaces to watch, separated by commas, with a Role in each and no ClusterRole; all when empty")
	flag.BoolVar(&s.crds, "crds-upgrade", false,
		"at startup, upgrade the installed custom resource definitions and create those of --modules; not with --watch-namespaces")
	flag.StringVar(&s.site.Gateway, "steward-gateway", "", "Gateway for the routes of Applications that name none, as namespace/name")
	flag.StringVar(&s.site.GatewayListener, "steward-gateway-listener", "", "listener of that Gateway for routes that name none; all listeners when empty")
	flag.StringVar(&s.site.IngressClass, "steward-ingress-class", "",
		"IngressClass of new routes, if neither they nor --steward-gateway name a Gateway")
	flag.StringVar(&s.site.CertificateIssuer, "steward-certificate-issuer", "",
		"ClusterIssuer of cert-manager for Ingresses that name none; no certificates when empty")
	flag.Var(&s.site.Peers, "steward-peer", site.PeersUsage)
	flag.StringVar(&s.site.WaitImage, "steward-wait-image", "",
		"image of the operator, with which migrations and jobs wait until NetworkPolicies admit them; they do not wait when empty")
	flag.StringVar(&s.site.ImageCatalog, "steward-image-catalog", "",
		"ClusterImageCatalog with the images of PostgreSQL; those of CloudNativePG when empty")
	flag.StringVar(&s.site.CacheImage, "steward-cache-image", "", "image of Valkey for new caches; "+site.DefaultCacheImage+" when empty")
	flag.StringVar(&s.site.RedisOperatorGroup, "steward-redis-operator-group", "",
		"OPERATOR_GROUP_ID of the Redis operator; a highly available cache gets no pods without it")
	flag.StringVar(&s.site.BackupStore, "steward-backup-store", "",
		"ObjectStore for backups, which must exist in each namespace with a database; no backups when empty")
	flag.StringVar(&s.site.VolumeBackupSecret, "steward-volume-backup-secret", "",
		"Secret with the key password for the backups of volumes, which must exist in each namespace with one; no such backups when empty")
	flag.StringVar(&s.site.ResticImage, "steward-restic-image", "", "image that backs up volumes; "+site.DefaultResticImage+" when empty")
	flag.StringVar(&s.site.SharedStorageClass, "steward-shared-storage-class", "",
		"storage class with ReadWriteMany for shared volumes; --steward-storage-class when empty")
	flag.StringVar(&s.site.StorageClass, "steward-storage-class", "", "storage class of databases and queues; that of the cluster when empty")
	flag.StringVar(&s.siteLabels, "steward-monitoring-labels", "",
		"labels by which Prometheus selects ServiceMonitors and PrometheusRules, as key=value,...")
	flag.StringVar(&s.site.Prober.Address, "steward-prober-address", "",
		"blackbox exporter that checks routes from outside, as host:port; no checks when empty")
	flag.StringVar(&s.site.Prober.Module, "steward-prober-module", "", "module of that exporter, which must not follow redirects")
	flag.Var(&s.site.Prober.Domains, "steward-prober-domains", "domains whose names may be probed, separated by commas")
	flag.BoolVar(&s.version, "version", false, "print the version and exit")
	s.log.BindFlags(flag.CommandLine)
	flag.Parse()
	return s
}

// bodies is the log level from which the Kubernetes client logs whole requests.
const bodies = 8

// moduleNames returns the modules to run.
func (s settings) moduleNames() []string { return strings.Split(s.modules, ",") }

// leaseName returns the name of the leader lease.
func (s settings) leaseName() string { return lease.Name(s.moduleNames(), s.leaseSuffix) }

// check returns an error for a value that cannot be used.
func (s settings) check() error {
	if s.resync < time.Second {
		return fmt.Errorf("--resync is %s: give at least 1s", s.resync)
	}
	if s.qps <= 0 || s.burst < 1 {
		return errors.New("--server-qps must be more than 0, and --server-burst at least 1")
	}
	if s.failures < 1 || s.probePause < 100*time.Millisecond {
		return errors.New("--server-failures must be at least 1, and --server-probe-pause at least 100ms")
	}
	if err := checkGateway("--default-gateway", s.gateway); err != nil {
		return err
	}
	if err := controllers.CheckModules(s.moduleNames()); err != nil {
		return fmt.Errorf("--modules: %w", err)
	}
	if !isName(s.leaseName()) {
		return fmt.Errorf("--lease-suffix is %q: use lowercase letters, digits and hyphens, such as team-a", s.leaseSuffix)
	}
	if level := s.log.Level; level != nil && level.Enabled(-bodies) {
		return fmt.Errorf("--zap-log-level is too high: use at most %d; from %d on, whole requests are logged, with the values of Secrets",
			bodies-1, bodies)
	}
	return nil
}

// namespaces returns the namespaces to watch; none means all.
func (s settings) namespaces() ([]string, error) {
	watched, err := access.ParseScope(s.watch)
	if err != nil {
		return nil, fmt.Errorf("--watch-namespaces: %w", err)
	}
	if s.crds && len(watched) > 0 {
		return nil, errors.New("--crds-upgrade needs rights in the whole cluster, and --watch-namespaces is for an operator without them: remove one of the two")
	}
	return watched, nil
}

// proxyURL parses the address of the proxy. Its errors do not contain it: it may have a
// password.
func (s settings) proxyURL() (*url.URL, error) {
	if s.proxy == "" {
		return nil, nil //nolint:nilnil // no proxy is a valid choice
	}
	u, err := url.Parse(s.proxy)
	if err != nil || u.Host == "" || (u.Scheme != "http" && u.Scheme != "https") {
		return nil, errors.New("--server-proxy must be an http or https URL, such as http://proxy.example:3128")
	}
	return u, nil
}

// stewardSite returns the settings of module steward.
func (s settings) stewardSite() (site.Settings, error) {
	all := s.site
	if err := checkGateway("--steward-gateway", all.Gateway); err != nil {
		return all, err
	}
	for _, f := range [][2]string{
		{"--steward-image-catalog", all.ImageCatalog}, {"--steward-backup-store", all.BackupStore}, {"--steward-storage-class", all.StorageClass},
		{"--steward-volume-backup-secret", all.VolumeBackupSecret}, {"--steward-shared-storage-class", all.SharedStorageClass},
		{"--steward-gateway-listener", all.GatewayListener},
		{"--steward-ingress-class", all.IngressClass}, {"--steward-certificate-issuer", all.CertificateIssuer},
	} {
		if f[1] != "" && !isName(f[1]) {
			return all, fmt.Errorf("%s is %q, which no object can be called: write the name alone", f[0], f[1])
		}
	}
	if _, err := reference.ParseNormalizedNamed(all.CacheImage); err != nil && all.CacheImage != "" {
		return all, fmt.Errorf("--steward-cache-image is %q: write an image such as %s", all.CacheImage, site.DefaultCacheImage)
	}
	if _, err := reference.ParseNormalizedNamed(all.ResticImage); err != nil && all.ResticImage != "" {
		return all, fmt.Errorf("--steward-restic-image is %q: write an image such as %s", all.ResticImage, site.DefaultResticImage)
	}
	if len(validation.IsValidLabelValue(all.RedisOperatorGroup)) > 0 {
		return all, fmt.Errorf("--steward-redis-operator-group is %q, which no label can have: "+
			"write the OPERATOR_GROUP_ID of the Redis operator", all.RedisOperatorGroup)
	}
	var err error
	if all.MonitoringLabels, err = labels.ConvertSelectorToLabelsMap(s.siteLabels); err != nil {
		return all, fmt.Errorf("--steward-monitoring-labels is %q: write key=value,..., such as release=prometheus: %w", s.siteLabels, err)
	}
	return all, all.Prober.Check()
}

// checkGateway returns an error unless the value of a flag is empty or namespace/name.
func checkGateway(flagName, value string) error {
	if namespace, name, _ := strings.Cut(value, "/"); value != "" && (!isName(namespace) || !isName(name)) {
		return fmt.Errorf("%s is %q: write namespace/name, such as infra/public", flagName, value)
	}
	return nil
}

func isName(text string) bool { return len(validation.IsDNS1123Subdomain(text)) == 0 }
