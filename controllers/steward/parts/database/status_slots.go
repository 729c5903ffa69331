package database

import (
	"context"

	batchv1 "k8s.io/api/batch/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// blameSlots returns the text that the status of a full disk adds about its replication slots. The text is empty until
// the Job has finished, and if the slots are not the cause.
func blameSlots(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) (string, error) {
	job, _ := snap.Owned(slotCheckRef(app)).(*batchv1.Job)
	if live.JobCondition(job, batchv1.JobComplete) == nil {
		return "", nil
	}
	attempts, err := reader.Attempts(ctx, app, job)
	for i := range attempts {
		for _, container := range attempts[i].Status.ContainerStatuses {
			if ended := container.State.Terminated; ended != nil && ended.ExitCode == 0 && container.Name == "postgres" {
				return describeSlots(snap.Database, ended.Message), nil
			}
		}
	}
	return "", err
}
