package backup

import (
	"context"
	"errors"

	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// RecordPlaces notes on the Cluster and the claim where their backups go, and updates the snapshot. The record is patched
// and not rendered, so that it also reaches data that is retained, or whose new spec is refused.
func RecordPlaces(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) error {
	err := errors.Join(recordDatabasePlace(ctx, w, app, snap), recordVolumePlace(ctx, w, app, snap))
	if databaseIsMoving(snap) {
		w.RequeueAfter(storeCacheTime)
	}
	return err
}

func recordDatabasePlace(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) error {
	digest := snap.ArchiveDigest
	if digest == "" || digest == snap.DatabasePlace().Digest || !cnpg.HasStarted(snap.Database) {
		return nil
	}
	ref := spec.Database(app).Ref
	_, archive := cnpg.Archive(snap.Database)
	err := recordPlace(ctx, w, snap, ref, nextPlace(snap.Database, digest, archive, snap.Now))
	snap.Database.Annotations = snap.Owned(ref).GetAnnotations()
	return err
}

func recordVolumePlace(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) error {
	digest := snap.Volume.StoreDigest
	if digest == "" || digest == volumePlace(app, snap).Digest {
		return nil
	}
	repository := repositoryName(app, snap)
	if repository == "" || lacksVolumeStore(snap) != nil {
		return nil //nolint:nilerr // the condition VolumeBackupReady reports a missing store
	}
	ref := spec.Volume(app).Ref
	claim := snap.Claims[ref.Name]
	err := recordPlace(ctx, w, snap, ref, nextPlace(claim, digest, repository, snap.Now))
	claim.Annotations = snap.Owned(ref).GetAnnotations()
	return err
}

// recordPlace writes the record, and announces a move. A first record that is refused is only tried again later.
func recordPlace(ctx context.Context, w *status.Writer, snap *live.Snapshot, ref kinds.Ref, place live.Place) error {
	data := snap.Owned(ref).DeepCopyObject().(client.Object)
	err := apply.Patch(ctx, w.Client, data, func(o client.Object) { live.Annotate(o, live.AnnotationPlace, place.String()) })
	if err != nil && !place.HasMoved() && !child.IsStale(err) {
		logf.FromContext(ctx).Error(err, "record where the backups go")
		w.RequeueAfter(status.PollInterval)
		return nil
	}
	if err != nil {
		return err
	}
	snap.Objects[ref] = data
	if place.HasMoved() {
		w.Event(string(apply.Updated), "Updated %s, whose backups have moved: earlier backups stay at the old place, in the folder %s",
			ref, place.OldFolder)
	}
	return nil
}
