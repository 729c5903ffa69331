package database

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// logicalDatabaseSpec is the spec of a Database of CloudNativePG.
type logicalDatabaseSpec struct {
	Cluster corev1.LocalObjectReference `json:"cluster"`
	Name    string                      `json:"name"`
	Owner   string                      `json:"owner"`
	// ReclaimPolicy says whether the database is dropped with the object.
	ReclaimPolicy string      `json:"databaseReclaimPolicy"`
	Extensions    []extension `json:"extensions,omitempty"`
}

type extension struct {
	Name   v1alpha1.Extension `json:"name"`
	Ensure string             `json:"ensure"`
}

// logicalDatabase is a database within PostgreSQL. Its Ref is the child by which CloudNativePG creates it and installs
// its extensions.
type logicalDatabase struct {
	kinds.Ref
	Database string
}

// renderLogicalDatabases returns a Database for each logical database. CloudNativePG acts only once for each generation
// of a Database, so they are created again for a new Cluster.
func renderLogicalDatabases(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) (children []child.Child) {
	cluster := spec.Database(app)
	for _, logical := range logicalDatabases(app) {
		desired := logicalDatabaseSpec{
			Cluster:       corev1.LocalObjectReference{Name: cluster.Name},
			Name:          logical.Database,
			Owner:         spec.OwnDatabase,
			ReclaimPolicy: "retain",
			Extensions:    extensionsOf(app),
		}
		existing := facts.LogicalDatabases[logical.Name]
		database := child.OneShot(app, string(snap.ClusterOrEmpty().UID), nil, existing, logical.Ref, desired, cluster.Ref)
		if snap.Database == nil {
			database.SkipApply = spec.Progressing("%s", cluster.Ref)
		}
		// Only a running instance removes its finalizer, and until then the state of the Cluster says more.
		database.Obsolete = database.Obsolete && cnpg.HasStarted(snap.Database)
		if existing != nil && !cnpg.HasStarted(snap.Database) {
			database.Lifecycle = child.Once
		}
		children = append(children, database)
	}
	return children
}

// logicalDatabases returns the default database if it has extensions, and then the additional databases.
func logicalDatabases(app *v1alpha1.Application) (all []logicalDatabase) {
	cluster := spec.Database(app)
	if !cluster.Managed {
		return nil
	}
	if len(app.Spec.Database.GetExtensions()) > 0 {
		all = append(all, logicalDatabase{kinds.LogicalDatabase.Named(cluster.Name), spec.OwnDatabase})
	}
	for _, name := range app.Spec.Database.GetAdditionalDatabases() {
		childName := cluster.Name + "." + strings.ReplaceAll(string(name), "_", "-")
		all = append(all, logicalDatabase{kinds.LogicalDatabase.Named(childName), string(name)})
	}
	return all
}

// extensionsOf returns the extensions of each database.
func extensionsOf(app *v1alpha1.Application) (all []extension) {
	names := sets.New(app.Spec.Database.GetExtensions()...)
	if names.Has("earthdistance") {
		names.Insert("cube") // earthdistance needs it, and sorts after it
	}
	for _, name := range sets.List(names) {
		all = append(all, extension{name, "present"})
	}
	return all
}

// trackStatements returns the parameter without which CloudNativePG drops pg_stat_statements. It is never removed.
func trackStatements(app *v1alpha1.Application, snap *live.Snapshot, previous *cnpg.ClusterSpec) string {
	if slices.Contains(app.Spec.Database.GetExtensions(), "pg_stat_statements") {
		return "top"
	}
	if snap.ClusterOrEmpty().Annotations[apply.RenderedAnnotation] == "" { // it was set by hand, if at all
		return ""
	}
	return previous.PostgreSQL.Parameters.TrackStatements
}
