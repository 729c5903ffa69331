package guard

import (
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// DatabaseSource returns what the database is or will be created from, or nil if that is nothing.
func DatabaseSource(app *v1alpha1.Application, snap *live.Snapshot) *v1alpha1.Restore {
	switch {
	case !spec.Database(app).Managed:
		return nil
	case snap.Database != nil:
		return snap.Database.Spec.RestoredFrom()
	case restoreIsSpent(app):
		return nil
	}
	return app.Spec.Database.Restore
}

// restoreIsSpent reports whether the restore of the spec has filled a protected database. It would silently rewind that after
// a loss, which is reported instead. Any other database is restored again.
func restoreIsSpent(app *v1alpha1.Application) bool {
	last := app.Status.Database
	return last != nil && ptr.Equal(last.Restored, app.Spec.Database.Restore) && isProtected(app, spec.Database(app))
}
