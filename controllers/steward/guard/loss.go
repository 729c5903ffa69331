package guard

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// ProtectedData returns the data whose loss must not go unnoticed. Lost data stays in the list until
// its successor is ready, or its block is removed.
func ProtectedData(app *v1alpha1.Application, snap *live.Snapshot) []v1alpha1.ProtectedData {
	var list []v1alpha1.ProtectedData
	add := func(s spec.DataService, wasReady bool) {
		before := slices.IndexFunc(app.Status.Protected, func(p v1alpha1.ProtectedData) bool { return p.Kind == s.Kind.Kind })
		switch data := snap.Owned(s.Ref); {
		case !s.Managed, data != nil && s.Policy(data.GetAnnotations()) != v1alpha1.RetentionRetain:
		case wasReady && data.GetDeletionTimestamp() == nil:
			list = append(list, v1alpha1.ProtectedData{Kind: s.Kind.Kind, UID: string(data.GetUID())})
		case before >= 0:
			list = append(list, app.Status.Protected[before])
		}
	}
	claim := snap.Claims[spec.Volume(app).Name]
	add(spec.Database(app), cnpg.HasStarted(snap.Database))
	add(spec.Volume(app), claim != nil && claim.Status.Phase == corev1.ClaimBound && !RestoresVolume(app, snap))
	return list
}

// LostVolume returns a problem if the volume is lost, or nil.
func LostVolume(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	s := spec.Volume(app)
	uid := lostUID(app, snap, s, snap.Claims[s.Name] != nil)
	if uid == "" || VolumeSource(app, snap) != nil {
		return nil
	}
	wayBack := fmt.Sprintf("To use a snapshot or its PersistentVolume, create the claim with the annotation %s=Application/%s",
		apply.OwnerAnnotation, app.Name)
	switch last := ptr.Deref(app.Status.Volume, v1alpha1.VolumeStatus{}); {
	case last.LastSuccessfulBackup != nil:
		wayBack = fmt.Sprintf("To restore its backup of %s, set spec.volume.restore: {repository: %s}. %s",
			last.LastSuccessfulBackup.UTC().Format(time.RFC3339), last.Repository, wayBack)
	case last.PreviousRepository != "":
		wayBack = fmt.Sprintf("No backup of it was seen. The last repository with a backup is older: "+
			"spec.volume.restore: {repository: %s}. %s. %s", last.PreviousRepository, spec.EarlierFolderAdvice, wayBack)
	}
	problem := dataLost(app, s, uid, wayBack)
	// A claim that the user creates lacks the operator's label, so it is not watched.
	problem.After = status.PollInterval
	return problem
}

// LostDatabase returns a problem if the database is lost and no restore answers that, or nil.
func LostDatabase(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	s := spec.Database(app)
	last := ptr.Deref(app.Status.Database, v1alpha1.DatabaseStatus{})
	switch uid := lostUID(app, snap, s, snap.Database != nil); {
	case uid == "", DatabaseSource(app, snap) != nil:
		return nil
	case last.LastSuccessfulBackup == nil && last.PreviousArchive != "":
		return dataLost(app, s, uid, fmt.Sprintf("No backup of it was seen%s. The last archive with a backup is older: "+
			"spec.database.restore: {archive: %s}. %s", inArchive(last.Archive), last.PreviousArchive, spec.EarlierFolderAdvice))
	case last.Archive == "":
		return dataLost(app, s, uid, "It had no backups; spec.database.restore can name an older archive")
	case last.LastSuccessfulBackup == nil:
		return dataLost(app, s, uid, fmt.Sprintf("No backup of it was seen: "+
			"try spec.database.restore: {archive: %s}, or an older archive", last.Archive))
	default:
		return dataLost(app, s, uid, fmt.Sprintf("To restore it, set spec.database.restore: {archive: %s}", last.Archive))
	}
}

// DatabaseSource returns the backup that the database is or will be restored from, or nil.
func DatabaseSource(app *v1alpha1.Application, snap *live.Snapshot) *v1alpha1.Restore {
	switch {
	case !spec.Database(app).Managed:
		return nil
	case snap.Database != nil:
		return snap.Database.Spec.RestoredFrom()
	case restoreIsSpent(app):
		return nil
	}
	return app.Spec.Database.Restore
}

// restoreIsSpent reports whether the restore of the spec has already filled a protected database. Repeating it after a
// loss would silently rewind the data, so the loss is reported instead. Any other database is restored again.
func restoreIsSpent(app *v1alpha1.Application) bool {
	last := app.Status.Database
	return last != nil && ptr.Equal(last.Restored, app.Spec.Database.Restore) && isProtected(app, spec.Database(app))
}

// lostUID returns the UID of protected data that is gone, unless the user has asked for empty data. Otherwise it
// returns "".
func lostUID(app *v1alpha1.Application, snap *live.Snapshot, s spec.DataService, exists bool) string {
	if !s.Managed || exists || snap.Foreign.Has(s.Ref) {
		return ""
	}
	for _, data := range app.Status.Protected {
		if data.Kind == s.Kind.Kind && !slices.Contains(startEmptyUIDs(app), data.UID) {
			return data.UID
		}
	}
	return ""
}

// startEmptyUIDs returns the UIDs in the annotation start-empty.
func startEmptyUIDs(app *v1alpha1.Application) []string {
	return strings.Fields(strings.ReplaceAll(app.Annotations[v1alpha1.AnnotationStartEmpty], ",", " "))
}

// dataLost returns the problem of lost data. wayBack is a sentence on how to get the data back.
func dataLost(app *v1alpha1.Application, s spec.DataService, uid, wayBack string) *status.Error {
	return status.Stalled("", v1alpha1.ReasonDataLost, "%s is gone, and is not replaced by an empty %s. %s. To start empty: %s",
		s.Ref, s.Block, wayBack, spec.AnnotateCommand(app, v1alpha1.AnnotationStartEmpty, uid))
}

// inArchive returns the end of a sentence that names an archive, which may be "".
func inArchive(archive string) string {
	if archive == "" {
		return ""
	}
	return " in " + archive
}

// isProtected reports whether the status remembers data, so that its loss is noticed.
func isProtected(app *v1alpha1.Application, s spec.DataService) bool {
	if s.Ref != spec.Database(app).Ref && s.Ref != spec.Volume(app).Ref {
		return false
	}
	return slices.ContainsFunc(app.Status.Protected, func(p v1alpha1.ProtectedData) bool { return p.Kind == s.Kind.Kind })
}
