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
)

// lostUID returns the UID of protected data that is gone, unless the user has asked for empty data. Otherwise it returns "".
func (r *renderer) lostUID(s DataService, exists bool) string {
	if !s.Managed || exists || r.in.Foreign.Has(s.Ref) {
		return ""
	}
	for _, data := range r.app.Status.Protected {
		if data.Kind == s.Kind.Kind && !slices.Contains(r.startEmptyUIDs(), data.UID) {
			return data.UID
		}
	}
	return ""
}

// startEmptyUIDs returns the UIDs in the annotation start-empty.
func (r *renderer) startEmptyUIDs() []string {
	return strings.Fields(strings.ReplaceAll(r.app.Annotations[v1alpha1.AnnotationStartEmpty], ",", " "))
}

func (r *renderer) dataLost(s DataService, uid, wayBack string) *status.Error {
	return status.Stalled("", v1alpha1.ReasonDataLost, "%s is gone, and is not replaced by an empty %s. %s. To start empty: %s",
		s.Ref, s.Block, wayBack, r.annotateCommand(v1alpha1.AnnotationStartEmpty, uid))
}

// lostVolume returns a problem if the volume is lost, or nil.
func (r *renderer) lostVolume() *status.Error {
	s := Volume(r.app)
	uid := r.lostUID(s, r.in.Claims[s.Name] != nil)
	if uid == "" || r.volumeSource() != nil {
		return nil
	}
	wayBack := fmt.Sprintf("To use a snapshot or its PersistentVolume, create the claim with the annotation %s=Application/%s",
		apply.OwnerAnnotation, r.app.Name)
	switch last := ptr.Deref(r.app.Status.Volume, v1alpha1.VolumeStatus{}); {
	case last.LastSuccessfulBackup != nil:
		wayBack = fmt.Sprintf("To restore its backup of %s, set spec.volume.restore: {repository: %s}. %s",
			last.LastSuccessfulBackup.UTC().Format(time.RFC3339), last.Repository, wayBack)
	case last.PreviousRepository != "":
		wayBack = fmt.Sprintf("No backup of it was seen. The last repository with a backup is older: "+
			"spec.volume.restore: {repository: %s}. %s", last.PreviousRepository, wayBack)
	}
	return r.dataLost(s, uid, wayBack)
}

// VolumeInDeletion returns a problem if the claim of the volume is being deleted, or nil. No new pod can mount it.
func VolumeInDeletion(app *v1alpha1.Application, in Inputs) *status.Error {
	volume := Volume(app)
	if claim := in.Claims[volume.Name]; !volume.Managed || claim == nil || claim.DeletionTimestamp == nil {
		return nil
	}
	return status.Stalled("", v1alpha1.ReasonNotReady,
		"%s is being deleted, and goes with the last pod: copy its files now, and then suspend and resume the Application", volume.Ref)
}

// lostDatabase returns a problem if the database is lost and no restore answers that, or nil.
func (r *renderer) lostDatabase() *status.Error {
	s, last := Database(r.app), ptr.Deref(r.app.Status.Database, v1alpha1.DatabaseStatus{})
	switch uid := r.lostUID(s, r.in.Database != nil); {
	case uid == "", r.restoreSource() != nil:
		return nil
	case last.LastSuccessfulBackup == nil && last.PreviousArchive != "":
		return r.dataLost(s, uid, fmt.Sprintf("No backup of it was seen%s. The last archive with a backup is older: "+
			"spec.database.restore: {archive: %s}", inArchive(last.Archive), last.PreviousArchive))
	case last.Archive == "":
		return r.dataLost(s, uid, "It had no backups; spec.database.restore can name an older archive")
	case last.LastSuccessfulBackup == nil:
		return r.dataLost(s, uid, fmt.Sprintf("No backup of it was seen: try spec.database.restore: {archive: %s}, or an older archive", last.Archive))
	default:
		return r.dataLost(s, uid, fmt.Sprintf("To restore it, set spec.database.restore: {archive: %s}", last.Archive))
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
func (r *renderer) missingData() *status.Error {
	if problem := r.awaitAnySavedData(); problem != nil {
		return problem
	}
	if problem := VolumeInDeletion(r.app, r.in); problem != nil {
		return problem
	}
	volume := cmp.Or(r.lostVolume(), r.unsharedClaim(), r.volumeRestoreProblem())
	if r.restoreSource() != nil && !HasStarted(r.in.Database) {
		return cmp.Or(volume, progressing("the database to be restored"))
	}
	return cmp.Or(r.lostDatabase(), volume)
}
