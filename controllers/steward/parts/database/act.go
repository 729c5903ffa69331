package database

import (
	"context"
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// GrowDisks resizes the data PVCs of a database whose disk is full to the storage size in the Cluster's spec. The
// operator has to do this itself, because CloudNativePG resizes PVCs only while all instances are running. If the API
// server rejects a resize, GrowDisks records the error in facts.Disks so that the status can report it.
func GrowDisks(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if len(facts.Disks) == 0 {
		return nil
	}
	cluster, err := appliedCluster(app, snap)
	if err != nil {
		return err
	}
	size, _ := resource.ParseQuantity(cluster.Spec.Storage.Size) // already validated by CloudNativePG
	for i := range facts.Disks {
		disk := &facts.Disks[i]
		if disk.Claim.Spec.Resources.Requests.Storage().Cmp(size) >= 0 {
			continue
		}
		grown := disk.Claim.DeepCopy()
		err = apply.Patch(ctx, w.Client, grown, func(claim *corev1.PersistentVolumeClaim) {
			claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: size}
			live.Annotate(claim, annotationGrown, w.Now().UTC().Format(time.RFC3339))
		})
		switch {
		case apierrors.IsForbidden(err), apierrors.IsInvalid(err):
			disk.Rejection = status.Shorten(errors.Unwrap(err).Error())
		case err != nil:
			return err
		default:
			disk.Claim = grown
			w.Event(string(apply.Updated), "Updated %s to expand it to %s", kinds.Claim.Named(grown.Name), &size)
		}
	}
	return nil
}

// ReplaceLogin deletes the generated credentials Secret of a restored database whose names have been corrected, so that
// CloudNativePG generates one for the new names. Nothing has used the old password yet.
func ReplaceLogin(ctx context.Context, w *status.Writer, facts *Facts) error {
	if facts.Check.StaleLogin == nil {
		return nil
	}
	return apply.Delete(ctx, w.Client, facts.Check.StaleLogin)
}
