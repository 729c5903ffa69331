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

// LogicalDatabaseOf is a database within PostgreSQL, and the child by which CloudNativePG creates it and installs its extensions.
type LogicalDatabaseOf struct {
	kinds.Ref
	Database string
}

// logicalDatabases returns the additional databases, after the database app if that has extensions.
func logicalDatabases(app *v1alpha1.Application) (all []LogicalDatabaseOf) {
	cluster := spec.Database(app)
	if !cluster.Managed {
		return nil
	}
	if len(app.Spec.Database.GetExtensions()) > 0 {
		all = append(all, LogicalDatabaseOf{kinds.LogicalDatabase.Named(cluster.Name), spec.OwnDatabase})
	}
	for _, name := range app.Spec.Database.GetAdditionalDatabases() {
		childName := cluster.Name + "." + strings.ReplaceAll(string(name), "_", "-")
		all = append(all, LogicalDatabaseOf{kinds.LogicalDatabase.Named(childName), string(name)})
	}
	return all
}

// renderLogicalDatabases returns their children. CloudNativePG acts once for each generation of one, so a new Cluster needs new ones.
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
		c := child.OneShot(app, string(snap.ClusterOrEmpty().UID), nil, existing, logical.Ref, desired, cluster.Ref)
		if snap.Database == nil {
			c.SkipApply = spec.Progressing("%s", cluster.Ref)
		}
		// Only a running instance removes its finalizer, and until then the state of the Cluster says more.
		c.Obsolete = c.Obsolete && cnpg.HasStarted(snap.Database)
		if existing != nil && !cnpg.HasStarted(snap.Database) {
			c.Lifecycle = child.Once
		}
		children = append(children, c)
	}
	return children
}

// extensionsOf returns the extensions of each database.
func extensionsOf(app *v1alpha1.Application) (all []extension) {
	names := sets.New(app.Spec.Database.GetExtensions()...)
	if names.Has("earthdistance") {
		names.Insert("cube") // which it needs, and which sorts before it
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
