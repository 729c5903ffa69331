package revisions

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// changes returns the names of the spec fields that differ between two revisions, with environment variables listed
// last. It returns nil if either revision has no digests.
func (r *Revisions) changes(earlier, later *revision.Record) []string {
	before := r.digests[earlier.Number]
	after := r.digests[later.Number]
	if len(before) == 0 || len(after) == 0 {
		return nil
	}
	var fields, variables []string
	for _, owner := range allKeys(before, after) {
		if before[owner] == nil {
			fields = append(fields, owner+" added")
			continue
		}
		if after[owner] == nil {
			fields = append(fields, owner+" removed")
			continue
		}
		for _, field := range allKeys(before[owner], after[owner]) {
			switch {
			case before[owner][field] == after[owner][field]:
				continue
			case strings.HasPrefix(field, revision.EnvPrefix):
				variables = append(variables, revision.FieldPath(owner, field))
			default:
				fields = append(fields, revision.FieldPath(owner, field))
			}
		}
	}
	// The digests do not cover the order of variables, sidecars, workers and jobs.
	if len(fields)+len(variables) == 0 && earlier.ID != later.ID {
		return []string{"other settings"}
	}
	return slices.Concat(fields, variables)
}

// allKeys returns the sorted union of the keys of two maps.
func allKeys[V any](a, b map[string]V) []string {
	return sets.List(sets.KeySet(a).Union(sets.KeySet(b)))
}
