package repair

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

const identifier = `(?:"(?:[^"]|"")+"|[\pL_][\pL\pN_$]*)`

var (
	// writeStatement captures the verb, the schema and the table of a statement in a function.
	writeStatement = regexp.MustCompile(`(?i)\b(insert|update|delete|merge|truncate)\s+(?:(?:into|from|table|only)\s+)*` +
		`(?:(` + identifier + `)\.)?(` + identifier + `)`)
	// assignment captures the column that a trigger sets in its own row.
	assignment = regexp.MustCompile(`(?i)\bnew\.(` + identifier + `)\s*:?=`)
	upsert     = regexp.MustCompile(`(?i)\bdo\s+update\b`)
)

// effect describes how triggers may have changed a table, during the accident or the repair.
type effect struct {
	// kinds has the bits onInsert, onUpdate and onDelete. columns lists the columns that an update may have set.
	kinds   int
	columns names
	// dependsOnLostRows is true if a trigger maintains the table from rows that are not restored.
	dependsOnLostRows bool
}

func (r *repairer) effectOn(t *table) *effect {
	if r.effects[t] == nil {
		r.effects[t] = &effect{}
	}
	return r.effects[t]
}

// predictEffects determines what the triggers of the accident and of the repair write. PostgreSQL keeps no record of
// that, so this reads their source. It misses dynamic SQL, and statements in the functions that they call.
func (r *repairer) predictEffects() {
	var events []event
	for _, t := range r.staged {
		isLacking := len(t.skips) > 0 || slices.ContainsFunc(r.result.Remaining, func(d Damage) bool { return d.Table == t.name })
		if r.restoresRows() && (!t.rows.isEmpty() || isLacking) {
			events = append(events, event{t, onDelete | onTruncate | onInsert, nil})
		}
		if !r.restoresRows() && !t.rows.isEmpty() {
			events = append(events, event{t, onUpdate, r.columns})
		}
		if isLacking {
			r.markDependents(t)
		}
	}
	for _, ref := range r.references {
		if ref.hasLinks {
			events = append(events, event{ref.child, onUpdate, ref.Columns})
		}
	}
	seen := map[string]bool{}
	for i := 0; i < len(events); i++ {
		e := events[i]
		for _, t := range e.triggers() {
			if e.kinds&t.Type&onUpdate != 0 && t.Type&(before|forEachRow) == before|forEachRow {
				r.record(event{e.table, onUpdate, t.assigned(e.table).without(r.columns)})
			}
			if id := t.Relation + t.Name.String(); !seen[id] {
				seen[id] = true
				for _, write := range r.writesOf(t) {
					r.record(write)
					events = append(events, write)
				}
			}
		}
	}
	if len(seen) > 0 {
		r.note("What triggers write through dynamic SQL or other functions cannot always be detected.")
	}
}

func (r *repairer) record(e event) {
	if len(e.columns) == 0 {
		e.kinds &^= onUpdate
	}
	if e.kinds != 0 {
		r.effectOn(e.table).kinds |= e.kinds
		r.effectOn(e.table).columns = r.effectOn(e.table).columns.with(e.columns)
	}
}

// markDependents marks the tables that the triggers of a table update. A counter that was restored from the copy equals
// the copy, but also counts the children that were not restored.
func (r *repairer) markDependents(t *table) {
	for _, own := range t.target.Triggers {
		for _, write := range r.writesOf(own) {
			if write.kinds&onUpdate != 0 {
				r.effectOn(write.table).dependsOnLostRows = true
			}
		}
	}
}

// writesOf returns the writes that appear in the source of a trigger.
func (r *repairer) writesOf(t trigger) (writes []event) {
	for _, match := range writeStatement.FindAllStringSubmatch(t.Source, -1) {
		kinds := map[string]int{
			"insert": onInsert, "update": onUpdate, "delete": onDelete, "truncate": onDelete, "merge": onInsert | onUpdate | onDelete,
		}[strings.ToLower(match[1])]
		if kinds == onInsert && upsert.MatchString(t.Source) {
			kinds |= onUpdate
		}
		isNamed := func(p *relation) bool {
			return p.Name == parseName(match[3]) && (match[2] == "" || p.Schema == parseName(match[2]))
		}
		for _, other := range r.tables {
			if other.target != nil && other.copy != nil && slices.ContainsFunc(other.target.withPartitions(), isNamed) {
				writes = append(writes, event{other, kinds, other.shared.where(t.mentions)})
			}
		}
	}
	return writes
}

func (t trigger) mentions(n name) bool {
	word := `(?i)(^|[^\pL\pN_])` + regexp.QuoteMeta(string(n)) + `($|[^\pL\pN_])`
	return strings.Contains(t.Source, n.String()) || regexp.MustCompile(word).MatchString(t.Source)
}

// assigned returns the columns that a trigger appears to set in its own row.
func (t trigger) assigned(own *table) names {
	var all names
	for _, match := range assignment.FindAllStringSubmatch(t.Source, -1) {
		all = append(all, parseName(match[1]))
	}
	return own.shared.where(func(n name) bool { return slices.Contains(all, n) })
}

// parseName returns the name that an identifier in SQL denotes.
func parseName(text string) name {
	if strings.HasPrefix(text, `"`) {
		return name(strings.ReplaceAll(text[1:len(text)-1], `""`, `"`))
	}
	return name(strings.ToLower(text))
}

// noteEffects names the tables that checkEffects compares after a repair.
func (r *repairer) noteEffects() {
	var labels []string
	for _, t := range r.tables {
		if r.effects[t] != nil {
			labels = append(labels, t.name)
		}
	}
	if len(labels) > 0 {
		r.note("Triggers write to these tables, so --apply compares them with the copy afterwards: %s.", strings.Join(labels, ", "))
	}
}

// checkEffects reports the tables that triggers write to, and that differ from the copy in the way that those triggers
// could cause. It reads whole tables, so it runs after the commit, when an error must no longer fail the repair.
func (r *repairer) checkEffects() {
	for _, t := range r.tables {
		e := r.effects[t]
		if e != nil && t.copy == nil {
			r.unchecked(t, "triggers wrote to it, and the copy lacks it")
		}
		if e == nil || t.copy == nil || !r.canInspect(t) {
			continue
		}
		count := r.countDifferences(t, e)
		switch {
		case r.err != nil:
			r.unchecked(t, "its comparison failed after the commit: "+explain(r.err).Error())
		case count > 0:
			r.report(Damage{Table: t.name, Rows: Rows{Count: count}, Command: r.command(t, ""), Problem: fmt.Sprintf(
				"triggers write to the table, and it differs from the copy in %s, either because of the accident and the "+
					"repair, or because of the service's own writes", countRows(count))})
		case e.dependsOnLostRows:
			r.report(Damage{Table: t.name, Problem: "triggers maintain values in the table that may count rows which were not restored"})
		}
	}
}

func (r *repairer) countDifferences(t *table, e *effect) (count int64) {
	kinds := e.kinds
	if len(t.key) == 0 && kinds&onUpdate != 0 {
		// Without a key, a changed row counts as missing and as new.
		kinds |= onInsert
	}
	found := r.compare(t, t.identity().with(e.columns), 0)
	for kind, rows := range map[int]Rows{onInsert: found.New, onUpdate: found.Changed, onDelete: found.Missing} {
		if kinds&kind != 0 {
			count += rows.Count
		}
	}
	return count
}
