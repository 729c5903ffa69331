//go:build e2e

package nodes

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

// section is a heading of a page in docs.
type section struct{ page, heading string }

var (
	restoreACopy   = section{"services/restore.md", "Restore a copy"}
	restoreATable  = section{"services/restore.md", "Restore a table"}
	restoreRows    = section{"services/restore.md", "Restore deleted rows"}
	goBackInTime   = section{"services/restore.md", "Take the whole database back in time"}
	returnToOne    = section{"services/restore.md", "Return to one Application"}
	startedEmpty   = section{"services/disaster-recovery.md", "If the service has already started empty"}
	rebuildStandby = section{"operate/availability.md", "Rebuild a standby"}
)

// copyOnPage is the name of the copy on the restore page.
const copyOnPage = "shop-dec20-1401"

// codeBlock finds the indentation and the content of a code block.
var codeBlock = regexp.MustCompile("(?s)( *)```\\w+(\n.*?)```")

// block returns the first code block of the section that has a text, with pairs of old and new strings replaced.
func (s section) block(text string, replacements ...string) string {
	GinkgoHelper()
	_, body, _ := strings.Cut(cluster.Read("docs/"+s.page), "# "+s.heading+"\n")
	body, _, _ = strings.Cut(body, "\n##")
	blocks := codeBlock.FindAllStringSubmatch(body, -1)
	index := slices.IndexFunc(blocks, func(match []string) bool { return strings.Contains(match[2], text) })
	Expect(index).NotTo(Equal(-1), "%v has no block with %q", s, text)
	content := strings.ReplaceAll(blocks[index][2], "\n"+blocks[index][1], "\n")
	for pair := range slices.Chunk(replacements, 2) {
		Expect(content).To(ContainSubstring(pair[0]))
	}
	return strings.NewReplacer(replacements...).Replace(content)
}

// backUp takes a backup of an Application as the page says, and returns the block that the command prints.
func (t *team) backUp(ctx context.Context, app application) *steward.Database {
	GinkgoHelper()
	var printed steward.ApplicationSpec
	output := t.run(ctx, restoreACopy.block("terdut backup", "shop", app.name()))
	Expect(yaml.Unmarshal([]byte(output), &printed)).To(Succeed())
	return printed.Database
}

// restoreCopy restores an archive into a second Application as the page says. With a zero time, it restores all of it.
func (t *team) restoreCopy(ctx context.Context, archive, version string, moment time.Time) application {
	GinkgoHelper()
	until := ""
	if !moment.IsZero() {
		until = fmt.Sprintf(", time: %q", moment.UTC().Format(time.RFC3339))
	}
	name := "shop-" + strings.ToLower(cmp.Or(moment, time.Now()).UTC().Format("Jan02-1504"))
	t.writeFile(name+".yaml", restoreACopy.block("kind: Application", copyOnPage, name, "version: 17", "version: "+version,
		"payments.shop-db-20261203t091200-17", archive, `, time: "2026-12-20T14:01:00Z"`, until))
	t.run(ctx, restoreACopy.block("kubectl apply", copyOnPage, name))
	return application(t.app.namespace() + "/" + name)
}
