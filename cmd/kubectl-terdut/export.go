package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path"
	"strings"

	"al.essio.dev/pkg/shellescape"
	"github.com/spf13/cobra"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/export"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// keyVariable is the environment variable that holds the API key of a terdut-server administrator.
const keyVariable = "TERDUT_API_KEY"

func (p *plugin) export() *cobra.Command {
	var address, server, caFile string
	cmd := &cobra.Command{
		Use: "export --url URL --server [namespace/]name", Args: noArguments("specify the server with --url and --server"),
		Short: "Export the teams of an existing terdut-server as manifests",
		Long: "Read all teams with their escalation policies, dead man's switches and alert sources from a terdut-server, and\n" +
			"print manifests that you can commit to Git.\n" +
			"An administrator's API key is read from the environment variable " + keyVariable + ".\n" +
			"Applying the manifests adopts the existing objects on the server, so run check-server first. Warnings list what\n" +
			"else the adoption requires, such as the key of each alert source. If a value cannot be read, its object is\n" +
			"omitted and the command fails.",
		Example: `  # Write the teams of a server into a file, for the TerdutServer oncall/terdut
  TERDUT_API_KEY=... kubectl terdut export --url https://terdut.example.com --server oncall/terdut -n oncall >teams.yaml`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			key := os.Getenv(keyVariable)
			if key == "" {
				return errors.New("set " + keyVariable + " to the API key of an administrator")
			}
			e := &endpoint{}
			if err := readFlagFile("--ca-file", caFile, &e.ca); err != nil {
				return err
			}
			transport, err := e.transport()
			if err != nil {
				return err
			}
			checkCommand := "kubectl terdut check-server --url " + shellescape.Quote(address)
			if caFile != "" {
				checkCommand += " --ca-file " + shellescape.Quote(caFile)
			}
			p.waitFor(address)
			serverNamespace, serverName := path.Split(server)
			exporter, err := export.New(export.Options{
				URL:       address,
				APIKey:    key,
				Transport: transport,
				Server:    v1alpha1.ServerRef{Namespace: strings.TrimSuffix(serverNamespace, "/"), Name: serverName},
				Namespace: cmp.Or(p.overrides.Context.Namespace, "default"),
			})
			if err != nil {
				return err
			}
			result, err := exporter.Run(cmd.Context())
			if errors.Is(err, terdutapi.ErrRouteMissing) || errors.Is(err, terdutapi.ErrUnexpectedAnswer) {
				return fmt.Errorf("%w. If --url is correct, check how the server differs from the expected API with %s",
					err, checkCommand)
			}
			if errors.Is(err, terdutapi.ErrCertificate) {
				return explainCertificate(err)
			}
			if errors.Is(err, terdutapi.ErrRateLimited) {
				return fmt.Errorf("%w: try again later", err)
			}
			if err != nil {
				return fmt.Errorf("%w: check --url and %s", err, keyVariable)
			}
			p.stopWaiting()
			p.warn("if the server's API differs from what the operator expects, adopting its teams can erase their " +
				"OIDC groups and timeouts. Before you apply the manifests, run " + checkCommand)
			if p.overrides.Context.Namespace == "" {
				p.warn("the manifests use the namespace \"default\". Use --namespace to choose a different one")
			}
			p.warn(result.Warnings...)
			if err = p.manifests(result.Objects); err != nil || result.Incomplete == nil {
				return err
			}
			return fmt.Errorf("%w\n"+
				"Correct these values on the server, or see docs/on-call/real-server.md if check-server finds a difference",
				result.Incomplete)
		},
	}
	cmd.Flags().StringVar(&address, "url", "", "address of the terdut-server")
	cmd.Flags().StringVar(&server, "server", "", "the TerdutServer that the manifests refer to")
	addCAFlag(cmd, &caFile)
	// Marking the flags cannot fail, because both exist.
	_ = errors.Join(cmd.MarkFlagRequired("url"), cmd.MarkFlagRequired("server"))
	return cmd
}
