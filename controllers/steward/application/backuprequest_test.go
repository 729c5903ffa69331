package application

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/backup"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	requestedBackup = "Backup shop-db-requested"
	requestedJob    = "Job shop.backup-now"
)

// newRequestFixture returns an Application whose database and volume serve and have backups, and that asks for one.
func newRequestFixture(t *testing.T) *fixture {
	t.Helper()
	f := newVolumeFixture(t, "")
	f.app.Spec.Database = &v1alpha1.Database{Version: "17"}
	f.exists(f.child("Cluster shop-db").Object)
	f.in.Database.CreationTimestamp = metav1.NewTime(f.in.Now)
	f.in.Database.Status.Conditions = []metav1.Condition{{Type: "Ready", Status: metav1.ConditionTrue}}
	f.in.Database.Status.Data.MajorVersion = 17
	f.in.Volume.Schedule = apply.As[batchv1.CronJob](f.child("CronJob shop.backup").Object)
	f.in.Volume.Schedule.Status.LastSuccessfulTime = &metav1.Time{Time: f.in.Now}
	f.app.Status.Volume = backup.VolumeSummary(f.app, f.in)
	f.app.Status.Effective = spec.Effective(f.app)
	f.app.Annotations = map[string]string{v1alpha1.AnnotationBackup: "1"}
	f.in.Now = f.in.Now.Add(time.Hour)
	return f
}

// answer saves and returns the next status.backup.
func (f *fixture) answer() *v1alpha1.BackupStatus {
	f.app.Status.Backup = backup.NextBackupStatus(f.app, f.in, &f.facts.Database, &f.facts.Backup, nil)
	return f.app.Status.Backup
}

// backupIs creates the requested Backup with a status.
func (f *fixture) backupIs(status cnpg.BackupStatus) {
	f.facts.Backup.RequestedBackup = apply.As[cnpg.Backup](f.child(requestedBackup).Object)
	f.facts.Backup.RequestedBackup.CreationTimestamp = metav1.NewTime(f.in.Now)
	f.facts.Backup.RequestedBackup.Status = status
}

func TestRequestedBackup(t *testing.T) {
	f := newRequestFixture(t)
	f.Expect(f.child(requestedBackup).Object).To(BeNil(), "the status has the request first")
	f.answer()
	f.Expect(f.field(requestedBackup, "{.spec.target}")).To(Equal("primary"))
	f.Expect(f.child(requestedJob).Object).To(BeNil(), "the files come after the rows")

	f.backupIs(cnpg.BackupStatus{Phase: "completed", BackupID: "20261203T101200"})
	f.app.Annotations[v1alpha1.AnnotationBackup] = "2"
	f.Expect(f.answer()).To(And(HaveField("Request", "1"), HaveField("CompletionTime", BeNil())), "the next request waits")
	f.Expect(f.field(requestedJob, `{..env[?(@.name=="TAGS")].value}`)).To(Equal("complete,requested"))
	f.in.Volume.Backup = f.job("shop.backup-now", batchv1.JobComplete)
	f.Expect(f.yaml(f.answer())).To(MatchYAML(`{request: "1", startTime: "2026-12-03T10:12:00Z", completionTime: "2026-12-03T10:12:00Z",
    database: {phase: Succeeded, completionTime: "2026-12-03T10:12:00Z", folder: prod-shop-db-20261203t091200-17,
      id: 20261203T101200, version: 17},
    volume: {phase: Succeeded, completionTime: "2026-12-03T10:12:00Z", folder: ` + f.app.Status.Volume.Repository + `}}`))
	f.Expect(f.child(requestedJob).Object).To(BeNil())

	f.app.Annotations[v1alpha1.AnnotationBackup] = "1"
	f.Expect(f.answer().CompletionTime).NotTo(BeNil(), "an answer stays")
	f.app.Annotations[v1alpha1.AnnotationBackup] = "2"
	f.Expect(f.answer().Database.Phase).To(Equal(v1alpha1.BackupRunning), "the last Backup is not its result")
	f.Expect(f.child(requestedBackup).Obsolete).To(BeTrue())
}

func TestRequestThatGetsNoBackup(t *testing.T) {
	for name, c := range map[string]struct {
		change           func(*fixture)
		database, volume string
	}{
		"suspended": {
			func(f *fixture) { f.app.Spec.Suspended = true }, "Failed: the Application is suspended", "Failed: the Application is susp",
		},
		"old token": {func(f *fixture) { f.app.Status.Effective = nil }, "Failed: the request came with", "Failed: the request came with"},
		"lost": {
			func(f *fixture) {
				f.in.Database = nil
				f.in.Claims = nil
			}, "Failed: it has no data", "Failed: it has no files",
		},
		"being restored": {
			func(f *fixture) {
				f.in.Database.Status = cnpg.ClusterStatus{}
				f.in.Claims["shop-data"].Annotations[guard.AnnotationRestoreState] = guard.RestorePending
			}, "Failed: it has no data", "Failed: it has no files",
		},
		"no store": {
			func(f *fixture) {
				f.in.BackupStoreExists = false
				f.in.Volume.Store = nil
			}, "Failed: the database is not backed up, because the namespace has no", "Failed: the volume is not backed up",
		},
		"major upgrade": {
			func(f *fixture) { f.in.Database.Status.Data.MajorVersion = 16 }, "Running: waiting for the major upgrade", "Running: waiting",
		},
		"archive of the original": {
			func(f *fixture) { f.app.Namespace = "copy" }, "Running: waiting until Cluster shop-db is ready", "Running: waiting",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newRequestFixture(t)
			c.change(f)
			got := f.answer()
			f.Expect(got.Database.Phase + ": " + got.Database.Message).To(HavePrefix(c.database))
			f.Expect(got.Volume.Phase + ": " + got.Volume.Message).To(HavePrefix(c.volume))
			f.Expect(f.child(requestedBackup).Object).To(BeNil())
			f.Expect(f.child(requestedJob).Object).To(BeNil())
			f.in.Now = f.in.Now.Add(backup.BackupTimeout)
			f.Expect(f.answer().Database.Phase).To(Equal(v1alpha1.BackupFailed))
		})
	}
}

func TestRequestWithoutBackups(t *testing.T) {
	f := newRequestFixture(t)
	f.app.Spec.Tier = v1alpha1.TierDevelopment
	f.Expect(f.answer()).To(And(HaveField("Database", BeNil()), HaveField("Volume", BeNil()), HaveField("CompletionTime", Not(BeNil()))))
}

func TestRequestedBackupFails(t *testing.T) {
	f := newRequestFixture(t)
	f.answer()
	f.backupIs(cnpg.BackupStatus{Phase: "failed", Error: "requested plugin is not available"})
	f.in.Now = f.in.Now.Add(10 * time.Second)
	f.Expect(f.child(requestedBackup).Obsolete).To(BeTrue(), "that passes by itself")
	f.Expect(f.answer().Database.Phase).To(Equal(v1alpha1.BackupRunning))

	f.backupIs(cnpg.BackupStatus{Phase: "failed", Error: "exit status 4"})
	f.Expect(f.answer().Database).To(And(
		HaveField("Phase", v1alpha1.BackupFailed), HaveField("Message", HavePrefix("exit status 4. Check"))))
	f.in.Volume.Backup = f.job("shop.backup-now", batchv1.JobFailed)
	f.exits(f.in.Volume.Backup, restic.ExitWrongPassword, "")
	f.Expect(f.answer().Volume).To(And(HaveField("Phase", v1alpha1.BackupFailed), HaveField("Message", ContainSubstring("the password"))))

	problem := backup.VolumeBackupProblem(f.app, f.in)
	f.app.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionVolumeBackupReady, Reason: problem.Reason}}
	f.Expect(f.child(requestedJob)).To(And(HaveField("Object", Not(BeNil())), HaveField("Obsolete", false)), "it stays for its log")
	f.in.Now = f.in.Now.Add(backup.BackupRetryInterval)
	f.Expect(f.child(requestedJob).Obsolete).To(BeTrue(), "it is tried again, as the condition says")
}

func TestRequestedSnapshotWaits(t *testing.T) {
	f := newRequestFixture(t)
	f.app.Spec.Database = nil
	f.in.Volume.Schedule.Status.Active = []corev1.ObjectReference{{Name: "nightly"}}
	f.Expect(f.answer().Volume.Message).To(Equal("waiting for another backup to end"))
	f.Expect(f.child(requestedJob).Object).To(BeNil())

	f.in.Volume.Schedule.Status.Active = nil
	refusals := map[kinds.Ref]string{spec.VolumeBackupJob(f.app): "exceeded quota"}
	f.Expect(backup.NextBackupStatus(f.app, f.in, &f.facts.Database, &f.facts.Backup, refusals).Volume).To(Equal(backup.RunningPart("exceeded quota")))
	job := apply.As[batchv1.Job](f.child(requestedJob).Object)
	job.CreationTimestamp = metav1.NewTime(f.in.Now)
	f.in.Now = f.in.Now.Add(backup.BackupStartTimeout)
	f.Expect(backup.NextBackupStatus(f.app, f.in, &f.facts.Database, &f.facts.Backup, refusals).Volume.Phase).To(Equal(v1alpha1.BackupFailed))
	f.in.Volume.Backup = job
	f.Expect(f.answer().Volume).To(And(HaveField("Phase", v1alpha1.BackupFailed), HaveField("Message", ContainSubstring("has no pod"))))
}

func TestRestoreOfOneBackup(t *testing.T) {
	f := newFixture(t, "database: {restore: {archive: old, backup: 20261203T101200}}")
	f.exists(f.child("Cluster shop-db").Object)
	f.Expect(f.yaml(f.in.Database.Spec.Bootstrap.Recovery.Target)).To(MatchYAML("{backupID: 20261203T101200, targetImmediate: true}"))
	f.Expect(f.in.Database.Spec.RestoredFrom()).To(Equal(f.app.Spec.Database.Restore))
}
