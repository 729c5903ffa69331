package live

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// AnnotationPlace is the annotation on a CloudNativePG Cluster or a PersistentVolumeClaim that stores the location of
// its backups, encoded as a [Place].
const AnnotationPlace = v1alpha1.Domain + "/backup-place"

// Place records the location (endpoint, bucket and path) to which the backups of a database or volume are written, and
// when that location last changed.
type Place struct {
	// Digest identifies the backup location, and is computed by [PlaceDigest]. It is empty if no location has been
	// recorded.
	Digest string
	// MovedAt is the time at which the operator noticed the last change of the backup location. OldFolder is the WAL
	// archive or restic repository that was in use until then. Both are zero if the location has never changed.
	MovedAt   time.Time
	OldFolder string
}

// PlaceDigest returns a digest that identifies a backup location. It covers the name, endpoint, bucket and path of an
// ObjectStore. It returns "" if the unstructured content of the ObjectStore is nil.
func PlaceDigest(name string, content map[string]any) string {
	if content == nil {
		return ""
	}
	endpoint, _, _ := unstructured.NestedString(content, "spec", "configuration", "endpointURL")
	path, _, _ := unstructured.NestedString(content, "spec", "configuration", "destinationPath")
	return spec.Digest([]byte(name + " " + strings.TrimRight(endpoint, "/") + " " + strings.TrimRight(path, "/")))
}

// PlaceOf parses the backup location from the annotations of a CloudNativePG Cluster or a PersistentVolumeClaim.
func PlaceOf(annotations map[string]string) Place {
	digest, move, hasMoved := strings.Cut(annotations[AnnotationPlace], " ")
	if !hasMoved {
		return Place{Digest: digest}
	}
	timestamp, folder, _ := strings.Cut(move, " ")
	// An invalid timestamp yields the zero time, which means that the backups have not moved.
	movedAt, _ := time.Parse(time.RFC3339, timestamp)
	return Place{Digest: digest, MovedAt: movedAt, OldFolder: folder}
}

// String formats the backup location as the value of [AnnotationPlace].
func (p Place) String() string {
	if !p.HasMoved() {
		return p.Digest
	}
	return p.Digest + " " + p.MovedAt.UTC().Format(time.RFC3339) + " " + p.OldFolder
}

// HasMoved reports whether the backup location has ever changed.
func (p Place) HasMoved() bool { return !p.MovedAt.IsZero() }

// DiffersFrom reports whether digest identifies a different backup location than p. It returns false if either digest
// is empty.
func (p Place) DiffersFrom(digest string) bool {
	return p.Digest != "" && digest != "" && p.Digest != digest
}

// HasLeft reports whether folder is the WAL archive or restic repository that was in use until the backup location last
// changed.
func (p Place) HasLeft(folder string) bool { return p.HasMoved() && folder == p.OldFolder }

// MovedAfter reports whether the backup location last changed after t. It returns false if t is nil.
func (p Place) MovedAfter(t *metav1.Time) bool { return t != nil && p.MovedAt.After(t.Time) }

// DatabasePlace returns the backup location that is recorded on the CloudNativePG Cluster. It returns the zero value if
// the Cluster does not exist.
func (snap *Snapshot) DatabasePlace() Place {
	if snap.Database == nil {
		return Place{}
	}
	return PlaceOf(snap.Database.Annotations)
}

// AwaitsNewArchive reports whether the backup location of the database has changed, but the CloudNativePG Cluster is
// still configured with the name of the WAL archive that it used at the old location.
func (snap *Snapshot) AwaitsNewArchive() bool {
	_, archive := cnpg.Archive(snap.Database)
	place := snap.DatabasePlace()
	return place.DiffersFrom(snap.ArchiveDigest) || place.HasLeft(archive)
}
