package main

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/parallel"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/servercheck"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// endpoint holds the URL, API key and CA certificate for connecting to a terdut-server.
type endpoint struct {
	url, key, ca string
	// advice tells the user what to do if the server does not respond.
	advice string
}

func (p *plugin) checkServer() *cobra.Command {
	var keyFile, caFile string
	var yes bool
	e := &endpoint{advice: "check --url and the network"}
	cmd := &cobra.Command{
		Use: "check-server [name] [--url URL]", Args: cobra.MaximumNArgs(1), ValidArgsFunction: p.completeKinds(resource.Server),
		Short: "Check that a terdut-server behaves as the operator expects",
		Long: "Create a temporary team on a terdut-server, test the operator's assumptions about the API, and delete the team.\n" +
			"The check does not bootstrap the server or send alerts. If you name a TerdutServer, its address and API key are\n" +
			"read from the cluster. If you only pass --url, an administrator's API key is read from --key-file or from\n" +
			"the environment variable " + keyVariable + ".\n" +
			"The exit code is 2 if the operator would fail or cause damage on this server.",
		Example: `  # Check a server that the operator runs
  kubectl terdut check-server terdut -n oncall

  # Check any server, and print the result as JSON for a bug report
  kubectl terdut check-server --url https://terdut.example.com --key-file admin.key --yes -o json`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := errors.Join(readFlagFile("--key-file", keyFile, &e.key), readFlagFile("--ca-file", caFile, &e.ca)); err != nil {
				return err
			}
			if len(args) == 0 {
				e.key = cmp.Or(e.key, strings.TrimSpace(os.Getenv(keyVariable)))
			} else if err := p.completeEndpoint(cmd.Context(), e, args[0]); err != nil {
				return err
			}
			check, err := e.newCheck()
			if err != nil {
				return err
			}
			if !yes && !confirm(cmd, e.url) {
				return errors.New("the check was not confirmed, so nothing was sent to the server. Answer y, or use --yes")
			}
			return p.runCheck(cmd, check, e)
		},
	}
	cmd.Flags().StringVar(&e.url, "url", "", "address of the terdut-server")
	cmd.Flags().StringVar(&keyFile, "key-file", "", "file with the API key of an administrator")
	addCAFlag(cmd, &caFile)
	cmd.Flags().BoolVarP(&yes, "yes", "y", false, "do not ask for confirmation")
	return cmd
}

// readFlagFile reads the file named by a flag, if the flag is set. Its errors do not quote the path, because the user
// may have passed the API key itself by mistake.
func readFlagFile(flag, path string, into *string) error {
	if path == "" {
		return nil
	}
	content, err := os.ReadFile(path)
	if err != nil {
		return fmt.Errorf("read %s: %w", flag, errors.Unwrap(err))
	}
	if *into = strings.TrimSpace(string(content)); *into == "" {
		return fmt.Errorf("read %s: the file is empty", flag)
	}
	return nil
}

// completeEndpoint fills in the connection details that were not given as flags. It reads them from the named
// TerdutServer and its Secrets.
func (p *plugin) completeEndpoint(ctx context.Context, e *endpoint, name string) error {
	if k, bare, err := resource.Find([]string{name}); err == nil && k == resource.Server {
		name = bare
	}
	c, namespace, err := p.connect()
	if err != nil {
		return err
	}
	defer p.stopWaiting()
	o, server := resource.Server.Object(namespace, name), &v1alpha1.TerdutServer{}
	if err = c.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
		return err
	}
	if err = decode.Into(o, server); err != nil {
		return err
	}
	if external := server.Spec.External; external != nil {
		e.url = cmp.Or(e.url, external.URL)
		return errors.Join(
			readSecret(ctx, c, namespace, &external.AdminKeySecretRef, v1alpha1.KeyKey, &e.key),
			readSecret(ctx, c, namespace, external.CASecretRef, "ca.crt", &e.ca),
		)
	}
	port := cmp.Or(server.Spec.Networking.ServicePort, 8080)
	if hostname := server.Spec.Networking.Hostname; hostname != "" {
		e.url = cmp.Or(e.url, "https://"+hostname)
	}
	e.url = cmp.Or(e.url, fmt.Sprintf("http://%s.%s.svc:%d", name, namespace, port))
	e.advice = fmt.Sprintf("run kubectl -n %s port-forward service/%s 8080:%d, and use --url http://localhost:8080", namespace, name, port)
	return readSecret(ctx, c, namespace, &v1alpha1.SecretKeyRef{Name: v1alpha1.CredentialsSecretName(name)}, v1alpha1.KeyKey, &e.key)
}

// readSecret stores a value from a Secret in *into. It does nothing if ref is empty, or if a flag has already provided
// the value.
func readSecret(ctx context.Context, c client.Reader, namespace string, ref *v1alpha1.SecretKeyRef, defaultKey string, into *string) error {
	if *into != "" || ref == nil || ref.Name == "" {
		return nil
	}
	secret, name := &corev1.Secret{}, cmp.Or(ref.Key, defaultKey)
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: ref.Name}, secret); client.IgnoreNotFound(err) != nil {
		return err
	}
	if *into = strings.TrimSpace(string(secret.Data[name])); *into == "" {
		return fmt.Errorf("key %q was not found in Secret %s/%s. See kubectl terdut status, or use --key-file and --ca-file",
			name, namespace, ref.Name)
	}
	return nil
}

func (e *endpoint) newCheck() (*servercheck.Check, error) {
	switch {
	case e.url == "":
		return nil, errors.New("specify the name of a TerdutServer, or use --url")
	case e.key == "":
		return nil, errors.New("set " + keyVariable + " to the API key of an administrator, or use --key-file")
	}
	transport, err := e.transport()
	if err != nil {
		return nil, err
	}
	return servercheck.New(e.url, e.key, &http.Client{Transport: transport})
}

// addCAFlag adds the --ca-file flag to a command that connects to a terdut-server.
func addCAFlag(cmd *cobra.Command, path *string) {
	cmd.Flags().StringVar(path, "ca-file", "", "PEM file with the server's CA certificate")
}

// transport returns an HTTP transport that trusts the endpoint's CA certificate, or the system's if it has none.
func (e *endpoint) transport() (*http.Transport, error) {
	transport := http.DefaultTransport.(*http.Transport).Clone()
	transport.MaxIdleConnsPerHost = parallel.Limit
	if e.ca != "" {
		transport.TLSClientConfig = &tls.Config{RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS12}
		if !transport.TLSClientConfig.RootCAs.AppendCertsFromPEM([]byte(e.ca)) {
			return nil, errors.New("the CA certificate is not in PEM format. Check --ca-file or external.caSecretRef")
		}
	}
	return transport, nil
}

// explainCertificate adds advice to the error for a server certificate that was rejected.
func explainCertificate(err error) error {
	if _, isUnknown := errors.AsType[x509.UnknownAuthorityError](err); isUnknown {
		return fmt.Errorf("%w: pass the certificate of that authority with --ca-file", err)
	}
	if _, isWrongHost := errors.AsType[x509.HostnameError](err); isWrongHost {
		return fmt.Errorf("%w: check --url, or add its host name to the certificate", err)
	}
	return fmt.Errorf("%w: replace the certificate", err)
}

// confirm asks the user for confirmation before the administrator's API key is sent to the server.
func confirm(cmd *cobra.Command, url string) bool {
	cmd.PrintErrf("This check sends an administrator's API key to %s and creates a temporary team %s... there.\n"+
		"It then deletes that team, and any teams left over from earlier checks. Continue? [y/N] ",
		url, servercheck.NamePrefix)
	// A read error, such as the end of the input, counts as "no".
	line, _ := bufio.NewReader(cmd.InOrStdin()).ReadString('\n')
	return slices.Contains([]string{"y", "yes"}, strings.ToLower(strings.TrimSpace(line)))
}

// runCheck runs the server check, and prints each result as soon as it is available. The first interrupt stops the
// check and deletes its temporary team. A second interrupt terminates the program.
func (p *plugin) runCheck(cmd *cobra.Command, check *servercheck.Check, e *endpoint) error {
	ctx, stop := signal.NotifyContext(cmd.Context(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	unregister := context.AfterFunc(ctx, func() {
		stop()
		cmd.PrintErrln("cleaning up")
	})
	defer unregister()
	// Ignore SIGPIPE, so that the temporary team is still deleted if the output pipe is closed.
	signal.Ignore(syscall.SIGPIPE)
	p.waitFor(e.url)
	report, err := check.Run(ctx, p.showResult)
	switch {
	case errors.Is(err, context.Canceled):
		err = errors.New("interrupted")
	case errors.Is(err, terdutapi.ErrCertificate):
		err = explainCertificate(err)
	case errors.Is(err, terdutapi.ErrNoAnswer):
		err = fmt.Errorf("%w: %s", err, e.advice)
	}
	if len(report.Results) == 0 {
		return err
	}
	document := struct {
		Plugin   string `json:"pluginVersion"`
		Complete bool   `json:"complete"`
		*servercheck.Report
	}{charts.Version(), err == nil, report}
	return cmp.Or(err, p.print(document, report.Count(servercheck.Differs) > 0, func() { p.showSummary(report, err == nil) }))
}

func (p *plugin) showResult(result servercheck.Result) {
	if p.output != "" {
		return
	}
	p.stopWaiting()
	line := fmt.Sprintf("%-10s %s", result.Outcome, result.Assumption)
	if result.Outcome == servercheck.Differs {
		line = p.red(line)
	}
	p.say("%s", line)
	for _, difference := range result.Differences {
		p.say("%12s %s", "", difference)
	}
	if result.SkipReason != "" {
		p.say("%12s %s", "", result.SkipReason)
	}
}

func (p *plugin) showSummary(report *servercheck.Report, complete bool) {
	p.say("")
	for _, leftover := range report.Leftovers {
		p.say("removed the %s left over from an earlier check", leftover)
	}
	p.say("%d hold, %d differ, %d tolerated, %d skipped", report.Count(servercheck.Holds), report.Count(servercheck.Differs),
		report.Count(servercheck.Tolerated), report.Count(servercheck.Skipped))
	if complete && report.Count(servercheck.Differs) > 0 {
		p.say("Do not adopt any teams yet. See docs/on-call/real-server.md for how to make the edits listed above.")
		p.say("Please report the differences, and include the server version and the output of -o json, which " +
			"contains no keys.")
	}
}
