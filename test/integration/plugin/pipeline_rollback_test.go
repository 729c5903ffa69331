//go:build integration

package plugin_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

// Shell commands that edit the sample's kustomize base.
const (
	usePostgres17       = `sed -i 's/version: "18"/version: "17"/' deploy/base/application.yaml`
	upgradeAndAddWorker = `sed -i 's/version: "17"/version: "18"/; /name: mail/a\    - {name: export, args: [export]}' ` +
		"deploy/base/application.yaml"
)

// staged pushes an edit and records it in Git as released to staging, without deploying it there. It returns the image
// tag.
func (p *pipeline) staged(edit string) string {
	p.t.Helper()
	tag := p.push(edit)
	p.push(fmt.Sprintf(`sed -i 's/newTag: [^ ]*/newTag: "%s"/' deploy/staging/kustomization.yaml`, tag))
	return tag
}

// rollbackRecipe returns the guide's commands for a rollback to a tag.
func (p *pipeline) rollbackRecipe(tag string) string {
	p.t.Helper()
	return page.Replace(p.t, stagesGuide, p.recipe(stagesGuide, "Release", "rollback"), "4f2a9c1", tag)
}

// production returns a field of the Application in production.
func (p *pipeline) production(path string) string { return p.Field(p.app, path) }

// expectRelease checks that production and its manifests in Git agree on a tag, a PostgreSQL version and the workers.
func (p *pipeline) expectRelease(tag, versionAndWorkers string) {
	p.t.Helper()
	p.Expect(p.tag("production", "shop")).To(Equal(tag))
	p.Expect(p.production("{.spec.database.version} {.spec.workers[*].name}")).To(Equal(versionAndWorkers))
	p.as(teamMember, "git pull && git diff --exit-code origin/main && kubectl diff -k deploy/production")
}

// expectStop runs a release command that must fail without changing the remote repository, the clone or the cluster. It
// returns the alternative command suggested in the error.
func (p *pipeline) expectStop(command, reason string) string {
	p.t.Helper()
	p.as(teamMember, "git pull")
	head := p.head()
	generation := p.production("{.metadata.generation}")

	_, err := p.attempt(teamMember, command)
	p.Expect(err).To(MatchError(ContainSubstring(reason)))
	p.Expect(p.head()).To(Equal(head), reason)
	p.Expect(p.as(teamMember, "git status --porcelain; git rev-parse HEAD")).To(Equal(head+"\n"), reason)
	p.Expect(p.production("{.metadata.generation}")).To(Equal(generation), reason)

	suggestion := regexp.MustCompile(`(?m)^  (\S*release\.sh .*)$`).FindStringSubmatch(err.Error())
	p.Expect(suggestion).NotTo(BeNil(), err.Error())
	return suggestion[1]
}

func TestPipelineRollback(t *testing.T) {
	p := newPipeline(t, "production")
	good := p.staged(usePostgres17)
	p.Expect(p.promote(good)).To(Succeed())
	bad := p.staged("sed -i s/=info/=warning/ deploy/base/kustomization.yaml")
	p.Expect(p.promote(bad)).To(Succeed())

	t.Log("an older commit needs a confirmation, even if only its image is released")
	head := p.head()
	p.Expect(p.promote(good)).To(MatchError(ContainSubstring("add --rollback")))
	p.Expect(p.promote(good, "keep-manifests")).To(MatchError(ContainSubstring("add --rollback")))
	p.Expect(p.head()).To(Equal(head))

	t.Log("a rollback restores the old manifests, and ignores a commit that only staging has")
	upgrade := p.staged(upgradeAndAddWorker)
	p.expectRelease(bad, "17 mail")
	p.Expect(p.as(teamMember, p.rollbackRecipe(good))).To(MatchRegexp("revision 1, .*:" + good))
	p.expectRelease(good, "17 mail")
	p.Expect(p.settings("production", "shop")).To(HavePrefix("info "))

	t.Log("after the upgrade, the rollback stops, and its suggestion releases the old image")
	p.Expect(p.promote(upgrade)).To(Succeed())
	suggestion := p.expectStop(p.rollbackRecipe(good), "cannot be downgraded")
	documented := page.Code(t, "services/"+stagesGuide, "Release", "--keep-manifests", "4f2a9c1", good)
	p.Expect(suggestion).To(Equal(strings.TrimSpace(documented)))
	p.push("sed -i s/=warning/=error/ deploy/base/kustomization.yaml")
	for range 2 {
		p.as(teamMember, suggestion)
		p.expectRelease(good, "18 mail export")
		p.Expect(p.settings("production", "shop")).To(HavePrefix("warning "))
	}
}

func TestPipelineRollbackKeepsData(t *testing.T) {
	p := newPipeline(t, "production")
	// The bad release does not set a database version, so the database uses CloudNativePG's default version.
	manifest := p.as(teamMember, "grep -v database: deploy/base/application.yaml") + `  database: {storage: 20Gi}
  cache: {}
  queue: {}
  volume: {storage: 2Gi, shared: true, paths: {files: /files}}
`
	const second = `---
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: reports}
spec: {team: shop, owner: shop, database: {}}
`
	manifest += second
	stage := func(content string) string {
		return p.staged("cat >deploy/base/application.yaml <<'EOF'\n" + content + "EOF")
	}
	cases := []struct{ inBad, inOld, option, reason string }{
		{"{storage: 20Gi}", `{storage: 20Gi, version: "14"}`, "", "cannot be downgraded"},
		{"{storage: 20Gi}", `{storage: 20Gi, version: "15"}`, "--strict", "cannot be downgraded"},
		{"{storage: 20Gi}", "{}", "", "storage cannot shrink"},
		{"storage: 2Gi", "storage: 1Gi", "", "volumes cannot shrink"},
		{"  database: {storage: 20Gi}\n", "", "", "the database of shop"},
		{"  queue: {}\n", "", "", "the queue of shop"},
		{"  volume:", "#", "", "the volume of shop"},
		{second, "", "", "Application reports"},
		{"  cache: {}\n", "", "", "the cache of shop"},
	}
	var tags []string
	for _, c := range cases {
		tags = append(tags, stage(page.Replace(t, "the manifest", manifest, c.inBad, c.inOld)))
	}
	p.Expect(p.promote(stage(manifest))).To(Succeed())
	const blocks = "{.spec.database} {.spec.cache} {.spec.queue} {.spec.volume}"
	before := p.production(blocks)

	for i, c := range cases {
		command := "deploy/release.sh production " + tags[i] + " --rollback"
		p.Expect(p.expectStop(command+" "+c.option, c.reason)).To(Equal(command + " --keep-manifests"))
	}

	t.Log("the workflow can keep the manifests, or accept the removal")
	withoutCache := tags[len(tags)-1]
	p.Expect(p.promote(withoutCache, "rollback", "keep-manifests")).To(Succeed())
	p.Expect(p.tag("production", "shop")).To(Equal(withoutCache))
	p.Expect(p.production(blocks)).To(Equal(before))
	p.Expect(p.promote(withoutCache, "accept-warnings")).To(Succeed())
	p.Expect(p.production("{.spec.cache}")).To(BeEmpty())
}

func TestPipelineHotfix(t *testing.T) {
	const heading = "Release a hotfix"
	p := newPipeline(t, "production")
	released := p.staged(usePostgres17)
	p.Expect(p.promote(released)).To(Succeed())
	p.staged(upgradeAndAddWorker)
	p.as(teamMember, page.Code(t, "services/"+stagesGuide, heading, "switch -c", "4f2a9c1", released))
	p.as(teamMember, "echo fixed >main.go && git add . && git commit -m Fix && git push origin hotfix")
	fix := strings.TrimSpace(p.as(teamMember, "git rev-parse HEAD"))

	t.Log("a tag that was never released needs a confirmation, and must identify a commit")
	head := p.head()
	for _, tag := range []string{fix, "4f2a9c1"} {
		p.Expect(p.promote(tag, "keep-manifests")).To(MatchError(ContainSubstring("add --hotfix")))
	}
	for _, tag := range []string{fix[:39], strings.Repeat("a", 40), "main"} {
		p.Expect(p.promote(tag, "hotfix")).To(MatchError(ContainSubstring("not the full hash of a commit")))
	}
	p.Expect(p.head()).To(Equal(head))

	t.Log("the hotfix reaches production without the changes that staging has")
	p.Expect(p.promote(fix, "hotfix")).To(Succeed())
	for range 2 {
		// The fake docker function checks that the build context contains the fix.
		p.as(teamMember, "docker() { tar -xO main.go; }\n"+p.recipe(stagesGuide, heading, "--hotfix"))
		p.expectRelease(fix, "17 mail")
	}

	t.Log("promoting the current tag again applies a change to the overlay")
	p.push("sed -i 's/value: live/value: paused/' deploy/production/kustomization.yaml")
	p.Expect(p.promote(fix, "keep-manifests")).To(Succeed())
	p.Expect(p.deployment("production", "shop", `{..env[?(@.name=="PAYMENTS")].value}`)).To(Equal("paused"))

	t.Log("a commit that lacks the hotfix is rejected")
	p.Expect(p.promote(p.staged("echo later >later.txt\n" + usePostgres17))).To(MatchError(ContainSubstring("merge it first")))
	p.expectRelease(fix, "17 mail")

	t.Log("a later release can be rolled back to the hotfix")
	merged := p.staged("git merge --no-edit hotfix\n" + usePostgres17)
	p.Expect(p.promote(merged)).To(Succeed())
	p.Expect(p.promote(fix)).To(MatchError(ContainSubstring("add --rollback")))
	p.Expect(p.promote(fix, "rollback")).To(Succeed())
	p.expectRelease(fix, "17 mail")
}

func TestPipelineConversion(t *testing.T) {
	conversion := page.Code(t, "../CHANGELOG.md", "Convert your copy of the stages sample", "git archive")
	p := newPipeline(t, "production")
	p.as(teamMember, `cp -R "$OPERATOR"/test/integration/plugin/testdata/stages-0.9/. deploy`)
	p.adapt("deploy/release.sh deploy/production")
	p.push("")

	// Reproduce a rollback with the 0.9 sample. Afterwards, the manifests in production match neither the released tag
	// nor main.
	good := p.staged(usePostgres17)
	p.staged("sed -i s/=info/=warning/ deploy/base/kustomization.yaml")
	p.as(teamMember, "deploy/release.sh production "+good)
	upgrade := p.staged(upgradeAndAddWorker)
	p.Expect(p.as(teamMember, "kubectl kustomize deploy/production")).To(ContainSubstring(`version: "18"`))

	t.Log("the new script requires the first step")
	p.as(teamMember, `cp "$OPERATOR"/config/samples/stages/release.sh deploy`)
	_, err := p.attempt(teamMember, "deploy/release.sh production "+good)
	p.Expect(err).To(MatchError(ContainSubstring("first pin the manifests")))

	t.Log("the conversion changes nothing in production")
	for range 2 {
		p.as(teamMember, conversion)
	}
	p.push("")
	p.applyByHand()
	p.expectRelease(good, "17 mail")
	p.Expect(p.settings("production", "shop")).To(HavePrefix("warning "))

	t.Log("a commit from before the conversion can be promoted")
	p.Expect(p.promote(upgrade)).To(Succeed())
	p.expectRelease(upgrade, "18 mail export")
}
