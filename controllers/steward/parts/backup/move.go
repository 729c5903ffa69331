package backup

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Backups "move" when their ObjectStore is replaced, or its endpoint, bucket or path changes. The operator handles a
// move in three steps:
//
//  1. It records the new location in an annotation on the Cluster or the PVC.
//  2. Based on that annotation, it starts a new archive or restic repository. It does so even when the backups return
//     to an earlier location, because continuing the old archive there would leave a gap in the WAL.
//  3. It takes a first backup and runs a restore drill, as it does for any new folder.

// storeCacheTime is how long to wait after the backup location has changed before starting a Backup. The backup
// plugin's sidecar may use a cached ObjectStore for up to 11 seconds, so a Backup that started sooner could be written
// to the old bucket.
const storeCacheTime = 15 * time.Second

// nextPlace returns the backup location to record on a Cluster or PVC. The digest parameter identifies the current
// location, and the folder parameter is the archive or repository in use. If the digest differs from the recorded one,
// the result notes that the backups have moved away from that folder.
func nextPlace(data metav1.Object, digest, folder string, now time.Time) live.Place {
	recorded := live.PlaceOf(data.GetAnnotations())
	if !recorded.DiffersFrom(digest) {
		recorded.Digest = digest
		return recorded
	}
	// The time of the move becomes part of the new folder's name. It must be later than the previous move and the
	// object's creation, even if the operator's clock is behind.
	earliest := []time.Time{now, recorded.MovedAt.Add(time.Second), data.GetCreationTimestamp().Add(time.Second)}
	return live.Place{Digest: digest, MovedAt: slices.MaxFunc(earliest, time.Time.Compare), OldFolder: folder}
}

// databaseIsMoving reports whether the database's backup location has changed so recently that a Backup started now
// could still be written to the old archive or the old bucket.
func databaseIsMoving(snap *live.Snapshot) bool {
	place := snap.DatabasePlace()
	return snap.AwaitsNewArchive() || (place.HasMoved() && snap.Now.Sub(place.MovedAt) < storeCacheTime)
}

// retainsDatabase reports whether the database has been removed from the Application's spec, but its Cluster is
// retained to preserve the data.
func retainsDatabase(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return snap.Database != nil && retention.IsRetained(snap.Database) && !spec.Database(app).Managed
}

// volumePlace returns the backup location that is recorded on the volume's PVC. It returns the zero value if none is
// recorded.
func volumePlace(app *v1alpha1.Application, snap *live.Snapshot) live.Place {
	return live.PlaceOf(snap.ClaimOrEmpty(spec.Volume(app)).Annotations)
}
