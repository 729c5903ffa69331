package node

import (
	"context"
	"errors"
	"os"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
)

// provisionVolumes gives each claim a new, empty directory when its first pod is scheduled, until ctx ends.
func provisionVolumes(ctx context.Context, core corev1client.CoreV1Interface) {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		claims, err := core.PersistentVolumeClaims("").List(ctx, metav1.ListOptions{})
		if err != nil {
			return // the API server may be restarting
		}
		for _, claim := range claims.Items {
			if claim.Spec.VolumeName == "" && claim.Annotations["volume.kubernetes.io/selected-node"] != "" {
				_ = provision(ctx, core, &claim) // the next poll retries
			}
		}
	}, time.Second)
}

func provision(ctx context.Context, core corev1client.CoreV1Interface, claim *corev1.PersistentVolumeClaim) error {
	path := "/var/lib/volumes/" + string(claim.UID)
	onNode := corev1ac.NodeSelectorRequirement().WithKey(corev1.LabelHostname).WithOperator(corev1.NodeSelectorOpExists)
	volume := corev1ac.PersistentVolume("pvc-" + string(claim.UID)).WithSpec(corev1ac.PersistentVolumeSpec().
		WithStorageClassName("local").WithCapacity(claim.Spec.Resources.Requests).WithAccessModes(claim.Spec.AccessModes...).
		WithClaimRef(corev1ac.ObjectReference().WithNamespace(claim.Namespace).WithName(claim.Name).WithUID(claim.UID)).
		WithLocal(corev1ac.LocalVolumeSource().WithPath(path)).
		WithNodeAffinity(corev1ac.VolumeNodeAffinity().WithRequired(corev1ac.NodeSelector().
			WithNodeSelectorTerms(corev1ac.NodeSelectorTerm().WithMatchExpressions(onNode)))))
	err := os.MkdirAll(path, 0o755)
	_, applyErr := core.PersistentVolumes().Apply(ctx, volume, metav1.ApplyOptions{FieldManager: "node"})
	return errors.Join(err, applyErr)
}
