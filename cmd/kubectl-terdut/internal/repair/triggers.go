package repair

import (
	"fmt"
	"slices"
	"strings"
)

// TriggerMode says what happens to the triggers that a repair could fire.
type TriggerMode string

const (
	// FireTriggers lets the triggers fire.
	FireTriggers TriggerMode = "fire"
	// SkipTriggers disables the triggers within the repair's transaction.
	SkipTriggers TriggerMode = "skip"
)

const (
	fireAdvice = "Choose --triggers=fire if they reverse what the accident's triggers did, as with a counter that a DELETE lowered."
	skipAdvice = "Choose --triggers=skip, which blocks writes to their tables, if their work is still in the data, as with a " +
		"hashed password or after a TRUNCATE."
)

// These are bits of pg_trigger.tgtype.
const (
	forEachRow = 1 << iota
	before
	onInsert
	onDelete
	onUpdate
	onTruncate
)

// trigger is an enabled trigger that does not implement a foreign key or a unique constraint.
type trigger struct {
	Name name
	// Relation is the qualified name of its table or partition, and Source is the body of its function.
	Relation, Source string
	Type             int
	IsAlways         bool
	// Columns is the list in UPDATE OF.
	Columns names
}

// event is a kind of write to a table.
type event struct {
	table *table
	// kinds has bits of a trigger's type, and columns lists the columns of an update.
	kinds   int
	columns names
}

// triggers returns the triggers that the event could fire.
func (e event) triggers() []trigger {
	return slices.DeleteFunc(slices.Clone(e.table.target.Triggers), func(t trigger) bool {
		kinds := e.kinds
		if len(t.Columns) > 0 && !t.Columns.overlap(e.columns) && !e.table.hasGenerated(t.Columns) {
			kinds &^= onUpdate
		}
		return t.Type&kinds == 0
	})
}

// plannedEvents returns the writes of the plan, and those that foreign keys with ON UPDATE actions add to them.
func (r *repairer) plannedEvents() (events []event) {
	for _, t := range r.staged {
		if t.change.Inserted > 0 {
			events = append(events, event{t, onInsert, nil})
		}
		if t.change.Updated > 0 {
			events = append(events, event{t, onUpdate, r.columns})
		}
	}
	for _, ref := range r.references {
		if ref.activeLinks > 0 {
			events = append(events, event{ref.child, onUpdate, ref.Columns})
		}
	}
	seen := map[*reference]bool{}
	for i := 0; i < len(events); i++ {
		for _, ref := range r.references {
			cascades := slices.Contains([]string{cascade, setNull, setDefault}, ref.OnUpdate) && ref.fitsTarget()
			if cascades && !seen[ref] && ref.parent == events[i].table && ref.ParentColumns.overlap(events[i].columns) {
				seen[ref] = true
				events = append(events, event{ref.child, onUpdate, ref.Columns})
			}
		}
	}
	return events
}

// findTriggers lists the triggers that the plan could fire, and refuses to apply it unless the user has decided on them.
func (r *repairer) findTriggers() {
	for _, e := range r.plannedEvents() {
		for _, t := range e.triggers() {
			if !slices.ContainsFunc(r.triggers, func(o trigger) bool { return o.Relation == t.Relation && o.Name == t.Name }) {
				r.triggers = append(r.triggers, t)
			}
			// Each partition has its own instance of a trigger.
			if named := (Trigger{Table: e.table.name, Name: t.Name.display()}); !slices.Contains(r.result.Triggers, named) {
				r.result.Triggers = append(r.result.Triggers, named)
			}
		}
	}
	if r.Apply && len(r.triggers) > 0 && r.Triggers == "" {
		r.fail("--apply requires --triggers, because these triggers could fire: %s. %s %s",
			listTriggers(r.result.Triggers), fireAdvice, strings.TrimSuffix(skipAdvice, "."))
	}
}

// firesTriggers reports whether a trigger may run during the writes.
func (r *repairer) firesTriggers() bool { return len(r.triggers) > 0 && r.Triggers != SkipTriggers }

// switchTriggers disables the triggers that are skipped, or returns them to their previous mode. Other sessions never
// see a trigger disabled, because both steps belong to the repair's transaction. Unlike session_replication_role, this
// leaves the checks of foreign keys in place.
func (r *repairer) switchTriggers(enable bool) {
	if len(r.triggers) == 0 || r.firesTriggers() {
		return
	}
	var statements []string
	for _, t := range r.triggers {
		action := "DISABLE"
		if enable && t.IsAlways {
			action = "ENABLE ALWAYS"
		} else if enable {
			action = "ENABLE"
		}
		statements = append(statements, fmt.Sprintf("ALTER TABLE ONLY %s %s TRIGGER %s", t.Relation, action, t.Name))
	}
	r.exec(r.Target, "%s", strings.Join(statements, "; "))
}
