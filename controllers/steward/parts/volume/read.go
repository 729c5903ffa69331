package volume

import (
	"context"
	"errors"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Read adds the objects that volume backups and restores depend on to the snapshot: the ObjectStore, the LimitRanges,
// the backup CronJob, and the backup and restore Jobs. In the steady state between two backups, it reads only from the
// cache.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	if app.Spec.Volume == nil {
		return nil
	}
	if err := confirmPendingRestore(ctx, reader, app, snap); err != nil {
		return err
	}
	if err := keepSettings(ctx, reader, app, snap); err != nil {
		return err
	}
	backsUp := snap.VolumeBackupSchedule(app) != ""
	restores := guard.RestoresVolume(app, snap)
	if backsUp || restores {
		digest, err := ReadResticInputs(ctx, reader, app, snap)
		if err != nil {
			return err
		}
		snap.Volume.StoreDigest = digest
	}
	var errs error
	load := func(ref kinds.Ref, wanted bool) client.Object {
		switch {
		// The object is expected to exist. Fall back to the API server, because the cache may not contain a newly
		// created object yet.
		case wanted:
			errs = errors.Join(errs, reader.Load(ctx, app, snap, ref, reader.Cached, reader.API))
		case backsUp, snap.Existing.Has(ref):
			errs = errors.Join(errs, reader.Load(ctx, app, snap, ref, reader.Cached))
		}
		return snap.Owned(ref)
	}
	hasStore := backsUp && snap.Volume.Store != nil && snap.Volume.HasPassword
	snap.Volume.Schedule, _ = load(spec.VolumeBackupCronJob(app), hasStore).(*batchv1.CronJob)
	pausedForJob := snap.Volume.Schedule != nil && live.IsStopped(snap.Volume.Schedule) &&
		!app.Spec.Suspended && AwaitSELinuxLevel(app, snap) == nil
	snap.Volume.Backup, _ = load(spec.VolumeBackupJob(app), pausedForJob).(*batchv1.Job)
	snap.Volume.Restore, _ = load(spec.VolumeRestoreJob(app), restores).(*batchv1.Job)
	hasLostClaim := snap.Claims[spec.Volume(app).Name] == nil && app.Status.Volume != nil
	if errs == nil && (restores || hasLostClaim) {
		return ReadPods(ctx, reader, app, snap)
	}
	return errs
}

// confirmPendingRestore returns [status.ErrStale] if the cached PersistentVolumeClaim is waiting for a restore but
// differs from the version on the API server. Acting on an outdated claim could restore the files a second time.
func confirmPendingRestore(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	ref := spec.Volume(app).Ref
	cached := snap.Owned(ref)
	if cached == nil || !guard.RestoresVolume(app, snap) {
		return nil
	}
	fresh, err := reader.Get(ctx, app, ref, reader.API)
	if err == nil && (fresh == nil || fresh.GetResourceVersion() != cached.GetResourceVersion()) {
		return status.ErrStale
	}
	return err
}

// ReadResticInputs adds everything that a restic Job is rendered from to the snapshot: the namespace's LimitRanges, the
// bucket configuration of the ObjectStore, and whether the password exists. It returns the [live.PlaceDigest] of the
// ObjectStore, or "" if there is none.
func ReadResticInputs(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
) (digest string, err error) {
	err = readLimitRanges(ctx, reader, app, snap)
	settings := snap.VolumeSite()
	if err != nil || settings.BackupStore == "" || settings.VolumeBackupSecret == "" {
		return "", err
	}
	snap.Volume.HasPassword, err = hasPassword(ctx, reader, app, settings.VolumeBackupSecret)
	if err != nil {
		return "", err
	}
	store, err := reader.ObjectStore(ctx, app, settings.BackupStore)
	if store == nil {
		return "", err
	}
	snap.Volume.Store, err = decodeStore(settings.BackupStore, store)
	return live.PlaceDigest(settings.BackupStore, store), err
}

// decodeStore extracts the bucket configuration from the unstructured content of an ObjectStore.
func decodeStore(name string, content map[string]any) (*restic.Store, error) {
	configuration, _, _ := unstructured.NestedMap(content, "spec", "configuration")
	store := &restic.Store{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(configuration, store); err != nil {
		return nil, fmt.Errorf("decode ObjectStore %s: %w", name, err)
	}
	return store, nil
}

// readLimitRanges adds the namespace's LimitRanges to the snapshot. The resource requests and limits of the restic pods
// must satisfy them.
func readLimitRanges(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) (err error) {
	snap.Volume.LimitRanges, err = reader.LimitRanges(ctx, app)
	snap.Volume.LimitRangesHidden = reader.Watches.IsForbidden(kinds.LimitRange)
	return err
}

// ReadPods adds the pods that use the volume's PersistentVolumeClaim to the snapshot.
func ReadPods(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) (err error) {
	snap.Volume.Pods, err = live.ListPods(ctx, app, reader.API, map[string]string{v1alpha1.LabelVolume: spec.Volume(app).Name})
	return err
}
