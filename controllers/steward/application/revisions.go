package application

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

const noRights = "the operator has no rights for ControllerRevisions: ask the platform team to update its role"

// cannotRecord sets the warning that history and rollback do not work. Rollouts go on.
func cannotRecord(snap *live.Snapshot, why string) {
	snap.Revisions.Warning = "this revision is not recorded, and no rollback can return to it, because " + why
}

// readRevisions reads the records from the cache.
func readRevisions(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	watched, err := reader.Watches.Ensure(ctx, kinds.Revision)
	if !watched {
		cannotRecord(snap, noRights)
		return err
	}
	return listRecords(ctx, app, snap, reader.Cached, client.MatchingFields{live.ByApplication: app.Name})
}

// listRecords sets the history. A restored record has no owner, so they are found by their label.
func listRecords(ctx context.Context, app *v1alpha1.Application, snap *live.Snapshot, from client.Reader, selector client.ListOption) error {
	list := live.NewList(kinds.Revision).(*metav1.PartialObjectMetadataList)
	if err := from.List(ctx, list, client.InNamespace(app.Namespace), selector); err != nil {
		return fmt.Errorf("list the revisions: %w", err)
	}
	for _, record := range snap.Revisions.History {
		snap.Forget(rollout.RecordRef(app, record.Number))
	}
	var records []revision.Record
	for i := range list.Items {
		object := &list.Items[i]
		object.SetGroupVersionKind(kinds.Revision.GroupVersionKind)
		if record := revision.RecordOf(object); live.IsChild(app, object) && object.Name == rollout.RecordRef(app, record.Number).Name {
			records = append(records, record)
			snap.Remember(rollout.RecordRef(app, record.Number), object)
		}
	}
	snap.Revisions.History = revision.NewHistory(records)
	return nil
}

// readPendingRecords returns the records that have to be written. It reads the history live if that decides what happens next:
// the cache may lack what the last reconcile has recorded, such as a failure that must not be repeated.
func readPendingRecords(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) ([]render.Record, error) {
	if app.Spec.Workload == nil || !reader.Watches.Has(kinds.Revision) {
		return nil, nil
	}
	choice := rollout.Choose(app, snap)
	if records := render.Records(app, snap, choice); isNew(app, snap) || !needsFreshRecords(app, snap, choice, records) {
		return records, nil
	}
	switch err := listRecords(ctx, app, snap, reader.API, client.MatchingLabels{v1alpha1.LabelApplication: app.Name}); {
	case apierrors.IsForbidden(err):
		cannotRecord(snap, noRights)
	case err != nil:
		return nil, err
	}
	choice = rollout.Choose(app, snap)
	return render.Records(app, snap, choice), nil
}

// needsFreshRecords reports whether an outdated record could change what runs. That the only revision serves needs no list,
// which is slow in a large namespace: its patch fails if the record is outdated.
func needsFreshRecords(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, records []render.Record) bool {
	if choice.Applied != choice.Wanted && choice.Applied.Number != 0 || !choice.Migrated(app, snap) {
		return true
	}
	return slices.ContainsFunc(records, func(record render.Record) bool {
		return record.Content != nil || len(snap.Revisions.History) > 1 || !record.HasServed()
	})
}

// isNew reports whether nothing shows that the Application was reconciled before.
func isNew(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return len(app.Status.Conditions) == 0 && snap.Workload.Deployment == nil && len(snap.Revisions.History) == 0
}

// writeRecords writes the records before the children change. A refusal is a warning, and holds back nothing.
func writeRecords(ctx context.Context, reader *live.Reader, w *status.Writer, batch *apply.Batch, app *v1alpha1.Application, snap *live.Snapshot, records []render.Record) (errs error) {
	for i := range records {
		var err error
		if record := &records[i]; record.Content != nil {
			err = createRecord(ctx, reader, w, batch, app, snap, record)
		} else {
			err = patchRecord(ctx, w, app, snap.Children[rollout.RecordRef(app, record.Number)], record.Annotations())
		}
		switch {
		case apierrors.IsForbidden(err), apierrors.IsInvalid(err), apierrors.IsRequestEntityTooLargeError(err):
			cannotRecord(snap, "the API server refuses it: "+status.Shorten(err.Error()))
		case err != nil:
			errs = errors.Join(errs, err)
		}
	}
	if errs != nil && snap.Retry { // the record may keep the failure, so the next reconcile makes the one attempt
		w.KeepForced()
		snap.Retry = false
	}
	return errors.Join(errs, adoptRecords(ctx, w, app, snap))
}

// +kubebuilder:rbac:groups=apps,resources=controllerrevisions,verbs=get;list;watch;create;patch;delete

// maxRecordBytes is the size of the largest record. The API server stores little more.
const maxRecordBytes = 1 << 20

func createRecord(ctx context.Context, reader *live.Reader, w *status.Writer, batch *apply.Batch, app *v1alpha1.Application, snap *live.Snapshot, record *render.Record) error {
	data, err := json.Marshal(record.Content)
	switch {
	case err != nil:
		return fmt.Errorf("encode revision %d: %w", record.Number, err)
	case len(data) > maxRecordBytes:
		cannotRecord(snap, "its processes take more than 1 MiB: move large values from env into files")
		return nil
	case !isNew(app, snap):
		if err = w.CheckFresh(ctx); err != nil { // an old spec would get a new number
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
		cannotRecord(snap, fmt.Sprintf("%s exists and is not ours: delete it", ref))
		return nil
	}
	return cmp.Or(readErr, err)
}

// adoptRecords gives restored records their owner.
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

// patchRecord changes the metadata of the version that was read. An apply would have to repeat the data.
func patchRecord(ctx context.Context, w *status.Writer, app *v1alpha1.Application, object client.Object, annotations map[string]string) error {
	patch := client.MergeFromWithOptions(object.DeepCopyObject().(client.Object), client.MergeFromWithOptimisticLock{})
	object.SetAnnotations(labels.Merge(object.GetAnnotations(), annotations))
	if !metav1.IsControlledBy(object, app) {
		owner := metav1.NewControllerRef(app, v1alpha1.SchemeGroupVersion.WithKind("Application"))
		object.SetOwnerReferences(append(object.GetOwnerReferences(), *owner))
	}
	switch err := w.Client.Patch(ctx, object, patch); {
	case apierrors.IsNotFound(err):
		return status.ErrStale
	case err != nil:
		return fmt.Errorf("patch ControllerRevision %s: %w", object.GetName(), err)
	}
	return nil
}
