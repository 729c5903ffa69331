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

// A new value of the annotation backup asks for a backup. The database goes first, so that the snapshot of the volume
// has the files that its rows refer to.
//
//  1. status.backup takes the request, once the previous request has ended.
//  2. Each part that is Running in the saved status gets a Backup or a Job. All requests use the same names for these.
//  3. The status gets the result, and never changes it.

const (
	// requestPrefix begins the subject of a requested backup.
	requestPrefix = "request "
	// startTimeout ends a request whose object is refused, or gets no running pod.
	startTimeout = 5 * time.Minute

	seeStatus = "see kubectl terdut status -n %s sapp/%s"
)

// NextStatus returns status.backup after this reconcile. refusals say why objects could not be created.
func NextStatus(
	app *steward.Application, snap *live.Snapshot, dbFacts *database.Facts, facts *Facts, refusals map[kinds.Ref]string,
) *steward.BackupStatus {
	request := app.Status.Backup.DeepCopy()
	token := v1alpha1.Token(app, steward.AnnotationBackup)
	isIdle := request == nil || request.CompletionTime != nil
	if isIdle && (token == "" || request != nil && request.Request == token) {
		return request
	}
	if isIdle {
		request = takeRequest(app, snap, token)
	}
	if request.Database.Is(steward.BackupRunning) {
		progress := databaseProgress(app, snap, dbFacts, facts, request)
		request.Database = failIfOverdue(snap, progress, request.StartTime, refusals[requestedBackupRef(app)])
	}
	switch {
	case !request.Volume.Is(steward.BackupRunning):
	case request.Database.Is(steward.BackupRunning):
		request.Volume = runningPart("waiting for the backup of the database")
	default:
		begun := cmp.Or(ptr.Deref(request.Database, steward.BackupPart{}).CompletionTime, &request.StartTime)
		request.Volume = failIfOverdue(snap, volumeProgress(app, snap, request), *begun, refusals[spec.VolumeBackupJob(app)])
	}
	if !request.Database.Is(steward.BackupRunning) && !request.Volume.Is(steward.BackupRunning) {
		request.CompletionTime = timestamp(snap)
	}
	return request
}

// takeRequest returns the first status of a request.
func takeRequest(app *steward.Application, snap *live.Snapshot, token string) *steward.BackupStatus {
	first := runningPart("")
	if app.Status.Effective == nil {
		first = failedPart(snap, "the request came with a new or restored Application, and may be an old one: ask again")
	}
	request := &steward.BackupStatus{Request: token, StartTime: *timestamp(snap)}
	if spec.Effective(app).BackupSchedule != "" {
		request.Database = first.DeepCopy()
	}
	if spec.VolumeBackupSchedule(app, snap.Site) != "" {
		request.Volume = first.DeepCopy()
	}
	return request
}

// failIfOverdue fails a running part that has taken too long, or whose object has been refused for too long.
func failIfOverdue(snap *live.Snapshot, part *steward.BackupPart, begun metav1.Time, refusal string) *steward.BackupPart {
	switch age := snap.Now.Sub(begun.Time); {
	case !part.Is(steward.BackupRunning):
	case refusal != "" && age >= startTimeout:
		return failedPart(snap, "%s", refusal)
	case refusal != "":
		return runningPart("%s", refusal)
	case age >= runTimeout:
		return failedPart(snap, "it has no result after %.0f hours (%s)", runTimeout.Hours(), part.Message)
	}
	return part
}

// subjectOf identifies a request, even if its value was used before.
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
