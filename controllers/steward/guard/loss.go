package guard

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// ProtectedData returns the next value of status.protected, which the operator uses to detect that a database or volume
// has disappeared. The list contains the database and the volume if they have been ready once and their deletion policy
// is Retain. The entry of a lost object stays until its replacement is ready, or until the spec no longer manages that
// database or volume.
func ProtectedData(app *v1alpha1.Application, snap *live.Snapshot) []v1alpha1.ProtectedData {
	var list []v1alpha1.ProtectedData
	add := func(s spec.DataService, wasReady bool) {
		before := slices.IndexFunc(app.Status.Protected, func(p v1alpha1.ProtectedData) bool { return p.Kind == s.Kind.Kind })
		data := snap.Owned(s.Ref)
		if !s.Managed || (data != nil && s.Policy(data.GetAnnotations()) != v1alpha1.RetentionRetain) {
			return
		}
		switch {
		case wasReady && data.GetDeletionTimestamp() == nil:
			list = append(list, v1alpha1.ProtectedData{Kind: s.Kind.Kind, UID: string(data.GetUID())})
		case before >= 0:
			list = append(list, app.Status.Protected[before])
		}
	}
	claim := snap.Claims[spec.Volume(app).Name]
	add(spec.Database(app), cnpg.HasStarted(snap.Database) && !cnpg.IsImporting(snap.Database))
	add(spec.Volume(app), claim != nil && claim.Status.Phase == corev1.ClaimBound && !RestoresVolume(app, snap))
	return list
}

// LostVolume returns a problem if the volume's PersistentVolumeClaim is listed in status.protected but no longer
// exists. It returns nil if the user has requested a restore or an empty volume to replace it.
func LostVolume(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	s := spec.Volume(app)
	uid := lostUID(app, snap, s, snap.Claims[s.Name] != nil)
	if uid == "" || VolumeSource(app, snap) != nil {
		return nil
	}
	advice := fmt.Sprintf("To use a snapshot or the old PersistentVolume, create the claim with the annotation "+
		"%s=Application/%s",
		apply.OwnerAnnotation, app.Name)
	switch last := ptr.Deref(app.Status.Volume, v1alpha1.VolumeStatus{}); {
	case last.LastSuccessfulBackup != nil:
		advice = fmt.Sprintf("To restore the backup from %s, set spec.volume.restore: {repository: %s}. %s",
			last.LastSuccessfulBackup.UTC().Format(time.RFC3339), last.Repository, advice)
	case last.PreviousRepository != "":
		advice = fmt.Sprintf("Its current repository has no known backup. To restore from its previous repository, "+
			"set spec.volume.restore: {repository: %s}. %s. %s",
			last.PreviousRepository, spec.EarlierFolderAdvice, advice)
	}
	problem := dataLost(app, s, uid, advice)
	// The user may recreate the claim manually. That claim would lack the operator's label and would not trigger a
	// watch event, so the operator polls for it.
	problem.After = status.PollInterval
	return problem
}

// LostDatabase returns a problem if the CloudNativePG Cluster is listed in status.protected but no longer exists. It
// returns nil if the user has requested a restore or an empty database to replace it.
func LostDatabase(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	s := spec.Database(app)
	last := ptr.Deref(app.Status.Database, v1alpha1.DatabaseStatus{})
	switch uid := lostUID(app, snap, s, snap.Database != nil); {
	case uid == "", DatabaseSource(app, snap) != nil:
		return nil
	case last.LastSuccessfulBackup == nil && last.PreviousArchive != "":
		return dataLost(app, s, uid, fmt.Sprintf("It has no known backup%s. To restore from its previous archive "+
			"instead, set spec.database.restore: {archive: %s}. %s",
			inArchive(last.Archive), last.PreviousArchive, spec.EarlierFolderAdvice))
	case last.Archive == "":
		return dataLost(app, s, uid, "It had no backups. If an older archive exists, you can name it in "+
			"spec.database.restore")
	case last.LastSuccessfulBackup == nil:
		return dataLost(app, s, uid, fmt.Sprintf("It has no known backup. Try setting spec.database.restore: "+
			"{archive: %s}, or name an older archive", last.Archive))
	default:
		return dataLost(app, s, uid, fmt.Sprintf("To restore it, set spec.database.restore: {archive: %s}", last.Archive))
	}
}

// DatabaseSource returns the backup from which the database was restored or, if the database does not exist yet, will
// be restored. It returns nil if there is no such backup.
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

// restoreIsSpent reports whether the backup in spec.database.restore has already been restored into a database that is
// listed in status.protected. If that database is lost, restoring the same backup again would silently discard all
// later writes, so the operator reports the loss instead. A database that is not listed there is restored again.
func restoreIsSpent(app *v1alpha1.Application) bool {
	last := app.Status.Database
	return last != nil && ptr.Equal(last.Restored, app.Spec.Database.Restore) && isProtected(app, spec.Database(app))
}

// lostUID returns the UID of a database or volume that is listed in status.protected but no longer exists. It returns
// "" if nothing is lost, or if the user has accepted the loss with the start-empty annotation.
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

// startEmptyUIDs returns the UIDs listed in the Application's start-empty annotation. With this annotation, the user
// allows the operator to create an empty database or volume in place of a missing one.
func startEmptyUIDs(app *v1alpha1.Application) []string {
	return strings.Fields(strings.ReplaceAll(app.Annotations[v1alpha1.AnnotationStartEmpty], ",", " "))
}

// AcceptsEmpty reports whether the start-empty annotation names a Cluster, so that its data is used without a check.
func AcceptsEmpty(app *v1alpha1.Application, cluster types.UID) bool {
	return slices.Contains(startEmptyUIDs(app), string(cluster))
}

// dataLost builds the DataLost problem for a database or volume. The advice parameter is a sentence that tells the
// user how to recover the data.
func dataLost(app *v1alpha1.Application, s spec.DataService, uid, advice string) *status.Error {
	return status.Stalled("", v1alpha1.ReasonDataLost, "%s no longer exists, and will not be replaced by an empty "+
		"%s. %s. To start empty, run: %s",
		s.Ref, s.Block, advice, spec.AnnotateCommand(app, v1alpha1.AnnotationStartEmpty, uid))
}

// inArchive returns " in ARCHIVE" for use at the end of a sentence. It returns "" if the archive name is empty.
func inArchive(archive string) string {
	if archive == "" {
		return ""
	}
	return " in " + archive
}

// isProtected reports whether a data service is listed in status.protected, which means that the operator detects its
// loss. Only the database and the volume can be listed.
func isProtected(app *v1alpha1.Application, s spec.DataService) bool {
	if s.Ref != spec.Database(app).Ref && s.Ref != spec.Volume(app).Ref {
		return false
	}
	return slices.ContainsFunc(app.Status.Protected, func(p v1alpha1.ProtectedData) bool { return p.Kind == s.Kind.Kind })
}
