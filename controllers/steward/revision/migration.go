package revision

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"
)

// Migration records the outcome of one migration.
type Migration struct {
	// ID identifies the migration. It is a hash of the workload's image, spec.migration, and the identity of the
	// database or volume that is migrated.
	ID     string `json:"id"`
	Result Result `json:"result"`
	// Job is the UID of the Job that failed. It is not set for a migration that succeeded.
	Job types.UID `json:"job,omitempty"`
	// Inherited is a digest of the settings that the failed Job inherited from the rest of the spec. The operator
	// retries the migration when these settings change. Operator versions before 0.8 did not record the digest.
	Inherited string `json:"inherited,omitempty"`
}

// Result is the outcome of a migration.
type Result string

// These are the possible outcomes of a migration.
const (
	Succeeded Result = "Succeeded"
	Failed    Result = "Failed"
	// Retried means that the migration failed and that another attempt has been requested since.
	Retried Result = "Retried"
	// Tolerated means that the migration failed during a revert to an older image, and that the operator went ahead
	// with the rollout despite the failure.
	Tolerated Result = "Tolerated"
)

// toleratedSuffix is appended to the migration ID in the workload's `migration` annotation if the migration failed and
// the failure was tolerated. An ID without the suffix means that the migration succeeded.
const toleratedSuffix = "-tolerated"

// ParseMigration parses the value of the `migration` annotation on the workload's Deployment. It returns the zero value
// if the annotation is empty.
func ParseMigration(annotation string) Migration {
	if annotation == "" {
		return Migration{}
	}
	if id, found := strings.CutSuffix(annotation, toleratedSuffix); found {
		return Migration{ID: id, Result: Tolerated}
	}
	return Migration{ID: annotation, Result: Succeeded}
}

// Annotation returns the value for the `migration` annotation on the workload's Deployment. It returns "" unless the
// migration succeeded or its failure was tolerated, because no other result allows pods to start.
func (m Migration) Annotation() string {
	switch m.Result {
	case Succeeded:
		return m.ID
	case Tolerated:
		return m.ID + toleratedSuffix
	default:
		return ""
	}
}

// Clears reports whether m allows pods that are waiting for the migration with the given ID to start. This requires
// that m has the same ID, and that it succeeded or its failure was tolerated.
func (m Migration) Clears(id string) bool {
	return m.ID == id && (m.Result == Succeeded || m.Result == Tolerated)
}

// LastMigration returns the migration result of the newest revision that has one. It returns the zero value if no
// revision has a result.
func (h History) LastMigration() Migration {
	for i := len(h) - 1; i >= 0; i-- {
		if h[i].Migration.ID != "" {
			return h[i].Migration
		}
	}
	return Migration{}
}

// MigratedSince returns the migrations that ran after the revision with the given number, excluding that revision's own
// migration. Each migration appears once, represented by the record in which its result last changed.
func (h History) MigratedSince(number int64) (since History) {
	own := h.Find(number).Migration.ID
	for i := range h {
		migration := h[i].Migration
		if h[i].Number <= number || migration.ID == "" || migration.ID == own {
			continue
		}
		switch seen := slices.IndexFunc(since, func(r Record) bool { return r.Migration.ID == migration.ID }); {
		case seen < 0:
			since = append(since, h[i])
		case since[seen].Migration.Result != migration.Result:
			since[seen] = h[i]
		}
	}
	return since
}

// FirstSuccess returns the number of the first revision for which the migration with the given ID succeeded. It returns
// 0 if no success is recorded.
func (h History) FirstSuccess(id string) int64 {
	for i := range h {
		record := &h[i]
		if record.Migration.ID == id && (record.FirstSuccess != 0 || record.Migration.Result == Succeeded) {
			return cmp.Or(record.FirstSuccess, record.Number)
		}
	}
	return 0
}

// WithMigration returns the records whose migration has the given ID and one of the given results.
func (h History) WithMigration(id string, results ...Result) History {
	return slices.DeleteFunc(slices.Clone(h), func(r Record) bool {
		return r.Migration.ID != id || !slices.Contains(results, r.Migration.Result)
	})
}
