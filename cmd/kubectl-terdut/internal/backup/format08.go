package backup

import (
	"context"
	"maps"
	"regexp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// When backups moved to another bucket or path, operator version 0.8 cleared previousArchive and previousRepository in
// the Application's status. This file recovers those folder names from the annotation that records the move. The
// annotation does not show whether the old folder contained a backup, so the results are only hints and are never
// written to the status.

// timedFolder matches the name of a backup folder that contains a timestamp. It captures the base name before the
// timestamp.
var timedFolder = regexp.MustCompile(`^(.+)-\d{8}t\d{4}`)

type objectStore = kinds.Object[struct{}, struct {
	Windows map[string]cnpg.RecoveryWindow `json:"serverRecoveryWindow"`
}]

// ForgottenFolders returns the backup folders that an Application used before its backups moved to another bucket or
// path, and that are missing from its status.
func ForgottenFolders(ctx context.Context, c client.Reader, app *steward.Application) []string {
	repositories := forgottenRepositories(ctx, c, app)
	if archive := ForgottenArchive(ctx, c, app); archive != "" {
		return append([]string{archive}, repositories...)
	}
	return repositories
}

// ForgottenArchive returns the database archive that an Application used before its backups moved to another bucket or
// path. It returns "" if the backups have not moved, or if the status already lists a previous archive.
//
// It prefers the old archive with the most recent backup in the ObjectStore's status, and falls back to the folder that
// was recorded at the move. The recorded folder is less reliable. If the move only corrected a typo in the bucket name,
// that folder belongs to the mistyped bucket and contains no backup.
func ForgottenArchive(ctx context.Context, c client.Reader, app *steward.Application) string {
	if app.Status.Database == nil || app.Status.Database.PreviousArchive != "" {
		return ""
	}
	cluster := readOrEmpty[cnpg.Cluster](ctx, c, app, spec.Database(app).Ref)
	place := live.PlaceOf(cluster.Annotations)
	if !place.HasMoved() {
		return ""
	}
	storeName, current := cnpg.Archive(cluster)
	store := readOrEmpty[objectStore](ctx, c, app, kinds.ObjectStore.Named(storeName))
	ownNames := []string{spec.FolderName(app.Namespace, cluster.Name), spec.LegacyFolderName(app.Namespace, cluster.Name)}
	archive := place.OldFolder
	latest := &metav1.Time{}
	for _, folder := range slices.Sorted(maps.Keys(store.Status.Windows)) {
		match := timedFolder.FindStringSubmatch(folder)
		backedUp := store.Status.Windows[folder].LastBackup
		if folder != current && match != nil && slices.Contains(ownNames, match[1]) && latest.Before(backedUp) {
			archive = folder
			latest = backedUp
		}
	}
	return archive
}

// forgottenRepositories returns the restic repositories that may contain volume backups from before the backups moved
// to another bucket or path. These are the repository that was in use until the last move, and the first repository of
// the PersistentVolumeClaim. The first repository contains the backups if the last move only corrected a typo.
//
// It returns nil if the backups have not moved, or if the status already lists a previous repository.
func forgottenRepositories(ctx context.Context, c client.Reader, app *steward.Application) []string {
	if app.Status.Volume == nil || app.Status.Volume.PreviousRepository != "" {
		return nil
	}
	claim := readOrEmpty[live.Claim](ctx, c, app, spec.Volume(app).Ref)
	place := live.PlaceOf(claim.Annotations)
	if !place.HasMoved() {
		return nil
	}
	delete(claim.Annotations, live.AnnotationPlace)
	return slices.Compact([]string{place.OldFolder, volume.Repository(app, claim)})
}

// readOrEmpty reads an object from the Application's namespace, and returns an empty value if the read fails. The
// object is only used for a hint, so an error must not fail the command.
func readOrEmpty[T any](ctx context.Context, c client.Reader, app *steward.Application, ref kinds.Ref) *T {
	var value *T
	object := live.NewObject(ref.Kind)
	if c.Get(ctx, live.Key(app, ref.Name), object) != nil || live.Decode(object, &value) != nil {
		return new(T)
	}
	return value
}
