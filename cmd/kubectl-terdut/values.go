package main

import (
	"slices"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/helmvalues"
)

func (p *plugin) importValues() *cobra.Command {
	return &cobra.Command{
		Use: "import-values values.yaml [name]", Args: cobra.RangeArgs(1, 2), ValidArgsFunction: completePath,
		Short: "Convert the values of the terdut-server Helm chart into a TerdutServer",
		Long: "Print a draft TerdutServer that replaces a Helm release of the terdut-server chart, and list the settings that\n" +
			"are still missing. Read docs/on-call/from-helm.md before you apply the draft.",
		Example: `  # Draft the TerdutServer for the Helm release terdut
  helm -n oncall get values terdut --all >old-values.yaml
  kubectl terdut import-values old-values.yaml terdut -n oncall >terdutserver.yaml`,
		RunE: func(cmd *cobra.Command, args []string) error {
			name := "terdut"
			if len(args) > 1 {
				name = args[1]
			}
			draft, err := helmvalues.Convert(args[0], p.overrides.Context.Namespace, name)
			if err != nil {
				return err
			}
			for _, text := range draft.Dropped {
				if p.output != "json" {
					p.say("# %s", text)
				}
			}
			for _, text := range slices.Concat(draft.Dropped, draft.Gaps(cmd.Context())) {
				p.complain("warning: %s", text)
			}
			return p.manifests([]client.Object{draft.Server})
		},
	}
}
