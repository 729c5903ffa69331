// Command kubectl-terdut shows how the resources of terdut-operator are, what a change would do, and which mistakes an
// installation has. kubectl runs it as `kubectl terdut`.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	_ "k8s.io/client-go/plugin/pkg/client/auth" // as kubectl, for a kubeconfig with auth-provider
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

// errFinding ends a command that has worked, and has found what needs a person.
var errFinding = errors.New("see above")

// fieldManager owns the fields that the plugin writes. Flux removes those of each manager whose name begins with "kubectl".
const fieldManager = "terdut-plugin"

func main() {
	ctrl.SetLogger(logr.Discard())
	p := &plugin{out: os.Stdout, errOut: os.Stderr}
	if err := p.command().Execute(); errors.Is(err, errFinding) {
		os.Exit(2)
	} else if err != nil {
		p.complain("error: %s", explain(err))
		os.Exit(1)
	}
}

// plugin has what all commands share.
type plugin struct {
	out, errOut io.Writer
	rules       *clientcmd.ClientConfigLoadingRules
	overrides   clientcmd.ConfigOverrides
	all         bool
	output      string
	waiting     *time.Timer
	// remarks are the warnings and notes that were kept back while holdsRemarks was true.
	remarks      []string
	holdsRemarks bool
	// api is the client, once there is one, and access is its configuration.
	api                   client.Client
	access                *rest.Config
	ignoresServerWarnings bool
	// severe are the warnings that fail --strict=all.
	severe []string
}

func (p *plugin) command() *cobra.Command {
	root := &cobra.Command{
		Use: "kubectl-terdut", Short: "See and mend what terdut-operator manages", Version: charts.Version(),
		Annotations: map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl terdut"},
		Example: `  # Check the cluster, preview a change, and follow its rollout
  kubectl terdut doctor
  kubectl terdut plan -f shop.yaml
  kubectl terdut status -f shop.yaml --wait`,
		PersistentPreRunE: func(cmd *cobra.Command, _ []string) error { return p.checkOutput(cmd) },
		SilenceUsage:      true, SilenceErrors: true,
		CompletionOptions: cobra.CompletionOptions{HiddenDefaultCmd: true}, // kubectl has its own way
	}
	p.rules = clientcmd.NewDefaultClientConfigLoadingRules()
	flags := root.PersistentFlags()
	flags.StringVar(&p.rules.ExplicitPath, "kubeconfig", "", "path to the kubeconfig file")
	flags.StringVar(&p.overrides.CurrentContext, "context", "", "context of the kubeconfig")
	flags.StringVarP(&p.overrides.Context.Namespace, "namespace", "n", "", "namespace")
	flags.StringVar(&p.overrides.Timeout, "request-timeout", "20s", "time to wait for an answer of the API server")
	flags.StringVar(&p.overrides.Context.Cluster, "cluster", "", "cluster of the kubeconfig")
	flags.StringVar(&p.overrides.Context.AuthInfo, "user", "", "user of the kubeconfig")
	// Not ConfigFlags of cli-runtime: it falls back to localhost:8080, and export has a --server of its own.
	auth := clientcmd.RecommendedAuthOverrideFlags("")
	clientcmd.BindAuthInfoFlags(&p.overrides.AuthInfo, flags, clientcmd.AuthOverrideFlags{
		Token: auth.Token, Impersonate: auth.Impersonate, ImpersonateUID: auth.ImpersonateUID, ImpersonateGroups: auth.ImpersonateGroups,
	})
	flags.StringVarP(&p.output, "output", "o", "", "json or yaml, for programs; status also has wide and name")
	status, doctor := p.status(), p.doctor()
	for _, c := range []*cobra.Command{status, doctor} {
		c.Flags().BoolVarP(&p.all, "all-namespaces", "A", false, "look at all namespaces")
	}
	addGroup(root, "See what runs", status, p.logs(), p.history())
	addGroup(root, "Check a manifest", p.plan(), p.render())
	addGroup(root, "Operate an Application", p.rollback(), p.restart(), p.runCommand(), p.psql(), p.dump(), p.backup(), p.restore())
	addGroup(root, "Control the operator", p.pause(), p.resume(), p.reconcile())
	addGroup(root, "Manage on-call", p.testAlert(), p.rotate(), p.checkServer(), p.export(), p.importValues())
	const troubleshoot = "Troubleshoot"
	addGroup(root, troubleshoot, doctor, p.version())
	root.SetHelpCommandGroupID(troubleshoot)
	root.SetUsageFunc(printUsage)
	p.completeFlags(root)
	return root
}

// otherNames are what other tools call a command. They get it as a suggestion.
var otherNames = map[string][]string{"run": {"exec", "shell", "console"}, "plan": {"diff"}, "status": {"get"}}

// addGroup adds commands under a heading of the help.
func addGroup(root *cobra.Command, heading string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: heading, Title: heading + ":"})
	for _, cmd := range commands {
		cmd.GroupID = heading
		cmd.SuggestFor = otherNames[cmd.Name()]
	}
	root.AddCommand(commands...)
}

// onlyText is the annotation of a command without --output. Its value is the advice for somebody who gives that flag.
const onlyText = "only-text"

// moreOutputs is the annotation of a command that has other values of --output beside json and yaml.
const moreOutputs = "outputs"

// outputFormats returns the values of --output that a command accepts.
func outputFormats(cmd *cobra.Command) []string {
	if cmd.Annotations[onlyText] != "" {
		return nil
	}
	return append(strings.Fields(cmd.Annotations[moreOutputs]), "json", "yaml")
}

// checkOutput refuses a value of --output before the command has changed anything.
func (p *plugin) checkOutput(cmd *cobra.Command) error {
	if advice := cmd.Annotations[onlyText]; advice != "" && p.output != "" {
		return fmt.Errorf("%s has no --output: %s", cmd.Name(), advice)
	}
	known := outputFormats(cmd)
	if p.output == "" || slices.Contains(known, p.output) {
		return nil
	}
	last := len(known) - 1
	return fmt.Errorf("--output is %q: use %s or %s", p.output, strings.Join(known[:last], ", "), known[last])
}

// print writes a value for programs, or calls text for people. It returns errFinding if something was found.
func (p *plugin) print(value any, found bool, text func()) error {
	if p.isForPrograms() {
		encoded, err := p.encode(value)
		if err != nil {
			return err
		}
		p.write(encoded)
	} else {
		text()
	}
	if found {
		return errFinding
	}
	return nil
}

func (p *plugin) isForPrograms() bool { return p.output == "json" || p.output == "yaml" }

// encode returns a value as YAML if --output asks for that, or else as JSON.
func (p *plugin) encode(value any) (string, error) {
	raw, err := json.MarshalIndent(value, "", "  ")
	if err == nil && p.output == "yaml" {
		raw, err = yaml.JSONToYAML(raw)
	}
	return string(bytes.TrimSpace(raw)) + "\n", err
}

// manifests prints objects without the fields that only the operator sets: as YAML documents, or as a List in JSON.
func (p *plugin) manifests(objects []client.Object) error {
	items := []map[string]any{}
	for _, o := range objects {
		fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
		if err != nil {
			return err
		}
		delete(fields, "status")
		items = append(items, fields)
	}
	if p.output == "json" {
		return p.print(map[string]any{"apiVersion": "v1", "kind": "List", "items": items}, false, nil)
	}
	for _, fields := range items {
		text, err := yaml.Marshal(fields)
		if err != nil {
			return err
		}
		p.writeData("---\n" + strings.TrimSpace(string(text)) + "\n")
	}
	return nil
}

// waitFor says on a terminal which server does not answer, after three seconds.
func (p *plugin) waitFor(server string) {
	if terminal.Is(p.errOut) {
		p.waiting = time.AfterFunc(3*time.Second, func() { p.complain("waiting for %s", server) })
	}
}

// stopWaiting cancels the message of waitFor.
func (p *plugin) stopWaiting() {
	if p.waiting != nil {
		p.waiting.Stop()
	}
}

// red marks what is broken, on a terminal.
func (p *plugin) red(text string) string { return terminal.New(p.out).Paint(terminal.Red, text) }

// clusterFlags returns the flags with which the user has chosen the cluster.
func (p *plugin) clusterFlags() terminal.Flags {
	return terminal.Flags{}.
		With("kubeconfig", ptr.Deref(p.rules, clientcmd.ClientConfigLoadingRules{}).ExplicitPath).
		With("context", p.overrides.CurrentContext).
		With("cluster", p.overrides.Context.Cluster).
		With("user", p.overrides.Context.AuthInfo)
}

// messages returns the standard error. The commands that it suggests reach the user's cluster.
func (p *plugin) messages() *terminal.Output {
	return terminal.New(p.errOut).WithFlags(p.clusterFlags())
}

// write writes to the standard output. In a text for people, the suggested commands reach the user's cluster.
func (p *plugin) write(text string) {
	if !p.isForPrograms() {
		text = p.clusterFlags().AddTo(text)
	}
	p.writeData(text)
}

// writeData is write for a text with values of the user, in which a command is no suggestion.
func (p *plugin) writeData(text string) {
	_, _ = io.WriteString(p.out, terminal.New(p.out).Printable(text)) // a closed pipe ends the program
}

// say writes a line.
func (p *plugin) say(format string, args ...any) { p.write(fmt.Sprintf(format+"\n", args...)) }

// counted returns a number with its noun, such as "1 finding" or "2 findings".
func counted(number int, noun string) string {
	if number == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", number, noun)
}

// complain is say for the standard error.
func (p *plugin) complain(format string, args ...any) {
	p.messages().Say(format, args...)
}

var (
	// misused matches what cobra says about arguments and flags.
	misused = regexp.MustCompile("^(accepts|flag needs|required flag|unknown flag|unknown shorthand)")
	// unchecked matches what the API server adds to each invalid field.
	unchecked = regexp.MustCompile(`, <nil>: Invalid value: "?null"?: some validation rules were not checked [^]]*`)
)

// explain returns an error in one line, with what to do next.
func explain(err error) string {
	text := unchecked.ReplaceAllString(strings.Join(strings.Fields(err.Error()), " "), "")
	var unanswered *url.Error
	switch {
	case misused.MatchString(text), errors.Is(err, errExtraArguments):
		return text + ": see --help"
	case clientcmd.IsEmptyConfig(err):
		return "no cluster is configured: set KUBECONFIG, or use --kubeconfig"
	case strings.HasPrefix(text, "context "):
		return text + ": see kubectl config get-contexts"
	case meta.IsNoMatchError(err):
		_, missing, _ := strings.Cut(strings.TrimSuffix(text, ", Resource="), "no matches for ")
		return "the cluster has no " + missing + ": check apiVersion, kind and --context, and that the operator is installed"
	case apierrors.IsUnauthorized(err):
		return "the API server does not accept your credentials: log in again"
	case resource.IsMissingRight(err):
		return text + ": ask for the right, or choose another --namespace"
	case apierrors.IsNotFound(err):
		return text + ": check the name and the --namespace"
	case errors.As(err, &unanswered):
		address := unanswered.URL
		if parsed, parseErr := url.Parse(address); parseErr == nil {
			address = parsed.Scheme + "://" + parsed.Host
		}
		return fmt.Sprintf("no answer from %s: check --context and the network (%v)", address, unanswered.Err)
	}
	return text
}
