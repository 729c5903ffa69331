package drill

import (
	"cmp"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Status returns the message of the condition RestoreVerified, or why the backups are not verified.
func Status(decision *Decision) (string, error) {
	message, problem := decision.condition()
	if problem != nil {
		return "", problem
	}
	return message, nil
}

// condition returns the message of RestoreVerified if it is True, and otherwise its problem. Without drills it returns
// neither. A result stands until the next result, but a success counts only for the archive that was restored.
func (d *Decision) condition() (string, *status.Error) {
	if d.Status == nil {
		return "", nil
	}
	last := d.Status.Last
	switch {
	case d.obstacle != nil:
		return "", d.obstacle
	case last == nil, last.Result == v1alpha1.DrillPassed && last.Archive != d.archive:
		return "", status.Waiting("", v1alpha1.ReasonProgressing, "%s", cmp.Or(d.progress, "the archive has had no drill"))
	}
	message := last.Message
	if d.progress != "" {
		message += ". Now " + d.progress
	}
	if last.Result == v1alpha1.DrillPassed {
		return message, nil
	}
	return "", status.Waiting("", last.Result, "%s", message)
}
