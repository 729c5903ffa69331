package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/repair"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/restore"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// repairOptions holds the flags of the repair command.
type repairOptions struct {
	repair.Request
	from      string
	overwrite bool
}

func (p *plugin) repair() *cobra.Command {
	var options repairOptions
	cmd := &cobra.Command{
		Use: "repair APPLICATION --from COPY", ValidArgsFunction: p.completeKinds(resource.Application),
		Short: "Compare a database with a restored copy, and bring back damaged rows",
		Long: "Compare the database with a copy. With --where, restore the selected rows that are missing, together with the\n" +
			"rows that refer to them. With --column, restore columns instead. Nothing is written without --apply.\n" +
			"A repair is one transaction, never deletes a row, and can be repeated. The exit code is 2 if damage may remain.",
		Example: `  # Count the rows that differ from the copy
  kubectl terdut repair shop --from shop-dec20-1401

  # Preview the repair of a DELETE; add --apply to write it
  kubectl terdut repair shop --from shop-dec20-1401 --table customers --where 'id <= 5'

  # Undo UPDATE orders SET price = price * 100
  kubectl terdut repair shop --from shop-dec20-1401 --table orders --where true --column price --wrong 'price * 100' --apply`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := options.check(); err != nil {
				return err
			}
			ctx, stop := untilSignal(cmd.Context())
			defer stop()
			err := p.runRepair(ctx, args, options)
			if err != nil && ctx.Err() != nil && !errors.Is(err, errFinding) {
				p.complain("interrupted: %s", explain(err))
				os.Exit(exitInterrupted)
			}
			return err
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&options.from, "from", "", "Application with the copy of the database")
	flags.StringVar(&options.Table, "table", "", "table to repair; without --where, list its keys that differ")
	flags.StringVar(&options.Where, "where", "", "SQL condition that selects rows in the copy; true selects all")
	flags.StringArrayVar(&options.Columns, "column", nil, "column to restore in the selected rows; can be repeated")
	flags.StringArrayVar(&options.Wrong, "wrong", nil, "SQL expression that the faulty UPDATE assigned, once for each --column; other values are kept")
	flags.BoolVar(&options.overwrite, "overwrite", false, "restore the columns in any case, which also undoes later changes")
	flags.StringVar((*string)(&options.Triggers), "triggers", "", "fire or skip; --apply requires it if the repair could fire a trigger")
	flags.BoolVar(&options.TrustIDs, "trust-ids", false, "repair even if IDs may have been reused for other rows")
	flags.BoolVar(&options.Apply, "apply", false, "write the changes")
	return cmd
}

func (o repairOptions) check() error {
	hasColumns := len(o.Columns) > 0
	hasWrong := len(o.Wrong) > 0
	switch {
	case o.from == "":
		return errors.New("specify the copy with --from. To create one, see kubectl terdut restore --help")
	case o.Where == "" && (hasColumns || hasWrong || o.Triggers != "" || o.TrustIDs || o.Apply):
		return errors.New("a repair requires --where, such as --where 'id <= 5'. To select all rows, use --where true")
	case o.Where != "" && o.Table == "":
		return errors.New("specify the table that --where refers to with --table")
	case !hasColumns && (hasWrong || o.overwrite):
		return errors.New("specify the column to restore with --column")
	case hasColumns && hasWrong == o.overwrite:
		return errors.New("--column requires either --wrong with the faulty value, or --overwrite if that value was random")
	case hasWrong && len(o.Wrong) != len(o.Columns):
		return errors.New("give each --column its own --wrong, in the same order")
	case !slices.Contains([]repair.TriggerMode{"", repair.FireTriggers, repair.SkipTriggers}, o.Triggers):
		return fmt.Errorf("--triggers must be fire or skip, not %q", o.Triggers)
	}
	return nil
}

func (p *plugin) runRepair(ctx context.Context, args []string, options repairOptions) error {
	var apps [2]*steward.Application
	var primaries [2]*database.Primary
	for i, name := range [][]string{args, {options.from}} {
		live, err := p.readApplication(ctx, name)
		if err != nil {
			return err
		}
		apps[i] = live.app
		if primaries[i], err = database.FindPrimary(ctx, p.api, live.app); err != nil {
			return err
		}
	}
	target := database.Name(primaries[0].Secret)
	if primaries[0].Secret == primaries[1].Secret {
		return fmt.Errorf("%s and %s both use %s. Specify a restored copy with --from", apps[0].Name, apps[1].Name, target)
	}
	p.warnBeforeRepair(ctx, apps[0], apps[1].Name)
	databases := repair.Databases{TargetName: apps[0].Name, CopyName: apps[1].Name, Status: p.messages()}
	// The cluster flags are added here, because the rest of the output contains the user's data, which must not change.
	databases.Command = p.clusterFlags().AddTo(
		fmt.Sprintf("kubectl terdut repair -n %s %s --from %s", apps[0].Namespace, apps[0].Name, apps[1].Name))
	unsetPostgresVariables()
	var err error
	if databases.Target, err = primaries[0].Connect(ctx, p.api, p.access); err != nil {
		return err
	}
	// The result does not depend on whether a connection closes cleanly.
	defer func() { _ = databases.Target.Close(ctx) }()
	if databases.Copy, err = primaries[1].Connect(ctx, p.api, p.access); err != nil {
		return err
	}
	defer func() { _ = databases.Copy.Close(ctx) }()

	if options.Where == "" {
		comparison, compareErr := databases.Compare(ctx, options.Table)
		if compareErr != nil {
			return compareErr
		}
		return p.print(comparison, false, func() { p.writeData(comparison.Text()) })
	}
	if options.Apply {
		p.complain("Repairing the database of %s/%s (%s) from %s.", apps[0].Namespace, apps[0].Name, target, apps[1].Name)
	}
	result, err := databases.Repair(ctx, options.Request)
	if err != nil {
		return err
	}
	return p.print(result, result.LeavesDamage(), func() { p.writeData(result.Text(options.Request, apps[0].Name)) })
}

// warnBeforeRepair warns if a migration is running, or if the user has probably swapped the two names.
func (p *plugin) warnBeforeRepair(ctx context.Context, target *steward.Application, from string) {
	isMigrating := func(c metav1.Condition) bool { return c.Reason == steward.ReasonMigrationInProgress }
	if slices.ContainsFunc(target.Status.Conditions, isMigrating) {
		p.complain("warning: a migration of %s is running. A repair can block it, and with it the service.", target.Name)
	}
	all := &steward.ApplicationList{}
	if !restore.IsCopy(target) || p.api.List(ctx, all, client.InNamespace(target.Namespace)) != nil {
		return
	}
	usesTarget := func(app steward.Application) bool {
		return app.Spec.Workload != nil && spec.Database(&app).Secret == spec.Database(target).Secret
	}
	if !slices.ContainsFunc(all.Items, usesTarget) {
		p.complain("warning: %s is a restored copy that no service uses. If you swapped the names, use: "+
			"kubectl terdut repair -n %s %s --from %[1]s", target.Name, target.Namespace, from)
	}
}

// unsetPostgresVariables removes settings such as PGOPTIONS, which are meant for the user's other databases.
func unsetPostgresVariables() {
	for _, variable := range os.Environ() {
		if name, _, _ := strings.Cut(variable, "="); strings.HasPrefix(name, "PG") {
			// Unsetenv fails only for an invalid name.
			_ = os.Unsetenv(name)
		}
	}
}
