package main

import (
	"context"
	"errors"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/oneoff"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

// exitInterrupted is the conventional exit code of a program that was interrupted with Ctrl-C.
const exitInterrupted = 130

func (p *plugin) runCommand() *cobra.Command {
	var command oneoff.Command
	cmd := &cobra.Command{
		Use:   "run APPLICATION -- COMMAND [ARGUMENT...]",
		Short: "Run a command or a console in an Application's environment",
		Long: "Run a command in a separate pod, with the image, environment variables, files and volume of the running revision.\n" +
			"The pod does not receive traffic, and is deleted afterwards. The plugin exits with the command's exit code.",
		Example: `  kubectl terdut run shop -- bin/rails db:seed
  kubectl terdut run shop -it -- bin/rails console
  kubectl terdut run shop -i -- python manage.py shell <fix.py
  kubectl terdut run shop --detach --timeout 12h -- bin/reindex`,
	}
	cmd.Flags().BoolVarP(&command.Stdin, "stdin", "i", false, "pass the standard input to the command")
	cmd.Flags().BoolVarP(&command.TTY, "tty", "t", false, "allocate a terminal for the command; implies --stdin")
	cmd.Flags().BoolVarP(&command.Detach, "detach", "d", false, "start the command in the background, and print its Job's name")
	cmd.Flags().BoolVar(&command.KeepEntrypoint, "keep-entrypoint", false,
		"keep the workload's entrypoint, and pass the command to it as arguments")
	return p.oneOff(cmd, func(ctx context.Context, runner *oneoff.Runner, args []string) error {
		command.Args = args
		command.Stdin = command.Stdin || command.TTY
		switch {
		case len(args) == 0:
			return errors.New("put a command after --, as in: kubectl terdut run shop -it -- sh")
		case command.Detach && command.Stdin:
			return errors.New("a detached command cannot read input. Remove either --detach, or -i and -t")
		case command.TTY && command.KeepEntrypoint:
			return errors.New("-t cannot keep the entrypoint. Remove --keep-entrypoint, and put the entrypoint before your command")
		case command.TTY && !p.hasTerminal():
			return errors.New("-t requires standard input and output to be a terminal. In a pipe, use -i without -t")
		}
		return runner.Run(ctx, command)
	})
}

func (p *plugin) psql() *cobra.Command {
	var options oneoff.Database
	cmd := &cobra.Command{
		Use:   "psql APPLICATION [-- OPTION...]",
		Short: "Run psql in the database of an Application",
		Long: "Run psql on the primary, as the Application's database user. Options after -- are passed to psql.\n" +
			"Without a terminal, standard input is run as a script, which stops at the first error.",
		Example: `  kubectl terdut psql shop
  kubectl terdut psql shop -- -c 'select count(*) from orders'
  kubectl terdut psql shop -- --single-transaction <fix.sql`,
	}
	databaseImageFlag(cmd, &options)
	return p.oneOff(cmd, func(ctx context.Context, runner *oneoff.Runner, args []string) error {
		options.Args = args
		return runner.PSQL(ctx, options, p.hasTerminal())
	})
}

func (p *plugin) dump() *cobra.Command {
	var options oneoff.Database
	var verbatim bool
	cmd := &cobra.Command{
		Use:   "dump APPLICATION [-- OPTION...]",
		Short: "Dump the database of an Application to standard output",
		Long:  "Run pg_dump on the primary, as the Application's database user. Options after -- are passed to pg_dump.",
		Example: `  kubectl terdut dump shop >shop.sql
  kubectl terdut dump shop -- --format=custom >shop.dump
  kubectl terdut dump shop | kubectl terdut psql staging -- --single-transaction --quiet`,
	}
	databaseImageFlag(cmd, &options)
	cmd.Flags().BoolVar(&verbatim, "verbatim", false, "keep owners, privileges and comments, which may need a superuser to restore")
	return p.oneOff(cmd, func(ctx context.Context, runner *oneoff.Runner, args []string) error {
		options.Args = args
		return runner.Dump(ctx, options, verbatim)
	})
}

func databaseImageFlag(cmd *cobra.Command, options *oneoff.Database) {
	cmd.Flags().StringVar(&options.Image, "image", "", "image with the PostgreSQL client tools; default: the database's image")
}

func (p *plugin) hasTerminal() bool { return terminal.Is(os.Stdin) && terminal.Is(p.out) }

// oneOff adds the shared flags and the RunE function to a command that runs something in a temporary pod. The `run`
// callback receives the arguments that follow "--".
func (p *plugin) oneOff(cmd *cobra.Command, run func(context.Context, *oneoff.Runner, []string) error) *cobra.Command {
	runner := &oneoff.Runner{In: os.Stdin, Out: p.out, Err: p.errOut, Status: p.messages()}
	cmd.Flags().DurationVar(&runner.Limit, "timeout", time.Hour, "time after which the command is stopped")
	cmd.Flags().DurationVar(&runner.StartLimit, "start-timeout", 5*time.Minute, "time to wait for the pod to start")
	cmd.ValidArgsFunction = p.completeKinds(resource.Application)
	cmd.Annotations = map[string]string{onlyText: "to pass options to the program in the pod, put them after --"}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if runner.Limit <= 0 || runner.StartLimit <= 0 {
			return errors.New("--timeout and --start-timeout must be greater than zero, such as 12h")
		}
		name, rest := splitAtDash(cmd, args)
		live, err := p.readApplication(cmd.Context(), name)
		if errors.Is(err, errExtraArguments) {
			return errors.New(err.Error() + ": put a command or its options after --")
		}
		if err != nil {
			return err
		}
		runner.App = live.app
		runner.Client = live.client
		runner.Streams = live.streams
		// Ignore SIGPIPE, so that the pod is still deleted if the output pipe is closed, as in `dump | head`.
		signal.Ignore(syscall.SIGPIPE)
		ctx, stop := untilSignal(cmd.Context())
		err = run(ctx, runner, rest)
		stop()
		exit := &oneoff.ExitError{}
		switch {
		// Pass on the exit code without a message, because the command in the pod has already printed its own error.
		case errors.As(err, &exit):
			os.Exit(exit.Code)
		case errors.Is(err, oneoff.ErrInterrupted):
			p.complain("interrupted")
			os.Exit(exitInterrupted)
		}
		return err
	}
	return cmd
}
