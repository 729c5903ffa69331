//go:build e2e

package nodes

import (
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

// section is a heading of a page in docs/services.
type section struct{ page, heading string }

var (
	restoreACopy  = section{"restore.md", "Restore a copy"}
	restoreATable = section{"restore.md", "Restore a table"}
	goBackInTime  = section{"restore.md", "Take the whole database back in time"}
	startedEmpty  = section{"disaster-recovery.md", "If the service has already started empty"}
)

// codeBlock finds the indentation and the content of a code block.
var codeBlock = regexp.MustCompile("(?s)( *)```\\w+(\n.*?)```")

// block returns the first code block of the section that has a text, with pairs of old and new strings replaced.
func (s section) block(text string, replacements ...string) string {
	GinkgoHelper()
	_, body, _ := strings.Cut(cluster.Read("docs/services/"+s.page), "# "+s.heading+"\n")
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

// backUp takes a backup as the page says, and returns the block that the command prints.
func (t *team) backUp(ctx context.Context) *steward.Database {
	GinkgoHelper()
	var printed steward.ApplicationSpec
	Expect(yaml.Unmarshal([]byte(t.run(ctx, restoreACopy.block("terdut backup"))), &printed)).To(Succeed())
	return printed.Database
}

// restoreCopy restores an archive into a second Application as the page says. With a zero time, it restores all of it.
func (t *team) restoreCopy(ctx context.Context, archive, version string, moment time.Time) application {
	GinkgoHelper()
	until := ""
	if !moment.IsZero() {
		until = fmt.Sprintf(", time: %q", moment.UTC().Format(time.RFC3339))
	}
	t.writeFile("copy.yaml", restoreACopy.block("kind: Application", "version: 17", "version: "+version,
		"payments.shop-db-20261203t091200-17", archive, `, time: "2026-12-20T14:01:00Z"`, until))
	t.run(ctx, restoreACopy.block("kubectl apply"))
	return t.app + "-copy"
}
