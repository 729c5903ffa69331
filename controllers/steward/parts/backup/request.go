package backup

import (
	"cmp"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// A user requests a backup by setting the Application's backup annotation to a new value. The database is backed up
// before the volume, so that the volume snapshot contains every file that the database rows refer to.
//
//  1. Once the previous request has finished, the operator records the new request in status.backup.
//  2. It creates a Backup for the database and a Job for the volume, but only if the persisted status lists them as
//     Running. Every request reuses the same object names.
//  3. It records the result in status.backup, and never changes that result afterwards.

const (
	// requestPrefix is the start of the string that identifies a backup request (see subjectOf). It distinguishes
	// requested backups from those that the operator starts by itself.
	requestPrefix = "request "
	// startTimeout is how long a requested backup may take to start. After that, the request fails if its Backup or Job
	// is still being rejected, or if the Job's pod cannot start.
	startTimeout = 5 * time.Minute

	seeStatus = "see kubectl terdut status -n %s sapp/%s"
)

// NextStatus returns the new value of status.backup, which tracks the most recent backup request. It accepts a new
// request if the previous one has finished, and updates the progress of a running one. The rejections map contains the
// error message for each Backup or Job that could not be created.
func NextStatus(
	app *steward.Application, snap *live.Snapshot, dbFacts *database.Facts, facts *Facts, rejections map[kinds.Ref]string,
) *steward.BackupStatus {
	request := app.Status.Backup.DeepCopy()
	token := v1alpha1.Token(app, steward.AnnotationBackup)
	isIdle := request == nil || request.CompletionTime != nil
	isNewRequest := token != "" && (request == nil || request.Request != token)
	if isIdle && !isNewRequest {
		return request
	}
	if isIdle {
		request = takeRequest(app, snap, token)
	}
	if request.Database.Is(steward.BackupRunning) {
		progress := databaseProgress(app, snap, dbFacts, facts, request)
		request.Database = failIfOverdue(snap, progress, request.StartTime, rejections[requestedBackupRef(app)])
	}
	if request.Volume.Is(steward.BackupRunning) {
		if request.Database.Is(steward.BackupRunning) {
			request.Volume = runningPart("waiting for the backup of the database")
		} else {
			begun := cmp.Or(ptr.Deref(request.Database, steward.BackupPart{}).CompletionTime, &request.StartTime)
			progress := volumeProgress(app, snap, request)
			request.Volume = failIfOverdue(snap, progress, *begun, rejections[spec.VolumeBackupJob(app)])
		}
	}
	if !request.Database.Is(steward.BackupRunning) && !request.Volume.Is(steward.BackupRunning) {
		request.CompletionTime = timestamp(snap)
	}
	return request
}

// takeRequest returns the initial status.backup for a new request. The token parameter is the value of the backup
// annotation. If the annotation was already present when the Application was created or restored, the request is marked
// as failed, because it may be an old one.
func takeRequest(app *steward.Application, snap *live.Snapshot, token string) *steward.BackupStatus {
	first := runningPart("")
	if app.Status.Effective == nil {
		first = failedPart(snap, "the request was ignored because it was already present when the Application was "+
			"created or restored, so it may be outdated. Request the backup again")
	}
	request := &steward.BackupStatus{Request: token, StartTime: *timestamp(snap)}
	if snap.BackupSchedule(app) != "" {
		request.Database = first.DeepCopy()
	}
	if snap.VolumeBackupSchedule(app) != "" {
		request.Volume = first.DeepCopy()
	}
	return request
}

// failIfOverdue applies the timeouts to the database or volume portion of a requested backup. A running backup normally
// fails after runTimeout. If its Backup or Job could not be created, it fails after the shorter startTimeout. The
// rejection parameter is the error from creating that object, or empty if there was none.
func failIfOverdue(snap *live.Snapshot, part *steward.BackupPart, begun metav1.Time, rejection string) *steward.BackupPart {
	if !part.Is(steward.BackupRunning) {
		return part
	}
	switch age := snap.Now.Sub(begun.Time); {
	case rejection != "" && age >= startTimeout:
		return failedPart(snap, "%s", rejection)
	case rejection != "":
		return runningPart("%s", rejection)
	case age >= runTimeout:
		return failedPart(snap, "the backup did not finish within %.0f hours (%s)", runTimeout.Hours(), part.Message)
	}
	return part
}

// subjectOf returns a string that uniquely identifies a backup request. It includes the start time, so two requests
// differ even if they use the same annotation value.
func subjectOf(request *steward.BackupStatus) string {
	return requestPrefix + spec.Digest(fmt.Appendf(nil, "%d %s", request.StartTime.Unix(), request.Request))
}

func runningPart(format string, args ...any) *steward.BackupPart {
	return &steward.BackupPart{Phase: steward.BackupRunning, Message: fmt.Sprintf(format, args...)}
}

func failedPart(snap *live.Snapshot, format string, args ...any) *steward.BackupPart {
	return &steward.BackupPart{
		Phase:          steward.BackupFailed,
		Message:        fmt.Sprintf(format, args...),
		CompletionTime: timestamp(snap),
	}
}

func timestamp(snap *live.Snapshot) *metav1.Time {
	return &metav1.Time{Time: snap.Now.Truncate(time.Second)}
}
