package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// answerInterval is the time between two looks at whether the operator has answered a rollback.
const answerInterval = 250 * time.Millisecond

// rollbackResult is the output of rollback for programs.
type rollbackResult struct {
	Resource string `json:"resource"`
	// Revision is the one that is to run.
	Revision int64 `json:"revision"`
}

func (p *plugin) rollback() *cobra.Command {
	var to int64
	var cancel bool
	var timeout time.Duration
	cmd := &cobra.Command{
		Use: "rollback APPLICATION", Args: rollbackArguments, ValidArgsFunction: p.completeKinds(resource.Application),
		Short: "Run an earlier revision of an Application, without changing its spec",
		Long: "Run the processes of an earlier revision until the spec describes another one. " +
			"No migration runs, and data stays as it is.\n" +
			"Without --to, it is the revision that served last before the wanted one. See kubectl terdut history.\n" +
			"Only --to returns to a revision with another database.",
		Example: `  # Return to the revision that served last
  kubectl terdut rollback shop -n payments

  # Return to revision 3, and later to the spec
  kubectl terdut rollback shop --to 3
  kubectl terdut rollback shop --cancel`,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, app, history, err := p.readRevisions(cmd.Context(), args)
			p.stopWaiting()
			switch {
			case err != nil:
				return err
			case cancel:
				return p.cancelRollback(cmd.Context(), c, app, history)
			}
			chosen := cmd.Flags().Changed("to")
			if !chosen {
				to = defaultTarget(app.Status.Revision, history)
			}
			if err = checkRollback(app, history, to, chosen); err != nil {
				return err
			}
			isSwitch, err := p.checkSwitch(cmd.Context(), c, app, to, chosen)
			if err != nil {
				return err
			}
			target, err := contentOf(cmd.Context(), c, app, to)
			if err != nil {
				return err
			}
			if err = requestRollback(cmd.Context(), c, app, to, isSwitch, timeout); err != nil {
				return err
			}
			result := rollbackResult{Resource: resource.Key("Application", app.Namespace, app.Name), Revision: to}
			return p.print(result, false, func() { p.describeRollback(app, history, to, target, isSwitch) })
		},
	}
	cmd.Flags().Int64Var(&to, "to", 0, "number of the revision")
	cmd.Flags().BoolVar(&cancel, "cancel", false, "end a rollback, so that the revision of the spec runs")
	cmd.Flags().DurationVar(&timeout, "timeout", time.Minute, "time to wait for the answer of the operator")
	cmd.MarkFlagsMutuallyExclusive("to", "cancel")
	return cmd
}

// defaultTarget returns the revision that served last before the wanted one, or 0. A rollback in effect keeps its target,
// so that the command can be repeated.
func defaultTarget(current *steward.RevisionStatus, history revision.History) int64 {
	if current.Rollback != nil && current.Rollback.Refusal == "" {
		return current.Rollback.To
	}
	return history.Before(current.Wanted).LastServed().Number
}

// checkRollback returns an error for what the records alone rule out. The operator checks what the revision needs.
func checkRollback(app *steward.Application, history revision.History, to int64, chosen bool) error {
	name := resource.Key("Application", app.Namespace, app.Name)
	see := "see " + resource.Application.Command("history", app)
	ready := meta.FindStatusCondition(app.Status.Conditions, steward.ConditionReady)
	switch {
	case app.Annotations[steward.Domain+"/paused"] == "true":
		return fmt.Errorf("%s is paused: first run %s", name, resource.Application.Command("resume", app))
	case ready == nil || ready.ObservedGeneration != app.Generation:
		return fmt.Errorf("the operator has not seen the last change of %s: try again in a moment", name)
	case to == 0 && !chosen:
		return fmt.Errorf("no earlier revision of %s has served: correct the spec, or %s", name, see)
	case to == app.Status.Revision.Wanted:
		return fmt.Errorf("revision %d is the one that the spec describes: use --cancel to end a rollback", to)
	case !history.Has(to):
		return fmt.Errorf("%s has no revision %d: %s", name, to, see)
	case !history.Find(to).WasRolledOut():
		return fmt.Errorf("no rollout of revision %d of %s is recorded: %s", to, name, see)
	}
	return nil
}

func rollbackRequest(app *steward.Application, to int64) revision.Rollback {
	return revision.Rollback{From: revision.Key{Number: app.Status.Revision.Wanted, ID: app.Status.Revision.ID}, To: to}
}

func refusedRollback(to int64, reason string) error {
	return fmt.Errorf("revision %d cannot run, and nothing was changed: %s", to, reason)
}

// requestRollback sets the annotation, and waits for the answer. A request that is refused is taken back.
func requestRollback(
	ctx context.Context, c client.Client, app *steward.Application, to int64, isSwitch bool, timeout time.Duration,
) error {
	current := app.Status.Revision
	request := rollbackRequest(app, to)
	var ofPolicy steward.RollbackStatus // the refusal of an automatic rollback across a switch is no answer to this request
	if isSwitch && current.Rollback != nil && current.Rollback.Refusal != "" && revision.RollbackOf(app) != request {
		ofPolicy = *current.Rollback
	}
	if err := setRollback(ctx, c, app, request.String()); err != nil {
		return err
	}
	var answer *steward.RevisionStatus
	err := wait.PollUntilContextTimeout(ctx, answerInterval, timeout, true, func(context.Context) (bool, error) {
		now, err := getApplication(ctx, c, client.ObjectKeyFromObject(app))
		if err != nil {
			return false, err
		}
		answer = cmp.Or(now.Status.Revision, &steward.RevisionStatus{})
		isAnswered := answer.Rollback != nil && answer.Rollback.To == to && *answer.Rollback != ofPolicy
		return isAnswered || answer.Wanted != current.Wanted, nil
	})
	switch {
	case wait.Interrupted(err):
		return errors.New("the rollback is requested, but the operator has not answered: see kubectl terdut doctor, or use --cancel")
	case err != nil:
		return err
	case answer.Wanted != current.Wanted:
		return errors.New("the spec has changed meanwhile, which ends a rollback: see " + resource.Application.Command("history", app))
	case answer.Rollback.Refusal != "":
		refusal := refusedRollback(to, answer.Rollback.Refusal)
		return errors.Join(refusal, setRollback(ctx, c, app, app.Annotations[steward.AnnotationRollback]))
	}
	return nil
}

// setRollback sets the annotation, or removes it for "".
func setRollback(ctx context.Context, c client.Client, app *steward.Application, value string) error {
	var annotation *string
	if value != "" {
		annotation = &value
	}
	_, err := annotate(ctx, c, resource.Application.Object(app.Namespace, app.Name), "rollback", annotation)
	return err
}

// describeRollback says what a rollback does, and what it does not. target has the processes of its revision.
func (p *plugin) describeRollback(
	app *steward.Application, history revision.History, to int64, target []revision.Process, isSwitch bool,
) {
	p.say("%s returns to revision %d, %s", resource.Key("Application", app.Namespace, app.Name), to, history.Find(to).Image)
	if app.Spec.Suspended {
		p.say("It is suspended: the pods start when it is resumed.")
	}
	for _, line := range rollbackEffects(app, history, to, target) {
		p.say("%s", line)
	}
	if isSwitch {
		p.say("The pods move to the database of that revision, and no rows are copied.")
	} else {
		p.say("Data is not rolled back.")
	}
	for _, record := range history.MigratedSince(to) {
		outcome := "has succeeded"
		if record.Migration.Result != revision.Succeeded {
			outcome = "has failed, perhaps halfway"
		}
		p.say("  Since then, the migration of revision %d, %s, %s.", record.Number, record.Image, outcome)
	}
	p.say("Argo CD, Flux and status --wait report a failure until you correct the manifest. Any new revision ends the rollback.")
}

// rollbackEffects returns a sentence for each effect of a rollback that its user may not expect.
func rollbackEffects(app *steward.Application, history revision.History, to int64, target []revision.Process) (lines []string) {
	for _, record := range history.Before(app.Status.Revision.Wanted) {
		if record.Number > to && record.RolledOut {
			lines = append(lines, fmt.Sprintf("This skips revision %d, %s, which never had all its pods ready: --to %[1]d returns to it.",
				record.Number, record.Image))
		}
	}
	migration := meta.FindStatusCondition(app.Status.Conditions, steward.ConditionMigrationReady)
	if migration != nil && migration.Reason == steward.ReasonMigrationInProgress {
		lines = append(lines, "The migration that is running ends first.")
	}
	for _, p := range spec.Processes(app) {
		if warning := process.SinglePodWarning(app, p, history.Find(to)); warning != "" {
			lines = append(lines, warning+".")
		}
		isInTarget := slices.ContainsFunc(target, func(earlier revision.Process) bool { return spec.RefOf(&earlier) == p.Ref })
		if p.Kind != kinds.Job && !p.IsWorkload() && !isInTarget {
			lines = append(lines, fmt.Sprintf("%s does not run: revision %d did not have it.", p.Ref, to))
		}
	}
	for i := range target {
		for _, value := range target[i].Hashed {
			line := value.Kind + " " + value.Name + " keeps today's values: revert it too if it changed with the release."
			if value.Kind == kinds.ConfigMap.Kind && !slices.Contains(lines, line) {
				lines = append(lines, line)
			}
		}
	}
	return lines
}

func (p *plugin) cancelRollback(ctx context.Context, c client.Client, app *steward.Application, history revision.History) error {
	name, current := resource.Key("Application", app.Namespace, app.Name), app.Status.Revision
	ofPods, err := databaseOfPods(ctx, c, app)
	if err != nil {
		return err
	}
	if err = setRollback(ctx, c, app, ""); err != nil {
		return err
	}
	isRolledBack := current.Rollback != nil && current.Rollback.Refusal == ""
	hasPolicy := app.Spec.Rollout != nil && app.Spec.Rollout.OnFailure == steward.FailureRollback
	message := name + " is not rolled back"
	switch requested := revision.RollbackOf(app).From.Number == current.Wanted; {
	case requested:
		message = fmt.Sprintf("the rollback of %s is cancelled: revision %d is wanted", name, current.Wanted)
		if isRolledBack && hasPolicy && history.Find(current.Wanted).Failed {
			message += ". It has failed, so spec.rollout.onFailure keeps it out until you run " + resource.Application.Command("reconcile", app)
		} else if named := spec.WorkloadOf(app).DatabaseSecret(); spec.IsSwitch(ofPods, named) {
			p.announceSwitch(current.Wanted, ofPods, named)
		}
	case isRolledBack:
		return fmt.Errorf("spec.rollout.onFailure has rolled %s back: try revision %d again with %s",
			name, current.Wanted, resource.Application.Command("reconcile", app))
	}
	return p.print(rollbackResult{Resource: name, Revision: current.Wanted}, false, func() { p.say("%s", message) })
}
