package backup_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/backup"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
)

const initFailure = "init container secrets exited with code 2"

// failInitContainer gives a Job one pod, in which an injected init container has failed before restic could start.
func failInitContainer(f *stewardtest.Fixture, job *batchv1.Job) *corev1.Pod {
	f.ResticExits(job, 0, "")
	pod := &f.Snap.Volume.Pods[0]
	pod.CreationTimestamp = metav1.NewTime(f.Snap.Now)
	pod.Status = corev1.PodStatus{
		Phase:                 corev1.PodFailed,
		InitContainerStatuses: []corev1.ContainerStatus{{Name: "secrets", State: workload.Exited(2).State}},
	}
	return pod
}

func TestVolumeBackupNamesAFailedInitContainer(t *testing.T) {
	f := stewardtest.WithBackupRequest(t)
	f.App.Spec.Database = nil
	f.UpdateBackupStatus()
	f.Snap.Volume.Backup = f.EndedJob("shop.backup-now", batchv1.JobFailed)
	pod := failInitContainer(f, f.Snap.Volume.Backup)
	f.Expect(backup.VolumeProblem(f.App, f.Snap)).To(MatchError(ContainSubstring(initFailure)))

	pod.CreationTimestamp = metav1.NewTime(f.App.Status.Volume.LastSuccessfulBackup.Add(-time.Hour))
	f.Expect(backup.VolumeProblem(f.App, f.Snap)).To(MatchError(ContainSubstring("could not create a pod")), "a backup has succeeded since")
}

func TestVolumeRestoreNamesAFailedInitContainer(t *testing.T) {
	f := stewardtest.WithVolume(t, "restore: {repository: old}")
	f.Snap.Volume.Restore = f.EndedJob("shop.restore", batchv1.JobFailed)
	failInitContainer(f, f.Snap.Volume.Restore)
	f.Expect(guard.VolumeRestoreProblem(f.App, f.Snap)).To(MatchError(ContainSubstring(initFailure)))
}
