package render

import (
	"cmp"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// A new value of the annotation backup asks for a backup of the database, and then of the volume, which so has a file for each row.
//
//  1. status.backup takes the request, once the one before it has ended.
//  2. Each part that is Running in the saved status gets its object. That has one name for all requests, and replaces the last.
//  3. The status gets the result, and never changes it.

const (
	// requestPrefix begins the subject of a requested backup.
	requestPrefix = "request "
	// backupStartTimeout ends a request whose object is refused, or gets no running pod.
	backupStartTimeout = 5 * time.Minute

	seeStatus = "see kubectl terdut status -n %s sapp/%s"
)

// RequestedBackup returns the Backup of the last request.
func RequestedBackup(app *steward.Application) Ref {
	return Backup.Named(Database(app).Name + "-requested")
}

// BacksUpDatabase reports whether a requested backup of the database has no result yet.
func BacksUpDatabase(app *steward.Application) bool {
	return app.Status.Backup != nil && app.Status.Backup.Database.Is(steward.BackupRunning)
}

// subjectOf identifies a request, even if its value was used before.
func subjectOf(request *steward.BackupStatus) string {
	return requestPrefix + digest(fmt.Appendf(nil, "%d %s", request.StartTime.Unix(), request.Request))
}

func runningPart(format string, args ...any) *steward.BackupPart {
	return &steward.BackupPart{Phase: steward.BackupRunning, Message: fmt.Sprintf(format, args...)}
}

func (r *renderer) failedPart(format string, args ...any) *steward.BackupPart {
	return &steward.BackupPart{Phase: steward.BackupFailed, Message: fmt.Sprintf(format, args...), CompletionTime: r.timestamp()}
}

func (r *renderer) timestamp() *metav1.Time {
	return &metav1.Time{Time: r.in.Now.Truncate(time.Second)}
}

// NextBackupStatus returns status.backup after this reconcile. refusals say why objects could not be created.
func NextBackupStatus(app *steward.Application, in Inputs, refusals map[Ref]string) *steward.BackupStatus {
	out := app.Status.Backup.DeepCopy()
	token := v1alpha1.Token(app, steward.AnnotationBackup)
	isIdle := out == nil || out.CompletionTime != nil
	if isIdle && (token == "" || out != nil && out.Request == token) {
		return out
	}
	r := &renderer{app: app, in: in, effective: Effective(&app.Spec)}
	if isIdle {
		out = r.takeRequest(token)
	}
	if out.Database.Is(steward.BackupRunning) {
		out.Database = r.failIfOverdue(r.databaseProgress(out), out.StartTime, refusals[RequestedBackup(app)])
	}
	switch {
	case !out.Volume.Is(steward.BackupRunning):
	case out.Database.Is(steward.BackupRunning):
		out.Volume = runningPart("waiting for the backup of the database")
	default:
		begun := cmp.Or(ptr.Deref(out.Database, steward.BackupPart{}).CompletionTime, &out.StartTime)
		out.Volume = r.failIfOverdue(r.volumeProgress(out), *begun, refusals[VolumeBackupJob(app)])
	}
	if !out.Database.Is(steward.BackupRunning) && !out.Volume.Is(steward.BackupRunning) {
		out.CompletionTime = r.timestamp()
	}
	return out
}

// takeRequest returns the first status of a request.
func (r *renderer) takeRequest(token string) *steward.BackupStatus {
	first := runningPart("")
	if r.app.Status.Effective == nil {
		first = r.failedPart("the request came with a new or restored Application, and may be an old one: ask again")
	}
	out := &steward.BackupStatus{Request: token, StartTime: *r.timestamp()}
	if r.effective.BackupSchedule != "" {
		out.Database = first.DeepCopy()
	}
	if VolumeBackupTimes(r.app, r.in.Site) != "" {
		out.Volume = first.DeepCopy()
	}
	return out
}

// failIfOverdue returns a part that has failed if it has run, or its object was refused, for too long since it has begun.
func (r *renderer) failIfOverdue(part *steward.BackupPart, begun metav1.Time, refusal string) *steward.BackupPart {
	switch age := r.in.Now.Sub(begun.Time); {
	case !part.Is(steward.BackupRunning):
	case refusal != "" && age >= backupStartTimeout:
		return r.failedPart("%s", refusal)
	case refusal != "":
		return runningPart("%s", refusal)
	case age >= backupTimeout:
		return r.failedPart("it has no result after %.0f hours (%s)", backupTimeout.Hours(), part.Message)
	}
	return part
}

// databaseSubject returns what the Backup of a request is made for. Another archive needs another Backup.
func (r *renderer) databaseSubject(request *steward.BackupStatus) string {
	store, folder := Archive(r.in.Database)
	return subjectOf(request) + " " + store + "/" + folder
}

// currentBackup returns the Backup if it is that of a request, or nil.
func (r *renderer) currentBackup(request *steward.BackupStatus) *LiveData[struct{}] {
	if existing := r.in.RequestedBackup; existing != nil && existing.Annotations[annotationMadeFor] == r.databaseSubject(request) {
		return existing
	}
	return nil
}

// databaseObstacle returns the part of a request whose Backup cannot be created now, or nil.
func (r *renderer) databaseObstacle() *steward.BackupPart {
	cluster := r.in.Database
	_, folder := Archive(cluster)
	switch noStore := r.in.LacksDatabaseStore(); {
	case r.effective.BackupSchedule == "":
		return r.failedPart("its backups were turned off")
	case r.app.Spec.Suspended:
		return r.failedPart("the Application is suspended: remove spec.suspended, and ask again")
	case noStore != nil:
		return r.failedPart("%s", noStore.Message)
	case !HasStarted(cluster), cluster.DeletionTimestamp != nil:
		return r.failedPart("it has no data to back up, because it is new, lost or being restored: "+seeStatus, r.app.Namespace, r.app.Name)
	case IsUpgrading(cluster), r.stopsForUpgrade():
		return runningPart("waiting for the major upgrade to end")
	case folder == "", r.writesToOriginal(), !r.clusterServes(), cluster.Annotations[AnnotationHibernation] == "on":
		return runningPart("waiting until %s is ready", Database(r.app).Ref)
	}
	return nil
}

// renderRequestedBackup returns the Backup while a request needs it. Afterwards it stays until the next request, as no Backup is pruned.
func (r *renderer) renderRequestedBackup() []Child {
	if !BacksUpDatabase(r.app) || r.databaseObstacle() != nil {
		return nil
	}
	request := r.app.Status.Backup
	if !r.databaseProgress(request).Is(steward.BackupRunning) {
		return nil
	}
	return []Child{r.oneShotBackup(RequestedBackup(r.app), r.databaseSubject(request), r.in.RequestedBackup)}
}

// databaseProgress returns how far the backup of the database is. One of the primary completes only once the WAL that it needs
// is archived, so it can be restored at once.
func (r *renderer) databaseProgress(request *steward.BackupStatus) *steward.BackupPart {
	existing := r.currentBackup(request)
	switch obstacle := r.databaseObstacle(); {
	case existing != nil && existing.Status.Phase == "completed" && existing.Status.BackupID == "":
		return r.failedPart("%s has completed without an ID: ask the platform team to check the barman-cloud plugin", RequestedBackup(r.app))
	case existing != nil && existing.Status.Phase == "completed":
		_, folder := Archive(r.in.Database)
		return &steward.BackupPart{
			Phase: steward.BackupSucceeded, CompletionTime: r.timestamp(),
			Folder: folder, ID: existing.Status.BackupID, Version: int32(r.in.Database.Status.Data.MajorVersion),
		}
	case obstacle != nil:
		return obstacle
	case existing == nil, existing.Status.Phase == "":
		return runningPart("starting %s", RequestedBackup(r.app))
	case existing.Status.Phase == "pending":
		return runningPart("waiting for another backup to end, or for the primary")
	case PluginPending(existing.Status.Error):
		return runningPart("waiting for the database to restart with the backup plugin")
	case backupHasFailed(existing):
		return r.failedPart("%s. %s", status.Shorten(existing.Status.Error), HowToCheckBackups(r.app, r.in.Site))
	}
	return runningPart("copying the data")
}

// currentSnapshot returns the Job if it is that of a request, or nil.
func (r *renderer) currentSnapshot(request *steward.BackupStatus) *batchv1.Job {
	if job := r.in.Volume.Backup; job != nil && job.Annotations[annotationMadeFor] == r.repositoryName()+" "+subjectOf(request) {
		return job
	}
	return nil
}

// requestedSnapshot returns the subject of the Job that a request needs now, or "". Another run may end first. After a failure,
// the Job stays for its log, and is repeated as any other.
func (r *renderer) requestedSnapshot() string {
	request := r.app.Status.Backup
	if request == nil || BacksUpDatabase(r.app) {
		return ""
	}
	job := r.in.Volume.Backup
	hasTurn := job == nil || jobHasEnded(job) || r.currentSnapshot(request) != nil
	isUnmended := r.reportedBackupFailure() != nil && r.isNewBackup(&request.StartTime)
	if request.Volume.Is(steward.BackupRunning) && hasTurn || request.Volume.Is(steward.BackupFailed) && isUnmended {
		return subjectOf(request)
	}
	return ""
}

// volumeProgress returns how far the backup of the volume is.
func (r *renderer) volumeProgress(request *steward.BackupStatus) *steward.BackupPart {
	job := r.currentSnapshot(request)
	switch noStore := r.lacksVolumeStore(); {
	case JobCondition(job, batchv1.JobComplete) != nil:
		ended := cmp.Or(job.Status.CompletionTime.DeepCopy(), r.timestamp())
		return &steward.BackupPart{Phase: steward.BackupSucceeded, CompletionTime: ended, Folder: r.repositoryName()}
	case VolumeBackupTimes(r.app, r.in.Site) == "":
		return r.failedPart("its backups were turned off")
	case r.app.Spec.Suspended:
		return r.failedPart("the Application is suspended: remove spec.suspended, and ask again")
	case noStore != nil:
		return r.failedPart("%s", noStore.Message)
	case r.repositoryName() == "", r.liveClaim(Volume(r.app)).Status.Phase != string(corev1.ClaimBound):
		return r.failedPart("it has no files to back up, because it is new, lost or being restored: "+seeStatus, r.app.Namespace, r.app.Name)
	case JobCondition(job, batchv1.JobFailed) != nil:
		return r.failedPart("%s", r.backupFailure().Message)
	case job != nil:
		return r.runProgress(job)
	}
	if other := r.in.Volume.Backup; len(r.currentSchedule().Status.Active) == 0 && (other == nil || jobHasEnded(other)) {
		return runningPart("starting %s", VolumeBackupJob(r.app))
	}
	if stuck := r.stuckBackup(); stuck != nil {
		return runningPart("waiting for another backup to end, but %s", stuck.Message)
	}
	return runningPart("waiting for another backup to end")
}

// runProgress returns how far a Job is that has not ended.
func (r *renderer) runProgress(job *batchv1.Job) *steward.BackupPart {
	isLate := r.in.Now.Sub(job.CreationTimestamp.Time) >= backupStartTimeout
	hasPod := len(r.in.Volume.runs(batchv1.ControllerUidLabel, string(job.UID))) > 0
	switch stuck := r.stuckBackup(); {
	case stuck != nil && isLate:
		return r.failedPart("%s", stuck.Message)
	case stuck != nil:
		return runningPart("%s", stuck.Message)
	case !hasPod && isLate:
		return r.failedPart("Job %s has no pod, which a quota or a policy may refuse: see kubectl -n %s events", job.Name, job.Namespace)
	case !hasPod:
		return runningPart("starting %s", VolumeBackupJob(r.app))
	}
	return runningPart("copying the files")
}
