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

// RecordPlaces records the current backup location in an annotation on the database Cluster and on the volume's PVC, so
// that a later change of location can be detected. It updates snap to match. The annotation is patched rather than
// rendered, so that it is also set on objects that are retained after their removal from the spec, or whose new spec is
// rejected.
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

// recordPlace patches the backup location annotation onto a Cluster or PVC, and records an Event if the backups have
// moved. If the backups have never moved, a failed patch does not fail the reconcile: it is logged and retried later.
// An error that means the object has changed since it was read is always returned.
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
		w.Event(string(apply.Updated), "Updated %s because its backups have moved to another location. Earlier "+
			"backups remain at the old location, in the folder %s",
			ref, place.OldFolder)
	}
	return nil
}
