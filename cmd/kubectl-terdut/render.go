package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/admission"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/manifest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/plan"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	stewardplan "git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/server"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

func (p *plugin) render() *cobra.Command {
	in := &input{}
	flags := &settings{}
	flags.NoCluster = true
	cmd := &cobra.Command{
		Use: "render (-f FILE | -k DIRECTORY)", Args: onlyManifests,
		Short: "Check a manifest and print the objects that it becomes, without a cluster",
		Long: "Check the resources of a manifest against the definitions of this version, and print the objects that the operator\n" +
			"creates for each Application and TerdutServer. It needs no cluster. Exit code 1: the manifest has mistakes.",
		Example: `  # Check a manifest, and see what it becomes
  kubectl terdut render -f shop.yaml

  # In CI: check a kustomization, and fail for warnings too
  kubectl terdut render -k overlays/production --strict=all >/dev/null`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			defer p.holdRemarks()()
			if err := flags.validate(); err != nil {
				return err
			}
			manifests, err := p.read(cmd.Context(), in, cmp.Or(p.overrides.Context.Namespace, "default"))
			if err != nil {
				return err
			}
			if !slices.ContainsFunc(manifests, manifest.Manifest.IsOurs) {
				return errors.New("the manifest has no resource of the operator: " + manifest.AdviceForForeign(manifests))
			}
			manifests = slices.DeleteFunc(manifests, func(m manifest.Manifest) bool { return !m.IsOurs() })
			if err = p.validate(cmd.Context(), manifests); err != nil {
				return err
			}
			objects, err := p.renderAll(cmd.Context(), flags, describesSite(cmd.Flags()), manifests)
			if err != nil {
				return err
			}
			p.printNotes(manifests)
			for _, m := range manifests {
				p.recordSevere(m.Key(), m.NewNotes(nil)...)
			}
			if err = p.checkStrict(in); err != nil {
				return err
			}
			return p.manifests(objects)
		},
	}
	in.addFlags(cmd.Flags())
	in.addStrictFlag(cmd.Flags())
	flags.addFlags(cmd.Flags())
	flags.mergeRepeatedLabels(cmd.Flags())
	return cmd
}

// validate adds the defaults to manifests, and prints all their mistakes.
func (p *plugin) validate(ctx context.Context, manifests []manifest.Manifest) error {
	count := 0
	for _, m := range manifests {
		if err := p.place(m, cmp.Or(p.overrides.Context.Namespace, "default")); err != nil {
			return fmt.Errorf("%s: %w", m.Key(), err)
		}
		plan.DropServerFields(m.Unstructured)
		var mistakes []string
		for _, mistake := range admission.Admit(ctx, m.Unstructured) {
			mistakes = append(mistakes, admission.Describe(mistake))
		}
		count += p.printMistakes(m, mistakes)
	}
	return mistakesError(count)
}

// printMistakes prints the mistakes of a manifest, and returns their number.
func (p *plugin) printMistakes(m manifest.Manifest, mistakes []string) int {
	if len(mistakes) > 0 {
		p.complain("%s: %s\n  %s", m.Source, m.Key(), strings.Join(mistakes, "\n  "))
	}
	return len(mistakes)
}

func mistakesError(count int) error {
	if count > 0 {
		return fmt.Errorf("the manifest has %s", counted(count, "mistake"))
	}
	return nil
}

// renderAll returns the children of manifests. It prints their warnings, and the values that the operator refuses.
func (p *plugin) renderAll(ctx context.Context, flags *settings, knowsSite bool, manifests []manifest.Manifest) ([]client.Object, error) {
	objects, nothing, count := []client.Object{}, preview.NewCluster(nil, previewScheme(), nil), 0
	for _, m := range manifests {
		if !hasChildren(m) {
			p.complain("%s is valid", m.Key())
			continue
		}
		all, err := children(ctx, nothing, flags, nil, m.Unstructured)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", m.Key(), err)
		}
		if count += p.printMistakes(m, mistakesOf(all)); count > 0 {
			continue
		}
		if i := slices.IndexFunc(all, func(child preview.Change) bool { return child.Object == nil }); i >= 0 {
			return nil, errors.New(plan.Describe(m.GetNamespace(), &all[i]))
		}
		if !knowsSite {
			dropSiteNotes(ctx, m, all)
		}
		for _, child := range all {
			key := resource.Key(child.Kind, m.GetNamespace(), child.Name)
			for _, text := range child.Notes {
				p.note(key, text)
			}
			p.recordSevere(key, child.Warnings...)
			// Both depend on the cluster.
			child.Object.SetOwnerReferences(nil)
			unstructured.RemoveNestedField(child.Object.Object, "spec", "template", "metadata", "annotations", v1alpha1.AnnotationSecretsHash)
			objects = append(objects, child.Object)
		}
	}
	return objects, mistakesError(count)
}

// describesSite reports whether the user has given any setting of the site.
func describesSite(flags *pflag.FlagSet) (found bool) {
	flags.Visit(func(f *pflag.Flag) { found = found || strings.HasPrefix(f.Name, "steward-") })
	return found
}

// dropSiteNotes removes the notes that come from rendering for a site without settings. It keeps those that also hold for the
// complete site that plan assumes.
func dropSiteNotes(ctx context.Context, m manifest.Manifest, all []preview.Change) {
	if !slices.ContainsFunc(all, func(child preview.Change) bool { return len(child.Notes) > 0 }) {
		return
	}
	assumed, err := children(ctx, preview.NewCluster(nil, previewScheme(), nil), nil, nil, m.Unstructured)
	if err != nil {
		return // notes never fail the command
	}
	var confirmed []string
	for i := range assumed {
		confirmed = append(confirmed, assumed[i].Notes...)
	}
	for i := range all {
		all[i].Notes = slices.DeleteFunc(all[i].Notes, func(note string) bool { return !slices.Contains(confirmed, note) })
		all[i].Warnings = slices.DeleteFunc(all[i].Warnings, func(w warning.Warning) bool { return !slices.Contains(confirmed, w.Text) })
	}
}

// mistakesOf returns each mistake once: processes inherit those of the workload.
func mistakesOf(children []preview.Change) (mistakes []string) {
	for _, child := range children {
		if child.Mistake != "" && child.Object != nil && !slices.Contains(mistakes, child.Mistake) {
			mistakes = append(mistakes, child.Mistake)
		}
	}
	return mistakes
}

func previewScheme() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(errors.Join(scheme.AddToScheme(s), steward.AddToScheme(s)))
	return s
}

func hasChildren(m manifest.Manifest) bool {
	return m.GetKind() == "Application" || m.GetKind() == "TerdutServer"
}

// children returns what happens to the children of a resource. stored is nil for a new one, and flags if they are not known.
func children(ctx context.Context, cluster *preview.Cluster, flags *settings, stored, desired *unstructured.Unstructured) ([]preview.Change, error) {
	if desired.GetKind() == "TerdutServer" {
		before, after, err := decodeBoth[v1alpha1.TerdutServer](stored, desired)
		if err != nil {
			return nil, err
		}
		if flags == nil {
			return server.PreviewWithoutSettings(ctx, cluster, before, after)
		}
		return server.Preview(ctx, cluster, flags.gateway, before, after)
	}
	switch before, after, err := decodeBoth[steward.Application](stored, desired); {
	case err != nil:
		return nil, err
	case flags == nil:
		return stewardplan.Preview(ctx, cluster, nil, before, after)
	default:
		return stewardplan.Preview(ctx, cluster, &flags.Settings, before, after)
	}
}

// decodeBoth converts two versions of an object. nil stays nil.
func decodeBoth[T any](stored, desired *unstructured.Unstructured) (before, after *T, err error) {
	var both [2]*T
	for i, o := range []*unstructured.Unstructured{stored, desired} {
		if o != nil {
			both[i] = new(T)
			err = cmp.Or(err, decode.Into(o, both[i]))
		}
	}
	return both[0], both[1], err
}
