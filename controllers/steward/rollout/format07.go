package rollout

import (
	"slices"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Operator versions up to 0.7 did not revert manual edits to processes that were held at an earlier revision. Upgrading
// the operator must not restart pods, so the edits that those versions left in place are kept until the next rollback
// or release.

// AnnotationKeptEdits lists the manual edits that operator version 0.7 or older left in place, and that are not
// reverted. It is set on the workload's Deployment while the processes are held at an earlier revision. Each line
// contains the name of a process and a field.
//
// The annotation is empty if there are no such edits, and missing if one of those operator versions wrote the
// Deployment. The kubectl-terdut plugin sets it to the empty string to have the edits reverted.
const AnnotationKeptEdits = v1alpha1.Domain + "/kept-edits"

// keepsEdit reports whether a manually edited field of a process is left as it is, because the edit predates the
// upgrade from operator version 0.7 or older.
func (choice *Choice) keepsEdit(app *v1alpha1.Application, snap *live.Snapshot, process, field string) bool {
	workload := snap.Workload.Deployment
	if workload == nil || (choice.IsRolledBack() && choice.awaitsAcceptance(app)) {
		return false
	}
	if kept, isListed := workload.Annotations[AnnotationKeptEdits]; isListed {
		return slices.Contains(strings.Split(kept, "\n"), process+" "+field)
	}
	return apply.Owns(workload, "metadata", "annotations", AnnotationHeldHash)
}

// KeptEdits returns the value of [AnnotationKeptEdits] for the given processes: one line for each manual edit that is
// not reverted.
func KeptEdits(running []spec.Process) string {
	var lines []string
	for _, p := range running {
		if p.Earlier == nil {
			continue
		}
		for _, field := range p.Earlier.KeptEdits {
			lines = append(lines, p.Name+" "+field)
		}
	}
	return strings.Join(lines, "\n")
}
