// Package backup requests an on-demand backup of an Application from the operator, and lists the backups that can be
// restored.
//
// A request only reads and annotates the Application. The user therefore needs no permission to write CloudNativePG
// Clusters, Backups or Jobs.
package backup

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// ErrInterrupted is wrapped in the error that [Request.Run] returns if its context ends before the backup has finished.
var ErrInterrupted = errors.New("interrupted")

// Request contains the parameters of one on-demand backup. All fields are required.
type Request struct {
	// Client reads and annotates the Application.
	Client client.Client
	// App identifies the Application to back up.
	App client.ObjectKey
	// Database describes the database that the Application uses. The user is warned if the backup does not cover it.
	Database database.Usage
	// Status receives progress messages and warnings.
	Status *terminal.Output
	// Interval is the time between two reads of the Application. Patience is how long to wait for the operator to
	// accept the request while no other requested backup is running. Timeout limits the entire wait.
	Interval, Patience, Timeout time.Duration
}

// Result is the outcome of an on-demand backup, as reported by the operator.
type Result struct {
	*steward.BackupStatus
	// Restore contains the spec sections that restore this backup. It is nil unless every part of the backup (database
	// and volume) has succeeded.
	Restore *Blocks `json:"restore,omitempty"`
}

// Text returns the YAML that the user can paste into a spec to restore the backup. It returns "" if the backup failed.
func (r *Result) Text() string {
	if r.Restore == nil {
		return ""
	}
	return r.Restore.text("the backup of " + timeText(r.CompletionTime))
}

// Run requests the backup and waits until it has finished. If the operator reports that the backup failed, Run returns
// both the result and an error.
func (r Request) Run(ctx context.Context) (*Result, error) {
	app, err := r.send(ctx)
	if err == nil {
		app, err = r.await(ctx, app)
	}
	if err != nil && ctx.Err() != nil {
		return nil, fmt.Errorf("%w. If the backup was already requested, it continues in the background. For its "+
			"result, %s", ErrInterrupted, r.seeList())
	}
	if err != nil {
		return nil, err
	}
	return &Result{BackupStatus: app.Status.Backup, Restore: requestedBlocks(app)}, r.report(app)
}

func (r Request) seeList() string {
	return fmt.Sprintf("see kubectl terdut backup -n %s %s --list", r.App.Namespace, r.App.Name)
}

// send requests a backup by setting the backup annotation, and returns the updated Application. If the Application is
// suspended, paused or being deleted, send returns an error without setting the annotation, so that no request is left
// pending.
func (r Request) send(ctx context.Context) (*steward.Application, error) {
	app := &steward.Application{}
	if err := r.Client.Get(ctx, r.App, app); err != nil {
		return nil, err
	}
	if app.Spec.Suspended {
		return nil, fmt.Errorf("%s is suspended and cannot be backed up: %s. For its existing backups, %s",
			app.Name, spec.ResumeAdvice(app), r.seeList())
	}
	if err := checkAcceptsRequests(app); err != nil {
		return nil, err
	}
	before := app.DeepCopy()
	metav1.SetMetaDataAnnotation(&app.ObjectMeta, steward.AnnotationBackup, time.Now().UTC().Format(time.RFC3339Nano))
	return app, r.Client.Patch(ctx, app, client.MergeFrom(before))
}

// checkAcceptsRequests returns an error if the operator does not process backup requests for the Application, because
// it is paused or being deleted.
func checkAcceptsRequests(app *steward.Application) error {
	switch {
	case app.DeletionTimestamp != nil:
		return status.PermanentErrorf("%s is being deleted and can no longer be backed up", app.Name)
	case v1alpha1.IsOn(app, steward.Domain+"/paused"):
		return status.PermanentErrorf("%s cannot be backed up because %s", app.Name, resource.Application.PausedNote(app))
	}
	return nil
}

// await polls the Application until its status contains the result of our backup request, and then returns the
// Application. The result of a later request is accepted too, because a later request can overwrite our annotation
// before the operator has seen it.
func (r Request) await(ctx context.Context, app *steward.Application) (*steward.Application, error) {
	tokens := sets.New(v1alpha1.Token(app, steward.AnnotationBackup))
	idleSince := time.Now()
	pending, err := status.Await(ctx, r.Status, r.Interval, r.Timeout, func(ctx context.Context) (awaited string, _ error) {
		app = &steward.Application{}
		if err := r.Client.Get(ctx, r.App, app); err != nil {
			idleSince = time.Now()
			return "", err
		}
		token, taken := v1alpha1.Token(app, steward.AnnotationBackup), app.Status.Backup
		tokens.Insert(token)
		isOurs := taken != nil && tokens.Has(taken.Request)
		switch {
		case isOurs && taken.CompletionTime != nil:
			return "", nil
		case isOurs:
			awaited = progress(taken)
		case token == "":
			return "", status.PermanentErrorf("the %s annotation was removed before the operator saw the request. Request "+
				"the backup again", steward.AnnotationBackup)
		case taken != nil && taken.CompletionTime == nil:
			awaited = "waiting for an earlier backup request: " + progress(taken)
			idleSince = time.Now()
		case time.Since(idleSince) >= r.Patience:
			return "", status.PermanentErrorf("the operator did not accept the backup request within %s. The request stays "+
				"pending until the operator processes it. To find the cause, run kubectl terdut doctor, and then %s",
				r.Patience, resource.Application.Command("status", app))
		default:
			awaited = "waiting for the operator"
		}
		return awaited, checkAcceptsRequests(app)
	})
	if pending != "" {
		return nil, fmt.Errorf("the backup did not finish within %s and continues in the background (%s). Raise "+
			"--timeout to wait longer, or %s",
			r.Timeout, pending, r.seeList())
	}
	return app, err
}

// progress describes the part of the backup (database or volume) that is currently running.
func progress(taken *steward.BackupStatus) string {
	if taken.Database.Is(steward.BackupRunning) {
		return "database: " + taken.Database.Message
	}
	if taken.Volume.Is(steward.BackupRunning) {
		return "volume: " + taken.Volume.Message
	}
	return "finishing"
}

// report prints which data was backed up, and warns about a database or volume that has backups disabled. It returns an
// error that lists every failure, or an error if there was nothing to back up.
func (r Request) report(app *steward.Application) error {
	taken := app.Status.Backup
	isEmpty := taken.Database == nil && taken.Volume == nil
	switch note := otherDatabase(app, r.Database, ""); {
	case isEmpty && database.IsReferenced(app):
		return fmt.Errorf("nothing was backed up, because %s", note)
	case isEmpty:
		return fmt.Errorf("%s has no database or volume with backups enabled. Set spec.database.backup.enabled or "+
			"spec.volume.backup.enabled",
			app.Name)
	case note != "":
		r.Status.Say("warning: %s", note)
	}
	reportPart := func(name string, part *steward.BackupPart, exists bool) {
		switch {
		case part.Is(steward.BackupSucceeded):
			r.Status.Say("the %s was backed up to the folder %s", name, part.Folder)
		case part == nil && exists:
			r.Status.Say("warning: backups of the %s are disabled. To enable them, set spec.%[1]s.backup.enabled", name)
		}
	}
	reportPart("database", taken.Database, spec.Database(app).Managed)
	reportPart("volume", taken.Volume, spec.Volume(app).Managed)
	if failed := failures(taken); failed != "" {
		return errors.New(failed)
	}
	return nil
}

// failures returns a message for the parts of the backup (database and volume) that failed. It returns "" if none
// failed.
func failures(taken *steward.BackupStatus) string {
	var all []string
	if taken.Database.Is(steward.BackupFailed) {
		all = append(all, "the database was not backed up: "+taken.Database.Message)
	}
	if taken.Volume.Is(steward.BackupFailed) {
		all = append(all, "the volume was not backed up: "+taken.Volume.Message)
	}
	return strings.Join(all, "; ")
}
