package main

import (
	"context"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/revisions"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

func (p *plugin) history() *cobra.Command {
	return &cobra.Command{
		Use: "history APPLICATION", Args: orKindAndName(cobra.ExactArgs(1)), ValidArgsFunction: p.completeKinds(resource.Application),
		Short: "List the revisions of an Application",
		Long: "List the revisions of an Application. CHANGES lists the fields that differ from the row above, without their\n" +
			"values. MIGRATION shows - for a revision that did not need a new migration.",
		Example: `  # Show which revisions ran, what they changed, and the results of their migrations
  kubectl terdut history shop -n payments`,
		RunE: func(cmd *cobra.Command, args []string) error {
			_, found, err := p.readRevisions(cmd.Context(), args)
			if err != nil {
				return err
			}
			rows := found.Rows()
			return p.print(rows, false, func() { p.writeData(revisions.Table(rows, time.Now(), terminal.New(p.out).Width())) })
		},
	}
}

// readRevisions reads the revisions of the Application named in the arguments. It also returns the client that it used.
func (p *plugin) readRevisions(ctx context.Context, args []string) (client.Client, *revisions.Revisions, error) {
	name, err := applicationName(args)
	if err != nil {
		return nil, nil, err
	}
	c, namespace, err := p.connect()
	if err != nil {
		return nil, nil, err
	}
	defer p.stopWaiting()
	found, err := revisions.Read(ctx, c, client.ObjectKey{Namespace: namespace, Name: name})
	return c, found, err
}
