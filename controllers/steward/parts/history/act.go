package history

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// maxRecordBytes is the maximum size of the data in a ControllerRevision. The API server cannot store objects that are
// much larger.
const maxRecordBytes = 1 << 20

// ErrResultUnrecorded means that the result of an earlier revision's migration could not be written to its
// ControllerRevision. The reconcile must stop before it changes any child, because the migration Job is the only other
// place that has the result.
var ErrResultUnrecorded = errors.New("cannot record the result of an earlier migration (delete its Job to continue " +
	"without the result)")

// Write creates or updates the ControllerRevisions for records. Call it before any other child is changed.
//
// If the API server rejects a record as forbidden, invalid or too large, Write only sets a warning in the snapshot, and
// the release continues. The exception is a record with Overtaken set, whose migration result would be lost. If that
// write fails for any reason other than Forbidden, Write returns [ErrResultUnrecorded]. A missing permission therefore
// never blocks a release.
func Write(
	ctx context.Context, reader *live.Reader, w *status.Writer, batch *apply.Batch, app *v1alpha1.Application,
	snap *live.Snapshot, records []Record,
) (errs error) {
	for i := range records {
		var err error
		if record := &records[i]; record.Content != nil {
			err = createRecord(ctx, reader, w, batch, app, snap, record)
		} else {
			err = updateRecord(ctx, w, app, snap, record)
		}
		switch {
		case err != nil && records[i].Overtaken && !apierrors.IsForbidden(err):
			errs = errors.Join(errs, fmt.Errorf("%w: %w", ErrResultUnrecorded, err))
		case apierrors.IsForbidden(err), apierrors.IsInvalid(err), apierrors.IsRequestEntityTooLargeError(err):
			warnNotRecorded(snap, "the API server rejected it: "+status.Shorten(err.Error()))
		case err != nil:
			errs = errors.Join(errs, err)
		}
	}
	// The user has requested a retry of a failed migration or rollout, but a write failed, so the ControllerRevision
	// may still record that failure. Postpone the retry to the next reconcile, so that the request results in exactly
	// one attempt.
	if errs != nil && snap.Retry {
		w.KeepForced()
		snap.Retry = false
	}
	return errors.Join(errs, adoptRecords(ctx, w, app, snap))
}

// createRecord creates the ControllerRevision for a record. If the data is too large or another object has the name, it
// sets a warning instead of returning an error.
func createRecord(
	ctx context.Context, reader *live.Reader, w *status.Writer, batch *apply.Batch, app *v1alpha1.Application,
	snap *live.Snapshot, record *Record,
) error {
	data, err := json.Marshal(record.Content)
	switch {
	case err != nil:
		return fmt.Errorf("encode revision %d: %w", record.Number, err)
	case len(data) > maxRecordBytes:
		warnNotRecorded(snap, "its process definitions are larger than 1 MiB. Move large values from env into files")
		return nil
	case !isNew(app, snap):
		// Check that the cached Application is current. An outdated spec would be recorded as a new revision.
		if err = w.CheckFresh(ctx); err != nil {
			return err
		}
	}
	ref := rollout.RecordRef(app, record.Number)
	config := appsv1ac.ControllerRevision(ref.Name, app.Namespace).
		WithLabels(record.Labels).
		WithAnnotations(record.Annotations()).
		WithRevision(record.Number).
		WithData(runtime.RawExtension{Raw: data})
	if _, err = batch.ApplyExact(ctx, config, nil); !apierrors.IsConflict(err) {
		return err
	}
	other, readErr := reader.Get(ctx, app, ref, reader.API)
	if other != nil && (!live.IsChild(app, other) || revision.KeyOf(other.GetAnnotations()).Number != record.Number) {
		warnNotRecorded(snap, fmt.Sprintf("%s already exists and was not created for this revision. Delete that object",
			ref))
		return nil
	}
	return cmp.Or(readErr, err)
}

// updateRecord stores the facts of a record in its existing ControllerRevision.
func updateRecord(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, record *Record) error {
	if record.ServesAgain {
		// The cache may predate a rollback or its cancellation. The next rollback would then select the wrong revision.
		if err := w.CheckFresh(ctx); err != nil {
			return err
		}
	}
	return patchRecord(ctx, w, app, snap.Children[rollout.RecordRef(app, record.Number)], record.Annotations())
}

// adoptRecords adds the Application's owner reference to ControllerRevisions that lack it because they were restored
// from a backup.
func adoptRecords(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) (errs error) {
	for _, record := range snap.Revisions.History {
		if object := snap.Children[rollout.RecordRef(app, record.Number)]; !metav1.IsControlledBy(object, app) {
			if err := patchRecord(ctx, w, app, object, nil); !apierrors.IsForbidden(err) {
				errs = errors.Join(errs, err)
			}
		}
	}
	return errs
}

// patchRecord merges annotations into a ControllerRevision, and adds the owner reference if it is missing. It fails if
// the object changed after it was read. It uses a patch because server-side apply would have to include the revision's
// data again.
func patchRecord(
	ctx context.Context, w *status.Writer, app *v1alpha1.Application, object client.Object, annotations map[string]string,
) error {
	return apply.Patch(ctx, w.Client, object, func(o client.Object) {
		o.SetAnnotations(labels.Merge(o.GetAnnotations(), annotations))
		if !metav1.IsControlledBy(o, app) {
			owner := metav1.NewControllerRef(app, v1alpha1.SchemeGroupVersion.WithKind("Application"))
			o.SetOwnerReferences(append(o.GetOwnerReferences(), *owner))
		}
	})
}
