package render

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// logicalDatabaseSpec is the spec of a Database of CloudNativePG.
type logicalDatabaseSpec struct {
	Cluster corev1.LocalObjectReference `json:"cluster"`
	Name    string                      `json:"name"`
	Owner   string                      `json:"owner"`
	// ReclaimPolicy says whether the database is dropped with the object.
	ReclaimPolicy string      `json:"databaseReclaimPolicy"`
	Extensions    []extension `json:"extensions"`
}

type extension struct {
	Name   v1alpha1.Extension `json:"name"`
	Ensure string             `json:"ensure"`
}

// extensions returns the object by which CloudNativePG installs extensions. It acts once for each
// generation, so a new Cluster needs a new one.
func (r *renderer) extensions() []Child {
	cluster := Database(r.app)
	if !cluster.Managed || len(r.app.Spec.Database.GetExtensions()) == 0 {
		return nil
	}
	names := sets.New(r.app.Spec.Database.GetExtensions()...)
	if names.Has("earthdistance") {
		names.Insert("cube") // which it needs, and which sorts before it
	}
	spec := logicalDatabaseSpec{Cluster: corev1.LocalObjectReference{Name: cluster.Name}, Name: "app", Owner: "app", ReclaimPolicy: "retain"}
	for _, name := range sets.List(names) {
		spec.Extensions = append(spec.Extensions, extension{name, "present"})
	}
	database := r.madeFor(string(r.liveCluster().UID), r.in.Extensions, Ref{LogicalDatabase, cluster.Name}, spec, cluster.Ref)
	if r.in.Database == nil {
		database.Blocked = waitsFor("%s", cluster.Ref)
	}
	// Only a running instance removes its finalizer, and until then the state of the Cluster says more.
	database.Obsolete = database.Obsolete && HasStarted(r.in.Database)
	if r.in.Extensions != nil && !HasStarted(r.in.Database) {
		database.Lifecycle = Once
	}
	return []Child{database}
}

// trackStatements returns the parameter without which CloudNativePG drops pg_stat_statements. It is never removed.
func (r *renderer) trackStatements(previous *ClusterSpec) string {
	if slices.Contains(r.app.Spec.Database.GetExtensions(), "pg_stat_statements") {
		return "top"
	}
	if r.liveCluster().Annotations[apply.RenderedAnnotation] == "" { // it was set by hand, if at all
		return ""
	}
	return previous.PostgreSQL.Parameters.TrackStatements
}
