package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstream"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
)

// This file has what the commands for the pods of one Application share: run, psql, dump, logs, restart and backup.

// liveApplication is an Application, and the connections to its cluster.
type liveApplication struct {
	app     *steward.Application
	client  client.Client
	streams podstream.Streams
}

var errExtraArguments = errors.New("more than the name of one Application")

// applicationName returns the name in the arguments shop, sapp/shop or sapp shop.
func applicationName(args []string) (string, error) {
	switch {
	case len(args) == 0:
		return "", errors.New("name an Application, such as shop: see --help")
	case len(args) == 1 && !strings.Contains(args[0], "/"):
		return args[0], nil
	case len(args) > 2, len(args) == 2 && resource.KindCalled(args[0]) != resource.Application:
		return "", fmt.Errorf("%q is %w", strings.Join(args, " "), errExtraArguments)
	}
	k, name, err := resource.Find(args)
	if err == nil && k != resource.Application {
		return "", fmt.Errorf("this command is not for %s: name an Application", k.WithArticle())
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

// readApplication reads the Application that the arguments name.
func (p *plugin) readApplication(ctx context.Context, args []string) (*liveApplication, error) {
	name, err := applicationName(args)
	if err != nil {
		return nil, err
	}
	live, namespace, err := p.connectToPods()
	if err != nil {
		return nil, err
	}
	defer p.stopWaiting()
	if err = live.client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, live.app); err != nil {
		return nil, err
	}
	return live, decode.Check(live.app)
}

// connectToPods returns the connections with an empty Application, and the namespace.
func (p *plugin) connectToPods() (*liveApplication, string, error) {
	config := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(p.rules, &p.overrides)
	access, err := config.ClientConfig()
	if err != nil {
		return nil, "", err
	}
	access.UserAgent = "kubectl-terdut/" + charts.Version()
	access.QPS = -1
	access.WarningHandler = rest.NoWarnings{} // they would be about objects that the user has not written, such as a dot in a Job's name
	namespace, _, err := config.Namespace()
	scheme := runtime.NewScheme()
	if err = errors.Join(err, clientgoscheme.AddToScheme(scheme), steward.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)); err != nil {
		return nil, "", err
	}
	p.waitFor(access.Host)
	live := &liveApplication{app: &steward.Application{}}
	live.client, err = client.New(decode.Config(access, scheme, logr.Discard()), client.Options{Scheme: scheme, FieldOwner: fieldManager})
	if err != nil {
		return nil, "", err
	}
	live.streams, err = podstream.New(access)
	return live, namespace, err
}

// completeApplication returns the Applications that the shell proposes.
func (p *plugin) completeApplication(cmd *cobra.Command, args []string, typed string) (out []string, _ cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	p.overrides.Timeout = typing
	live, namespace, err := p.connectToPods()
	apps := &steward.ApplicationList{}
	if err != nil || live.client.List(cmd.Context(), apps, client.InNamespace(namespace)) != nil {
		return nil, cobra.ShellCompDirectiveError
	}
	kindPrefix := typed[:strings.LastIndex(typed, "/")+1]
	for i := range apps.Items {
		if proposal := kindPrefix + apps.Items[i].Name; strings.HasPrefix(proposal, typed) {
			out = append(out, proposal)
		}
	}
	return out, cobra.ShellCompDirectiveNoFileComp
}

// untilSignal returns a context that ends with Ctrl-C or with the terminal. A second Ctrl-C ends the program.
func untilSignal(parent context.Context) (context.Context, context.CancelFunc) {
	ctx, stop := signal.NotifyContext(parent, os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	context.AfterFunc(ctx, stop)
	return ctx, stop
}
