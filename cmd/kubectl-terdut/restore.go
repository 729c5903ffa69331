package main

import (
	"context"
	"errors"
	"io"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/oneoff"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/restore"
)

func (p *plugin) restore() *cobra.Command {
	var options restore.Options
	var isDryRun bool
	var timeout time.Duration
	cmd := &cobra.Command{
		Use: "restore APPLICATION --time TIME", ValidArgsFunction: p.completeKinds(resource.Application),
		Short: "Restore a database to an earlier point in time, as a copy",
		Long: "Create a second Application with a copy of the database as it was at the given time, wait until the copy is\n" +
			"ready, and print the next steps. The original keeps its spec and its data, and no service is moved to the copy.\n" +
			"Files are not restored. If the given time may not be archived yet, the command takes a backup first.\n" +
			"To continue an interrupted restore, repeat the command with the same time.",
		Example: `  # Create a copy of the database as it was ten minutes ago
  kubectl terdut restore shop --time 10m

  # Only print the manifest of the copy, to commit it to Git
  kubectl terdut restore shop --time 2026-12-20T14:01:00Z --dry-run >copy.yaml

  # Create a copy that is ready for a cutover
  kubectl terdut restore shop --time 2026-12-20T14:01:00Z --production >copy.yaml`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if timeout <= 0 {
				return errors.New("--timeout must be greater than zero, such as 30m")
			}
			live, err := p.readApplication(cmd.Context(), args)
			if err != nil {
				return err
			}
			plan, err := restore.Read(cmd.Context(), live.client, live.app, options, time.Now())
			if err != nil {
				return err
			}
			if isDryRun {
				p.complain("%s", plan.DryRunNote())
				return p.printCopy(plan.Copy)
			}
			return p.restoreCopy(cmd.Context(), live, plan, timeout)
		},
	}
	cmd.Flags().StringVar(&options.Time, "time", "", "time to restore: a duration before now, such as 10m, or a time "+
		"with a zone, such as 2026-12-20T14:01:00Z")
	cmd.Flags().StringVar(&options.Name, "name", "", "name of the copy; default: the original's name followed by the "+
		"restore time")
	cmd.Flags().BoolVar(&options.Production, "production", false,
		"give the copy the original's tier, on-call and database settings, and print its manifest")
	cmd.Flags().BoolVar(&isDryRun, "dry-run", false, "only print the manifest of the copy")
	cmd.Flags().DurationVar(&timeout, "timeout", time.Hour, "maximum time to wait; the restore continues after a timeout")
	return cmd
}

// restoreCopy restores the database into a new Application as plan describes, and prints the next steps. If it also
// prints the manifest of that Application, the next steps go to standard error.
func (p *plugin) restoreCopy(ctx context.Context, live *liveApplication, plan *restore.Plan, timeout time.Duration) error {
	messages := p.messages()
	console := &oneoff.Runner{
		Client: live.client, Streams: live.streams, App: plan.Original, Limit: 2 * time.Minute, StartLimit: time.Minute,
		In: strings.NewReader(""), Out: io.Discard, Err: p.errOut, Status: messages,
	}
	restorer := restore.Restorer{
		Plan: plan, Client: live.client, FieldManager: fieldManager, Console: console, Status: messages,
		Deadline: time.Now().Add(timeout),
	}
	ctx, stop := untilSignal(ctx)
	restored, err := restorer.Run(ctx)
	isInterrupted := ctx.Err() != nil
	stop()
	if err != nil && isInterrupted {
		p.complain("interrupted")
		os.Exit(exitInterrupted)
	}
	if err != nil {
		return err
	}
	if plan.Production || p.isForPrograms() {
		err = p.printCopy(restored)
		p.complain("%s", plan.NextSteps())
		return err
	}
	p.say("%s", plan.NextSteps())
	return nil
}

func (p *plugin) printCopy(app *steward.Application) error {
	manifest := restore.ManifestOf(app)
	return p.print(manifest, false, func() { p.writeData(manifest.Text()) })
}
