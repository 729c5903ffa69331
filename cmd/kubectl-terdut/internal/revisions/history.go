package revisions

import (
	"slices"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Row describes one revision in the output of `kubectl terdut history`.
type Row struct {
	// Number is the revision number, which `kubectl terdut rollback --to` accepts.
	Number int64 `json:"revision"`
	// Image is the container image of the workload.
	Image string `json:"image"`
	// Created is when the operator recorded the revision. It is nil if the revision is not recorded yet.
	Created *time.Time `json:"created,omitempty"`
	// Served is when all pods of the revision were ready for the first time. It is nil if that has never happened.
	Served *time.Time `json:"served,omitempty"`
	// Migration is the result of the revision's migration: Succeeded, Failed, Retried or Tolerated. It is empty if no
	// migration ran for this revision.
	Migration string `json:"migration,omitempty"`
	// Failed is true if the rollout of the revision timed out before all of its pods were ready.
	Failed bool `json:"failed"`
	// Wanted is true for the revision that the current spec describes.
	Wanted bool `json:"wanted"`
	// Running is true for the revision that the Application's status reports as running.
	Running bool `json:"running"`
	// Database is the name of the database that the revision uses. It is set only if at least one revision in the
	// history uses a database other than the one that the Application manages itself.
	Database string `json:"database,omitempty"`
	// Changes lists the fields that differ from the previous row, such as "image" or "env LOG_LEVEL". It contains only
	// field names, never their values. It is empty if either revision has no digests of its spec.
	Changes []string `json:"changes,omitempty"`

	// rolledOut is true if the revision was ever applied to the workload's Deployment, even if its pods never became
	// ready.
	rolledOut bool
}

// Rows returns one row for each recorded revision. If the revision that the current spec describes is not recorded yet,
// a row is added for it.
func (r *Revisions) Rows() (rows []Row) {
	current := r.app.Status.Revision
	for i := range r.history {
		record := &r.history[i]
		row := Row{
			Number: record.Number, Image: record.Image, Created: &record.Created,
			Failed: record.Failed, rolledOut: record.WasRolledOut(),
			Wanted: record.Number == current.Wanted, Running: record.Number == current.Running,
		}
		if record.HasServed() {
			row.Served = &record.Served
		}
		if !inheritsMigration(record, r.history[:i]) {
			row.Migration = string(record.Migration.Result)
		}
		if i > 0 {
			row.Changes = r.changes(&r.history[i-1], record)
		}
		rows = append(rows, row)
	}
	if !r.history.Has(current.Wanted) {
		rows = append(rows, Row{
			Number: current.Wanted, Image: r.app.Spec.Workload.Image, Wanted: true, Running: current.Running == current.Wanted,
		})
	}
	r.nameDatabases(rows)
	return rows
}

// inheritsMigration reports whether a revision only carries over the result of an earlier migration instead of having
// run its own. The result can come from the revision with the preceding number, or from the revision that was serving
// before this one.
func inheritsMigration(record *revision.Record, earlier revision.History) bool {
	servedLater := func(other revision.Record) bool { return record.HasServed() && other.Turn > record.Turn }
	predecessor := slices.DeleteFunc(slices.Clone(earlier), servedLater).LastServed()
	return record.Migration == earlier.Latest().Migration || record.Migration == predecessor.Migration
}

// nameDatabases fills in the Database field of the rows. It leaves the field empty in all rows if no revision uses a
// database other than the one that the Application manages itself.
func (r *Revisions) nameDatabases(rows []Row) {
	wanted := spec.Database(r.app)
	secretOf := func(row Row) string {
		if row.Created == nil {
			return wanted.Secret
		}
		return r.databaseSecret(row.Number)
	}
	isOther := func(row Row) bool { return secretOf(row) != "" && secretOf(row) != wanted.ManagedSecret }
	if !slices.ContainsFunc(rows, isOther) {
		return
	}
	for i := range rows {
		if secret := secretOf(rows[i]); secret != "" {
			rows[i].Database = database.Name(secret)
		}
	}
}
