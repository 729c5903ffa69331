package main

import (
	"cmp"
	"context"
	"errors"

	"github.com/spf13/cobra"

	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
)

// versions is the output of the version command.
type versions struct {
	Plugin    string            `json:"plugin"`
	Operators []operatorVersion `json:"operators,omitempty"`
}

type operatorVersion struct {
	Resource string `json:"resource"`
	Version  string `json:"version,omitempty"`
	Image    string `json:"image"`
	// RolledOut is false while pods from an earlier pod template are still running.
	RolledOut bool `json:"rolledOut"`
}

// versionTimeout is the default API request timeout of the version command. It is short, so that an unreachable cluster
// does not delay the command for long.
const versionTimeout = "3s"

func (p *plugin) version() *cobra.Command {
	var clientOnly bool
	cmd := &cobra.Command{
		Use: "version", Args: noArguments("remove the argument"),
		Short: "Print the versions of this plugin and of the operator",
		Long: "Print the version of this plugin, and of each operator that you have permission to see.\n" +
			"The plan command is only accurate if the plugin and operator versions match.",
		Example: `  # Check that the versions match after an upgrade
  kubectl terdut version

  # Print only the plugin's version, without contacting a cluster
  kubectl terdut version --client`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			out := versions{Plugin: charts.Version()}
			if !cmd.Flags().Changed("request-timeout") {
				p.overrides.Timeout = versionTimeout
			}
			if !clientOnly {
				var err error
				if out.Operators, err = p.operatorVersions(cmd.Context()); err != nil {
					p.warn("could not determine the operator version: " + explain(err))
				}
			}
			return p.print(out, false, func() { p.showVersions(out) })
		},
	}
	cmd.Flags().BoolVar(&clientOnly, "client", false, "print only the plugin's version")
	return cmd
}

func (p *plugin) operatorVersions(ctx context.Context) ([]operatorVersion, error) {
	c, _, err := p.connect()
	if err != nil {
		return nil, err
	}
	all, err := operators.List(ctx, c)
	if len(all) == 0 {
		return nil, cmp.Or(err, errors.New("the operator is not installed"))
	}
	var out []operatorVersion
	for _, o := range all {
		out = append(out, operatorVersion{Resource: o.Key(), Version: o.Version(), Image: o.Image(), RolledOut: o.IsRolledOut()})
	}
	return out, nil
}

// showVersions prints the versions as text. The first line contains only the plugin's version, so that scripts can read
// it.
func (p *plugin) showVersions(all versions) {
	p.say("%s", all.Plugin)
	for _, o := range all.Operators {
		line := o.Resource + ": " + cmp.Or(o.Version, o.Image)
		if !o.RolledOut {
			line += ", but old pods are still running"
		}
		p.say("%s", line)
	}
}
