package restore

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/repair"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

// withCopy returns the connections for a repair, with the shop's database as the target and the database of the given
// Application as the copy.
func (in *incident) withCopy(from string) repair.Databases {
	connect := func(app string) *pgx.Conn {
		url, err := os.ReadFile(filepath.Join(in.directory, app+".url"))
		in.Expect(err).NotTo(HaveOccurred())
		db, err := pgx.Connect(in.t.Context(), string(url))
		in.Expect(err).NotTo(HaveOccurred())
		in.t.Cleanup(func() { in.Expect(db.Close(context.Background())).To(Succeed()) })
		return db
	}
	return repair.Databases{Target: connect("shop"), Copy: connect(from), Status: terminal.New(io.Discard)}
}

// repair applies a repair command from the guide twice, with a round of the service's writes after each run. If a flag
// is repeated, the last value wins.
func (in *incident) repair(command string) {
	in.t.Helper()
	words := strings.Split(in.run(`kubectl() { printf '%s\n' "$@"; };`+command), "\n")
	flags := map[string]string{}
	for pair := range slices.Chunk(words[3:len(words)-1], 2) {
		flags[pair[0]] = pair[1]
	}
	databases := in.withCopy(flags["--from"])
	request := repair.Request{Table: flags["--table"], Where: flags["--where"], Triggers: repair.FireTriggers, Apply: true}
	if column := flags["--column"]; column != "" {
		request.Columns = []string{column}
		request.Wrong = []string{flags["--wrong"]}
	}
	for range 2 {
		in.Expect(databases.Repair(in.t.Context(), request)).To(HaveField("Applied", true))
		in.serve()
	}
}

func droppedColumn(in *incident) {
	in.damage(`ALTER TABLE "User" DROP email`, "")
	in.restore("Restore a copy")
	in.exec(in.live, `ALTER TABLE "User" ADD email text`)
	in.Expect(in.unexplained(copyName, differentRows)).To(Equal(rowCounts{users: 100}))
	undo := strings.TrimSpace(in.block("Undo an UPDATE", "--column", "orders", "User", "status", "email"))
	in.repair(undo + " " + page.InlineCode(in.t, guidePage, "Restore a column", "--wrong"))
	in.Expect(in.unexplained(copyName, differentRows)).To(BeEmpty())
	in.expectRightRows()

	in.Expect(in.schemaDifferences()).To(MatchRegexp(`(?m)^< .* UNIQUE \(email\)`))
	in.exec(in.live, `ALTER TABLE "User" ADD UNIQUE (email)`)
	in.Expect(in.schemaDifferences()).To(And(ContainSubstring("email text"), Not(ContainSubstring("UNIQUE"))))
}
