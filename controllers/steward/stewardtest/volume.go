package stewardtest

import (
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/backup"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// WithVolume returns a fixture for an Application with a volume. Its PersistentVolumeClaim is bound, and the namespace
// has the store and the password that restic needs. The fields parameter is YAML that is added to spec.volume.
func WithVolume(t *testing.T, fields string) *Fixture {
	t.Helper()
	f := New(t, "{workload: {image: 'shop:1'}, volume: {storage: 1Gi, paths: {media: /media}, "+fields+"}}")
	f.Snap.Site.VolumeBackupSecret = "restic"
	f.Snap.Volume.AssumeStore()
	f.Exists(f.Child("PersistentVolumeClaim shop-data").Object)
	claim := f.Snap.Claims["shop-data"]
	claim.UID = "claim"
	claim.CreationTimestamp = metav1.NewTime(f.Snap.Now)
	claim.Status.Phase = corev1.ClaimBound
	return f
}

// WithBackupRequest returns a fixture for an Application that has the annotation to request an on-demand backup. Its
// database is ready, and its volume was last backed up an hour ago.
func WithBackupRequest(t *testing.T) *Fixture {
	t.Helper()
	f := WithVolume(t, "")
	f.App.Spec.Database = &v1alpha1.Database{Version: "17"}
	f.Exists(f.Child("Cluster shop-db").Object)
	f.Snap.Database.CreationTimestamp = metav1.NewTime(f.Snap.Now)
	f.Snap.Database.Status.Conditions = []metav1.Condition{{Type: "Ready", Status: metav1.ConditionTrue}}
	f.Snap.Database.Status.Data.MajorVersion = 17
	f.Snap.Volume.Schedule = apply.As[batchv1.CronJob](f.Child("CronJob shop.backup").Object)
	f.Snap.Volume.Schedule.Status.LastSuccessfulTime = &metav1.Time{Time: f.Snap.Now}
	f.App.Status.Volume = backup.VolumeSummary(f.App, f.Snap)
	f.App.Status.Effective = spec.Effective(f.App)
	f.App.Annotations = map[string]string{v1alpha1.AnnotationBackup: "1"}
	f.Snap.Now = f.Snap.Now.Add(time.Hour)
	return f
}

// EndedJob returns the rendered Job with the given name, with a status in which it has completed or failed at the
// snapshot's current time.
func (f *Fixture) EndedJob(name string, end batchv1.JobConditionType) *batchv1.Job {
	job := apply.As[batchv1.Job](f.Child("Job " + name).Object)
	job.UID = "job"
	job.Status.Conditions = []batchv1.JobCondition{
		{Type: end, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(f.Snap.Now)},
	}
	if end == batchv1.JobComplete {
		job.Status.CompletionTime = &metav1.Time{Time: f.Snap.Now}
	}
	return job
}

// ResticExits simulates that restic has just exited with the given code and message in a pod of a Job. That pod
// replaces all of the volume's backup and restore pods in the snapshot.
func (f *Fixture) ResticExits(job *batchv1.Job, code int32, message string) {
	pod := corev1.Pod{ObjectMeta: job.Spec.Template.ObjectMeta}
	pod.Labels[batchv1.ControllerUidLabel] = string(job.UID)
	exit := &corev1.ContainerStateTerminated{ExitCode: code, Message: message, FinishedAt: metav1.NewTime(f.Snap.Now)}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{
		{Name: restic.Container, State: corev1.ContainerState{Terminated: exit}},
	}
	f.Snap.Volume.Pods = []corev1.Pod{pod}
}

// UpdateBackupStatus computes the next status.backup as a reconcile would, stores it in the Application and returns
// it.
func (f *Fixture) UpdateBackupStatus() *v1alpha1.BackupStatus {
	f.App.Status.Backup = backup.NextStatus(f.App, f.Snap, &f.Facts.Database, &f.Facts.Backup, nil)
	return f.App.Status.Backup
}
