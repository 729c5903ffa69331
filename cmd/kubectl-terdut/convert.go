package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/convert"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

// progressStep is the number of workloads after which convert reports its progress on a terminal.
const progressStep = 250

func (p *plugin) convert() *cobra.Command {
	in := &input{}
	var options convert.Options
	cmd := &cobra.Command{
		Use: "convert (-f FILE | -k DIRECTORY | DEPLOYMENT) --team TEAM --owner OWNER", Args: cobra.MaximumNArgs(1),
		Short: "Convert Deployments into Applications, and list what they would lose",
		Long: "Print an Application for each Deployment, CronJob and StatefulSet with one pod in a manifest, or for a live\n" +
			"Deployment. The command renders each Application as the operator would, and lists on standard error how the\n" +
			"result differs from the original. It changes nothing in the cluster.\n" +
			"The exit code is 2 if a feature is lost. The Applications are still printed.",
		Example: `  # Convert a chart with its production values
  helm template ./blog -f production.yaml | kubectl terdut convert -f - --team web --owner web@example.com >blog.yaml

  # Convert a live Deployment, for its adoption
  kubectl terdut convert blog -n payments --team web --owner web@example.com >blog.yaml`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if in.IsSet() == (len(args) > 0) {
				return errors.New("specify either a manifest with -f or -k, or the name of a live Deployment")
			}
			objects, err := p.originals(cmd.Context(), in, args, &options)
			if err != nil {
				return err
			}
			var done atomic.Int64
			result, err := convert.All(cmd.Context(), objects, options, func(total int) {
				if n := done.Add(1); n%progressStep == 0 && terminal.Is(p.errOut) {
					p.complain("converted %d of %d workloads", n, total)
				}
			})
			if err != nil {
				return err
			}
			if len(result.Conversions) == 0 {
				p.printConversions(result)
				return errors.New("the manifest contains no Deployment to convert. Check kind and apiVersion")
			}
			return p.print(result, result.LosesFunction(), func() { p.printConversions(result) })
		},
	}
	in.addFlags(cmd.Flags())
	cmd.Flags().StringVar(&options.Team, "team", "", "team that the Applications belong to")
	cmd.Flags().StringVar(&options.Owner, "owner", "", "person or mailing list to contact about the Applications")
	// Both flags exist, so marking them cannot fail.
	_ = errors.Join(cmd.MarkFlagRequired("team"), cmd.MarkFlagRequired("owner"))
	return cmd
}

// originals reads the objects to convert from the manifest or from the cluster, and records their origin in options.
func (p *plugin) originals(
	ctx context.Context, in *input, args []string, options *convert.Options,
) (objects []*unstructured.Unstructured, _ error) {
	if in.IsSet() {
		options.Namespace = cmp.Or(p.overrides.Context.Namespace, "default")
		manifests, err := p.read(ctx, in, options.Namespace)
		for _, m := range manifests {
			objects = append(objects, m.Unstructured)
		}
		return objects, err
	}
	kind, name, hasKind := strings.Cut(args[0], "/")
	if !hasKind {
		name = kind
	} else if !strings.HasPrefix(strings.ToLower(kind), "deploy") {
		return nil, fmt.Errorf("%s is not a Deployment. Pass a file with -f, and other live kinds as in: kubectl get "+
			"statefulset,service -o yaml | kubectl terdut convert -f -", args[0])
	}
	c, namespace, err := p.connect()
	if err != nil {
		return nil, err
	}
	options.Namespace, options.Live = namespace, name
	objects, hidden, err := convert.Read(ctx, c, client.ObjectKey{Namespace: namespace, Name: name})
	p.stopWaiting()
	if len(hidden) > 0 {
		p.warn("you may not list these kinds, so the notes do not cover them: " + strings.Join(hidden, ", "))
	}
	return objects, err
}

// printConversions writes the Applications to standard output, and then their notes to standard error.
func (p *plugin) printConversions(result *convert.Result) {
	for i, c := range result.Conversions {
		if i > 0 {
			p.writeData("---\n")
		}
		p.writeData(c.YAML)
	}
	var paragraphs []string
	for _, c := range result.Conversions {
		text := "Converted " + c.Workload
		if len(c.With) > 0 {
			text += " with " + strings.Join(c.With, ", ")
		}
		paragraphs = append(paragraphs, text+" into Application "+c.Application.Metadata.Name+"."+
			section("Lost", c.Lost)+section("Before you apply", c.Steps)+section("Changed", c.Changed))
	}
	if len(result.Skipped) > 0 {
		paragraphs = append(paragraphs, strings.Join(result.Skipped, "\n"))
	}
	if len(result.Kept) > 0 {
		kept := strings.Join(result.Kept, ", ")
		paragraphs = append(paragraphs, "No Application replaces these objects, so keep deploying them: "+kept+".")
	}
	p.complain("%s", strings.Join(paragraphs, "\n\n"))
}

// section formats notes under a heading. It returns "" if there are none.
func section(heading string, notes []string) string {
	if len(notes) == 0 {
		return ""
	}
	return "\n" + heading + ":\n  " + strings.Join(notes, "\n  ")
}
