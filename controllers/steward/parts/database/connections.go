package database

import (
	"cmp"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// PostgreSQL can replay WAL only if max_connections is at least as high as it was when the WAL was written. With a
// lower value, a restore pauses forever. CloudNativePG only knows the value at the time of the base backup, so the
// Application's status records the highest value that was used with the current archive. Standbys need no such
// handling, because CloudNativePG restarts the instances in the right order.

const (
	// DefaultConnections is PostgreSQL's default for max_connections.
	DefaultConnections = 100
	// connectionMemory is PostgreSQL's default for work_mem, in bytes. Each connection may use this much memory for
	// each sort.
	connectionMemory = 4 << 20
)

// maxConnections returns the value for the max_connections parameter, or 0 to use PostgreSQL's default. During a
// restore, the result can be higher than the spec requests, because replaying WAL needs at least the value that the WAL
// was written with.
func maxConnections(app *v1alpha1.Application, snap *live.Snapshot) int32 {
	wanted := app.Spec.Database.MaxConnections
	restore := guard.DatabaseSource(app, snap)
	if restore == nil || cnpg.HasStarted(snap.Database) {
		return wanted
	}
	return max(wanted, ArchivedMaxConnections(app, restore.Archive))
}

// ArchivedMaxConnections returns the highest max_connections that the database used while it wrote to the given
// archive, according to the Application's status. It returns 0 if the value is unknown or was PostgreSQL's default.
func ArchivedMaxConnections(app *v1alpha1.Application, archive string) int32 {
	if last := app.Status.Database; last != nil && last.Archive == archive {
		return last.MaxConnections
	}
	return 0
}

// connectionWarnings returns a warning if the allowed number of connections could use more memory than the limit of a
// database instance.
func connectionWarnings(app *v1alpha1.Application, desired *cnpg.ClusterSpec) []warning.Warning {
	wanted := int64(cmp.Or(app.Spec.Database.MaxConnections, DefaultConnections))
	memory := desired.Resources.Limits.Memory()
	if fitting := memory.Value() / connectionMemory; wanted > fitting {
		return []warning.Warning{warning.Hint(
			"spec.database.maxConnections is %d, but the %s of memory per instance is only enough for about %d busy "+
				"connections. Raise spec.database.size, or use smaller connection pools", wanted, memory, fitting)}
	}
	return nil
}
