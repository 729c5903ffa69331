package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path"
	"strings"

	"github.com/spf13/cobra"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/export"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// keyVariable is the environment variable that holds the API key of a terdut-server administrator.
const keyVariable = "TERDUT_API_KEY"

func (p *plugin) export() *cobra.Command {
	var address, server string
	cmd := &cobra.Command{
		Use: "export --url URL --server [namespace/]name", Args: noArguments("name the server with --url and --server"),
		Short: "Write the teams of an existing terdut-server as manifests",
		Long: "Read all teams with their escalation policies, dead man's switches and alert sources from a terdut-server, and print\n" +
			"manifests for git. The API key of an administrator is read from the environment variable " + keyVariable + ".\n" +
			"The resources adopt what exists, so run check-server first. Warnings say what else that needs, such as the key of\n" +
			"each alert source. An object with a value that cannot be read is left out, and the command fails.",
		Example: `  # Write the teams of a server into a file, for the TerdutServer oncall/terdut
  TERDUT_API_KEY=... kubectl terdut export --url https://terdut.example.com --server oncall/terdut -n oncall >teams.yaml`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			key := os.Getenv(keyVariable)
			if key == "" {
				return errors.New("set " + keyVariable + " to the API key of an administrator")
			}
			p.waitFor(address)
			serverNamespace, serverName := path.Split(server)
			exporter, err := export.New(export.Options{
				URL:       address,
				APIKey:    key,
				Server:    v1alpha1.ServerRef{Namespace: strings.TrimSuffix(serverNamespace, "/"), Name: serverName},
				Namespace: cmp.Or(p.overrides.Context.Namespace, "default"),
			})
			if err != nil {
				return err
			}
			result, err := exporter.Run(cmd.Context())
			if errors.Is(err, terdutapi.ErrRouteMissing) || errors.Is(err, terdutapi.ErrUnexpectedAnswer) {
				return fmt.Errorf("%w: if --url is right, see what differs with kubectl terdut check-server --url %s", err, address)
			}
			if err != nil {
				return fmt.Errorf("%w: check --url and %s", err, keyVariable)
			}
			p.stopWaiting()
			p.warn("a server that differs can lose groups and timeouts when its teams are adopted. " +
				"Before you apply the manifests, run kubectl terdut check-server --url " + address)
			if p.overrides.Context.Namespace == "" {
				p.warn("the manifests have the namespace default: choose another with --namespace")
			}
			p.warn(result.Warnings...)
			if err = p.manifests(result.Objects); err != nil || result.Incomplete == nil {
				return err
			}
			return fmt.Errorf("%w\nCorrect that on the server, or see docs/on-call/real-server.md if check-server finds a difference",
				result.Incomplete)
		},
	}
	cmd.Flags().StringVar(&address, "url", "", "address of the terdut-server")
	cmd.Flags().StringVar(&server, "server", "", "the TerdutServer that the manifests refer to")
	// Marking the flags cannot fail, because both exist.
	_ = errors.Join(cmd.MarkFlagRequired("url"), cmd.MarkFlagRequired("server"))
	return cmd
}
