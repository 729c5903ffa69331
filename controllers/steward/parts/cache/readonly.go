package cache

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
)

// tmpVolume is the name of the volume that the operator adds to a cache with a read-only root file system. Its presence
// shows that the operator made the cache read-only. The security context cannot show this, because an admission webhook
// may have set it.
var tmpVolume = child.TmpVolume(containerName)

// isReadOnly reports whether the pod of a single-instance cache should have a read-only root file system. The existing
// Deployment may be nil.
//
// A new cache follows the workload's setting. An existing cache keeps its current setting, because a restart may empty
// it. The exception is a cache whose pod the API server rejects, which follows the workload's setting too.
func isReadOnly(app *v1alpha1.Application, existing *appsv1.Deployment) bool {
	if existing == nil || (existing.Status.Replicas == 0 && pods.ArePodsRejected(existing)) {
		return child.HasReadOnlyRoot(app)
	}
	return slices.ContainsFunc(existing.Spec.Template.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == tmpVolume })
}
