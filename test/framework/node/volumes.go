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

// DiskClass is a StorageClass whose volumes stay on one node, can fill up, and can grow. Volumes of the default class are
// directories without a limit, which all nodes share.
const DiskClass = "disk"

// selectedNode is the annotation in which the scheduler names the node of a claim's first pod.
const selectedNode = "volume.kubernetes.io/selected-node"

// provisionVolumes gives each claim a new, empty volume when its first pod is scheduled, and grows disks, until ctx ends.
func provisionVolumes(ctx context.Context, core corev1client.CoreV1Interface) {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		claims, err := core.PersistentVolumeClaims("").List(ctx, metav1.ListOptions{})
		if err != nil {
			return // the API server may be restarting
		}
		for _, claim := range claims.Items {
			// The next poll retries after an error.
			switch requested := claim.Spec.Resources.Requests.Storage(); {
			case claim.Spec.VolumeName == "" && claim.Annotations[selectedNode] != "":
				_ = provision(ctx, core, &claim)
			case isDisk(&claim) && claim.Status.Phase == corev1.ClaimBound && claim.Status.Capacity.Storage().Cmp(*requested) < 0:
				_ = grow(ctx, core, &claim)
			}
		}
	}, time.Second)
}

// provision applies the volume of a claim, with the size that the claim requests.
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

// mountDisk mounts or resizes the file system of a claim on its node.
func mountDisk(ctx context.Context, claim *corev1.PersistentVolumeClaim, path string) error {
	h := first + host(slices.Index(Names(), claim.Annotations[selectedNode]))
	options := fmt.Sprintf("size=%d", claim.Spec.Resources.Requests.Storage().Value())
	if h.command(ctx, "mountpoint", "--quiet", path).Run() == nil {
		options += ",remount"
	}
	return h.command(ctx, "mount", "--types=tmpfs", "--options="+options, "tmpfs", path).Run()
}

// grow expands a disk while it is in use, and reports the new size as a CSI driver does.
func grow(ctx context.Context, core corev1client.CoreV1Interface, claim *corev1.PersistentVolumeClaim) error {
	if err := provision(ctx, core, claim); err != nil {
		return err
	}
	claim.Status.Capacity = claim.Spec.Resources.Requests
	_, err := core.PersistentVolumeClaims(claim.Namespace).UpdateStatus(ctx, claim, metav1.UpdateOptions{})
	return err
}
