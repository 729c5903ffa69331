// Package restore performs a point-in-time restore of an Application's database into a second Application. The package
// calls the first Application the original, the second one the copy, and the target time the moment.
//
// [Read] builds a [Plan], using the pure functions in moment.go, source.go, copy.go and plan.go. A [Restorer] then
// executes the plan. A restore never changes the original's data: at most, it commits an empty transaction and requests
// a backup.
package restore

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/backup"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/oneoff"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

// emptyTransaction is an SQL statement that changes no data but allocates a transaction ID, which makes PostgreSQL
// write a commit record to the WAL.
const emptyTransaction = "SELECT txid_current()"

// conflictBackoff controls the retries after an update conflict. It lasts long enough for the operator to finish its
// initial writes to a newly created Application.
var conflictBackoff = wait.Backoff{Steps: 10, Duration: 10 * time.Millisecond, Factor: 2}

var errRejected = errors.New("the cluster rejected the Application for the restored copy")

// Console runs psql against the database of the original Application.
type Console interface {
	// PSQL runs psql with the given options. It is implemented by [oneoff.Runner].
	PSQL(ctx context.Context, options oneoff.Database, tty bool) error
}

// Restorer executes a [Plan]. All fields are required.
type Restorer struct {
	*Plan
	// Client creates and updates the copy, and requests backups of the original.
	Client client.Client
	// FieldManager is the field manager name that Client uses for its writes.
	FieldManager string
	// Console runs psql in the original database. Before a restore backs up that database, it uses Console to commit an
	// empty transaction (see archiveMoment).
	Console Console
	// Status receives progress messages, warnings and advice.
	Status *terminal.Output
	// Deadline is the time at which the restore stops waiting and returns an error.
	Deadline time.Time
}

// Run creates the Application for the restored copy, or continues with it if it already exists, and returns it once it
// is ready.
func (r Restorer) Run(ctx context.Context) (*steward.Application, error) {
	defer r.Status.Clear()
	r.Status.Say("Restoring %s into %s. Volume files are not restored.", r.subject(), r.Copy.Name)
	if r.source.note != "" {
		r.Status.Say("%s", r.source.note)
	}
	steps := []func(context.Context) error{r.create, r.handOver, r.retryIfFailed, r.awaitReady, r.checkRestored}
	if r.Production {
		steps = append(steps, r.applySettings, r.handOver, r.awaitReady, r.awaitProtection, r.removeRestore, r.comparePatches)
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			r.Status.Say("%s", r.adviceAfter(err))
			return nil, err
		}
	}
	return r.readCopy(ctx)
}

// create creates the Application for the restored copy, unless it already exists. If the target time may not be
// archived yet, it backs up the original first.
func (r Restorer) create(ctx context.Context) error {
	if !r.isNew {
		return nil
	}
	if r.needsBackup() {
		// Validate the copy with a dry run first, so that the user does not wait for a long backup only to see the copy
		// rejected.
		if err := r.submit(ctx, client.DryRunAll); err != nil {
			return err
		}
		r.Status.Say("The data for the requested time may not be archived yet, so %s is backed up first.", r.Original.Name)
		if err := r.archiveMoment(ctx); err != nil {
			return err
		}
	}
	return r.submit(ctx)
}

// submit sends the create request for the copy to the API server. If validation or an admission rule rejects the copy,
// the error wraps errRejected.
func (r Restorer) submit(ctx context.Context, options ...client.CreateOption) error {
	err := r.Client.Create(ctx, r.Copy.DeepCopy(), options...)
	isDeniedByAdmission := apierrors.IsForbidden(err) && !resource.IsMissingPermission(err)
	if apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) || isDeniedByAdmission {
		return fmt.Errorf("%w: %w", errRejected, err)
	}
	return err
}

// retryIfFailed handles a restore that was started without a fresh backup, on the assumption that the target time is
// already archived. It waits for the operator's first restore attempt. That attempt fails, for example, if the original
// database has been idle since the target time. After a failure, retryIfFailed calls archiveMoment and asks the
// operator to try once more.
func (r Restorer) retryIfFailed(ctx context.Context) error {
	if r.needsBackup() || r.source.isFormer {
		return nil
	}
	hasFailed, err := r.awaitAttempt(ctx)
	if err != nil || !hasFailed {
		return err
	}
	r.Status.Say("The restore failed, possibly because no transaction after the requested time is archived yet. "+
		"Backing up %s before trying again.",
		r.Original.Name)
	if err = r.archiveMoment(ctx); err != nil {
		return err
	}
	return r.updateCopy(ctx, func(app *steward.Application) error {
		metav1.SetMetaDataAnnotation(&app.ObjectMeta, steward.AnnotationReconcile, time.Now().UTC().Format(time.RFC3339Nano))
		return nil
	})
}

// archiveMoment makes the target time restorable by committing an empty transaction in the original database and then
// backing the database up. Both steps are needed. PostgreSQL ends a recovery at the first commit after the target time,
// and fails if the archive contains no such commit. A backup archives all existing commits, but does not add one.
//
// Either step can fail, for example because the database is stopped. A failed commit only causes a warning. A failed
// database backup is an error if the target time is recent, and a warning otherwise. After a warning, the restore is
// still attempted. It may then fail, but it cannot restore the data of a different time.
func (r Restorer) archiveMoment(ctx context.Context) error {
	limited, cancel := context.WithDeadline(ctx, r.Deadline)
	defer cancel()
	err := r.Console.PSQL(limited, oneoff.Database{Args: []string{"--command", emptyTransaction}}, false)
	switch {
	case limited.Err() != nil:
		return fmt.Errorf("stopped waiting before the backup of %s could start. Raise --timeout", r.Original.Name)
	case err != nil:
		r.Status.Say("warning: psql could not commit an empty transaction, so the restore will fail if the database "+
			"of %s has been idle since the requested time: %v",
			r.Original.Name, err)
	}
	request := backup.Request{
		Client: r.Client, App: client.ObjectKeyFromObject(r.Original), Status: r.Status,
		Interval: status.Interval, Patience: time.Minute, Timeout: r.timeLeft(),
	}
	switch result, failure := request.Run(ctx); {
	case failure == nil:
		return nil
	// Only the volume backup failed, which does not affect a database restore.
	case result != nil && result.Database.Is(steward.BackupSucceeded):
		r.Status.Say("warning: %v", failure)
	case r.isRecent, ctx.Err() != nil, r.timeLeft() == 0:
		return failure
	default:
		r.Status.Say("warning: the backup failed, so the restore will only succeed if the data for the requested "+
			"time is already archived: %v", failure)
	}
	return nil
}

// checkRestored returns an error unless the copy's CloudNativePG Cluster was restored to the target time. The Ready
// condition does not prove this: if someone else applied the copy's manifest, the Application can be Ready with an
// empty database, or with one that was retained from an earlier Application.
func (r Restorer) checkRestored(ctx context.Context) error {
	cluster, err := readCluster(ctx, r.Client, r.Copy)
	if err != nil {
		return err
	}
	if source := cluster.Spec.RestoredFrom(); source == nil || source.Time != r.moment.String() {
		return fmt.Errorf("the Cluster %s was not restored to %s and contains other data. Choose another --name",
			cluster.Name, r.moment)
	}
	return nil
}

func (r Restorer) applySettings(ctx context.Context) error {
	return r.updateCopy(ctx, func(app *steward.Application) error {
		promote(app, r.Original)
		return nil
	})
}

func (r Restorer) removeRestore(ctx context.Context) error {
	return r.updateCopy(ctx, func(app *steward.Application) error {
		app.Spec.Database.Restore = nil
		return nil
	})
}

func (r Restorer) handOver(ctx context.Context) error {
	return r.updateCopy(ctx, func(app *steward.Application) error { return handOverSpec(app, r.FieldManager) })
}

// updateCopy applies the edit function to the current state of the restored copy, and retries on conflicts. It returns
// an error if the Application with that name is no longer the expected copy, for example because it was replaced.
func (r Restorer) updateCopy(ctx context.Context, edit func(*steward.Application) error) error {
	return retry.RetryOnConflict(conflictBackoff, func() error {
		before, err := r.readCopy(ctx)
		if err != nil {
			return err
		}
		if err = r.checkCopy(before); err != nil {
			return err
		}
		after := before.DeepCopy()
		if err = edit(after); err != nil {
			return err
		}
		if equality.Semantic.DeepEqual(before, after) {
			return nil
		}
		return r.Client.Patch(ctx, after, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	})
}

func (r Restorer) readCopy(ctx context.Context) (*steward.Application, error) {
	app := &steward.Application{}
	return app, r.Client.Get(ctx, client.ObjectKeyFromObject(r.Copy), app)
}
