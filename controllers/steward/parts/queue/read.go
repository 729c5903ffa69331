package queue

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Facts holds the cluster state that only the queue needs.
type Facts struct {
	// HasClaims is true if the RabbitmqCluster does not exist yet, but PersistentVolumeClaims for its pods already do.
	// It is read only if the site settings reserve nodes for data services.
	HasClaims bool
}

// Read fills in the facts about the queue. Once the RabbitmqCluster exists, it makes no API requests.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if snap.Queue != nil || snap.DataNodes().IsEmpty() || !snap.Manages(spec.Queue(app)) {
		return nil
	}
	claims := &corev1.PersistentVolumeClaimList{}
	if err := reader.API.List(ctx, claims, client.InNamespace(app.Namespace), client.MatchingLabels(spec.QueuePods(app))); err != nil {
		return fmt.Errorf("list the PersistentVolumeClaims of the queue: %w", err)
	}
	facts.HasClaims = slices.ContainsFunc(claims.Items, func(claim corev1.PersistentVolumeClaim) bool {
		return claim.DeletionTimestamp == nil
	})
	return nil
}
