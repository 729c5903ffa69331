package drill

import (
	"cmp"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Status computes the Application's RestoreVerified condition. It returns the condition's message if the last drill
// passed, and otherwise an error that explains why the backups are not verified.
func Status(decision *Decision) (string, error) {
	message, problem := decision.condition()
	if problem != nil {
		return "", problem
	}
	return message, nil
}

// condition returns the message for the RestoreVerified condition if it is True, and an error otherwise. Both results
// are empty if the Application has no drills. The result of a drill is reported until the next drill finishes, except
// that a success stops counting when the database starts a new archive.
func (d *Decision) condition() (string, *status.Error) {
	if d.Status == nil {
		return "", nil
	}
	last := d.Status.Last
	switch {
	case d.obstacle != nil:
		return "", d.obstacle
	case last == nil, last.Result == v1alpha1.DrillPassed && last.Archive != d.archive:
		return "", status.Waiting("", v1alpha1.ReasonProgressing, "%s", cmp.Or(d.progress,
			"no restore drill has tested the current archive yet"))
	}
	message := last.Message
	if d.progress != "" {
		message += ". Currently, " + d.progress
	}
	if last.Result == v1alpha1.DrillPassed {
		return message, nil
	}
	return "", status.Waiting("", last.Result, "%s", message)
}
