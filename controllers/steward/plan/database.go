package plan

import (
	"cmp"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// shrinkHints returns hints for a database whose size or connection limit decreases. That is easy to overlook if an
// older manifest is applied, because the manifest may simply lack those fields.
func (c comparison) shrinkHints(ref kinds.Ref) (hints []warning.Warning) {
	if ref.Kind != kinds.Cluster || !spec.Database(c.stored).Managed {
		return nil
	}
	before := c.stored.Spec.Database
	after := c.after.app.Spec.Database

	oldMemory := spec.Sizes[before.Size].Memory
	newMemory := spec.Sizes[after.Size].Memory
	if spec.QuantityBytes(newMemory) < spec.QuantityBytes(oldMemory) {
		hints = append(hints, warning.Hint("the database's memory decreases from %s to %s. To keep the current "+
			"memory, set spec.database.size to %s",
			oldMemory, newMemory, before.Size))
	}
	oldLimit := cmp.Or(before.MaxConnections, database.DefaultConnections)
	newLimit := cmp.Or(after.MaxConnections, database.DefaultConnections)
	if newLimit < oldLimit {
		hints = append(hints, warning.Hint("the database's connection limit decreases from %d to %d. To keep the "+
			"current limit, set spec.database.maxConnections to %[1]d", oldLimit, newLimit))
	}
	return hints
}
