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
	"strings"
	"time"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"golang.org/x/term"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/charts"
)

// errFinding ends a command that has worked, and has found what needs a person.
var errFinding = errors.New("see above")

func main() {
	ctrl.SetLogger(logr.Discard())
	p := &plugin{out: os.Stdout, errOut: os.Stderr, colour: term.IsTerminal(int(os.Stdout.Fd())) && os.Getenv("NO_COLOR") == ""}
	if err := p.command().Execute(); errors.Is(err, errFinding) {
		os.Exit(2)
	} else if err != nil {
		_, _ = fmt.Fprintln(os.Stderr, "error:", explain(err))
		os.Exit(1)
	}
}

// plugin has what all commands share.
type plugin struct {
	out, errOut io.Writer
	colour      bool
	rules       *clientcmd.ClientConfigLoadingRules
	overrides   clientcmd.ConfigOverrides
	all         bool
	output      string
	waiting     *time.Timer
}

func (p *plugin) command() *cobra.Command {
	root := &cobra.Command{
		Use: "kubectl-terdut", Short: "See and mend what terdut-operator manages", Version: charts.Version(),
		Annotations:  map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl terdut"},
		SilenceUsage: true, SilenceErrors: true,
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
	flags.StringVarP(&p.output, "output", "o", "", "json or yaml, for programs")
	status, doctor := p.status(), p.doctor()
	for _, c := range []*cobra.Command{status, doctor} {
		c.Flags().BoolVarP(&p.all, "all-namespaces", "A", false, "look at all namespaces")
	}
	_ = root.RegisterFlagCompletionFunc("namespace", p.namespaces) // it exists
	root.AddCommand(status, p.plan(), p.render(), doctor, p.checkServer(), p.export(), p.importValues())
	root.AddCommand(p.history(), p.rollback())
	root.AddCommand(p.annotations()...)
	root.AddCommand(&cobra.Command{Use: "version", Short: "Print the version of this plugin", Args: cobra.NoArgs, Run: func(*cobra.Command, []string) {
		p.say("%s", root.Version)
	}})
	return root
}

// connect returns a client, and the namespace to look at: "" for all.
func (p *plugin) connect() (client.Client, string, error) {
	config := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(p.rules, &p.overrides)
	access, err := config.ClientConfig()
	if err != nil {
		return nil, "", err
	}
	access.UserAgent, access.QPS, access.WarningHandler = "kubectl-terdut/"+charts.Version(), -1, rest.NoWarnings{}
	namespace, _, err := config.Namespace()
	if err != nil {
		return nil, "", err
	}
	if p.all {
		namespace = ""
	}
	p.waitFor(access.Host)
	c, err := client.New(access, client.Options{FieldValidation: "Strict"}) // a field with a mistake is an error
	return c, namespace, err
}

// print writes a value for programs, or calls text for people. It returns errFinding if something was found.
func (p *plugin) print(value any, found bool, text func()) error {
	raw, err := json.MarshalIndent(value, "", "  ")
	switch p.output {
	case "":
		text()
	case "yaml":
		raw, err = yaml.JSONToYAML(raw)
		fallthrough
	case "json":
		p.say("%s", bytes.TrimSpace(raw))
	default:
		return fmt.Errorf("--output is %q: use json or yaml", p.output)
	}
	if err == nil && found {
		return errFinding
	}
	return err
}

// waitFor says on a terminal which server does not answer, after three seconds.
func (p *plugin) waitFor(server string) {
	if term.IsTerminal(int(os.Stderr.Fd())) {
		p.waiting = time.AfterFunc(3*time.Second, func() { _, _ = fmt.Fprintf(os.Stderr, "waiting for %s\n", server) })
	}
}

// stopWaiting cancels the message of waitFor.
func (p *plugin) stopWaiting() {
	if p.waiting != nil {
		p.waiting.Stop()
	}
}

// red marks what is broken, on a terminal.
func (p *plugin) red(text string) string {
	if p.colour {
		return "\x1b[31m" + text + "\x1b[0m"
	}
	return text
}

func (p *plugin) say(format string, args ...any) {
	_, _ = fmt.Fprintf(p.out, format+"\n", args...) // a closed pipe ends the program
}

// complain is say for the standard error.
func (p *plugin) complain(format string, args ...any) {
	_, _ = fmt.Fprintf(p.errOut, format+"\n", args...)
}

var (
	// unquoted matches what validation says about a number or boolean in place of a string.
	unquoted     = regexp.MustCompile(`must be of type (integer,)?string: "(integer|number|boolean)"|expected string, got &value\S+Value:([-\d]|true|false)\S*`)
	notAQuantity = regexp.MustCompile(`should match '\S*KMGTPE\S*'`)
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
	case misused.MatchString(text):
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
	case apierrors.IsForbidden(err):
		return text + ": ask for the right, or choose another --namespace"
	case apierrors.IsNotFound(err):
		return text + ": check the name and the --namespace"
	case errors.As(err, &unanswered):
		address, _, _ := strings.Cut(unanswered.URL, "/api")
		return fmt.Sprintf("no answer from %s: check --context and the network (%v)", address, unanswered.Err)
	}
	return withAdvice(text)
}

// withAdvice adds the fix to what validation says about a value.
func withAdvice(message string) string {
	message = notAQuantity.ReplaceAllString(message, "must be a quantity such as 512Mi or 2G, without a B")
	return unquoted.ReplaceAllString(message, "$0: put the value in quotes")
}
