package restic

import (
	_ "embed"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

// Container is the name of the container that runs the backup or restore script.
const Container = "restic"

// These are the exit codes of the backup and restore scripts. Codes below 20 come from restic itself, and the scripts
// define the others.
const (
	exitUnreadFiles = 3
	// ExitNoRepository means that the restic repository does not exist.
	ExitNoRepository = 10
	exitLocked       = 11
	// ExitWrongPassword means that the password does not open the restic repository.
	ExitWrongPassword = 12
	exitNoBucket      = 21
	// ExitNoSnapshot means that the repository has no complete snapshot from the requested time or earlier.
	ExitNoSnapshot = 22
	// ExitHasFiles means that the restore did not start, because the volume already contains other files.
	ExitHasFiles = 23
	// ExitNoRoom means that the volume ran out of space during the restore.
	ExitNoRoom  = 24
	exitDamaged = 25
)

// ChownDenied is the termination message of a restore that restored all files but could not set their owners, because
// the storage does not permit chown.
const ChownDenied = "owners-refused"

// These are the embedded shell scripts. A pod runs CommonScript, followed by either BackupScript or RestoreScript.
// KeysScript writes the generated keys into the directory that BackupScript then saves.
var (
	//go:embed common.sh
	CommonScript string
	//go:embed backup.sh
	BackupScript string
	//go:embed keys.sh
	KeysScript string
	//go:embed restore.sh
	RestoreScript string
)

// ExitOf returns the terminated state of a pod's restic container. It returns nil if that container has not terminated.
func ExitOf(pod *corev1.Pod) *corev1.ContainerStateTerminated {
	return pods.ContainerStatus(pod.Status.ContainerStatuses, Container).State.Terminated
}

// ExplainExit returns a message that tells the user why a backup or restore script failed and how to fix it. The
// message does not include restic's output, because that output contains file names.
func ExplainExit(settings site.Settings, exit *corev1.ContainerStateTerminated) string {
	switch exit.ExitCode {
	case exitUnreadFiles:
		return "some files could not be read. Make them readable for the user in spec.workload.runAsUser"
	case ExitNoRepository:
		return "the restic repository does not exist in the backup store. Check that its name is correct, that the " +
			"bucket is writable, and that no lifecycle rule expires its objects"
	case exitLocked:
		return "the repository is locked by another restic process. Stop that process"
	case ExitWrongPassword:
		return fmt.Sprintf("the password in Secret %s does not open the repository. Put the repository's original "+
			"password back into the Secret",
			settings.VolumeBackupSecret)
	case exitNoBucket:
		return fmt.Sprintf("the bucket is unreachable or rejects the credentials. Check ObjectStore %s",
			settings.BackupStore)
	case ExitNoSnapshot:
		return "the repository has no complete snapshot from the requested time or earlier. Correct spec.volume.restore"
	case ExitHasFiles:
		return "the PersistentVolumeClaim already contains other files, which a restore never overwrites. Save those " +
			"files, then delete the claim"
	case ExitNoRoom:
		return "the snapshot does not fit into the PersistentVolumeClaim. Raise spec.volume.storage, and delete the " +
			"claim if it cannot be expanded"
	case exitDamaged:
		return "the repository is damaged, so files may be missing from its snapshots. Ask the platform team to " +
			"remove any bucket lifecycle rule that matches the repository, and to rename its folder in the bucket so " +
			"that the next backup starts a new repository"
	}
	if exit.Reason == "OOMKilled" {
		return "restic ran out of memory. Raise spec.workload.resources.limits.memory"
	}
	return fmt.Sprintf("restic exited with code %d", exit.ExitCode)
}
