package main

import (
	"time"

	"github.com/spf13/cobra"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/testalert"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
)

func (p *plugin) testAlert() *cobra.Command {
	var waits, force bool
	var timeout time.Duration
	cmd := &cobra.Command{
		Use: "test-alert APPLICATION", ValidArgsFunction: p.completeKinds(resource.Application),
		Annotations: map[string]string{onlyText: "remove the flag"},
		Short:       "Page the team of an Application with a test alert",
		Long: "Send a real alert, marked as a test, through Prometheus and Alertmanager. The Application must set spec.onCall.\n" +
			"The alert pages the same people as any other alert, and resolves automatically after five minutes.\n" +
			"Without onCall.teamRef, the command only waits until the alert rule exists, so check your pager for the alert.",
		Example: `  # Page the team, and wait until terdut-server has notified somebody
  kubectl terdut test-alert shop -n payments

  # Request the alert without waiting for it
  kubectl terdut test-alert shop --wait=false`,
		RunE: func(cmd *cobra.Command, args []string) error {
			live, err := p.readApplication(cmd.Context(), args)
			if err != nil {
				return err
			}
			if err = testalert.Check(live.app); err != nil {
				return err
			}
			if !force {
				if err = testalert.CheckPath(cmd.Context(), live.client, live.app); err != nil {
					return err
				}
			}
			begin, err := testalert.Request(cmd.Context(), live.client, live.app, fieldManager)
			if err != nil {
				return err
			}
			p.say("requested the alert %s; it resolves automatically at %s UTC",
				v1alpha1.TestAlertName(live.app.Name, begin), begin.Add(alerts.TestDuration).Format(time.TimeOnly))
			if !waits {
				return nil
			}
			ctx, stop := untilSignal(cmd.Context())
			defer stop()
			if live.app.Spec.OnCall.TeamRef.Name == "" {
				if err = testalert.AwaitRule(ctx, live.client, live.app, begin, timeout, p.messages()); err != nil {
					return err
				}
				p.say("The operator has created the alert rule. This command cannot verify delivery, so check your pager within 3 minutes.\n"+
					"If no page arrives, ask the platform team where Alertmanager routes namespace=%s, severity=critical.",
					live.app.Namespace)
				return nil
			}
			outcome, err := testalert.Await(ctx, live.client, live.app, begin, timeout, p.messages())
			if err != nil {
				return err
			}
			p.say("%s\nAcknowledge the incident so that it does not escalate. "+
				"If the phone was not notified, check its subscription in the ntfy app.", outcome)
			return nil
		},
	}
	cmd.Flags().BoolVar(&waits, "wait", true,
		"wait until terdut-server has notified someone; without onCall.teamRef, until the alert rule exists")
	cmd.Flags().DurationVar(&timeout, "timeout", 6*time.Minute, "maximum time for --wait")
	cmd.Flags().BoolVar(&force, "force", false,
		"send the alert even if it is unlikely to arrive, because the team reports NobodyToPage or because no "+
			"Prometheus or Alertmanager appears to monitor the Application")
	return cmd
}
