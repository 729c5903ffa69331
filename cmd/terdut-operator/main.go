// Command terdut-operator runs the operator. It also has two subcommands: `release` removes the operator's finalizers
// after an uninstall, and `wait` waits for TCP addresses before a migration or job starts.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"

	"k8s.io/client-go/metadata"
	// Register kubectl's auth providers, so that the `release` command works with a kubeconfig that uses one.
	_ "k8s.io/client-go/plugin/pkg/client/auth"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/controllers/logging"
)

// gcPercent is the garbage collection target that is used if GOGC is not set. Most of the heap is the long-lived
// informer cache. With Go's default of 100, garbage could take up as much memory again as that cache.
const gcPercent = 40

func main() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
	if err := command(os.Args[1:]); err != nil {
		fmt.Fprintf(os.Stderr, "terdut-operator: %v\n", err)
		os.Exit(1)
	}
}

func command(args []string) error {
	if len(args) > 0 && args[0] == "release" {
		return releaseAll(args[1:])
	}
	if len(args) > 0 && args[0] == "wait" {
		return waitForAddresses(context.Background(), args[1:], os.Stdout)
	}
	if len(args) > 0 && args[0] == "idle" {
		return idle(args[1:])
	}
	s := parse()
	switch {
	case flag.NArg() > 0:
		return fmt.Errorf("unknown command %q. Use release or wait, or omit the command to run the operator", flag.Arg(0))
	case s.version:
		fmt.Println(charts.Version())
		return nil
	}
	ctrl.SetLogger(logging.New(s.log))
	return run(s)
}

func run(s settings) error {
	if !s.servesProfiles() {
		// Disable memory profiling, because its table of sampled allocations uses memory.
		runtime.MemProfileRate = 0
	}
	proxy, err := s.proxyURL()
	if err != nil {
		return err
	}
	if err = s.check(); err != nil {
		return err
	}
	if err = s.site.Validate(); err != nil {
		return err
	}
	listed, err := s.namespaces()
	if err != nil {
		return err
	}
	cfg, err := ctrl.GetConfig()
	if err != nil {
		return fmt.Errorf("find the API server: %w", err)
	}
	ctx := ctrl.SetupSignalHandler()
	if s.crds {
		if err = upgradeCRDs(ctx, cfg, s.moduleNames()); err != nil {
			return err
		}
	}
	lister, err := metadata.NewForConfig(cfg)
	if err != nil {
		return fmt.Errorf("create a Kubernetes client: %w", err)
	}
	namespaces := &controllers.NamespaceCheck{Client: lister, Modules: s.moduleNames(), Namespaces: listed}
	watched, unreadable, err := namespaces.Split(ctx)
	if err != nil {
		return err
	}
	options := controllers.ManagerOptions(watched...)
	options.Metrics = metricsserver.Options{BindAddress: s.metrics}
	options.HealthProbeBindAddress = s.probes
	options.PprofBindAddress = s.pprof
	options.LeaderElection = s.leaderElect
	options.LeaderElectionID = s.leaseName()
	options.LeaderElectionNamespace = s.namespace
	// Release the leader lease on shutdown, so that the next leader does not have to wait for it to expire. This is
	// safe because the process exits as soon as the manager stops.
	options.LeaderElectionReleaseOnCancel = true
	mgr, err := controllers.NewManager(cfg, options)
	if err != nil {
		return fmt.Errorf("set up the manager: %w", err)
	}
	if err := controllers.Register(ctx, mgr, controllers.Options{
		Modules: s.moduleNames(), Resync: s.resync, Namespaces: watched, Unreadable: unreadable,
		ServerQPS: s.qps, ServerBurst: s.burst, ServerFailures: s.failures, ServerProbePause: s.probePause,
		DefaultGateway: s.gateway, Proxy: proxy, AllowLoopback: s.loopback, Site: s.site,
	}); err != nil {
		return err
	}
	if err := errors.Join(mgr.AddHealthzCheck("ping", healthz.Ping), mgr.AddReadyzCheck("ping", healthz.Ping)); err != nil {
		return fmt.Errorf("set up the probes: %w", err)
	}
	return runUntilChange(ctx, mgr, namespaces, unreadable)
}

// runUntilChange runs the manager until ctx is canceled, or until the operator loses or regains access to a watched
// namespace. In the second case it returns an error, so that the operator restarts.
//
// The namespace check runs outside the manager. The manager would start it only after the caches have synced, and the
// cache of an unreadable namespace never syncs.
func runUntilChange(ctx context.Context, mgr ctrl.Manager, namespaces *controllers.NamespaceCheck, unreadable []string) error {
	running, stop := context.WithCancel(ctx)
	changed := make(chan error, 1)
	go func() {
		changed <- namespaces.AwaitChange(running, unreadable)
		stop()
	}()
	err := mgr.Start(running)
	stop()
	return errors.Join(err, <-changed)
}
