package database

import (
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

const (
	// clientCheckInterval is how often PostgreSQL checks that the client of a running statement is still connected.
	// Without this check, a statement from a terminated migration would keep waiting for its table lock, and would
	// block all later queries on that table.
	clientCheckInterval = "5s"
	// clientCheckSince is the first PostgreSQL major version that supports client_connection_check_interval. Older
	// versions fail to start if the parameter is set.
	clientCheckSince = 14
)

// clientCheck returns the value for PostgreSQL's client_connection_check_interval setting, or "" to leave it unset. The
// setting is added only to new databases; an existing database keeps the value that it was created with. If major is 0,
// the Cluster uses CloudNativePG's default image, which supports the setting.
func clientCheck(snap *live.Snapshot, previous *cnpg.ClusterSpec, major int) string {
	switch {
	case major != 0 && major < clientCheckSince:
		return ""
	case snap.Database == nil:
		return clientCheckInterval
	// The Cluster has no annotation with the last rendered spec, so the operator did not set this parameter. Any value
	// in the live spec was set manually and is not rendered.
	case snap.Database.Annotations[apply.RenderedAnnotation] == "":
		return ""
	}
	return previous.PostgreSQL.Parameters.ClientCheck
}
