package restore

import (
	"fmt"
	"strings"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

// selection returns "Select the rows" for a table and a condition. It enters the condition with read, as the guide advises.
func (in *incident) selection(table, rows string) string {
	read := page.InlineCode(in.t, guidePage, "Select the rows", "read ")
	variables := fmt.Sprintf("table='%s'\n%s <<'EOF'\n%s\nEOF", table, read, rows)
	return in.block("Select the rows", "count", "table=orders rows='true'", variables)
}

// undo returns "Undo an UPDATE" for a column and the expression that the accident assigned.
func (in *incident) undo(column, wrong string) string {
	variables := fmt.Sprintf("column='%s' wrong='%s'", column, strings.ReplaceAll(wrong, "'", `'\''`))
	return in.block("Undo an UPDATE", "UPDATE", `column=status wrong="'cancelled'"`, variables)
}

// insertion returns "Restore deleted rows".
func (in *incident) insertion() string { return in.block("Restore deleted rows", "INSERT") }

func droppedColumn(in *incident) {
	in.damage(`ALTER TABLE "User" DROP email`, "")
	in.restore("Restore a copy")
	in.exec(in.live, `ALTER TABLE "User" ADD email text`)
	in.Expect(in.unexplained(copyName, differentRows)).To(Equal(rowCounts{users: 100}))
	in.Expect(in.remaining(in.runTwice(in.selection(users, "true") + in.undo("email", "NULL")))).To(BeZero())
	in.Expect(in.unexplained(copyName, differentRows)).To(BeEmpty())
	in.expectRightRows()

	in.Expect(in.schemaDifferences()).To(MatchRegexp(`(?m)^< .* UNIQUE \(email\)`))
	in.exec(in.live, `ALTER TABLE "User" ADD UNIQUE (email)`)
	in.Expect(in.schemaDifferences()).To(And(ContainSubstring("email text"), Not(ContainSubstring("UNIQUE"))))
}
