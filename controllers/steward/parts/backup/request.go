package backup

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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// A new value of the annotation backup asks for a backup of the database, and then of the volume, which so has a file for each row.
//
//  1. status.backup takes the request, once the one before it has ended.
//  2. Each part that is Running in the saved status gets its object. That has one name for all requests, and replaces the last.
//  3. The status gets the result, and never changes it.

const (
	// requestPrefix begins the subject of a requested backup.
	requestPrefix = "request "
	// BackupStartTimeout ends a request whose object is refused, or gets no running pod.
	BackupStartTimeout = 5 * time.Minute

	seeStatus = "see kubectl terdut status -n %s sapp/%s"
)

// requestedBackup returns the Backup of the last request.
func requestedBackup(app *steward.Application) kinds.Ref {
	return kinds.Backup.Named(spec.Database(app).Name + "-requested")
}

// backsUpDatabase reports whether a requested backup of the database has no result yet.
func backsUpDatabase(app *steward.Application) bool {
	return app.Status.Backup != nil && app.Status.Backup.Database.Is(steward.BackupRunning)
}

// subjectOf identifies a request, even if its value was used before.
func subjectOf(request *steward.BackupStatus) string {
	return requestPrefix + spec.Digest(fmt.Appendf(nil, "%d %s", request.StartTime.Unix(), request.Request))
}

func RunningPart(format string, args ...any) *steward.BackupPart {
	return &steward.BackupPart{Phase: steward.BackupRunning, Message: fmt.Sprintf(format, args...)}
}

func failedPart(snap *live.Snapshot, format string, args ...any) *steward.BackupPart {
	return &steward.BackupPart{Phase: steward.BackupFailed, Message: fmt.Sprintf(format, args...), CompletionTime: timestamp(snap)}
}

func timestamp(snap *live.Snapshot) *metav1.Time {
	return &metav1.Time{Time: snap.Now.Truncate(time.Second)}
}

// NextBackupStatus returns status.backup after this reconcile. refusals say why objects could not be created.
func NextBackupStatus(app *steward.Application, snap *live.Snapshot, dbFacts *database.Facts, facts *Facts, refusals map[kinds.Ref]string) *steward.BackupStatus {
	out := app.Status.Backup.DeepCopy()
	token := v1alpha1.Token(app, steward.AnnotationBackup)
	isIdle := out == nil || out.CompletionTime != nil
	if isIdle && (token == "" || out != nil && out.Request == token) {
		return out
	}
	if isIdle {
		out = takeRequest(app, snap, token)
	}
	if out.Database.Is(steward.BackupRunning) {
		out.Database = failIfOverdue(snap, databaseProgress(app, snap, dbFacts, facts, out), out.StartTime, refusals[requestedBackup(app)])
	}
	switch {
	case !out.Volume.Is(steward.BackupRunning):
	case out.Database.Is(steward.BackupRunning):
		out.Volume = RunningPart("waiting for the backup of the database")
	default:
		begun := cmp.Or(ptr.Deref(out.Database, steward.BackupPart{}).CompletionTime, &out.StartTime)
		out.Volume = failIfOverdue(snap, volumeProgress(app, snap, out), *begun, refusals[spec.VolumeBackupJob(app)])
	}
	if !out.Database.Is(steward.BackupRunning) && !out.Volume.Is(steward.BackupRunning) {
		out.CompletionTime = timestamp(snap)
	}
	return out
}

// takeRequest returns the first status of a request.
func takeRequest(app *steward.Application, snap *live.Snapshot, token string) *steward.BackupStatus {
	first := RunningPart("")
	if app.Status.Effective == nil {
		first = failedPart(snap, "the request came with a new or restored Application, and may be an old one: ask again")
	}
	out := &steward.BackupStatus{Request: token, StartTime: *timestamp(snap)}
	if spec.Effective(app).BackupSchedule != "" {
		out.Database = first.DeepCopy()
	}
	if spec.VolumeBackupTimes(app, snap.Site) != "" {
		out.Volume = first.DeepCopy()
	}
	return out
}

// failIfOverdue returns a part that has failed if it has run, or its object was refused, for too long since it has begun.
func failIfOverdue(snap *live.Snapshot, part *steward.BackupPart, begun metav1.Time, refusal string) *steward.BackupPart {
	switch age := snap.Now.Sub(begun.Time); {
	case !part.Is(steward.BackupRunning):
	case refusal != "" && age >= BackupStartTimeout:
		return failedPart(snap, "%s", refusal)
	case refusal != "":
		return RunningPart("%s", refusal)
	case age >= BackupTimeout:
		return failedPart(snap, "it has no result after %.0f hours (%s)", BackupTimeout.Hours(), part.Message)
	}
	return part
}

// databaseSubject returns what the Backup of a request is made for. Another archive needs another Backup.
func databaseSubject(snap *live.Snapshot, request *steward.BackupStatus) string {
	store, folder := cnpg.Archive(snap.Database)
	return subjectOf(request) + " " + store + "/" + folder
}

// currentBackup returns the Backup if it is that of a request, or nil.
func currentBackup(snap *live.Snapshot, facts *Facts, request *steward.BackupStatus) *cnpg.Backup {
	if existing := facts.RequestedBackup; existing != nil && existing.Annotations[spec.AnnotationMadeFor] == databaseSubject(snap, request) {
		return existing
	}
	return nil
}

// databaseObstacle returns the part of a request whose Backup cannot be created now, or nil.
func databaseObstacle(app *steward.Application, snap *live.Snapshot, dbFacts *database.Facts) *steward.BackupPart {
	cluster := snap.Database
	_, folder := cnpg.Archive(cluster)
	switch noStore := lacksDatabaseStore(snap); {
	case spec.Effective(app).BackupSchedule == "":
		return failedPart(snap, "its backups were turned off")
	case app.Spec.Suspended:
		return failedPart(snap, "the Application is suspended: remove spec.suspended, and ask again")
	case noStore != nil:
		return failedPart(snap, "%s", noStore.Message)
	case !cnpg.HasStarted(cluster), cluster.DeletionTimestamp != nil:
		return failedPart(snap, "it has no data to back up, because it is new, lost or being restored: "+seeStatus, app.Namespace, app.Name)
	case cnpg.IsUpgrading(cluster), database.StopsForUpgrade(app, snap, dbFacts):
		return RunningPart("waiting for the major upgrade to end")
	case folder == "", database.WritesToOriginal(app, snap), !snap.ClusterServes(), cluster.Annotations[cnpg.AnnotationHibernation] == "on":
		return RunningPart("waiting until %s is ready", spec.Database(app).Ref)
	}
	return nil
}

// databaseProgress returns how far the backup of the database is. One of the primary completes only once the WAL that it needs
// is archived, so it can be restored at once.
func databaseProgress(app *steward.Application, snap *live.Snapshot, dbFacts *database.Facts, facts *Facts, request *steward.BackupStatus) *steward.BackupPart {
	existing := currentBackup(snap, facts, request)
	switch obstacle := databaseObstacle(app, snap, dbFacts); {
	case existing != nil && existing.Status.Phase == "completed" && existing.Status.BackupID == "":
		return failedPart(snap, "%s has completed without an ID: ask the platform team to check the barman-cloud plugin", requestedBackup(app))
	case existing != nil && existing.Status.Phase == "completed":
		_, folder := cnpg.Archive(snap.Database)
		return &steward.BackupPart{
			Phase: steward.BackupSucceeded, CompletionTime: timestamp(snap),
			Folder: folder, ID: existing.Status.BackupID, Version: int32(snap.Database.Status.Data.MajorVersion),
		}
	case obstacle != nil:
		return obstacle
	case existing == nil, existing.Status.Phase == "":
		return RunningPart("starting %s", requestedBackup(app))
	case existing.Status.Phase == "pending":
		return RunningPart("waiting for another backup to end, or for the primary")
	case cnpg.PluginPending(existing.Status.Error):
		return RunningPart("waiting for the database to restart with the backup plugin")
	case cnpg.BackupHasFailed(existing):
		return failedPart(snap, "%s. %s", status.Shorten(existing.Status.Error), howToCheckBackups(app, snap.Site))
	}
	return RunningPart("copying the data")
}

// currentSnapshot returns the Job if it is that of a request, or nil.
func currentSnapshot(app *steward.Application, snap *live.Snapshot, request *steward.BackupStatus) *batchv1.Job {
	if job := snap.Volume.Backup; job != nil && job.Annotations[spec.AnnotationMadeFor] == repositoryName(app, snap)+" "+subjectOf(request) {
		return job
	}
	return nil
}

// requestedSnapshot returns the subject of the Job that a request needs now, or "". Another run may end first. After a failure,
// the Job stays for its log, and is repeated as any other.
func requestedSnapshot(app *steward.Application, snap *live.Snapshot) string {
	request := app.Status.Backup
	if request == nil || backsUpDatabase(app) {
		return ""
	}
	job := snap.Volume.Backup
	hasTurn := job == nil || live.JobHasEnded(job) || currentSnapshot(app, snap, request) != nil
	isUnmended := reportedBackupFailure(app) != nil && isNewBackup(app, snap, &request.StartTime)
	if request.Volume.Is(steward.BackupRunning) && hasTurn || request.Volume.Is(steward.BackupFailed) && isUnmended {
		return subjectOf(request)
	}
	return ""
}

// volumeProgress returns how far the backup of the volume is.
func volumeProgress(app *steward.Application, snap *live.Snapshot, request *steward.BackupStatus) *steward.BackupPart {
	job := currentSnapshot(app, snap, request)
	switch noStore := lacksVolumeStore(snap); {
	case live.JobCondition(job, batchv1.JobComplete) != nil:
		ended := cmp.Or(job.Status.CompletionTime.DeepCopy(), timestamp(snap))
		return &steward.BackupPart{Phase: steward.BackupSucceeded, CompletionTime: ended, Folder: repositoryName(app, snap)}
	case spec.VolumeBackupTimes(app, snap.Site) == "":
		return failedPart(snap, "its backups were turned off")
	case app.Spec.Suspended:
		return failedPart(snap, "the Application is suspended: remove spec.suspended, and ask again")
	case noStore != nil:
		return failedPart(snap, "%s", noStore.Message)
	case repositoryName(app, snap) == "", snap.ClaimOrEmpty(spec.Volume(app)).Status.Phase != corev1.ClaimBound:
		return failedPart(snap, "it has no files to back up, because it is new, lost or being restored: "+seeStatus, app.Namespace, app.Name)
	case live.JobCondition(job, batchv1.JobFailed) != nil:
		return failedPart(snap, "%s", backupFailure(app, snap).Message)
	case job != nil:
		return runProgress(app, snap, job)
	}
	if other := snap.Volume.Backup; len(currentSchedule(app, snap).Status.Active) == 0 && (other == nil || live.JobHasEnded(other)) {
		return RunningPart("starting %s", spec.VolumeBackupJob(app))
	}
	if stuck := stuckBackup(app, snap); stuck != nil {
		return RunningPart("waiting for another backup to end, but %s", stuck.Message)
	}
	return RunningPart("waiting for another backup to end")
}

// runProgress returns how far a Job is that has not ended.
func runProgress(app *steward.Application, snap *live.Snapshot, job *batchv1.Job) *steward.BackupPart {
	isLate := snap.Now.Sub(job.CreationTimestamp.Time) >= BackupStartTimeout
	hasPod := len(snap.Volume.PodsWithLabel(batchv1.ControllerUidLabel, string(job.UID))) > 0
	switch stuck := stuckBackup(app, snap); {
	case stuck != nil && isLate:
		return failedPart(snap, "%s", stuck.Message)
	case stuck != nil:
		return RunningPart("%s", stuck.Message)
	case !hasPod && isLate:
		return failedPart(snap, "Job %s has no pod, which a quota or a policy may refuse: see kubectl -n %s events", job.Name, job.Namespace)
	case !hasPod:
		return RunningPart("starting %s", spec.VolumeBackupJob(app))
	}
	return RunningPart("copying the files")
}

// RenderRequested returns the Backup while a request needs it. Afterwards it stays until the next request, as no Backup is pruned.
func RenderRequested(app *steward.Application, snap *live.Snapshot, dbFacts *database.Facts, facts *Facts) []child.Child {
	if !backsUpDatabase(app) || databaseObstacle(app, snap, dbFacts) != nil {
		return nil
	}
	request := app.Status.Backup
	if !databaseProgress(app, snap, dbFacts, facts, request).Is(steward.BackupRunning) {
		return nil
	}
	return []child.Child{oneShotBackup(app, snap, requestedBackup(app), databaseSubject(snap, request), facts.RequestedBackup)}
}
