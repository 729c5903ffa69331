package restore

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

// printedCommand finds a command for a database in the output, with its further lines.
var printedCommand = regexp.MustCompile(`(?m)^  kubectl terdut (psql|dump) .*(\n    .*)*`)

// TestRecipes repairs accidents with the commands of the guide and of the output. Each damaged row of the moment must return,
// other rows keep their later changes and deletions, no ID is used twice, and the service's inserts go on.
func TestRecipes(t *testing.T) {
	server := startPostgres(t)
	for name, play := range map[string]func(*incident){
		"UPDATE":            wrongUpdate,
		"cascading DELETE":  cascadingDelete,
		"DROP CASCADE":      droppedTable,
		"partitioned table": droppedPartitions,
		"one partition":     droppedPartition,
		"switch":            switchAndFetch,
	} {
		t.Run(name, func(t *testing.T) {
			in := newIncident(t, server)
			play(in)
			in.expectRepaired()
		})
	}
}

func wrongUpdate(in *incident) {
	in.damage(`UPDATE orders SET status = 'cancelled', "netPrice" = "netPrice" * 100`, "")
	in.restore("Restore a copy")
	selection := in.block("Select the rows", "count")
	in.Expect(in.run(selection)).To(ContainSubstring(" 1000\n"))
	in.runTwice(selection + in.block("Undo an UPDATE", "UPDATE"))
	in.runTwice(selection + in.block("Undo an UPDATE", "UPDATE", "status", `'"netPrice"'`, "'cancelled'", "old_value * 100"))
}

func cascadingDelete(in *incident) {
	const example = "table=orders rows='true'"
	in.damage("DELETE FROM customers WHERE id <= 100", "")
	in.restore("Restore a copy")
	for variables := range strings.Lines(in.block("Restore deleted rows", "table=customers")) {
		in.runTwice(in.block("Select the rows", "count", example, variables) + in.block("Restore deleted rows", "INSERT"))
	}
	in.runTwice(in.block("Select the rows", "count", example, "table=support.tickets rows='customer_id <= 100'") +
		in.block("Undo an UPDATE", "UPDATE", "status", "customer_id", "'cancelled'", "NULL"))
}

func droppedTable(in *incident) {
	in.damage("DROP TABLE orders CASCADE", "orders")
	in.change("DELETE FROM %s", rowKey{"customers", 200})
	restored := in.restore("Restore a copy")
	in.listDropped()

	output, err := in.try(in.block("Restore a table", "terdut dump"))
	in.Expect(err).To(HaveOccurred())
	in.Expect(output).To(ContainSubstring("(customer_id)=(200)"))
	in.exec(restored, "DELETE FROM customers WHERE id = 200")
	in.bringBack()
}

func droppedPartitions(in *incident) {
	in.damage("DROP TABLE events", "events")
	in.restore("Restore a copy")
	in.listDropped()
	in.bringBack()
}

func droppedPartition(in *incident) {
	in.damage("DROP TABLE support.old_events", "")
	in.excused.Insert(rowKey{"events", 1901}) // it was deleted after the moment
	in.restore("Restore a copy")
	in.exec(in.live, "CREATE TABLE support.old_events PARTITION OF events FOR VALUES FROM (MINVALUE) TO ('2026-12-01Z')")
	recipe := in.block("Select the rows", "count", "orders", "support.old_events") + in.block("Restore deleted rows", "INSERT")
	in.run(recipe)
	// The service deletes restored rows here. As the guide says, a later repetition would return them.
	in.Expect(in.run(recipe)).To(ContainSubstring("INSERT 0 0"))
}

func (in *incident) listDropped() {
	in.runTwice(in.block("Move the sequences ahead", "setval"))
	in.runTwice(in.block("Restore a table", "pg_constraint"))
}

// bringBack restores the listed tables. A repetition must fail, because the tables have new rows by then.
func (in *incident) bringBack() {
	in.run(in.block("Restore a table", "terdut dump"))
	in.dropped = ""
	in.serve()
	output, err := in.try(in.block("Restore a table", "pg_constraint") + in.block("Restore a table", "terdut dump"))
	in.Expect(err).To(HaveOccurred())
	in.Expect(output).To(ContainSubstring("already exists"))
}

func switchAndFetch(in *incident) {
	in.damage("DELETE FROM customers WHERE id <= 100", "")
	restored := in.restore("Take the whole database back in time")
	in.point("shop-old", in.live)
	in.point("shop", restored)
	in.live = restored
	in.excused = in.changed.Clone()
	in.damaged = in.damaged.Union(in.inserted)
	in.serve()
	for _, table := range shopTables {
		in.runTwice(in.block("Fetch the later rows", "count", "orders", table.name) + in.block("Restore deleted rows", "INSERT"))
	}
}

// restore creates the copy for the command under a heading, and runs each psql and dump that the command prints.
func (in *incident) restore(heading string) *pgx.Conn {
	words := strings.Fields(in.block(heading, "terdut restore"))
	options := Options{Time: words[slices.Index(words, "--time")+1], Production: slices.Contains(words, "--production")}
	plan, err := newPlan(ownDatabase(newShop(in.t, "")), nil, options, testNow)
	in.Expect(err).NotTo(HaveOccurred())
	restored := in.clone(plan.Copy.Name)
	commands := printedCommand.FindAllString(plan.NextSteps(), -1)
	in.Expect(commands).NotTo(BeEmpty())
	for _, command := range commands {
		in.runTwice(command)
	}
	return restored
}

// block returns the commands that contain a text under a heading of the guide, with pairs of old and new strings replaced.
func (in *incident) block(heading, text string, replacements ...string) string {
	in.t.Helper()
	return page.Code(in.t, strings.TrimPrefix(guide, "docs/"), heading, text, replacements...)
}
