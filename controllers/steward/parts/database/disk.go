package database

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// exitDiskFull is the exit code of a CloudNativePG instance that has no disk space left for WAL files.
	exitDiskFull = 4
	// annotationGrown is the annotation on an instance's PVC that records when the operator last increased its size.
	annotationGrown = v1alpha1.Domain + "/grown"
	// growthTimeout is the time allowed for a PVC to be resized and for the kubelet to restart the instance that uses
	// it.
	growthTimeout = 10 * time.Minute
)

// Disk represents the PVC that stores the data of one database instance.
type Disk struct {
	Claim *corev1.PersistentVolumeClaim
	// Rejection is the error with which the API server rejected resizing the PVC. It is empty if no resize was rejected.
	Rejection string
}

// hasFullDisk reports whether an instance of the Application's managed database has stopped because its disk is full.
func hasFullDisk(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return spec.Database(app).Managed && snap.ClusterOrEmpty().Status.Phase == cnpg.PhaseDiskFull
}

// FullDiskAlert returns the description for the alert about a full database disk, which is the message of the
// DatabaseReady condition. It returns an empty string if no disk is full.
func FullDiskAlert(app *v1alpha1.Application, snap *live.Snapshot) string {
	condition := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionDatabaseReady)
	if !hasFullDisk(app, snap) || condition == nil {
		return ""
	}
	return condition.Message
}

// fullDiskProblem returns an error that names the full disks and tells the user how to recover. The error is Stalled
// unless the disks are currently being resized.
func fullDiskProblem(cluster *cnpg.Cluster, disks []Disk, members []corev1.Pod, now time.Time) *status.Error {
	full := slices.DeleteFunc(slices.Clone(disks), func(disk Disk) bool {
		hasStopped := func(pod corev1.Pod) bool { return pod.Name == disk.Claim.Name && lacksSpace(&pod) }
		return len(disks) > 1 && !slices.ContainsFunc(members, hasStopped)
	})
	var names []string
	for _, disk := range full {
		names = append(names, disk.Claim.Name)
	}
	// No pod currently shows that it ran out of space, because the pods are starting. Any of the disks could be the
	// full one.
	if len(full) == 0 {
		full = disks
	}
	problem := status.Stalled("", v1alpha1.ReasonDiskFull, "Raise spec.database.storage above %s",
		cluster.Spec.Storage.Size)
	for _, disk := range full {
		if growth := growthProblem(disk, cluster.Spec.Storage.Size, now); growth != nil {
			problem = growth
		}
	}
	problem.Message = fmt.Sprintf("the disk of %s is full. %s",
		cmp.Or(strings.Join(names, ", "), cluster.Name), problem.Message)
	if failure := cnpg.ArchivingError(cluster); failure != "" {
		store, _ := cnpg.Archive(cluster)
		problem.Message += fmt.Sprintf(". WAL files are accumulating because archiving to ObjectStore %s is failing: %s",
			store, status.Shorten(failure))
	}
	if missing := standbysWithRoom(cluster, members); len(missing) > 0 && cluster.Spec.KeepsAllWAL() {
		problem.Message += fmt.Sprintf(". WAL files are also accumulating for a standby that is not ready; %s",
			rebuildAdvice(missing))
	}
	problem.After = status.PollInterval // PVCs and pods are not watched
	return problem
}

// standbysWithRoom returns the names of the standbys that are unavailable for a reason other than a full disk.
func standbysWithRoom(cluster *cnpg.Cluster, members []corev1.Pod) []string {
	return slices.DeleteFunc(cluster.Status.MissingStandbys(), func(name string) bool {
		return slices.ContainsFunc(members, func(pod corev1.Pod) bool {
			return pod.Name == name && (lacksSpace(&pod) || pods.IsReady(&pod))
		})
	})
}

// growthProblem returns an error that describes the state of resizing a full disk to the given size: rejected, in
// progress, or timed out. It returns nil if no resize is pending, which means that the disk is full at its current
// size.
func growthProblem(disk Disk, size string, now time.Time) *status.Error {
	claim := disk.Claim
	class := ptr.Deref(claim.Spec.StorageClassName, "")
	grown, _ := time.Parse(time.RFC3339, claim.Annotations[annotationGrown]) // zero if the PVC was never resized
	capacity := claim.Status.Capacity.Storage()
	switch {
	case disk.Rejection != "":
		return status.Stalled("", v1alpha1.ReasonDiskFull, "Expanding the disk to %s (spec.database.storage) was "+
			"rejected: %s. Ask the platform team to enable allowVolumeExpansion on StorageClass %q, or to raise the "+
			"quota. If the StorageClass does not support expansion, restore a backup into a larger database",
			size, disk.Rejection, class)
	case now.Sub(grown) < growthTimeout:
		return status.Waiting("", v1alpha1.ReasonDiskFull,
			"The disk is being expanded to %s (spec.database.storage), after which PostgreSQL restarts within five "+
				"minutes", size)
	case !capacity.IsZero() && capacity.Value() < spec.QuantityBytes(size):
		return status.Stalled("", v1alpha1.ReasonDiskFull, "StorageClass %q has not expanded the disk from %s to %s "+
			"(spec.database.storage). For the cause, see kubectl -n %s describe pvc %s",
			class, capacity, size, claim.Namespace, claim.Name)
	}
	return nil
}

// lacksSpace reports whether a database pod last exited because its disk was full, and has not become ready again.
func lacksSpace(pod *corev1.Pod) bool {
	return slices.ContainsFunc(pod.Status.ContainerStatuses, func(container corev1.ContainerStatus) bool {
		exit := cmp.Or(container.State.Terminated, container.LastTerminationState.Terminated)
		return !container.Ready && exit != nil && exit.ExitCode == exitDiskFull
	})
}
