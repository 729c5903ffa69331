//go:build integration

package plugin_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/advice"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// TestAdvice runs every kubectl command that appears in the operator's messages, the alerts, the doctor command and the
// troubleshooting page. Each command runs as the user it is intended for, with the chart's roles. CONTRIBUTING.md
// describes how a message identifies that user.
func TestAdvice(t *testing.T) {
	s := newStage(t)
	t.Run("rights", s.checkRights)
	commands := s.collect()
	problems := s.tryAll(commands)
	failed := 0
	for i, c := range commands {
		if problem := problems[i]; problem != "" {
			failed++
			t.Errorf("%s, as %s:\n$ %s\n%s", strings.TrimPrefix(c.Source, testenv.Path()+"/"), addressee(c), c.Line, problem)
		}
	}
	t.Logf("%d of %d different commands fail", failed, len(commands))
}

// samples provides example values for the Go expressions in messages, matched by pattern. All other expressions are
// replaced with "shop".
var samples = []struct {
	expression *regexp.Regexp
	value      string
}{
	{regexp.MustCompile(`(?i)namespace(\(\))?$`), "NS"},
	{regexp.MustCompile(`^worker$`), "mail"},
	{regexp.MustCompile(`^job$`), "tidy"},
	{regexp.MustCompile(`^targetRevision$|\.LastServed\(\)\.Number$`), "1"},
	{regexp.MustCompile(`^u\.(Secret|Key)$`), "token"},
	{regexp.MustCompile(`\brestoredTo\b`), "1s"},
	{regexp.MustCompile(`^target\.GetName\(\)$`), "shop-dec20-1401"},
	// A hint is a separate sentence, whose commands are collected from the function that builds it.
	{regexp.MustCompile(`Hint\(`), ""},
	{regexp.MustCompile(`^crd\.Module\(`), "steward"},
	{regexp.MustCompile(`\bc\.by\b`), "prometheus"},
	{regexp.MustCompile(`\bDemotionPatch\(`), `'[{"op":"add","path":"/spec/replica","value":{"enabled":true,"source":"shop-db"}}]'`},
}

func sample(expression string) string {
	for _, s := range samples {
		if s.expression.MatchString(expression) {
			return s.value
		}
	}
	return "shop"
}

// collect returns the distinct commands with their placeholders filled in. Plugin commands come first, because they
// need an Application that no other command has disrupted.
func (s *stage) collect() []advice.Command {
	commands, err := advice.InSource(testenv.Path(), sample,
		"api", "controllers", "cmd/terdut-operator", "cmd/kubectl-terdut/internal/doctor")
	s.Expect(err).NotTo(HaveOccurred())
	for _, page := range []string{"docs/troubleshooting.md", "charts/terdut-operator/templates/_alerts.tpl"} {
		found, err := advice.InPage(testenv.Path(page))
		s.Expect(err).NotTo(HaveOccurred())
		commands = append(commands, found...)
	}
	for _, place := range []string{"/terdut/server/", "/steward/guard/", "/steward/parts/", "/steward/alerts/", "/doctor/", "/docs/"} {
		s.Expect(commands).To(ContainElement(HaveField("Source", ContainSubstring(place))))
	}
	names := strings.NewReplacer(
		// Placeholders in alerts.
		"$namespace", s.Tenant, "$app", "shop", "$db", "shop-db", "$queue", "shop-queue", "$cache", "shop-cache",
		"{{ $labels.node }}", "shop", "{{ $labels.container }}", "shop", "{{ $labels.pod }}", "shop",
		// The Job that tests a new PostgreSQL image.
		"job/$test", "job/shop",
		// Placeholders in the output of doctor.
		"KIND NAME", "tteam payments", "KIND/NAME", "tteam/payments", "tsrv NAME", "tsrv terdut",
		"-n NS check-server NAME", "-n "+s.Platform+" check-server terdut",
		"=NAME", "=shop", "-NAME", "-shop", "SERVERNS", s.Platform, "-n NS", "-n "+s.Tenant,
		// Placeholders and example names that users replace themselves.
		"-n NAMESPACE", "-n "+s.Platform, "SERVER", "terdut", " NAME", " shop", "NODE", "shop", "POD", "shop",
		"-n payments", "-n "+s.Tenant, "-n terdut-system", "-n "+s.Platform,
	)
	for i := range commands {
		commands[i].Line = names.Replace(commands[i].Line)
	}
	order := func(c advice.Command) string {
		return fmt.Sprint(!isOfPlugin(c), c.Line, addressee(c), c.NamesManifest)
	}
	slices.SortStableFunc(commands, func(a, b advice.Command) int { return cmp.Compare(order(a), order(b)) })
	return slices.CompactFunc(commands, func(a, b advice.Command) bool { return order(a) == order(b) })
}

func isOfPlugin(c advice.Command) bool { return strings.HasPrefix(c.Line, "kubectl terdut ") }

var (
	aboutApps = regexp.MustCompile(`\b(tapp|appclasses|tend-app-)`)
	unfilled  = regexp.MustCompile(`%[![a-z]|\$[a-z]|\{\{`)
	// onlyLists matches commands for which an empty list is a valid result. For any other command, an empty list means
	// that its follow-up requests were never sent, and so were not tested.
	onlyLists = regexp.MustCompile(`^kubectl (-n \S+ )?(get|events)\b`)
	onlyReads = regexp.MustCompile(`^kubectl (-n \S+ )?(terdut )?(get|events|describe|logs|top|explain|status|history|doctor)\b`)
)

// addressee returns the user who runs a command.
func addressee(c advice.Command) string {
	switch {
	case c.ForPlatform:
		return platformTeam
	case aboutApps.MatchString(c.Line), strings.Contains(c.Source, "/controllers/tend/"):
		return appOwner
	}
	return teamMember
}

// tryAll runs the commands and returns a problem description for each, or "" if it worked. Read-only commands run
// first, concurrently.
func (s *stage) tryAll(commands []advice.Command) []string {
	problems := make([]string, len(commands))
	var readers errgroup.Group
	readers.SetLimit(4)
	for i, c := range commands {
		if onlyReads.MatchString(c.Line) {
			readers.Go(func() error {
				problems[i] = s.run(c)
				return nil
			})
		}
	}
	s.Expect(readers.Wait()).To(Succeed())
	for i, c := range commands {
		if !onlyReads.MatchString(c.Line) {
			problems[i] = s.runChange(c)
		}
	}
	return problems
}

// runChange is like run, but for a command that may modify objects. It also reports changes that Flux would revert.
func (s *stage) runChange(c advice.Command) string {
	// Plugin commands do not delete anything, so they need no reset.
	if !isOfPlugin(c) {
		defer s.reset()
	}
	// kubectl cannot resume a Deployment that is not paused, so pause it first.
	if strings.Contains(c.Line, " rollout resume ") {
		shell(s.t, strings.Replace(c.Line, " resume ", " pause ", 1))
	}
	before := s.keptInGit()
	problem := s.run(c)
	for name, after := range s.keptInGit() {
		if after != before[name] && !c.NamesManifest {
			problem += "Flux would undo its change of " + name + ": use the plugin or --field-manager for an annotation, or name the manifest"
		}
	}
	return problem
}

// run runs a command as its intended user. It returns a description of the failure, or "" if the command worked.
func (s *stage) run(c advice.Command) string {
	if unfilled.MatchString(c.Line) {
		return "it cannot be filled in"
	}
	stdout, stderr, code := shell(s.t, "echo yes | timeout 120 "+c.Line, s.variables[addressee(c)]...)
	output := stdout + stderr
	// The plugin exits with code 2 if it finds a problem that needs manual action.
	hasWorked := code == 0 || code == 2 && isOfPlugin(c)
	switch {
	// No kubelet runs here. The API server reports that only after it has authorized an exec and found its container.
	case strings.Contains(c.Line, " exec ") && strings.Contains(stderr, "does not have a host assigned"):
	case !hasWorked, strings.Contains(stderr, "Error from server"), strings.Contains(output, " is forbidden: User "):
		return fmt.Sprintf("exit code %d: %s", code, cmp.Or(stderr, stdout))
	case strings.Contains(output, "No resources found") && !onlyLists.MatchString(c.Line):
		return "it finds nothing: correct it, or add what it looks for to testdata/advice-objects.yaml"
	}
	return ""
}
