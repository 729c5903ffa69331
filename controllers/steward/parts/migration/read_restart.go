package migration

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restart"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Facts holds the cluster state that only the migration needs.
type Facts struct {
	// Restart is the restart of a database, cache or queue that the migration must wait for, or nil if there is none.
	Restart *restart.Pending
}

// ReadRestart looks for a pending restart of the data services that the migration uses, including those of other
// Applications. It queries the API server, but only while a migration Job has yet to be created.
func ReadRestart(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, facts *Facts,
) error {
	if !isAboutToStart(app, snap, choice) {
		return nil
	}
	// Changes that were made shortly before the release count too, because their restart may still be in progress.
	since := waitingSince(app, snap).Add(-restart.StalledAfter)
	for _, owner := range append([]*v1alpha1.Application{app}, snap.Providers...) {
		for _, service := range spec.DataServices(owner) {
			isUsed := snap.Owned(service.Ref) != nil
			if owner != app {
				isUsed = spec.MigrationSecrets(app).Has(service.Secret)
			}
			if !isUsed {
				continue
			}
			pending, err := restart.Find(ctx, reader.API, owner, service, since, snap.Now)
			if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
				continue
			}
			if pending != nil || err != nil {
				facts.Restart = pending
				return err
			}
		}
	}
	return readRetainedUpdate(ctx, reader, app, snap, facts)
}

// readRetainedUpdate looks for an image update of a retained database that the migration uses. No Application defines
// such a database, so it is found by the name of its Secret.
func readRetainedUpdate(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	for _, secret := range sets.List(spec.MigrationSecrets(app)) {
		owner := &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{Name: spec.Provider(secret)}}
		service := spec.Database(owner)
		if secret != service.ManagedSecret {
			continue
		}
		cluster, err := reader.Get(ctx, app, service.Ref, reader.Cached)
		if err != nil {
			return err
		}
		if facts.Restart = restart.ImageUpdate(owner, cluster, snap.Now); facts.Restart != nil {
			return nil
		}
	}
	return nil
}

// isAboutToStart reports whether the operator will create a migration Job as soon as its preconditions are met.
func isAboutToStart(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) bool {
	if !isNeeded(app, snap, choice) || app.Spec.Suspended || snap.Migration.Running() {
		return false
	}
	id := rollout.MigrationID(app, snap)
	return !snap.Migration.Is(id) && (!rollout.HasRecordedFailure(snap, id) || rollout.IsRetryRequested(app, snap))
}

// waitingSince returns the time since which a migration has been holding the release.
func waitingSince(app *v1alpha1.Application, snap *live.Snapshot) time.Time {
	condition := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionMigrationReady)
	if condition == nil || condition.Status == metav1.ConditionTrue {
		return snap.Now
	}
	return condition.LastTransitionTime.Time
}
