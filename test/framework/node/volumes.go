package node

import (
	"context"
	"fmt"
	"os"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/utils/ptr"
)

// DiskClass is the name of a StorageClass whose volumes behave like local disks: each is tied to one node, has a size
// limit, and can be expanded. In contrast, volumes of the default StorageClass are directories without a size limit
// that all nodes share.
const DiskClass = "disk"

// selectedNode is the PersistentVolumeClaim annotation in which the scheduler records the node that it chose for the
// claim's first pod.
const selectedNode = "volume.kubernetes.io/selected-node"

// provisionVolumes acts as the cluster's storage provisioner until ctx is cancelled. It creates an empty volume for
// each PersistentVolumeClaim once the scheduler has chosen a node for the claim's first pod. It also expands volumes of
// [DiskClass] when their claims request more storage.
func provisionVolumes(ctx context.Context, core corev1client.CoreV1Interface) {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		claims, err := core.PersistentVolumeClaims("").List(ctx, metav1.ListOptions{})
		if err != nil {
			// The API server may be restarting, so try again at the next poll.
			return
		}
		for _, claim := range claims.Items {
			// Errors are ignored, because the next poll retries the operation.
			switch requested := claim.Spec.Resources.Requests.Storage(); {
			case claim.Spec.VolumeName == "" && claim.Annotations[selectedNode] != "":
				_ = provision(ctx, core, &claim)
			case isDisk(&claim) && claim.Status.Phase == corev1.ClaimBound && claim.Status.Capacity.Storage().Cmp(*requested) < 0:
				_ = grow(ctx, core, &claim)
			}
		}
	}, time.Second)
}

// provision creates or updates the PersistentVolume for a claim, with the size that the claim requests.
func provision(ctx context.Context, core corev1client.CoreV1Interface, claim *corev1.PersistentVolumeClaim) error {
	path := "/var/lib/volumes/" + string(claim.UID)
	if err := os.MkdirAll(path, 0o755); err != nil {
		return err
	}
	class := "local"
	onNode := corev1ac.NodeSelectorRequirement().WithKey(corev1.LabelHostname).WithOperator(corev1.NodeSelectorOpExists)
	if isDisk(claim) {
		if err := mountDisk(ctx, claim, path); err != nil {
			return err
		}
		class = DiskClass
		onNode.WithOperator(corev1.NodeSelectorOpIn).WithValues(claim.Annotations[selectedNode])
	}
	volume := corev1ac.PersistentVolume("pvc-" + string(claim.UID)).WithSpec(corev1ac.PersistentVolumeSpec().
		WithStorageClassName(class).WithCapacity(claim.Spec.Resources.Requests).WithAccessModes(claim.Spec.AccessModes...).
		WithClaimRef(corev1ac.ObjectReference().WithNamespace(claim.Namespace).WithName(claim.Name).WithUID(claim.UID)).
		WithLocal(corev1ac.LocalVolumeSource().WithPath(path)).
		WithNodeAffinity(corev1ac.VolumeNodeAffinity().WithRequired(corev1ac.NodeSelector().
			WithNodeSelectorTerms(corev1ac.NodeSelectorTerm().WithMatchExpressions(onNode)))))
	_, err := core.PersistentVolumes().Apply(ctx, volume, metav1.ApplyOptions{FieldManager: "node"})
	return err
}

func isDisk(claim *corev1.PersistentVolumeClaim) bool {
	return ptr.Deref(claim.Spec.StorageClassName, "") == DiskClass
}

// mountDisk mounts a size-limited tmpfs for a PersistentVolumeClaim on the claim's node. If the tmpfs is already
// mounted, it resizes it.
func mountDisk(ctx context.Context, claim *corev1.PersistentVolumeClaim, path string) error {
	h := first + host(slices.Index(Names(), claim.Annotations[selectedNode]))
	options := fmt.Sprintf("size=%d", claim.Spec.Resources.Requests.Storage().Value())
	if h.command(ctx, "mountpoint", "--quiet", path).Run() == nil {
		options += ",remount"
	}
	return h.command(ctx, "mount", "--types=tmpfs", "--options="+options, "tmpfs", path).Run()
}

// grow expands a mounted volume, and reports the new capacity in the status of its PersistentVolumeClaim, as a CSI
// driver does.
func grow(ctx context.Context, core corev1client.CoreV1Interface, claim *corev1.PersistentVolumeClaim) error {
	if err := provision(ctx, core, claim); err != nil {
		return err
	}
	claim.Status.Capacity = claim.Spec.Resources.Requests
	_, err := core.PersistentVolumeClaims(claim.Namespace).UpdateStatus(ctx, claim, metav1.UpdateOptions{})
	return err
}
