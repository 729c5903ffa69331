package history

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

const missingPermissions = "the operator lacks permissions for ControllerRevisions. Ask the platform team to update " +
	"the operator's role"

// Read adds the Application's cached ControllerRevisions to the snapshot. It finds them by label, because a
// ControllerRevision that was restored from a backup has no owner reference.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	watched, err := reader.Watches.Ensure(ctx, kinds.Revision)
	if !watched {
		warnNotRecorded(snap, missingPermissions)
		return err
	}
	list := live.NewList(kinds.Revision).(*metav1.PartialObjectMetadataList)
	err = reader.Cached.List(ctx, list, client.InNamespace(app.Namespace), client.MatchingFields{live.ByApplication: app.Name})
	if err != nil {
		return fmt.Errorf("list the revisions: %w", err)
	}
	for i := range list.Items {
		addRecord(app, snap, &list.Items[i])
	}
	return nil
}

// addRecord adds a ControllerRevision to the snapshot if it belongs to the Application and its name matches its
// revision number.
func addRecord(app *v1alpha1.Application, snap *live.Snapshot, object *metav1.PartialObjectMetadata) {
	object.SetGroupVersionKind(kinds.Revision.GroupVersionKind)
	record := revision.RecordOf(object)
	ref := rollout.RecordRef(app, record.Number)
	if live.IsChild(app, object) && object.Name == ref.Name {
		snap.Revisions.History = revision.NewHistory(append(snap.Revisions.History, record))
		snap.AddChild(ref, object)
	}
}

// removeRecord removes the ControllerRevision with the given revision number from the snapshot.
func removeRecord(app *v1alpha1.Application, snap *live.Snapshot, number int64) {
	snap.Revisions.History = slices.DeleteFunc(snap.Revisions.History, func(record revision.Record) bool {
		return record.Number == number
	})
	snap.RemoveChild(rollout.RecordRef(app, number))
}

// ReadPending returns the ControllerRevisions that must be created or updated. If an outdated cache could change which
// revision or migration runs, it first reads them from the API server. The cache may lack what the previous reconcile
// wrote, such as the failure of a migration that must not run again.
func ReadPending(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
) ([]Record, error) {
	if app.Spec.Workload == nil || !reader.Watches.Has(kinds.Revision) {
		return nil, nil
	}
	choice := rollout.Choose(app, snap)
	if records := Pending(app, snap, choice); isNew(app, snap) || !needsFreshRecords(app, snap, choice, records) {
		return records, nil
	}
	if err := Refresh(ctx, reader, app, snap); err != nil {
		return nil, err
	}
	choice = rollout.Choose(app, snap)
	return Pending(app, snap, choice), nil
}

// Refresh updates the snapshot by reading from the API server those ControllerRevisions that may be missing or outdated
// in the cache.
func Refresh(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	if app.Spec.Workload == nil || !reader.Watches.Has(kinds.Revision) {
		return nil
	}
	err := refreshRecords(ctx, reader.API, app, snap, rollout.Choose(app, snap))
	if apierrors.IsForbidden(err) {
		warnNotRecorded(snap, missingPermissions)
		return nil
	}
	return err
}

// needsFreshRecords reports whether the ControllerRevisions must be read from the API server, because an outdated cache
// could change which revision or migration runs. No read is needed just to record that all pods of the Application's
// only revision are ready. That patch fails if the cached object is outdated.
func needsFreshRecords(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, records []Record) bool {
	runsOtherRevision := choice.Applied != choice.Wanted && choice.Applied.Number != 0
	if runsOtherRevision || !choice.Migrated(app, snap) {
		return true
	}
	return slices.ContainsFunc(records, func(record Record) bool {
		return record.Content != nil || len(snap.Revisions.History) > 1 || !record.HasServed()
	})
}

// isNew reports whether the Application appears to be reconciled for the first time: it has no conditions, no
// Deployment and no revisions.
func isNew(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return len(app.Status.Conditions) == 0 && snap.Workload.Deployment == nil && len(snap.Revisions.History) == 0
}

// warnNotRecorded sets a warning that the current revision is not stored, so that a rollback cannot return to it. The
// warning does not block rollouts.
func warnNotRecorded(snap *live.Snapshot, why string) {
	snap.Revisions.Warning = "a later rollback cannot return to this revision. The revision is not recorded because " + why
}
