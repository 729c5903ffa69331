package volume

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// repositoryPrefix starts the names of restic repositories, so that a bucket's lifecycle rule can distinguish them
	// from database WAL archives. The name of an archive starts with a namespace, which cannot contain an underscore.
	repositoryPrefix = "restic_"
	// annotationPrefixed is "true" on PersistentVolumeClaims whose restic repository name starts with repositoryPrefix.
	// Claims that were created by operator version 0.4 or earlier lack the annotation and keep their unprefixed
	// repository.
	annotationPrefixed = v1alpha1.Domain + "/prefixed-repository"
)

// Repository returns the name of the restic repository that stores the backups of a PersistentVolumeClaim.
//
// The name is derived only from the claim, including its UID. A recreated or copied claim therefore uses a new
// repository, while a retained claim keeps the one it had. The name also changes whenever the backups are moved to
// another store or bucket.
func Repository(app *v1alpha1.Application, claim *live.Claim) string {
	name := spec.LegacyFolderName(app.Namespace, claim.Name)
	if claim.Annotations[annotationPrefixed] == "true" {
		name = repositoryPrefix + spec.FolderName(app.Namespace, claim.Name)
	}
	begun := claim.CreationTimestamp.Time
	if place := live.PlaceOf(claim.Annotations); place.MovedAt.After(begun) {
		begun = place.MovedAt
	}
	return uniqueRepository(name, begun, claim.UID)
}

// KeyRepository returns the name of the restic repository that stores the generated keys. A recreated Application uses a
// new repository, so that the keys of a service that starts empty cannot displace the earlier ones.
func KeyRepository(app *v1alpha1.Application) string {
	name := repositoryPrefix + spec.FolderName(app.Namespace, app.Name+"-keys")
	return uniqueRepository(name, app.CreationTimestamp.Time, app.UID)
}

func uniqueRepository(name string, begun time.Time, uid types.UID) string {
	return fmt.Sprintf("%s-%s-%.6s", name, begun.UTC().Format("20060102t150405"), spec.Digest([]byte(uid)))
}
