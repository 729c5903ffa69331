package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstream"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
)

// liveApplication is an Application that was read from the cluster, together with the clients for that cluster.
type liveApplication struct {
	app     *steward.Application
	client  client.Client
	streams podstream.Streams
}

var errExtraArguments = errors.New("expected the name of one Application")

// applicationName returns the name of the Application in the command-line arguments. It accepts the forms "shop",
// "sapp/shop" and "sapp shop".
func applicationName(args []string) (string, error) {
	switch {
	case len(args) == 0:
		return "", errors.New("specify the name of an Application, such as shop. See --help")
	case len(args) > 2, len(args) == 2 && resource.KindCalled(args[0]) != resource.Application:
		return "", fmt.Errorf("%w, but got %q", errExtraArguments, strings.Join(args, " "))
	}
	k, name, err := resource.FindOrApplication(args)
	if err == nil && k != resource.Application {
		return "", fmt.Errorf("this command does not support %s. Specify an Application", k.WithArticle())
	}
	return name, err
}

// splitAtDash returns the arguments before and after --.
func splitAtDash(cmd *cobra.Command, args []string) (before, after []string) {
	if i := cmd.ArgsLenAtDash(); i >= 0 {
		return args[:i], args[i:]
	}
	return args, nil
}

// readApplication connects to the cluster, and reads the Application named in the arguments.
func (p *plugin) readApplication(ctx context.Context, args []string) (*liveApplication, error) {
	name, err := applicationName(args)
	if err != nil {
		return nil, err
	}
	// Suppress API server warnings. They would concern objects that the plugin generates and the user did not write,
	// such as a Job with a dot in its name.
	p.ignoresServerWarnings = true
	c, namespace, err := p.connect()
	if err != nil {
		return nil, err
	}
	defer p.stopWaiting()
	live := &liveApplication{app: &steward.Application{}, client: c}
	if err = c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, live.app); err != nil {
		return nil, err
	}
	live.streams, err = podstream.New(p.access)
	return live, errors.Join(err, decode.Check(live.app))
}

// untilSignal returns a context that is canceled on Ctrl-C, on SIGTERM, or when the terminal is closed. A second signal
// terminates the program immediately.
func untilSignal(parent context.Context) (context.Context, context.CancelFunc) {
	ctx, stop := signal.NotifyContext(parent, os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	context.AfterFunc(ctx, stop)
	return ctx, stop
}
