package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// Each command in this file sets or removes one annotation on a custom resource. The operator then acts on that
// annotation.

func (p *plugin) pause() *cobra.Command {
	return &cobra.Command{
		Use: "pause (APPLICATION | KIND/NAME)", Args: orKindAndName(cobra.ExactArgs(1)),
		ValidArgsFunction: p.completeKinds(resource.Kinds...),
		Short:             "Pause the reconciliation of a resource",
		Example: `  # Stop the operator from reverting a manual repair; the pods keep running
  kubectl terdut pause shop -n payments`,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, o, err := p.identify(args)
			if err != nil {
				return err
			}
			r, err := resource.Annotate(cmd.Context(), c, o, "paused", new("true"))
			if err != nil {
				return err
			}
			return p.tell(r, "is paused. The operator will not change anything until you run "+
				resource.KindOf(r.Kind).Command("resume", o))
		},
	}
}

func (p *plugin) resume() *cobra.Command {
	return &cobra.Command{
		Use: "resume (APPLICATION | KIND/NAME)", Args: orKindAndName(cobra.ExactArgs(1)),
		ValidArgsFunction: p.completeKinds(resource.Kinds...),
		Short:             "Resume the reconciliation of a resource",
		Example: `  # Resume reconciliation after a pause
  kubectl terdut resume shop -n payments`,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, o, err := p.identify(args)
			if err != nil {
				return err
			}
			message := "is resumed"
			// Read the resource first, to tell the user if it was not paused. A read error is ignored, so that
			// permission to patch is enough to resume.
			if before, unread := resource.Get(cmd.Context(), c, o); unread == nil && !resource.IsPaused(before.Object) {
				message = "was not paused"
			}
			r, err := resource.Annotate(cmd.Context(), c, o, "paused", nil)
			if err != nil {
				return err
			}
			return p.tell(r, message)
		},
	}
}

func (p *plugin) reconcile() *cobra.Command {
	waitOptions := &waitFlags{}
	cmd := &cobra.Command{
		Use: "reconcile (APPLICATION | KIND/NAME)", Args: orKindAndName(cobra.ExactArgs(1)),
		ValidArgsFunction: p.completeKinds(resource.Kinds...),
		Short:             "Reconcile a resource now, and retry a failed migration, rollout or restore",
		Example: `  # Run a failed migration or restore again, and wait for the result
  kubectl terdut reconcile shop
  kubectl terdut status shop --wait

  # Reconcile a team with its terdut-server, and wait for the result
  kubectl terdut reconcile tteam/payments --wait`,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, o, err := p.identify(args)
			if err != nil {
				return err
			}
			r, err := p.request(cmd.Context(), c, o, resource.Reconcile, waitOptions)
			switch {
			case err != nil:
				return err
			case r.Awaits(resource.Reconcile):
				return p.tellRequested(r, "a reconcile")
			case r.IsReady():
				return p.tell(r, "was reconciled and is ready")
			}
			return p.tell(r, "was reconciled, but is not ready: "+r.Ready().Reason+": "+r.Ready().Message)
		},
	}
	waitOptions.add(cmd)
	return cmd
}

func (p *plugin) rotate() *cobra.Command {
	waitOptions := &waitFlags{}
	cmd := &cobra.Command{
		Use: "rotate KIND/NAME", Args: orKindAndName(cobra.ExactArgs(1)),
		ValidArgsFunction: p.completeKinds(resource.Server, resource.Source),
		Short:             "Replace the API key of a TerdutServer, or the webhook key of a TerdutAlertSource",
		Example: `  # Replace a webhook key, and fail if it is not replaced within a minute
  kubectl terdut rotate tsrc/alertmanager -n payments --wait

  # Replace the operator's API key on a server
  kubectl terdut rotate terdutserver/terdut -n oncall --wait`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 1 && !strings.Contains(args[0], "/") {
				return fmt.Errorf("%q does not include a kind. Use tsrc/%[1]s for an alert source, or tsrv/%[1]s for "+
					"a server", args[0])
			}
			k, _, err := resource.Find(args)
			if err != nil {
				return err
			}
			if k != resource.Server && k != resource.Source {
				return fmt.Errorf("%s has no key to rotate. Specify a %s or a %s",
					k.WithArticle(), resource.Server.Kind, resource.Source.Kind)
			}
			c, o, err := p.identify(args)
			if err != nil {
				return err
			}
			r, err := p.request(cmd.Context(), c, o, resource.Rotate, waitOptions)
			switch {
			case err != nil:
				return err
			case r.Awaits(resource.Rotate):
				return p.tellRequested(r, "a new key")
			}
			return p.tell(r, "now has "+resource.NewKey(r.Object))
		},
	}
	waitOptions.add(cmd)
	return cmd
}

// waitFlags holds the --wait and --timeout flags of a command that sends a request to the operator.
type waitFlags struct {
	wait    bool
	timeout time.Duration
}

func (w *waitFlags) add(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&w.wait, "wait", false, "wait until the operator has handled the request, and fail on timeout")
	cmd.Flags().DurationVar(&w.timeout, "timeout", time.Minute, "maximum time for --wait")
}

// identify returns a client, and an object that holds the kind, namespace and name of the resource named in the
// arguments.
func (p *plugin) identify(args []string) (client.Client, *unstructured.Unstructured, error) {
	k, name, err := resource.FindOrApplication(args)
	if err != nil {
		return nil, nil, err
	}
	c, namespace, err := p.connect()
	return c, k.Object(namespace, name), err
}

// request triggers an action of the operator by setting the request's annotation to the current time. With --wait, it
// waits until the operator has handled the request. It returns the latest version of the resource.
func (p *plugin) request(
	ctx context.Context, c client.Client, o *unstructured.Unstructured, request resource.Request, waitOptions *waitFlags,
) (*resource.Resource, error) {
	r, err := resource.Annotate(ctx, c, o, string(request), new(time.Now().UTC().Format(time.RFC3339Nano)))
	if err != nil || !waitOptions.wait {
		return r, err
	}
	waiter, erase := p.waiter(c, waitOptions.timeout)
	defer erase()
	return waiter.UntilHandled(ctx, r, request)
}

// tell prints the name of a resource, followed by a predicate such as "is resumed". For JSON or YAML output, it prints
// the resource in the format of the status command instead.
func (p *plugin) tell(r *resource.Resource, predicate string) error {
	return p.print(r, false, func() { p.say("%s %s", r.Key(), predicate) })
}

// tellRequested tells the user that a request has been made, but that the operator has not handled it yet.
func (p *plugin) tellRequested(r *resource.Resource, what string) error {
	next := "kubectl terdut status shows the request until the operator has handled it. Use --wait to wait for the result"
	if resource.IsPaused(r.Object) {
		next = "The resource will not change yet because " + r.PausedNote()
	}
	return p.print(r, false, func() { p.say("%s: requested %s.\n%s.", r.Key(), what, next) })
}
