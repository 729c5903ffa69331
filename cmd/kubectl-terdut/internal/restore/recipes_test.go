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

// guidePage is the path of the guide within docs.
var guidePage = strings.TrimPrefix(guide, "docs/")

// printedCommand finds a command for a database in the output, with its further lines.
var printedCommand = regexp.MustCompile(`(?m)^  kubectl terdut (psql|dump) .*(\n    .*)*`)

// TestRecipes repairs accidents with the commands of the guide and of the output. Each damaged row of the moment must return,
// other rows keep their later changes and deletions, no ID is used twice, and the service's inserts go on. The checks of the
// guide must report each partial repair, and nothing but the service's own writes after a complete one.
func TestRecipes(t *testing.T) {
	server := startPostgres(t)
	for name, scenario := range map[string]func(*incident){
		"RESTART IDENTITY":  restartedIdentity,
		"dropped column":    droppedColumn,
		"DROP CASCADE":      droppedTable,
		"dropped type":      droppedType,
		"partitioned table": droppedPartitions,
		"cutover":           cutOverAndFetch,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			scenario(newIncident(t, server))
		})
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
	return page.Code(in.t, guidePage, heading, text, replacements...)
}
