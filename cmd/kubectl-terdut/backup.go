package main

import (
	"context"
	"errors"
	"os"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/backup"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

func (p *plugin) backup() *cobra.Command {
	var lists bool
	var timeout time.Duration
	cmd := &cobra.Command{
		Use: "backup APPLICATION", ValidArgsFunction: p.completeKinds(resource.Application),
		Short: "Back up the database and the volume of an Application now, or list what can be restored",
		Long: "Back up the database and then the volume, and wait for both backups to finish. Then print the YAML that\n" +
			"restores these backups. The exit code is 0 only if every configured backup succeeded.",
		Example: `  # Back up before a deployment, and save the YAML that restores the backup
  kubectl terdut backup shop --timeout 30m >restore.yaml
  kubectl apply -f shop.yaml

  # See what can be restored
  kubectl terdut backup shop --list`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if timeout <= 0 {
				return errors.New("--timeout must be greater than zero, such as 30m")
			}
			live, err := p.readApplication(cmd.Context(), args)
			if err != nil {
				return err
			}
			usage, err := database.Read(cmd.Context(), live.client, live.app)
			if err != nil {
				return err
			}
			if lists {
				catalog := backup.List(live.app, usage)
				catalog.Forgotten = backup.ForgottenFolders(cmd.Context(), live.client, live.app)
				return p.print(catalog, false, func() { p.write(catalog.Text()) })
			}
			return p.takeBackup(cmd.Context(), live, usage, timeout)
		},
	}
	cmd.Flags().BoolVar(&lists, "list", false, "list what can be restored instead of taking a backup")
	cmd.Flags().DurationVar(&timeout, "timeout", time.Hour, "maximum time to wait; the backup continues after a timeout")
	return cmd
}

func (p *plugin) takeBackup(ctx context.Context, live *liveApplication, usage database.Usage, timeout time.Duration) error {
	request := backup.Request{
		Client: live.client, App: client.ObjectKeyFromObject(live.app), Database: usage, Status: p.messages(),
		Interval: time.Second, Patience: time.Minute, Timeout: timeout,
	}
	ctx, stop := untilSignal(ctx)
	result, err := request.Run(ctx)
	stop()
	switch {
	case errors.Is(err, backup.ErrInterrupted):
		p.complain("%v", err)
		os.Exit(exitInterrupted)
	case result == nil:
		return err
	}
	return errors.Join(err, p.print(result, false, func() { p.write(result.Text()) }))
}
