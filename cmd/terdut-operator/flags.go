package main

import (
	"errors"
	"flag"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/controllers/lease"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

// settings holds the values of the operator's command-line flags.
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
	pprof       string
	leaderElect bool
	leaseSuffix string
	namespace   string
	watch       string
	crds        bool
	version     bool
	site        site.Settings
	log         zap.Options
}

func parse() settings {
	var s settings
	flag.StringVar(&s.modules, "modules", "terdut", "modules to run, separated by commas")
	flag.DurationVar(&s.resync, "resync", 10*time.Minute,
		"how often an unchanged object is reconciled. Drift on a terdut-server is corrected within two intervals")
	flag.Float64Var(&s.qps, "server-qps", 200, "maximum requests per second to each terdut-server")
	flag.IntVar(&s.burst, "server-burst", 400, "maximum burst of requests to each terdut-server")
	flag.IntVar(&s.failures, "server-failures", 3, "consecutive failed requests that open a terdut-server's circuit breaker")
	flag.DurationVar(&s.probePause, "server-probe-pause", time.Second, "how long an open circuit breaker waits before a trial request")
	flag.StringVar(&s.gateway, "default-gateway", "",
		"default Gateway for TerdutServers, as namespace/name. Used when gatewayListener names only a listener")
	flag.StringVar(&s.proxy, "server-proxy", "",
		"URL of a forward proxy for requests to terdut-servers. These requests ignore HTTP_PROXY and HTTPS_PROXY")
	flag.BoolVar(&s.loopback, "test-allow-loopback-servers", false,
		"for tests only: allow requests to terdut-servers on loopback addresses")
	flag.StringVar(&s.metrics, "metrics-bind-address", ":8080", "address of the metrics endpoint; 0 turns it off")
	flag.StringVar(&s.probes, "health-probe-bind-address", ":8081", "address of /healthz and /readyz; 0 turns them off")
	flag.StringVar(&s.pprof, "pprof-bind-address", "0",
		"address of Go's profiling endpoints, such as 127.0.0.1:8082; 0 turns them off. They have no authentication")
	flag.BoolVar(&s.leaderElect, "leader-elect", false, "enable leader election, so that one replica is active and "+
		"the others stand by")
	flag.StringVar(&s.leaseSuffix, "lease-suffix", "",
		"suffix for the leader lease's name. Required for a second operator in the same namespace")
	flag.StringVar(&s.namespace, "leader-election-namespace", "",
		"namespace of the leader lease. Empty means the namespace of the operator's pod")
	flag.StringVar(&s.watch, "watch-namespaces", "",
		"comma-separated namespaces to watch. The operator then needs a Role in each instead of a ClusterRole. Empty "+
			"means all")
	flag.BoolVar(&s.crds, "crds-upgrade", false,
		"upgrade the installed CRDs at startup, and create missing CRDs for --modules. Cannot be combined with --watch-namespaces")
	s.site.AddFlags(flag.CommandLine)
	flag.BoolVar(&s.version, "version", false, "print the version and exit")
	s.log.BindFlags(flag.CommandLine)
	flag.Usage = func() {
		_, _ = fmt.Fprint(flag.CommandLine.Output(), "Usage: terdut-operator [flags]\n\n"+
			"Runs the operator. The release and wait subcommands each have their own --help.\n\n")
		flag.PrintDefaults()
	}
	flag.Parse()
	return s
}

// bodyLogLevel is the log verbosity at which the Kubernetes client starts to log request and response bodies.
const bodyLogLevel = 8

// moduleNames returns the modules to run.
func (s settings) moduleNames() []string { return strings.Split(s.modules, ",") }

// servesProfiles reports whether the profiling endpoints are turned on.
func (s settings) servesProfiles() bool { return s.pprof != "" && s.pprof != "0" }

// leaseName returns the name of the leader lease.
func (s settings) leaseName() string { return lease.Name(s.moduleNames(), s.leaseSuffix) }

// check validates the flags, and returns an error for the first invalid value.
func (s settings) check() error {
	if s.resync < time.Second {
		return fmt.Errorf("--resync is %s, but must be at least 1s", s.resync)
	}
	if s.qps <= 0 || s.burst < 1 {
		return errors.New("--server-qps must be greater than 0, and --server-burst at least 1")
	}
	if s.failures < 1 || s.probePause < 100*time.Millisecond {
		return errors.New("--server-failures must be at least 1, and --server-probe-pause at least 100ms")
	}
	if err := site.CheckGateway("--default-gateway", s.gateway); err != nil {
		return err
	}
	if err := controllers.CheckModules(s.moduleNames()); err != nil {
		return fmt.Errorf("--modules: %w", err)
	}
	if len(validation.IsDNS1123Subdomain(s.leaseName())) > 0 {
		return fmt.Errorf("--lease-suffix %q is invalid: use lowercase letters, digits and hyphens, such as team-a",
			s.leaseSuffix)
	}
	if level := s.log.Level; level != nil && level.Enabled(-bodyLogLevel) {
		return fmt.Errorf("--zap-log-level must be at most %d, because levels of %d and above log entire requests, "+
			"including the values of Secrets",
			bodyLogLevel-1, bodyLogLevel)
	}
	return nil
}

// namespaces returns the namespaces to watch. An empty list means all namespaces.
func (s settings) namespaces() ([]string, error) {
	watched, err := parseNamespaces(s.watch)
	if err != nil {
		return nil, fmt.Errorf("--watch-namespaces: %w", err)
	}
	if s.crds && len(watched) > 0 {
		return nil, errors.New("--crds-upgrade cannot be combined with --watch-namespaces. Upgrading CRDs requires " +
			"cluster-wide permissions, and --watch-namespaces is meant for an operator without them. Remove one of " +
			"the two flags")
	}
	return watched, nil
}

// proxyURL parses the --server-proxy flag, and returns nil if the flag is not set. Its errors do not quote the URL,
// which may contain a password.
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

// parseNamespaces returns the sorted names in a comma-separated list.
func parseNamespaces(list string) ([]string, error) {
	var names []string
	for name := range strings.SplitSeq(list, ",") {
		name = strings.TrimSpace(name)
		if name == "" {
			continue
		}
		if wrong := validation.IsDNS1123Label(name); len(wrong) > 0 {
			return nil, fmt.Errorf("%q is not a valid namespace name. Separate names with commas, such as oncall,payments",
				name)
		}
		names = append(names, name)
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}
