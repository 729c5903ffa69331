package repair

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// TestRandomOutcomes runs a DELETE, a TRUNCATE or an UPDATE on generated schemas with cycles, partitions and triggers,
// and repairs it. Either the database then equals the control database, or the result reports damage in each table that
// differs. An exact repair must report no damage, unless the service has made a change that looks like damage.
//
// The repair cannot detect the following, so the test does not generate it: damage to tables that neither a foreign key
// nor the source of a trigger leads to, damage to rows that are newer than the copy, and reused IDs.
func TestRandomOutcomes(t *testing.T) {
	in := newIncident(t, "")
	outcomes := map[string]int{}
	for seed := *firstSeed; seed < *firstSeed+*seedCount; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			h := &history{Rand: rand.New(rand.NewPCG(seed, 1)), newest: rowsPerTable}
			h.incident = &incident{WithT: NewWithT(t), t: t, live: in.live, copy: in.copy, control: in.control}
			outcomes[h.checkOutcome()]++
		})
	}
	t.Log(outcomes)
}

func (h *history) checkOutcome() string {
	h.generateTables()
	for _, t := range h.tables {
		t.isPartitioned = h.IntN(3) == 0
	}
	schema := h.createTables() + ";\n"
	triggers := ""
	if h.IntN(3) > 0 {
		triggers = h.createTriggers()
	}
	h.t.Log(schema + h.foreignKeys(false) + triggers)
	h.exec(h.copy, schema+h.foreignKeys(false)+triggers)
	h.exec(h.live, schema+h.foreignKeys(true)+triggers)
	h.exec(h.control, schema+h.foreignKeys(true)+triggers)

	accident, request := h.accident()
	h.t.Log(accident)
	h.damage(accident)
	writes := h.serveRandomly()
	h.exec(h.live, h.foreignKeys(false))
	result := h.applyWithEitherMode(&request)
	h.Expect(h.query(h.live, "SELECT tgname::text FROM pg_trigger WHERE tgenabled <> 'O'")).To(BeEmpty())

	differing := h.differingTables(triggers != "")
	if len(differing) == 0 {
		// Only an insertion that fires no trigger is certain not to look like damage.
		mayLookLikeDamage := func(write string) bool { return triggers != "" || !strings.HasPrefix(write, "INSERT") }
		if !slices.ContainsFunc(writes, mayLookLikeDamage) {
			h.Expect(result.LeavesDamage()).To(BeFalse(), "the repair was exact")
		}
		return fmt.Sprint("exact, with damage reported: ", result.LeavesDamage())
	}
	h.Expect(result.LeavesDamage()).To(BeTrue(), "%v differ", differing)
	h.Expect(result.damagedTables()).To(ContainElements(differing))
	h.Expect(result.Text(request, "shop")).To(containAll(differing...))
	hasFired := request.Triggers == FireTriggers && len(result.Triggers) > 0
	if hasFired || !strings.HasPrefix(accident, "TRUNCATE") || h.mayHaveCycleOfDefaults() {
		return "damaged"
	}
	// A TRUNCATE fires none of these triggers, so the suggested commands must complete every table that has a key.
	// In a cycle, the rows that one command skips can depend on a later command.
	for range rowsPerTable {
		before := h.rows(h.live)
		h.followAdvice(result)
		request.Triggers = SkipTriggers
		result = h.run(request)
		if slices.Equal(h.rows(h.live), before) {
			break
		}
	}
	for _, n := range h.differingTables(triggers != "") {
		h.Expect(slices.ContainsFunc(h.tables, func(t *randomTable) bool { return t.name.display() == n && len(t.key) == 0 })).To(BeTrue(), n)
	}
	return "completed by the suggested commands"
}

// mayHaveCycleOfDefaults reports whether two foreign keys have ON DELETE SET DEFAULT. A repair neither follows nor clears
// such a key, so no command can restore rows that depend on each other through two of them.
func (h *history) mayHaveCycleOfDefaults() bool {
	return strings.Count(h.foreignKeys(false), "SET DEFAULT") > 1
}

// createTriggers returns statements that add triggers of the kinds that services use.
func (h *history) createTriggers() string {
	statements := "CREATE TABLE audit (n int); CREATE TABLE stock (id int PRIMARY KEY, amount int); INSERT INTO stock VALUES (1, 100);\n"
	for _, t := range h.tables {
		statements += fmt.Sprintf("ALTER TABLE %s ADD children int DEFAULT 50, ADD secret text DEFAULT 'x', ADD version int DEFAULT 1;\n", t.name)
	}
	for i := range 1 + h.IntN(3) {
		t := pick(h, h.tables)
		on := " ON " + t.name.String()
		if t.isPartitioned && h.IntN(3) == 0 {
			on = " ON " + t.partition(0).String()
		}
		key := pick(h, t.foreignKeys)
		count := func(sign, row string) string {
			return fmt.Sprintf("UPDATE %s counted SET children = children %s 1 WHERE (%s) = (%s)",
				key.parent.name, sign, key.parent.key.of("counted"), key.columns.of(row))
		}
		kind := pick(h, [][2]string{
			{"AFTER INSERT OR DELETE", count("+", "NEW") + "; " + count("-", "OLD")},
			{"AFTER INSERT OR DELETE OR UPDATE OF " + key.columns.String(), count("+", "NEW") + "; " + count("-", "OLD")},
			{"BEFORE INSERT", "NEW.secret = md5(NEW.secret)"},
			{"BEFORE INSERT OR UPDATE", "NEW.secret := md5(NEW.secret)"},
			{"BEFORE UPDATE", "NEW.version = OLD.version + 1"},
			{"AFTER INSERT", "UPDATE stock SET amount = amount - 1"},
			{"AFTER INSERT", "INSERT INTO audit VALUES (NEW.n)"},
			{"AFTER DELETE", "INSERT INTO public.audit VALUES (OLD.n)"},
		})
		statements += createTrigger(fmt.Sprint("trigger", i), kind[0]+on, kind[1]) + "\n"
	}
	return statements
}

// accident returns a faulty statement, and the request that repairs it.
func (h *history) accident() (string, Request) {
	root := h.tables[0]
	request := Request{Table: string(root.name), Where: fmt.Sprintf("n > 1 AND n %% 3 = %d", h.IntN(3))}
	switch h.IntN(4) {
	case 0:
		request.Where = "true"
		return fmt.Sprintf("TRUNCATE %s CASCADE", root.name), request
	case 1:
		request.Columns = []string{"label", string(root.payloadName)}
		request.Wrong = []string{"label || 'x'", root.payload.of(77)}
		return fmt.Sprintf("UPDATE %s SET label = %s, %s = %s WHERE %s",
			root.name, request.Wrong[0], root.payloadName, request.Wrong[1], request.Where), request
	}
	return fmt.Sprintf("DELETE FROM %s WHERE %s", root.name, request.Where), request
}

// serveRandomly runs random writes of the service in half of the histories, and returns them.
func (h *history) serveRandomly() (writes []string) {
	if h.IntN(2) == 0 || len(h.query(h.live, fmt.Sprintf("SELECT label FROM %s", h.tables[0].name))) == 0 {
		return nil
	}
	for range 1 + h.IntN(8) {
		write := h.laterWrite()
		h.t.Log(write)
		h.serve(write)
		writes = append(writes, write)
	}
	return writes
}

// applyWithEitherMode applies a repair with a random mode for triggers. If the triggers prevent it, it skips them.
func (h *history) applyWithEitherMode(request *Request) *Result {
	request.Triggers = pick(h, []TriggerMode{FireTriggers, SkipTriggers})
	request.Apply = true
	before := h.rows(h.live)
	result, err := h.databases().Repair(h.t.Context(), *request)
	if err != nil && request.Triggers == FireTriggers {
		h.Expect(err).To(MatchError(containAll("nothing was written", "a trigger", "--triggers=skip")))
		h.Expect(h.rows(h.live)).To(Equal(before))
		request.Triggers = SkipTriggers
		result, err = h.databases().Repair(h.t.Context(), *request)
	}
	h.Expect(err).NotTo(HaveOccurred())
	h.t.Log("\n" + result.Text(*request, "shop"))
	return result
}

func (h *history) differingTables(hasTriggers bool) (differing []string) {
	var all names
	for _, t := range h.tables {
		all = append(all, t.name)
	}
	if hasTriggers {
		all = append(all, "audit", "stock")
	}
	for _, n := range all {
		query := fmt.Sprintf("SELECT ROW(t.*)::text FROM %s t ORDER BY 1", n)
		if !slices.Equal(h.query(h.live, query), h.query(h.control, query)) {
			differing = append(differing, n.display())
		}
	}
	return differing
}
