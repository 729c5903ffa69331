package main

import (
	"strings"
	"time"

	"github.com/spf13/cobra"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/restart"
)

func (p *plugin) restart() *cobra.Command {
	var waits bool
	var timeout time.Duration
	cmd := &cobra.Command{
		Use: "restart APPLICATION", ValidArgsFunction: p.completeKinds(resource.Application),
		Annotations: map[string]string{onlyText: "remove the flag"},
		Short:       "Restart the workload and the workers of an Application",
		Long: "Replace the pods of the workload and the workers, as a rollout does. This does not run a migration or create a\n" +
			"revision. The database, cache and queue keep running.",
		Example: `  kubectl terdut restart shop
  kubectl terdut restart shop --wait=false`,
		RunE: func(cmd *cobra.Command, args []string) error {
			live, err := p.readApplication(cmd.Context(), args)
			if err != nil {
				return err
			}
			names, err := restart.Request(cmd.Context(), live.client, live.app)
			if len(names) > 0 {
				p.say("restarting %s", strings.Join(names, ", "))
			}
			if err != nil || !waits {
				return err
			}
			ctx, stop := untilSignal(cmd.Context())
			defer stop()
			if err = restart.Await(ctx, live.client, live.app, timeout, p.messages()); err != nil {
				return err
			}
			p.say("all new pods of %s are ready", live.app.Name)
			return nil
		},
	}
	cmd.Flags().BoolVar(&waits, "wait", true, "wait until the new pods are ready")
	cmd.Flags().DurationVar(&timeout, "timeout", 10*time.Minute, "maximum time to wait for the new pods")
	return cmd
}
