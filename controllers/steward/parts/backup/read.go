package backup

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Facts contains the one-off CloudNativePG Backups that the operator has created for the database. A field is nil if
// its Backup does not exist or was not read.
type Facts struct {
	// FirstBackup is the initial Backup of a new archive. It is read only while the archive has no successful backup.
	FirstBackup *cnpg.Backup
	// FailoverBackup is the Backup taken after a change of primary. It is read only while the last successful backup is
	// older than that change.
	FailoverBackup *cnpg.Backup
	// RequestedBackup is the Backup that a user has requested. It is read only while the request is running, or has
	// succeeded but is not yet reflected in the ObjectStore's status.
	RequestedBackup *cnpg.Backup
}

// Read loads the database's one-off Backups into facts. It also adds the database's recovery window and the pods of
// volume backups to snap. It makes no API requests while no backup is running or due.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if err := readWindow(ctx, reader, app, snap); err != nil {
		return err
	}
	if err := readDatabaseBackups(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	if app.Spec.Volume == nil || !needsPods(app, snap) {
		return nil
	}
	return volume.ReadPods(ctx, reader, app, snap)
}

// readWindow reads the ObjectStore that the database writes to. It stores a digest of the ObjectStore's location in
// snap, along with the recovery window that the ObjectStore reports for the database's archive.
func readWindow(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	if !hasArchive(app, snap) {
		return nil
	}
	// Use the ObjectStore in the live Cluster, because an administrator may have changed it from the one in the site
	// settings.
	storeName, folder := cnpg.Archive(snap.Database)
	store, err := reader.ObjectStore(ctx, app, storeName)
	if err != nil {
		return err
	}
	snap.ArchiveDigest = live.PlaceDigest(storeName, store)
	// After the backup location has changed, the ObjectStore's status still describes the backups at the old location.
	if snap.AwaitsNewArchive() {
		return nil
	}
	field, _, _ := unstructured.NestedFieldNoCopy(store, "status", "serverRecoveryWindow", folder)
	window, _ := field.(map[string]any)
	return runtime.DefaultUnstructuredConverter.FromUnstructured(window, &snap.Window)
}

// readDatabaseBackups reads the one-off Backups whose results are still needed, and extends the recovery window in snap
// with those that have completed. Backups are not cached, so each read is an API request.
func readDatabaseBackups(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts,
) (errs error) {
	if snap.AwaitsNewArchive() {
		return nil
	}
	read := func(ref kinds.Ref, subject string) (backup *cnpg.Backup) {
		// Load adds the Backup to snap, so it must run before the Backup is decoded.
		loadErr := reader.Load(ctx, app, snap, ref, reader.API)
		decodeErr := live.Decode(snap.Owned(ref), &backup)
		errs = errors.Join(errs, loadErr, decodeErr)
		snap.Window = windowWith(snap, backup, subject)
		return backup
	}
	isRetained := retainsDatabase(app, snap)
	archives := hasArchive(app, snap) && !app.Spec.Suspended && (!isRetained || snap.DatabasePlace().HasMoved())
	if backsUpDatabase(app) || (archives && windowLacksRequest(app, snap)) {
		facts.RequestedBackup = read(requestedBackupRef(app), databaseSubject(snap, app.Status.Backup))
	}
	if archives && snap.Window.LastBackup == nil {
		facts.FirstBackup = read(firstBackupRef(app), archivePath(snap))
	}
	if archives && !isRetained && primaryIsNewerThanBackup(snap) {
		facts.FailoverBackup = read(failoverBackupRef(app), promotionTime(snap))
	}
	return errs
}

// needsPods reports whether this reconcile has to list the pods of the volume's backup Jobs. They are needed only while
// a backup is running, has failed, or has a result that is not yet in the Application's status.
func needsPods(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if snap.Claims[spec.Volume(app).Name] == nil || guard.RestoresVolume(app, snap) {
		return false
	}
	runs := currentSchedule(app, snap).Status
	hasNews := len(runs.Active) > 0 || missedBackup(app, snap) || isAfterLastSnapshot(app, snap, runs.LastSuccessfulTime)
	return snap.Volume.Backup != nil || (hasNews && volumeStop(app, snap) == "")
}
