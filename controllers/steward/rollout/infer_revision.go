package rollout

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// If the revision of the workload's Deployment has no ControllerRevision, the functions in this file infer its key and
// its facts from the live objects.

// lostData is a placeholder for the UID of a database or PersistentVolumeClaim that was deleted or replaced before the
// revision that used it was recorded. It never matches a real UID.
const lostData = "lost"

// inferKey returns the revision of a workload whose Deployment was written by an operator version that predates
// revisions. id is the revision ID of the current spec.
//
// If a ControllerRevision is older than that write, the operator was downgraded in between. The older operator dropped
// status.revision and ignored any rollback, so the revision has to be identified by the workload's image.
func inferKey(app *v1alpha1.Application, snap *live.Snapshot, id string) revision.Key {
	key := revision.Key{Number: 1}
	history := snap.Revisions.History
	if len(history) > 0 && history[0].Created.Before(apply.LastApplied(snap.Workload.Deployment)) {
		if candidates := history.WithImage(snap.Workload.Image()); len(candidates) > 0 {
			return candidates.Latest().Key
		}
		key.Number = history.Latest().Number + 1
	}
	// The older operator reported the Application as Ready with the current spec, so the workload runs that spec.
	if app.Status.Revision == nil && app.Status.ObservedGeneration == app.Generation {
		key.ID = id
	}
	return key
}

// keyWithoutAnnotations returns the revision of a workload whose Deployment has lost its revision annotations. The
// status alone is not reliable, because it still names the previous revision during a rollout. If the Deployment's
// image differs from the image in the status, the revision is therefore looked up by image.
func keyWithoutAnnotations(snap *live.Snapshot, reported v1alpha1.RevisionStatus) revision.Key {
	history := snap.Revisions.History
	candidates := history.WithImage(snap.Workload.Image())
	if len(candidates) == 0 || snap.Workload.Image() == reported.Image {
		return revision.Key{Number: reported.Running, ID: history.Find(reported.Running).ID}
	}
	for _, record := range slices.Backward(candidates) {
		// Prefer a revision that was rolled out, because a newer revision with the same image may still be waiting to
		// start.
		if record.WasRolledOut() {
			return record.Key
		}
	}
	return candidates.Latest().Key
}

// recordOf returns the record of a revision from the history, ignoring a record that has the same number but a
// different ID. If the applied revision has no record, one is inferred from the live objects. For any other revision
// without a record, the result is empty.
func (choice *Choice) recordOf(app *v1alpha1.Application, snap *live.Snapshot, key revision.Key) *revision.Record {
	switch record := snap.Revisions.History.Find(key.Number); {
	case record.Number != 0 && !record.Contradicts(key):
		return record
	case key == choice.Applied:
		return choice.InferRecord(app, snap)
	}
	return &revision.Record{}
}

// InferRecord builds a record for the revision that the workload currently has, using the live objects instead of a
// ControllerRevision.
func (choice *Choice) InferRecord(app *v1alpha1.Application, snap *live.Snapshot) *revision.Record {
	record := &revision.Record{Key: choice.Applied}
	for _, ref := range snap.ExistingProcesses(app) {
		if isAlone(app, snap, ref) {
			record.Alone = append(record.Alone, ref.Name)
		}
	}
	if snap.Workload.Deployment == nil {
		return record
	}
	record.Image = snap.Workload.Image()
	record.Migration = snap.LastMigration()
	if usesDatabaseNow(app, snap) {
		record.Database = dataOfWorkload(snap, &snap.ClusterOrEmpty().ObjectMeta)
	}
	if snap.MountsVolumeNow(app, kinds.Deployment.Named(app.Name)) {
		record.Volume = dataOfWorkload(snap, &snap.ClaimOrEmpty(spec.Volume(app)).ObjectMeta)
	}
	return record
}

// usesDatabaseNow reports whether the workload's existing Deployment uses the database that the operator manages for
// the Application. If credentials are not injected, the workload is assumed to use that database.
func usesDatabaseNow(app *v1alpha1.Application, snap *live.Snapshot) bool {
	database := spec.Database(app)
	credentials := kinds.Secret.Named(database.ManagedSecret)
	uses := LiveUses(app, snap, kinds.Deployment.Named(app.Name))
	if slices.ContainsFunc(uses, func(use spec.Use) bool { return use.Ref == credentials }) {
		return database.Managed || snap.Database != nil
	}
	return database.Managed && snap.Database != nil && len(spec.InjectedServices(app)) == 0
}

// dataOfWorkload returns the UID of the database or PersistentVolumeClaim that the existing workload was deployed
// against. It returns lostData if that object no longer exists.
//
// It also returns lostData if the workload had a migration and the object was created after the Deployment was last
// applied. A Deployment is applied only after its migration, so the migration cannot have run on the newer object.
func dataOfWorkload(snap *live.Snapshot, data *metav1.ObjectMeta) types.UID {
	applied := apply.LastApplied(snap.Workload.Deployment)
	isYounger := !applied.IsZero() && data.CreationTimestamp.After(applied)
	if data.UID == "" || (isYounger && snap.LastMigration().ID != "") {
		return lostData
	}
	return data.UID
}
