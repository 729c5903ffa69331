package database

import (
	"cmp"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// wantedNames returns the database and the owner that the spec asks for. If the spec names neither, they are those of
// the existing database, or of the database that wrote the restored archive.
func wantedNames(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) cnpg.Names {
	var known cnpg.Names
	switch {
	case snap.Database != nil && !cnpg.IsUnchecked(snap.Database):
		known = snap.Database.Spec.Names()
	case facts.Origin != nil && facts.Origin.Status != nil:
		known = facts.Origin.names()
	}
	database := app.Spec.Database
	if database.Name != "" && database.Name != known.Database {
		known = cnpg.Names{Database: database.Name}
	}
	known.Owner = cmp.Or(database.User, known.Owner)
	return known.WithDefaults()
}

// setNames sets the names in the bootstrap of a new Cluster. In an existing Cluster, they can be corrected only while
// its restored data has not been accepted.
func setNames(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, desired *cnpg.ClusterSpec) {
	wanted := wantedNames(app, snap, facts)
	switch bootstrap := &desired.Bootstrap; {
	case snap.Database != nil:
		if cnpg.IsUnchecked(snap.Database) && wanted != snap.Database.Spec.Names() {
			bootstrap.Recovery.Names = wanted
		}
	case bootstrap.Recovery.Source != "":
		bootstrap.Recovery.Names = wanted.WithoutDefaults()
	case bootstrap.Clone.Source != "":
		bootstrap.Clone.Names = wanted
	default:
		bootstrap.InitDB.Names = wanted.WithoutDefaults()
	}
}

// renamed returns an error if the spec names another database or owner than the existing Cluster has.
func renamed(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) *status.Error {
	if snap.Database == nil || wantedNames(app, snap, facts) == snap.Database.Spec.Names() {
		return nil
	}
	existing := snap.Database.Spec.Names()
	return status.Stalled("", v1alpha1.ReasonInvalid, "the database and its user cannot be renamed. Set "+
		"spec.database.name to %s and spec.database.user to %s", existing.Database, existing.Owner)
}
