// Command kubectl-terdut is the kubectl plugin for terdut-operator, and runs as `kubectl terdut`. It shows the status
// of the operator's resources, previews changes, diagnoses the installation, and performs operations such as rollbacks
// and backups.
//
// This package defines the commands, with their flags and help, and prints their results. Most of the logic is in the
// packages under internal. Start reading at plugin.command. Print through the methods of plugin, which escape control
// characters and add the user's cluster flags to suggested commands.
package main

import (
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
	// Register kubectl's auth providers, so that a kubeconfig that uses one works.
	_ "k8s.io/client-go/plugin/pkg/client/auth"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/internal/yamltext"
)

// errFinding is returned by a command that ran successfully, but found a problem that needs the user's attention. It
// results in exit code 2, without a further error message.
var errFinding = errors.New("see above")

// fieldManager is the field manager name for the plugin's writes. It must not begin with "kubectl", because Flux
// removes the fields that such managers own.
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

// plugin holds the state that all commands share: the output streams, the global flags and the Kubernetes client.
type plugin struct {
	out, errOut io.Writer
	rules       *clientcmd.ClientConfigLoadingRules
	overrides   clientcmd.ConfigOverrides
	all         bool
	output      string
	waiting     *time.Timer
	// remarks buffers the warnings and notes that are produced while holdsRemarks is true.
	remarks      []string
	holdsRemarks bool
	// api is the Kubernetes client, and access is its configuration. Both are nil until connect is first called.
	api                   client.Client
	access                *rest.Config
	ignoresServerWarnings bool
	// severe collects the warnings that make a command fail with --strict=all.
	severe []string
}

func (p *plugin) command() *cobra.Command {
	root := &cobra.Command{
		Use: "kubectl-terdut", Short: "Inspect, operate and troubleshoot the resources that terdut-operator manages",
		Version:     charts.Version(),
		Annotations: map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl terdut"},
		Example: `  # Check the cluster, preview a change, and follow its rollout
  kubectl terdut doctor
  kubectl terdut plan -f shop.yaml
  kubectl terdut status -f shop.yaml --wait`,
		PersistentPreRunE: func(cmd *cobra.Command, _ []string) error { return p.checkOutput(cmd) },
		SilenceUsage:      true, SilenceErrors: true,
		// Hide cobra's completion command, because kubectl has its own completion mechanism for plugins.
		CompletionOptions: cobra.CompletionOptions{HiddenDefaultCmd: true},
	}
	p.rules = clientcmd.NewDefaultClientConfigLoadingRules()
	flags := root.PersistentFlags()
	flags.StringVar(&p.rules.ExplicitPath, "kubeconfig", "", "path to the kubeconfig file")
	flags.StringVar(&p.overrides.CurrentContext, "context", "", "kubeconfig context to use")
	flags.StringVarP(&p.overrides.Context.Namespace, "namespace", "n", "", "namespace")
	flags.StringVar(&p.overrides.Timeout, "request-timeout", "20s", "time to wait for a response from the API server")
	flags.StringVar(&p.overrides.Context.Cluster, "cluster", "", "kubeconfig cluster to use")
	flags.StringVar(&p.overrides.Context.AuthInfo, "user", "", "kubeconfig user to use")
	// The flags are bound individually instead of with cli-runtime's ConfigFlags, which falls back to localhost:8080
	// and defines a --server flag that conflicts with the one of the export command.
	auth := clientcmd.RecommendedAuthOverrideFlags("")
	clientcmd.BindAuthInfoFlags(&p.overrides.AuthInfo, flags, clientcmd.AuthOverrideFlags{
		Token: auth.Token, Impersonate: auth.Impersonate, ImpersonateUID: auth.ImpersonateUID, ImpersonateGroups: auth.ImpersonateGroups,
	})
	flags.StringVarP(&p.output, "output", "o", "", "output format: json or yaml; status also supports wide and name")
	status, doctor := p.status(), p.doctor()
	for _, c := range []*cobra.Command{status, doctor} {
		c.Flags().BoolVarP(&p.all, "all-namespaces", "A", false, "include all namespaces")
	}
	addGroup(root, "Inspect resources", status, p.logs(), p.history())
	addGroup(root, "Write and check a manifest", p.plan(), p.render(), p.convert())
	addGroup(root, "Operate an Application", p.rollback(), p.restart(), p.runCommand(), p.psql(), p.dump(), p.backup(), p.restore(),
		p.repair())
	addGroup(root, "Control the operator", p.pause(), p.resume(), p.reconcile())
	addGroup(root, "Manage on-call", p.testAlert(), p.rotate(), p.checkServer(), p.export(), p.importValues())
	const troubleshoot = "Troubleshoot"
	addGroup(root, troubleshoot, doctor, p.version())
	root.SetHelpCommandGroupID(troubleshoot)
	root.SetUsageFunc(printUsage)
	p.completeFlags(root)
	return root
}

// otherNames lists the names that other tools use for a command. If a user types one of them, the plugin suggests its
// own command.
var otherNames = map[string][]string{"run": {"exec", "shell", "console"}, "plan": {"diff"}, "status": {"get"}}

// addGroup adds commands to the root command, and lists them under the given heading in the help.
func addGroup(root *cobra.Command, heading string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: heading, Title: heading + ":"})
	for _, cmd := range commands {
		cmd.GroupID = heading
		cmd.SuggestFor = otherNames[cmd.Name()]
	}
	root.AddCommand(commands...)
}

// onlyText is the cobra annotation that marks a command that does not support --output. Its value is the advice shown
// to a user who passes that flag.
const onlyText = "only-text"

// moreOutputs is the cobra annotation that lists the --output formats that a command supports in addition to json and
// yaml.
const moreOutputs = "outputs"

// outputFormats returns the values of --output that a command accepts.
func outputFormats(cmd *cobra.Command) []string {
	if cmd.Annotations[onlyText] != "" {
		return nil
	}
	return append(strings.Fields(cmd.Annotations[moreOutputs]), "json", "yaml")
}

// checkOutput rejects an unsupported value of --output. It runs before the command, so that the command does not fail
// after it has already changed something.
func (p *plugin) checkOutput(cmd *cobra.Command) error {
	if advice := cmd.Annotations[onlyText]; advice != "" && p.output != "" {
		return fmt.Errorf("%s does not support --output: %s", cmd.Name(), advice)
	}
	known := outputFormats(cmd)
	if p.output == "" || slices.Contains(known, p.output) {
		return nil
	}
	last := len(known) - 1
	return fmt.Errorf("unsupported --output format %q: use %s or %s",
		p.output, strings.Join(known[:last], ", "), known[last])
}

// print writes the result of a command. For -o json or -o yaml it encodes value. Otherwise it calls the `text` function
// to write human-readable output. The `found` parameter is true if the command found a problem, in which case print
// returns errFinding.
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

// isForPrograms reports whether the output format is machine-readable, that is, JSON or YAML.
func (p *plugin) isForPrograms() bool { return p.output == "json" || p.output == "yaml" }

// encode returns value as YAML if --output is yaml, and as JSON otherwise.
func (p *plugin) encode(value any) (string, error) {
	if p.output == "yaml" {
		return yamltext.Marshal(value)
	}
	raw, err := json.MarshalIndent(value, "", "  ")
	return string(raw) + "\n", err
}

// waitFor schedules the message "waiting for <server>", which appears after three seconds unless stopWaiting is called
// first. It does nothing if standard error is not a terminal.
func (p *plugin) waitFor(server string) {
	if terminal.Is(p.errOut) {
		p.waiting = time.AfterFunc(3*time.Second, func() { p.complain("waiting for %s", server) })
	}
}

// stopWaiting cancels the "waiting for" message that waitFor has scheduled.
func (p *plugin) stopWaiting() {
	if p.waiting != nil {
		p.waiting.Stop()
	}
}

// red colours text red to highlight a problem, if standard output is a terminal with colour enabled.
func (p *plugin) red(text string) string { return terminal.New(p.out).Paint(terminal.Red, text) }

// clusterFlags returns the flags with which the user selected the cluster, such as --context.
func (p *plugin) clusterFlags() terminal.Flags {
	return terminal.Flags{}.
		With("kubeconfig", ptr.Deref(p.rules, clientcmd.ClientConfigLoadingRules{}).ExplicitPath).
		With("context", p.overrides.CurrentContext).
		With("cluster", p.overrides.Context.Cluster).
		With("user", p.overrides.Context.AuthInfo)
}

// messages returns an Output for standard error. It adds the user's cluster flags, such as --context, to the kubectl
// commands in each message.
func (p *plugin) messages() *terminal.Output {
	return terminal.New(p.errOut).WithFlags(p.clusterFlags())
}

// write writes text to standard output. In human-readable output, it adds the user's cluster flags to each kubectl
// command, so that suggested commands target the same cluster.
func (p *plugin) write(text string) {
	if !p.isForPrograms() {
		text = p.clusterFlags().AddTo(text)
	}
	p.writeData(text)
}

// writeData writes text to standard output without adding cluster flags to kubectl commands. Use it for text that
// contains user data, such as a manifest, in which commands must not be altered.
func (p *plugin) writeData(text string) {
	// Ignore the error, because a closed pipe terminates the program anyway.
	_, _ = io.WriteString(p.out, terminal.New(p.out).Printable(text))
}

// say writes a formatted line to standard output.
func (p *plugin) say(format string, args ...any) { p.write(fmt.Sprintf(format+"\n", args...)) }

// complain writes a formatted line to standard error.
func (p *plugin) complain(format string, args ...any) {
	p.messages().Say(format, args...)
}

var (
	// usageError matches cobra's error messages for invalid arguments and flags.
	usageError = regexp.MustCompile("^(accepts|flag needs|required flag|unknown flag|unknown shorthand)")
	// skippedRulesNotice matches the notice about skipped validation rules that the API server appends to the error for
	// an invalid field.
	skippedRulesNotice = regexp.MustCompile(`, <nil>: Invalid value: "?null"?: some validation rules were not checked [^]]*`)
)

// explain formats an error as a single line for the user. For common errors, it adds advice on what to do next.
func explain(err error) string {
	text := skippedRulesNotice.ReplaceAllString(strings.Join(strings.Fields(err.Error()), " "), "")
	var urlErr *url.Error
	switch {
	case usageError.MatchString(text), errors.Is(err, errExtraArguments):
		return text + ": see --help"
	case clientcmd.IsEmptyConfig(err):
		return "no cluster is configured: set KUBECONFIG, or use --kubeconfig"
	case strings.HasPrefix(text, "context "):
		return text + ": see kubectl config get-contexts"
	case meta.IsNoMatchError(err):
		_, missing, _ := strings.Cut(text, "no matches for ")
		return "the cluster does not recognize " + missing + ". Check apiVersion, kind and --context, and that the operator is " +
			"installed"
	case apierrors.IsUnauthorized(err):
		return "the API server rejected your credentials. Log in again"
	case resource.IsMissingPermission(err):
		return text + ". Ask for this permission, or choose another --namespace"
	case apierrors.IsNotFound(err):
		return text + ": check the name and the --namespace"
	case errors.As(err, &urlErr):
		address := urlErr.URL
		if parsed, parseErr := url.Parse(address); parseErr == nil {
			address = parsed.Scheme + "://" + parsed.Host
		}
		return fmt.Sprintf("no response from %s: check --context and the network (%v)", address, urlErr.Err)
	}
	return text
}
