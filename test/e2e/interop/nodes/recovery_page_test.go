//go:build e2e

package nodes

import (
	"context"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

// section identifies a section of a documentation page by its heading.
type section struct{ page, heading string }

var (
	restoreACopy   = section{"services/restore.md", "Restore a copy"}
	restoreATable  = section{"services/restore.md", "Restore a table"}
	moveSequences  = section{"services/restore.md", "Move the sequences ahead"}
	restoreRows    = section{"services/restore.md", "Restore deleted rows"}
	compareRows    = section{"services/restore.md", "Compare the rows"}
	goBackInTime   = section{"services/restore.md", "Take the whole database back in time"}
	returnToOne    = section{"reference/restores.md", "Return to one Application"}
	byManifest     = section{"reference/restores.md", "Restore by manifest"}
	readOldData    = section{"reference/restores.md", "Read the old database"}
	startedEmpty   = section{"services/disaster-recovery.md", "If the service has already started empty"}
	rebuildStandby = section{"operate/availability.md", "Rebuild a standby"}
)

// copyOnPage is the name of the restored copy in the examples of the restore guide.
const copyOnPage = "shop-dec20-1401"

// block returns the section's first code block that contains text, after replacing the given pairs of old and new
// strings.
func (s section) block(text string, replacements ...string) string {
	GinkgoHelper()
	return cluster.CodeBlock(s.page, s.heading, text, replacements...)
}

// backUp runs `kubectl terdut backup` for an Application, and returns the database restore settings that it prints.
func (t *team) backUp(ctx context.Context, app application) *steward.Database {
	GinkgoHelper()
	var printed steward.ApplicationSpec
	output := t.run(ctx, "kubectl terdut backup "+app.name())
	Expect(yaml.Unmarshal([]byte(output), &printed)).To(Succeed())
	return printed.Database
}

// restoreMoment runs the guide's command to restore a database to a point in time, and returns the new Application that
// holds the copy.
func (t *team) restoreMoment(ctx context.Context, original application, moment time.Time) application {
	GinkgoHelper()
	t.run(ctx, restoreACopy.block("terdut restore", "shop", original.name(), "2026-12-20T14:01:00Z", moment.Format(time.RFC3339)))
	return application(t.app.namespace() + "/shop-" + strings.ToLower(moment.UTC().Format("Jan02-1504")))
}

// restoreArchive applies the guide's manifest to restore the latest state in an archive, and returns the new
// Application that holds the copy.
func (t *team) restoreArchive(ctx context.Context, archive, version string) application {
	GinkgoHelper()
	t.writeFile(copyOnPage+".yaml",
		byManifest.block("kind: Application", "version: 17", "version: "+version, "payments.shop-db-20261203t091200-17", archive))
	t.run(ctx, byManifest.block("kubectl apply"))
	return application(t.app.namespace() + "/" + copyOnPage)
}
