//go:build integration

package plugin_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

const stagesGuide = "stages.md"

// pipeline is a team's clone of a repository with config/samples/stages. Each stage is also a user: the identity of CI there.
type pipeline struct {
	*workplace
	origin     string
	namespaces map[string]string
}

// newPipeline sets the sample up as its guide says, with the credentials of some stages.
func newPipeline(t *testing.T, stages ...string) *pipeline {
	t.Helper()
	p := &pipeline{workplace: newWorkplace(t), origin: t.TempDir()}
	p.namespaces = map[string]string{"production": p.Tenant}
	names := "s/payments/" + p.Tenant + "/g"
	for _, name := range []string{"staging", "preview"} {
		p.namespaces[name] = p.Namespace(name, nil)
		names = "s/payments-" + name + "/" + p.namespaces[name] + "/g; " + names
		p.Create(&rbacv1.RoleBinding{
			ObjectMeta: metav1.ObjectMeta{Namespace: p.namespaces[name], Name: "team"},
			RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: "edit"},
			Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: teamMember}},
		})
	}
	p.as(teamMember, p.recipe(stagesGuide, "Set it up", "cp -R"))
	// This cluster has no Gateway. TestRenderRecipes checks the routes.
	p.as(teamMember, `find . -type f -exec sed -i '`+names+`; \|/spec/route|d' {} +`)
	identities := page.Code(t, "services/"+stagesGuide, "Set it up", "identity.yaml")
	p.as(platformTeam, "sed '"+names+"' <<'EOF' | sh -e\n"+identities+"EOF")
	for _, name := range stages {
		command := strings.Replace(p.recipe(stagesGuide, "Set it up", "kubeconfig.sh"), p.Tenant, p.namespaces[name], 1)
		kubeconfig := write(t, p.as(teamMember, command))
		p.variables[name] = append(slices.Clone(p.variables[teamMember]), "KUBECONFIG="+kubeconfig)
		p.awaitRight(name, "list pods")
	}
	p.as(teamMember, `git init --bare -b main `+p.origin+`
		git init -b main
		git config user.name Alice
		git config user.email alice@example.com
		git remote add origin `+p.origin+`
		git add .
		git commit -m Begin
		git push -u origin main`)
	return p
}

// push commits an edit, and returns the commit, which is also the tag of its image.
func (p *pipeline) push(edit string) string {
	p.t.Helper()
	p.as(teamMember, "git pull\n"+edit+"\ngit commit --allow-empty -am Change\ngit push")
	return strings.TrimSpace(p.as(teamMember, "git rev-parse HEAD"))
}

// job runs the commands of a workflow's job in a new clone at ref, as the identity of the job's environment. It builds no image.
// It returns the job's output "commit".
func (p *pipeline) job(file, name, ref string, variables ...string) (string, error) {
	p.t.Helper()
	var workflow struct {
		Env  map[string]string
		Jobs map[string]struct {
			Environment string
			Steps       []struct{ Run string }
		}
	}
	content, err := os.ReadFile(filepath.Join(p.directory, ".github", "workflows", file))
	p.Expect(err).NotTo(HaveOccurred())
	p.Expect(yaml.Unmarshal(content, &workflow)).To(Succeed())

	outputs := write(p.t)
	script := []string{"docker() { cat >/dev/null; }", "cd " + p.t.TempDir(), "git clone " + p.origin + " .", "git checkout " + ref}
	for variable, value := range workflow.Env {
		script = append(script, "export "+variable+"='"+value+"'")
	}
	script = append(script, "export REGISTRY_PASSWORD=a GITHUB_OUTPUT="+outputs+" "+strings.Join(variables, " "))
	for _, step := range workflow.Jobs[name].Steps {
		script = append(script, step.Run)
	}
	if _, err = p.attempt(workflow.Jobs[name].Environment, strings.Join(script, "\n")); err != nil {
		return "", err
	}
	content, err = os.ReadFile(outputs)
	_, commit, _ := strings.Cut(string(content), "commit=")
	return strings.TrimSpace(commit), err
}

// toStaging releases an image to staging, and returns the job that promotes it.
func (p *pipeline) toStaging(tag string) (promote func() error) {
	p.t.Helper()
	commit, err := p.job("release.yaml", "staging", "main", "GITHUB_SHA="+tag)
	p.Expect(err).NotTo(HaveOccurred())
	p.Expect(p.tag("staging", "shop")).To(Equal(tag))
	return func() error {
		_, failure := p.job("release.yaml", "production", commit, "GITHUB_SHA="+tag)
		return failure
	}
}

func (p *pipeline) deployment(stage, name, path string) string {
	return p.Field(objects.New("apps/v1", "Deployment", p.namespaces[stage], name), path)
}

func (p *pipeline) tag(stage, name string) string {
	return strings.TrimPrefix(p.deployment(stage, name, "{..containers[0].image}"), "registry.example.com/shop:")
}

// settings returns the log level and the address in the ConfigMap that a Deployment uses.
func (p *pipeline) settings(stage, name string) string {
	used := regexp.MustCompile(`shop-settings\S*`).FindString(p.deployment(stage, name, "{..configMapRef.name}"))
	return p.Field(objects.New("v1", "ConfigMap", p.namespaces[stage], used), "{.data.LOG_LEVEL} {.data.PUBLIC_URL}")
}

// applyByHand applies production from the team's clone, which lacks the latest commits of CI.
func (p *pipeline) applyByHand() {
	p.t.Helper()
	p.as(teamMember, p.recipe(stagesGuide, "Release", "apply -k"))
	settle(p.Install, p.app, "Ready")
}

func TestPipelineReleases(t *testing.T) {
	p := newPipeline(t, "staging", "production")
	identity := func(stage string) string { return "system:serviceaccount:" + p.namespaces[stage] + ":ci" }
	p.Expect(p.may(identity("production"), p.Tenant, "get", kinds.Secret)).To(BeFalse())
	p.Expect(p.may(identity("staging"), p.Tenant, "create", kinds.ConfigMap)).To(BeFalse())
	answer, _ := p.attempt("production", "kubectl auth can-i delete applications.platform.steward.sh") // exits with 1 for no
	p.Expect(answer).To(Equal("no\n"))

	first := p.push("")
	promoteFirst := p.toStaging(first)
	p.Expect(promoteFirst()).To(Succeed())
	p.Expect(p.settings("staging", "shop")).To(Equal("debug https://shop." + p.namespaces["staging"] + ".example.com"))

	t.Log("the guide's patch keeps the rest of each list")
	overlay := p.as(teamMember, "cat deploy/production/kustomization.yaml")
	for line := range strings.Lines(p.recipe(stagesGuide, "Change one stage", "op: test")) {
		p.Expect(overlay).To(ContainSubstring(line))
	}
	p.Expect(strings.Fields(p.deployment("production", "shop-mail", "{.spec.replicas} {..args[*]} {..env[*].name}"))).
		To(ContainElements("2", "send-mail", "CURRENCY", "PAYMENTS"))

	t.Log("a second release waits for its promotion")
	second := p.push("sed -i s/=info/=warning/ deploy/base/kustomization.yaml")
	promoteSecond := p.toStaging(second)
	p.Expect(p.tag("production", "shop")).To(Equal(first))
	p.Expect(promoteSecond()).To(Succeed())
	p.Expect(p.settings("production", "shop")).To(Equal("warning https://shop." + p.Tenant + ".example.com"))

	t.Log("neither an old run nor an apply by hand takes it back")
	p.Expect(promoteFirst()).To(MatchError(ContainSubstring("[rejected]")))
	p.applyByHand()
	p.Expect(p.tag("production", "shop")).To(Equal(second))

	t.Log("a rollback ends in Git")
	p.Expect(p.as(teamMember, strings.Replace(p.recipe(stagesGuide, "Release", "rollback"), "4f2a9c1", first, 1))).
		To(MatchRegexp("revision 1, .*:" + first))
	p.applyByHand()
	p.Expect(p.tag("production", "shop")).To(Equal(first))
	p.Expect(p.as(teamMember, "git show origin/main:deploy/production/kustomization.yaml")).To(ContainSubstring(first))

	t.Log("an edit that is not committed, or that destroys data, is not released")
	p.as(teamMember, "sed -i /database:/d deploy/base/application.yaml")
	_, err := p.attempt(teamMember, "deploy/release.sh staging 3")
	p.Expect(err).To(MatchError(ContainSubstring("commit your manifests")))
	third := p.push("")
	_, err = p.job("release.yaml", "staging", "main", "GITHUB_SHA="+third)
	p.Expect(err).To(MatchError(ContainSubstring("DATA IS DESTROYED")))
	p.Expect(p.as(teamMember, "git ls-remote origin main")).To(HavePrefix(third))
}

func TestPipelinePreviews(t *testing.T) {
	p := newPipeline(t, "preview")
	namespace := p.namespaces["preview"]
	run := func(job string, variables ...string) {
		t.Helper()
		p.Expect(p.job("preview.yaml", job, "main", variables...)).Error().NotTo(HaveOccurred())
	}
	run("deploy", "NUMBER=13", "GITHUB_SHA=a")
	p.as(teamMember, "kubectl create secret generic shop -n "+namespace)
	others := p.data(namespace)

	for _, tag := range []string{"b", "c"} {
		run("deploy", "NUMBER=1", "GITHUB_SHA="+tag)
		p.Expect(p.tag("preview", "shop-pr-1")).To(Equal(tag))
	}
	p.Expect(p.settings("preview", "shop-pr-1")).To(Equal("info https://shop-pr-1." + namespace + ".example.com"))
	p.Expect(strings.Fields(p.deployment("preview", "shop-pr-1", "{..secretRef.name}"))).To(ContainElement("shop"))

	for range 2 {
		run("delete", "NUMBER=1")
	}
	p.Eventually(p.data).WithArguments(namespace).Should(Equal(others))
	p.Expect(p.tag("preview", "shop-pr-13")).To(Equal("a"))
}
