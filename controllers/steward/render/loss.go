package render

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// lostUID returns the UID of protected data that is gone, unless the user has asked for empty data. Otherwise it returns "".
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

func dataLost(app *v1alpha1.Application, s spec.DataService, uid, wayBack string) *status.Error {
	return status.Stalled("", v1alpha1.ReasonDataLost, "%s is gone, and is not replaced by an empty %s. %s. To start empty: %s",
		s.Ref, s.Block, wayBack, spec.AnnotateCommand(app, v1alpha1.AnnotationStartEmpty, uid))
}

// lostVolume returns a problem if the volume is lost, or nil.
func lostVolume(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	s := spec.Volume(app)
	uid := lostUID(app, snap, s, snap.Claims[s.Name] != nil)
	if uid == "" || volumeSource(app, snap) != nil {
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
			"spec.volume.restore: {repository: %s}. %s", last.PreviousRepository, wayBack)
	}
	return dataLost(app, s, uid, wayBack)
}

// VolumeInDeletion returns a problem if the claim of the volume is being deleted, or nil. No new pod can mount it.
func VolumeInDeletion(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	volume := spec.Volume(app)
	if claim := snap.Claims[volume.Name]; !volume.Managed || claim == nil || claim.DeletionTimestamp == nil {
		return nil
	}
	return status.Stalled("", v1alpha1.ReasonNotReady,
		"%s is being deleted, and goes with the last pod: copy its files now, and then suspend and resume the Application", volume.Ref)
}

// lostDatabase returns a problem if the database is lost and no restore answers that, or nil.
func lostDatabase(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	s, last := spec.Database(app), ptr.Deref(app.Status.Database, v1alpha1.DatabaseStatus{})
	switch uid := lostUID(app, snap, s, snap.Database != nil); {
	case uid == "", restoreSource(app, snap) != nil:
		return nil
	case last.LastSuccessfulBackup == nil && last.PreviousArchive != "":
		return dataLost(app, s, uid, fmt.Sprintf("No backup of it was seen%s. The last archive with a backup is older: "+
			"spec.database.restore: {archive: %s}", inArchive(last.Archive), last.PreviousArchive))
	case last.Archive == "":
		return dataLost(app, s, uid, "It had no backups; spec.database.restore can name an older archive")
	case last.LastSuccessfulBackup == nil:
		return dataLost(app, s, uid, fmt.Sprintf("No backup of it was seen: try spec.database.restore: {archive: %s}, or an older archive", last.Archive))
	default:
		return dataLost(app, s, uid, fmt.Sprintf("To restore it, set spec.database.restore: {archive: %s}", last.Archive))
	}
}

// inArchive returns the end of a sentence that names an archive, which may be "".
func inArchive(archive string) string {
	if archive == "" {
		return ""
	}
	return " in " + archive
}

// missingData returns a problem while data is lost, being restored or unfit for the spec, or nil.
func missingData(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if problem := awaitAnySavedData(app, snap); problem != nil {
		return problem
	}
	if problem := VolumeInDeletion(app, snap); problem != nil {
		return problem
	}
	volume := cmp.Or(lostVolume(app, snap), unsharedClaim(app, snap), VolumeRestoreProblem(app, snap))
	if restoreSource(app, snap) != nil && !cnpg.HasStarted(snap.Database) {
		return cmp.Or(volume, spec.Progressing("the database to be restored"))
	}
	return cmp.Or(lostDatabase(app, snap), volume)
}
