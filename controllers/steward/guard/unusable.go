package guard

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// unusableDatabase returns a problem if pods must not use the database yet, because it is still being restored, checked
// or imported.
func unusableDatabase(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	database := spec.Database(app)
	switch {
	case DatabaseSource(app, snap) != nil && !cnpg.HasStarted(snap.Database):
		return spec.Progressing("the database to be restored")
	case snap.UncheckedDatabase != "":
		return spec.Progressing("the restored data in Cluster %s to be checked", snap.UncheckedDatabase)
	case database.Managed && cnpg.IsImporting(snap.Database), snap.Database == nil && spec.ImportFrom(app) != "":
		return spec.Progressing("the database to be imported")
	case databaseOfWorkload(snap) != database.Secret:
		return IgnoredImport(app, snap)
	}
	return nil
}

// IgnoredImport returns a problem if spec.database.importFrom has no effect, because the database exists with other
// data.
func IgnoredImport(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	source := spec.ImportFrom(app)
	if source == "" || snap.Database == nil || snap.Database.Spec.ImportedFrom() == source {
		return nil
	}
	return status.Stalled("", v1alpha1.ReasonRestoreIgnored, "spec.database.importFrom has no effect, because %s "+
		"already exists and was not imported from Cluster %s. To use the existing data, remove the field. Otherwise "+
		"import into a second Application, and refer to that database with spec.database.secretRef",
		spec.Database(app).Ref, source)
}
