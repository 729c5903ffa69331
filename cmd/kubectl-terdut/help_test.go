package main

import (
	"net/url"
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
)

func TestHelpHasGroups(t *testing.T) {
	g := NewWithT(t)
	stdout, _, err := execute("--help")
	t.Log("\n" + stdout)
	g.Expect(stdout, err).To(MatchRegexp(`\nWrite and check a manifest:\n  convert .*\n  plan .*\n  render .*\n\n`))
	g.Expect(stdout).NotTo(ContainSubstring("Additional Commands"), "each command is in a group")
}

// TestMisuse checks that the error for an incorrect invocation gives advice that is valid for that specific command.
func TestMisuse(t *testing.T) {
	for args, want := range map[string]string{
		"rotate alertmanager": `"alertmanager" does not include a kind. Use tsrc/alertmanager for an alert source, ` +
			`or tsrv/alertmanager for a server`,
		"rotate sapp/shop":        "an Application has no key to rotate. Specify a TerdutServer or a TerdutAlertSource",
		"history tapp/shop":       "this command does not support an App. Specify an Application",
		"rollback shop 1":         "specify the revision with --to, as in: kubectl terdut rollback shop --to 1",
		"rollback sapp shop 1":    "specify the revision with --to, as in: kubectl terdut rollback sapp shop --to 1",
		"render shop.yaml":        `render does not accept arguments, but got "shop.yaml": specify a file with -f, or a kustomization with -k`,
		"plan shop.yaml":          `plan does not accept arguments, but got "shop.yaml": specify a file with -f, or a kustomization with -k`,
		"doctor payments":         `doctor does not accept arguments, but got "payments": specify a namespace with -n`,
		"export terdut":           `export does not accept arguments, but got "terdut": specify the server with --url and --server`,
		"version shop":            `version does not accept arguments, but got "shop": remove the argument`,
		"restart shop -o json":    "restart does not support --output: remove the flag",
		"logs shop -o wide":       "logs does not support --output: remove the flag",
		"test-alert shop -o json": "test-alert does not support --output: remove the flag",
		"psql shop -o rows.txt":   "psql does not support --output: to pass options to the program in the pod, put them after --",
		"logs shop mail":          `expected the name of one Application, but got "shop mail": see --help`,
		"run shop bash":           `expected the name of one Application, but got "shop bash": put a command or its options after --`,
		"run sapp/shop ls /":      `expected the name of one Application, but got "sapp/shop ls /": put a command or its options after --`,
	} {
		_, _, err := executeIn(t, clustertest.New(t), args)
		NewWithT(t).Expect(err).To(HaveOccurred(), args)
		NewWithT(t).Expect(explain(err)).To(Equal(want), args)
	}
}

func TestCompletionOfFlags(t *testing.T) {
	const files, noFiles = ":0", ":4"
	t.Setenv("KUBECONFIG", os.DevNull)
	inDirectory(t, map[string]string{"config": "{contexts: [{name: test}, {name: live}], clusters: [{name: eu}], users: [{name: alice}]}"})
	for typed, want := range map[string]string{
		"status --kubeconfig config --context=": "live test " + noFiles,
		"status --kubeconfig config --cluster=": "eu " + noFiles,
		"status --kubeconfig config --user=":    "alice " + noFiles,
		"status --output=":                      "wide name json yaml " + noFiles,
		"history shop --output=":                "json yaml " + noFiles,
		"restart shop --output=":                noFiles,
		"rollback shop --to=":                   noFiles,
		"backup shop --timeout=":                noFiles,
		"doctor a":                              noFiles,
		"plan --filename=":                      files,
		"plan --kubeconfig=":                    files,
		"check-server --key-file=":              files,
		"import-values a":                       files,
	} {
		stdout, _, err := execute("__complete " + typed)
		NewWithT(t).Expect(strings.Join(strings.Fields(stdout), " "), err).To(Equal(want), typed)
	}
}

func TestUnansweredAddressIsWhole(t *testing.T) {
	err := &url.Error{Op: "Get", URL: "https://api.prod.example.com:6443/apis?timeout=32s", Err: os.ErrDeadlineExceeded}
	NewWithT(t).Expect(explain(err)).To(HavePrefix("no response from https://api.prod.example.com:6443: check"))
}

func TestNamesOfOtherToolsGetASuggestion(t *testing.T) {
	for typed, want := range map[string]string{"exec": "run", "diff": "plan", "get": "status"} {
		_, _, err := execute(typed + " shop")
		NewWithT(t).Expect(err).To(MatchError(MatchRegexp(`Did you mean this\?\s+`+want)), typed)
	}
}

func TestBooleanFlagsShowNoValue(t *testing.T) {
	g := NewWithT(t)
	for _, args := range []string{"restart --help", "help restart"} {
		stdout, _, err := execute(args)
		g.Expect(stdout, err).To(MatchRegexp(`--help {15}help for restart\n.*\n +--wait {15}wait .*\(default true\)\n`))
	}
}
