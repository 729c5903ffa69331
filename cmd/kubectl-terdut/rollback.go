package main

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/revisions"
)

// rollbackWaitTimeout is how long --wait waits for the pods if --timeout is not set.
const rollbackWaitTimeout = 10 * time.Minute

// rollbackResult is the JSON or YAML output of the rollback command.
type rollbackResult struct {
	Resource string `json:"resource"`
	// Revision is the number of the revision that the Application will run.
	Revision int64 `json:"revision"`
}

func (p *plugin) rollback() *cobra.Command {
	var to int64
	var cancel, waits bool
	var timeout time.Duration
	cmd := &cobra.Command{
		Use: "rollback APPLICATION", Args: rollbackArguments, ValidArgsFunction: p.completeKinds(resource.Application),
		Short: "Roll an Application back to an earlier revision, without changing its spec",
		Long: "Run an earlier revision of the Application. The rollback lasts until a change to the spec creates a\n" +
			"different revision. It does not run a migration or change any data.\n" +
			"Without --to, the target is the earlier revision that most recently served traffic.\n" +
			"To list the revisions, run kubectl terdut history.\n" +
			"To return to a revision that uses a different database, you must select it with --to.\n" +
			"With --wait, the command waits until the workload and all workers run the target, and fails if they cannot.",
		Example: `  # Roll back to the previous revision that served traffic
  kubectl terdut rollback shop -n payments

  # Roll back to revision 3, and later return to the current spec
  kubectl terdut rollback shop --to 3
  kubectl terdut rollback shop --cancel`,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, found, err := p.readRevisions(cmd.Context(), args)
			if err != nil {
				return err
			}
			if cancel {
				return p.cancelRollback(cmd.Context(), c, found)
			}
			rollback, err := found.PlanRollback(cmd.Context(), c, to, cmd.Flags().Changed("to"))
			if err != nil {
				return err
			}
			if rollback.Warning != "" {
				p.warn(rollback.Warning)
			}
			p.announceCutover(rollback.CutoverNotice)
			if err = found.Request(cmd.Context(), c, rollback, timeout); err != nil {
				return err
			}
			p.warn(found.RemainingEdits(cmd.Context(), c)...)
			result := rollbackResult{Resource: found.Name(), Revision: rollback.To}
			if err = p.print(result, false, func() { p.write(found.Describe(rollback)) }); err != nil {
				return err
			}
			p.announceMigration(found.MigrationNotice(cmd.Context(), c))
			if !waits {
				return nil
			}
			if !cmd.Flags().Changed("timeout") {
				timeout = rollbackWaitTimeout
			}
			err = p.awaitRollback(cmd.Context(), c, found, rollback.To, timeout)
			notice := found.MigrationNotice(cmd.Context(), c)
			// The error is printed last. If a migration is still running, append that notice to the error so that the
			// user does not miss it.
			if err != nil && notice != "" {
				return fmt.Errorf("%w. %s", err, notice)
			}
			p.announceMigration(notice)
			return err
		},
	}
	cmd.Flags().Int64Var(&to, "to", 0, "number of the revision to roll back to")
	cmd.Flags().BoolVar(&cancel, "cancel", false, "cancel a rollback, and deploy the revision that the spec "+
		"describes again")
	cmd.Flags().BoolVar(&waits, "wait", false, "wait until the workload and all workers run the target revision")
	cmd.Flags().DurationVar(&timeout, "timeout", time.Minute,
		"maximum time to wait for the operator to respond. If set, it also limits --wait, which otherwise gives the "+
			"pods 10m")
	cmd.MarkFlagsMutuallyExclusive("wait", "cancel")
	cmd.MarkFlagsMutuallyExclusive("to", "cancel")
	return cmd
}

// awaitRollback waits until the pods run the revision that the rollback returns to. It prints the outcome only in
// human-readable output, because JSON or YAML output has already been written.
func (p *plugin) awaitRollback(ctx context.Context, c client.Reader, found *revisions.Revisions, to int64, timeout time.Duration) error {
	ctx, stop := untilSignal(ctx)
	defer stop()
	if err := found.Await(ctx, c, to, timeout, p.messages()); err != nil {
		return err
	}
	if !p.isForPrograms() {
		p.say("%s", found.Outcome(to))
	}
	return nil
}

func (p *plugin) cancelRollback(ctx context.Context, c client.Client, found *revisions.Revisions) error {
	cancelled, err := found.CancelRollback(ctx, c)
	if err != nil {
		return err
	}
	p.announceCutover(cancelled.CutoverNotice)
	result := rollbackResult{Resource: found.Name(), Revision: found.Wanted()}
	return p.print(result, false, func() { p.say("%s", cancelled.Message) })
}

// announceCutover prints the notice that the Application moves to a different database, if there is one. It uses
// standard error, so that the notice is also shown with JSON or YAML output.
func (p *plugin) announceCutover(notice string) {
	if notice != "" {
		p.complain("%s", notice)
	}
}

// announceMigration prints the notice that a migration is still running, if there is one. With JSON or YAML output, the
// notice goes to standard error.
func (p *plugin) announceMigration(notice string) {
	if notice == "" {
		return
	}
	if p.isForPrograms() {
		p.complain("%s", notice)
	} else {
		p.say("%s", notice)
	}
}
