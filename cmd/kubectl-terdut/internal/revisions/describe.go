package revisions

import (
	"fmt"
	"slices"
	"strings"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Describe returns a text that tells the user what a rollback changes and what it leaves unchanged.
func (r *Revisions) Describe(rollback Rollback) string {
	lines := []string{fmt.Sprintf("%s returns to revision %d, %s", r.Name(), rollback.To, r.history.Find(rollback.To).Image)}
	if rollback.AlreadyRuns {
		lines = r.describeNoChange(rollback.To)
	}
	if r.app.Spec.Suspended {
		lines = append(lines, "It is suspended: the pods start when it is resumed.")
	}
	lines = append(lines, r.effects(rollback.To)...)
	if r.app.Spec.Route != nil {
		lines = append(lines, "The route is not rolled back: a filter, annotation or path that it has lost does not return.")
	}
	if rollback.Protection != "" {
		lines = append(lines, rollback.Protection)
	}
	if rollback.Switch != "" {
		lines = append(lines, "The pods move to the database of that revision, and no rows are copied.")
	} else {
		lines = append(lines, "Data is not rolled back.")
	}
	for _, record := range r.history.MigratedSince(rollback.To) {
		outcome := "has succeeded"
		if record.Migration.Result != revision.Succeeded {
			outcome = "has failed, perhaps halfway"
		}
		lines = append(lines, fmt.Sprintf("  Since then, the migration of revision %d, %s, %s.", record.Number, record.Image, outcome))
	}
	lines = append(lines,
		"Argo CD, Flux and status --wait report a failure until you correct the manifest. Any new revision ends the rollback.")
	return strings.Join(lines, "\n") + "\n"
}

// effects returns one sentence for each side effect of a rollback that the user may not expect.
func (r *Revisions) effects(to int64) (lines []string) {
	target := r.processes[to]
	for _, record := range r.history.Before(r.Wanted()) {
		if record.Number > to && record.RolledOut {
			lines = append(lines, fmt.Sprintf(
				"This skips revision %d, %s, which never had all its pods ready: --to %[1]d returns to it.",
				record.Number, record.Image))
		}
	}
	for _, p := range spec.Processes(r.app) {
		if warning := process.SinglePodWarning(r.app, p, r.history.Find(to)); warning != "" {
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
