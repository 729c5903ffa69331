package backup

import (
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// ReadKeys reads the state of the backup of the generated keys. It reads only from the cache once they are saved.
func ReadKeys(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *KeyFacts) error {
	if len(keysToSave(app, snap)) == 0 {
		return nil
	}
	if _, err := volume.ReadResticInputs(ctx, reader, app, snap); err != nil || !snap.Volume.HasPassword {
		return err
	}
	password, err := reader.Sources.Get(ctx, kinds.Secret, live.Key(app, snap.Site.VolumeBackupSecret))
	if err != nil {
		return fmt.Errorf("read Secret %s: %w", snap.Site.VolumeBackupSecret, err)
	}
	facts.PasswordVersion = password.ResourceVersion

	ref := spec.KeyBackupJob(app)
	err = reader.LoadChild(ctx, app, snap, ref, keysObstacle(app, snap) == nil)
	facts.Job, _ = snap.Owned(ref).(*batchv1.Job)
	if err != nil || live.JobCondition(facts.Job, batchv1.JobFailed) == nil {
		return err
	}
	attempts, err := reader.Attempts(ctx, app, facts.Job)
	for i := range attempts {
		facts.Exit = restic.ExitOf(&attempts[i])
	}
	return err
}
