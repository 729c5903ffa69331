package main

import (
	"flag"
	"fmt"
	"os"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/config"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/controllers/lease"
	"git.ryuvia.com/niklas/terdut-operator/controllers/release"
)

// releaseAll implements the `release` subcommand, which removes the operator's finalizers after the operator has been
// uninstalled.
func releaseAll(args []string) error {
	flags := flag.NewFlagSet("terdut-operator release", flag.ExitOnError)
	flags.Usage = func() {
		_, _ = fmt.Fprint(flags.Output(), "Usage: terdut-operator release [flags]\n\n"+
			"Removes the operator's finalizers from its custom resources. Use it after the operator is uninstalled.\n"+
			"It does not delete anything on terdut-servers. Try it with --dry-run first.\n\n")
		flags.PrintDefaults()
	}
	config.RegisterFlags(flags)
	dryRun := flags.Bool("dry-run", false, "only print what would be done")
	force := flags.Bool("force", false, "run even if an operator is still active, for example in other namespaces")
	names := flags.String("namespaces", "", "comma-separated namespaces in which to remove finalizers. Empty means "+
		"the whole cluster")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if flags.NArg() > 0 {
		return fmt.Errorf("release does not accept arguments, but got %q. To select namespaces, use --namespaces=%[1]s",
			flags.Arg(0))
	}
	namespaces, err := parseNamespaces(*names)
	if err != nil {
		return fmt.Errorf("--namespaces: %w", err)
	}
	cfg, err := ctrl.GetConfig()
	if err != nil {
		return fmt.Errorf("find the API server: %w", err)
	}
	c, err := client.New(cfg, client.Options{FieldOwner: v1alpha1.ManagedBy, Scheme: controllers.Scheme()})
	if err != nil {
		return fmt.Errorf("create a Kubernetes client: %w", err)
	}
	return release.Run(ctrl.SetupSignalHandler(), c, release.Options{
		Namespaces: namespaces, DryRun: *dryRun, Lease: lease.Prefix, Force: *force, Out: os.Stdout,
	})
}
