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
	lines := []string{fmt.Sprintf("%s is rolling back to revision %d, %s",
		r.Name(), rollback.To, r.history.Find(rollback.To).Image)}
	if rollback.AlreadyRuns {
		lines = r.describeNoChange(rollback.To)
	}
	if r.app.Spec.Suspended {
		lines = append(lines, "The Application is suspended, so the pods will start when it is resumed.")
	}
	lines = append(lines, r.effects(rollback.To)...)
	if r.app.Spec.Route != nil {
		lines = append(lines, "The route is not rolled back, so hostnames and paths that were removed from it are not restored.")
	}
	if rollback.Protection != "" {
		lines = append(lines, rollback.Protection)
	}
	if rollback.CutoverNotice != "" {
		lines = append(lines, "The pods switch to the database of the target revision. No rows are copied between "+
			"the databases.")
	} else {
		lines = append(lines, "Data is not rolled back.")
	}
	for _, record := range r.history.MigratedSince(rollback.To) {
		outcome := "succeeded"
		if record.Migration.Result != revision.Succeeded {
			outcome = "failed and may be partly applied"
		}
		lines = append(lines, fmt.Sprintf("  The migration of the later revision %d (%s) %s.",
			record.Number, record.Image, outcome))
	}
	lines = append(lines,
		"Argo CD, Flux and status --wait report the Application as failed while it is rolled back. Any new "+
			"revision, such as a corrected manifest, ends the rollback.")
	return strings.Join(lines, "\n") + "\n"
}

// effects returns one sentence for each side effect of a rollback that the user may not expect.
func (r *Revisions) effects(to int64) (lines []string) {
	target := r.processes[to]
	for _, record := range r.history.Before(r.Wanted()) {
		if record.Number > to && record.RolledOut {
			lines = append(lines, fmt.Sprintf(
				"The rollback skips revision %d (%s) because its pods were never all ready. Use --to %[1]d to roll "+
					"back to that revision instead.",
				record.Number, record.Image))
		}
	}
	for _, p := range spec.Processes(r.app) {
		if warning := process.SinglePodWarning(r.app, p, r.history.Find(to)); warning != "" {
			lines = append(lines, warning+".")
		}
		isInTarget := slices.ContainsFunc(target, func(earlier revision.Process) bool { return spec.RefOf(&earlier) == p.Ref })
		if p.Kind != kinds.Job && !p.IsWorkload() && !isInTarget {
			lines = append(lines, fmt.Sprintf("%s will not run because it is not part of revision %d.", p.Ref, to))
		}
	}
	for i := range target {
		for _, value := range target[i].Hashed {
			line := value.Kind + " " + value.Name + " keeps its current values. If you changed them for the newer " +
				"revision, revert them too."
			if value.Kind == kinds.ConfigMap.Kind && !slices.Contains(lines, line) {
				lines = append(lines, line)
			}
		}
	}
	return lines
}
