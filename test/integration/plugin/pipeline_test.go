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
	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

const stagesGuide = "stages.md"

// pipeline is a team's clone of a repository based on config/samples/stages. Each stage name is also a user name, which
// identifies the CI credentials for that stage.
type pipeline struct {
	*workplace
	origin     string
	namespaces map[string]string
	// names is a sed script that replaces the sample's namespaces with those of the test.
	names string
}

// newPipeline sets up the sample as described in its guide, and creates CI credentials for the given stages.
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
	p.names = names
	p.as(teamMember, p.recipe(stagesGuide, "Set it up", "cp -R"))
	p.adapt(".")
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

// adapt replaces the namespaces in files that were copied from the sample. It also removes the routes, because this
// cluster has no Gateway. TestRenderRecipes covers the routes.
func (p *pipeline) adapt(paths string) {
	p.t.Helper()
	p.as(teamMember, `find `+paths+` -type f -exec sed -i '`+p.names+`; \|/spec/route|d' {} +`)
}

// push commits an edit, and returns the commit, which is also the tag of its image.
func (p *pipeline) push(edit string) string {
	p.t.Helper()
	p.as(teamMember, "git pull\n"+edit+"\ngit add .\ngit commit --allow-empty -m Change\ngit push")
	return strings.TrimSpace(p.as(teamMember, "git rev-parse HEAD"))
}

// expression matches a reference to a context of GitHub Actions, such as ${{ inputs.tag }}.
var expression = regexp.MustCompile(`\$\{\{ (.+?) \}\}`)

// job runs the commands of a workflow job in a shallow clone at ref, using the credentials of the job's environment.
// contexts supplies the values of expressions such as github.sha. Image builds are skipped.
func (p *pipeline) job(file, name, ref string, contexts map[string]string) error {
	p.t.Helper()
	var workflow struct {
		Env  map[string]string
		Jobs map[string]struct {
			Environment string
			Steps       []struct {
				Run string
				Env map[string]string
			}
		}
	}
	content, err := os.ReadFile(filepath.Join(p.directory, ".github", "workflows", file))
	p.Expect(err).NotTo(HaveOccurred())
	p.Expect(yaml.Unmarshal(content, &workflow)).To(Succeed())
	p.Expect(workflow.Jobs).To(HaveKey(name))

	script := []string{
		"docker() { cat >/dev/null; }",
		"cd " + p.t.TempDir(),
		"git init --quiet -b main",
		"git remote add origin file://" + p.origin,
		"git fetch --quiet --depth=1 origin " + ref,
		"git checkout --quiet -B main FETCH_HEAD",
	}
	export := func(variables map[string]string) {
		for variable, value := range variables {
			value = expression.ReplaceAllStringFunc(value, func(match string) string {
				return contexts[expression.FindStringSubmatch(match)[1]]
			})
			script = append(script, "export "+variable+"='"+strings.ReplaceAll(value, "'", `'\''`)+"'")
		}
	}
	export(map[string]string{"GITHUB_SHA": "${{ github.sha }}"})
	export(workflow.Env)
	for _, step := range workflow.Jobs[name].Steps {
		p.Expect(step.Run).NotTo(MatchRegexp(expression.String()), "GitHub would insert the value as code")
		export(step.Env)
		script = append(script, step.Run)
	}
	_, err = p.attempt(workflow.Jobs[name].Environment, strings.Join(script, "\n"))
	return err
}

// release runs the workflow that is triggered by pushing the commit.
func (p *pipeline) release(commit string) error {
	p.t.Helper()
	return p.job("release.yaml", "staging", commit, map[string]string{"github.sha": commit})
}

// promote runs the promotion workflow. options are the names of the boolean inputs that are set.
func (p *pipeline) promote(tag string, options ...string) error {
	p.t.Helper()
	inputs := map[string]string{"inputs.tag": tag}
	for _, option := range options {
		inputs["inputs."+option] = "true"
	}
	return p.job("promote.yaml", "production", "main", inputs)
}

// head returns the commit of main on the Git server.
func (p *pipeline) head() string {
	p.t.Helper()
	return strings.Fields(p.as(teamMember, "git ls-remote origin main"))[0]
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

// applyByHand manually applies the production overlay from the team's clone, which does not have the latest commits
// made by CI.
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
	// Ignore the error, because `kubectl auth can-i` exits with 1 when the answer is no.
	answer, _ := p.attempt("production", "kubectl auth can-i delete applications.platform.steward.sh")
	p.Expect(answer).To(Equal("no\n"))

	first := p.push("")
	p.Expect(p.release(first)).To(Succeed())
	p.Expect(p.promote(first)).To(Succeed())
	p.Expect(p.settings("staging", "shop")).To(Equal("debug https://shop." + p.namespaces["staging"] + ".example.com"))

	t.Log("the guide's patch keeps the rest of each list")
	overlay := p.as(teamMember, "cat deploy/production/kustomization.yaml")
	for line := range strings.Lines(p.recipe(stagesGuide, "Change one stage", "op: test")) {
		p.Expect(overlay).To(ContainSubstring(line))
	}
	p.Expect(strings.Fields(p.deployment("production", "shop-mail", "{.spec.replicas} {..args[*]} {..env[*].name}"))).
		To(ContainElements("2", "send-mail", "CURRENCY", "PAYMENTS"))

	t.Log("a second release waits for its promotion, even if production is applied by hand")
	second := p.push("sed -i s/=info/=warning/ deploy/base/kustomization.yaml")
	p.Expect(p.release(second)).To(Succeed())
	p.Expect(p.tag("staging", "shop")).To(Equal(second))
	p.applyByHand()
	p.Expect(p.tag("production", "shop")).To(Equal(first))
	p.Expect(p.settings("production", "shop")).To(HavePrefix("info "))

	t.Log("a promotion and the next commit's release do not block each other")
	third := p.push("sed -i s/=warning/=error/ deploy/base/kustomization.yaml")
	p.Expect(p.promote(second)).To(Succeed())
	p.Expect(p.settings("production", "shop")).To(Equal("warning https://shop." + p.Tenant + ".example.com"))
	p.Expect(p.release(third)).To(Succeed())

	t.Log("an outdated run or clone replaces nothing, and leaves no commit behind")
	p.Expect(p.release(second)).To(MatchError(ContainSubstring("[rejected]")))
	p.Expect(p.tag("staging", "shop")).To(Equal(third))
	_, err := p.attempt(teamMember, "deploy/release.sh production "+third+" --hotfix")
	p.Expect(err).To(MatchError(ContainSubstring("[rejected]")))
	p.Expect(p.as(teamMember, "git status --porcelain; git rev-parse HEAD")).To(Equal(third + "\n"))
	p.Expect(p.tag("production", "shop")).To(Equal(second))

	t.Log("only a tag that staging has received can be promoted")
	head := p.head()
	for tag, want := range map[string]string{
		head:          "never released to staging",
		third[:7]:     "never released to staging",
		"it's $HOME/": "'it's $HOME/' is not an image tag",
	} {
		p.Expect(p.promote(tag)).To(MatchError(ContainSubstring(want)))
	}
	p.Expect(p.head()).To(Equal(head))

	t.Log("an edit that is not committed, or that endangers data, is not released")
	p.as(teamMember, "git pull; sed -i 's/database: {/&deletionPolicy: Delete, /' deploy/base/application.yaml")
	_, err = p.attempt(teamMember, "deploy/release.sh staging 3")
	p.Expect(err).To(MatchError(ContainSubstring("commit your manifests")))
	fourth := p.push("")
	p.Expect(p.release(fourth)).To(MatchError(ContainSubstring("its data will be destroyed")))
	p.Expect(p.head()).To(Equal(fourth))
}

func TestPipelinePreviews(t *testing.T) {
	p := newPipeline(t, "preview")
	namespace := p.namespaces["preview"]
	run := func(job, number, tag string) {
		t.Helper()
		contexts := map[string]string{"github.event.number": number, "github.sha": tag}
		p.Expect(p.job("preview.yaml", job, "main", contexts)).To(Succeed())
	}
	run("deploy", "13", "a")
	p.as(teamMember, "kubectl create secret generic shop -n "+namespace)
	others := p.data(namespace)

	for _, tag := range []string{"b", "c"} {
		run("deploy", "1", tag)
		p.Expect(p.tag("preview", "shop-pr-1")).To(Equal(tag))
	}
	p.Expect(p.settings("preview", "shop-pr-1")).To(Equal("info https://shop-pr-1." + namespace + ".example.com"))
	p.Expect(strings.Fields(p.deployment("preview", "shop-pr-1", "{..secretRef.name}"))).To(ContainElement("shop"))

	for range 2 {
		run("delete", "1", "")
	}
	p.Eventually(p.data).WithArguments(namespace).Should(Equal(others))
	p.Expect(p.tag("preview", "shop-pr-13")).To(Equal("a"))
}

// This cluster has no kubelet and therefore no pod logs. Instead, a wrapper around kubectl prints each `logs` command
// that the pipeline runs.
func TestPipelinePrintsLogsOfFailures(t *testing.T) {
	p := newPipeline(t, "staging", "preview")
	directory := t.TempDir()
	wrapper := "#!/bin/sh\n[ \"$2\" != logs ] || echo \"ran: $*\"\nexec " + filepath.Join(bin, "kubectl") + " \"$@\"\n"
	p.Expect(os.WriteFile(filepath.Join(directory, "kubectl"), []byte(wrapper), 0o700)).To(Succeed())
	contexts := map[string]string{"github.event.number": "7", "github.sha": workload.Fails}

	for _, c := range []struct{ stage, file, job, application string }{
		{"staging", "release.yaml", "staging", "shop"},
		{"preview", "preview.yaml", "deploy", "shop-pr-7"},
	} {
		namespace := p.namespaces[c.stage]
		withLogs.Store(namespace, true)
		p.variables[c.stage] = append(p.variables[c.stage], "PATH="+directory+":"+bin+":"+os.Getenv("PATH"))
		p.awaitRight(c.stage, "get pods --subresource=log")
		p.Expect(p.job(c.file, c.job, "main", contexts)).To(MatchError(And(
			HavePrefix("exit code 1:"),
			ContainSubstring("MigrationFailed"),
			ContainSubstring("ran: terdut logs -n %s %s --tail 20", namespace, c.application),
		)))
	}
}
