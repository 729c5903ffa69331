package child

import (
	"path"
	"slices"

	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const tmpPath = "/tmp"

// TmpVolume returns the name of the volume that is mounted at /tmp in a container. It uses a hash of the container's
// name, because the name itself could make the volume name too long.
func TmpVolume(container string) string { return "tmp-" + spec.Digest([]byte(container)) }

// SetReadOnlyRoot sets readOnlyRootFilesystem on a container, unless readOnly is nil. If the container becomes
// read-only and has no mount at /tmp, an emptyDir volume is mounted there. Call this function after adding all other
// mounts.
func SetReadOnlyRoot(pod *corev1ac.PodSpecApplyConfiguration, container *corev1ac.ContainerApplyConfiguration, readOnly *bool) {
	if readOnly == nil {
		return
	}
	security := ptr.Deref(container.SecurityContext, corev1ac.SecurityContextApplyConfiguration{})
	container.WithSecurityContext(security.WithReadOnlyRootFilesystem(*readOnly))
	isTmp := func(mount corev1ac.VolumeMountApplyConfiguration) bool {
		return path.Clean(*mount.MountPath) == tmpPath
	}
	if !*readOnly || slices.ContainsFunc(container.VolumeMounts, isTmp) {
		return
	}
	name := TmpVolume(*container.Name)
	pod.WithVolumes(corev1ac.Volume().WithName(name).WithEmptyDir(corev1ac.EmptyDirVolumeSource()))
	container.WithVolumeMounts(corev1ac.VolumeMount().WithName(name).WithMountPath(tmpPath))
}

// InheritReadOnlyRoot makes the root file system of each container in pod read-only if the Application's workload has
// that setting. It is meant for the helper pods that the operator runs for an Application.
func InheritReadOnlyRoot(app *v1alpha1.Application, pod *corev1ac.PodSpecApplyConfiguration) {
	if !HasReadOnlyRoot(app) {
		return
	}
	for i := range pod.Containers {
		SetReadOnlyRoot(pod, &pod.Containers[i], new(true))
	}
}

// HasReadOnlyRoot reports whether the Application has a workload with a read-only root file system.
func HasReadOnlyRoot(app *v1alpha1.Application) bool {
	return app.Spec.Workload != nil && ptr.Deref(app.Spec.Workload.ReadOnlyRootFilesystem, false)
}
