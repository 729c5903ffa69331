package main

import (
	"errors"

	"github.com/spf13/cobra"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/logs"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

func (p *plugin) logs() *cobra.Command {
	var options logs.Options
	cmd := &cobra.Command{
		Use: "logs APPLICATION", ValidArgsFunction: p.completeKinds(resource.Application),
		Annotations: map[string]string{onlyText: "remove the flag"},
		Short:       "Print the logs of all processes of an Application",
		Long:        "Print the logs of the workload, the migration, the workers and the jobs. Each line begins with its process and pod.",
		Example: `  kubectl terdut logs shop -f
  kubectl terdut logs shop --process migration --tail -1
  kubectl terdut logs shop --process workload --previous`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if options.Follow && options.Previous {
				return errors.New("--follow cannot be combined with --previous, because a terminated container " +
					"writes no new logs")
			}
			if options.Since > 0 && !cmd.Flags().Changed("tail") {
				options.Tail = -1
			}
			live, err := p.readApplication(cmd.Context(), args)
			if err != nil {
				return err
			}
			reader := &logs.Reader{
				Client: live.client, Streams: live.streams, App: live.app, Options: options, Out: p.out, Status: p.messages(),
			}
			return reader.Print(cmd.Context())
		},
	}
	flags := cmd.Flags()
	flags.BoolVarP(&options.Follow, "follow", "f", false, "stream new lines, including those from new pods")
	flags.StringSliceVar(&options.Processes, "process", nil,
		"show only these processes: workload, migration, the name of a worker or job, or run for one-off commands")
	flags.BoolVarP(&options.Previous, "previous", "p", false, "print the logs from before each container's last restart")
	flags.Int64Var(&options.Tail, "tail", 100, "number of recent lines to show per container, or -1 for all. With "+
		"--since, the default is all lines")
	flags.DurationVar(&options.Since, "since", 0, "show only lines newer than this duration, such as 10m")
	flags.BoolVar(&options.Timestamps, "timestamps", false, "print the time of each line")
	// Registration cannot fail, because the flag exists.
	_ = cmd.RegisterFlagCompletionFunc("process", p.completeProcess)
	return cmd
}

// completeProcess provides shell completion for the --process flag.
func (p *plugin) completeProcess(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	p.overrides.Timeout = completionTimeout
	live, err := p.readApplication(cmd.Context(), args)
	if err != nil {
		return nil, cobra.ShellCompDirectiveError
	}
	return logs.Processes(live.app), cobra.ShellCompDirectiveNoFileComp
}
