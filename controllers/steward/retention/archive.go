package retention

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// This file makes sure that a database archives its last WAL file before it is deleted. A deleted CloudNativePG Cluster
// loses its access to the backup bucket before its pods stop, so it cannot archive that file. A Cluster that shuts down
// for hibernation still can. The operator therefore hibernates the Cluster first and deletes it afterwards.

const (
	// annotationArchiving is set on a CloudNativePG Cluster that is being hibernated in preparation for its deletion.
	// The value is the time at which hibernation was requested.
	annotationArchiving = v1alpha1.Domain + "/archiving-since"
	// archiveTimeout is how long the deletion of a database waits for its last WAL file to be archived.
	archiveTimeout = 5 * time.Minute
)

// completeArchive hibernates a database that has backups, so that it archives its last WAL file. It reports whether the
// data can be deleted now, which is always true for other kinds of data.
//
// If archiving fails or times out, the outcome depends on why the database is being deleted:
//   - If the Application itself is being deleted, the deletion continues with a warning.
//   - If only spec.database was removed, the database is retained instead.
func (k Keeper) completeArchive(ctx context.Context, s spec.DataService, data client.Object) (bool, error) {
	if s.Kind != kinds.Cluster {
		return true, nil
	}
	cluster := apply.As[cnpg.Cluster](data)
	store, archive := cnpg.Archive(cluster)
	failure := cnpg.ArchivingError(cluster)
	if archive == "" || !cnpg.HasStarted(cluster) {
		return true, nil
	}
	if cnpg.Hibernates(cluster) && failure == "" {
		return true, nil
	}

	waiting := status.Waiting(s.Condition, v1alpha1.ReasonProgressing,
		"%s is archiving its last WAL file before it is deleted", s.Ref)
	since, err := time.Parse(time.RFC3339, cluster.Annotations[annotationArchiving])
	if err != nil {
		return false, cmp.Or[error](k.annotate(ctx, data, k.hibernate), waiting)
	}
	if !cnpg.Hibernates(cluster) && k.Status.Now().Sub(since) < archiveTimeout {
		return false, waiting
	}

	cause := status.Shorten(cmp.Or(failure, "the database did not shut down in time"))
	if k.Status.Deleting() {
		k.Status.Warning(v1alpha1.EventDataDeleted, "the WAL archive %s may be missing the last writes to %s: %s",
			archive, s.Ref, cause)
		return true, nil
	}
	reason := fmt.Sprintf("its last WAL file was not archived to ObjectStore %s: %s. To delete the database, add "+
		"spec.database back with deletionPolicy: Delete, wait for the BackupReady condition or disable backups, and "+
		"then remove spec.database again", store, cause)
	return false, k.retainInstead(ctx, s, data, reason)
}

// CancelDeletion resumes a CloudNativePG Cluster that was hibernated in preparation for a deletion that is no longer
// going to happen. The cluster argument is nil if the Cluster does not exist.
func (k Keeper) CancelDeletion(ctx context.Context, cluster client.Object) error {
	if cluster == nil || cluster.GetAnnotations()[annotationArchiving] == "" || cluster.GetDeletionTimestamp() != nil {
		return nil
	}
	return k.annotate(ctx, cluster, k.wake)
}

// hibernate sets the annotations that shut down a CloudNativePG Cluster in preparation for its deletion.
func (k Keeper) hibernate(annotations map[string]string) {
	annotations[annotationArchiving] = k.Status.Now().UTC().Format(time.RFC3339)
	annotations[cnpg.AnnotationHibernation] = "on"
}

// wake reverts the annotations that [Keeper.hibernate] has set, if any. If the Application is suspended, the database
// remains hibernated.
func (k Keeper) wake(annotations map[string]string) {
	if annotations[annotationArchiving] != "" && !k.App.Spec.Suspended {
		annotations[cnpg.AnnotationHibernation] = "off"
	}
	delete(annotations, annotationArchiving)
}
