package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/manifest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/plan"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

func (p *plugin) plan() *cobra.Command {
	in := &input{}
	cmd := &cobra.Command{
		Use: "plan (-f FILE | -k DIRECTORY)", Args: onlyManifests,
		Short: "Show what a manifest would change, restart and destroy",
		Long: "Show which objects the operator would create, change, restart or delete for a manifest, and whether a migration\n" +
			"would run. The API server validates the manifest in a dry run, so nothing is changed.\n" +
			"The exit code is 2 if applying the manifest would destroy data.",
		Example: `  # Preview a change
  kubectl terdut plan -f shop.yaml

  # In CI: fail if data would be destroyed, or if there are warnings about the manifest
  kubectl terdut plan -k overlays/production --strict=all`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			printRemarks := p.holdRemarks()
			defer printRemarks()
			manifests, err := p.read(cmd.Context(), in, p.namespaceOrDefault())
			if err != nil {
				return err
			}
			p.printNotes(manifests)
			changes, err := p.changes(cmd.Context(), manifests)
			if err != nil {
				return err
			}
			text := plan.Text(changes, p.red, p.clusterFlags().AddTo)
			err = p.print(changes, plan.Destroys(changes), func() { p.writeData(text) })
			return cmp.Or(err, p.checkStrict(in))
		},
	}
	in.addFlags(cmd.Flags())
	in.addStrictFlag(cmd.Flags())
	return cmd
}

// namespaceOrDefault returns the namespace from --namespace or from the current kubeconfig context, or else "default".
// It ignores errors in the kubeconfig, because connect reports them later.
func (p *plugin) namespaceOrDefault() string {
	namespace, _, _ := p.kubeconfig().Namespace()
	return cmp.Or(namespace, "default")
}

// changes computes what applying the manifests would change in the cluster. Resources that would not change are
// omitted.
func (p *plugin) changes(ctx context.Context, manifests []manifest.Manifest) ([]plan.Change, error) {
	c, namespace, err := p.connect()
	if err != nil {
		return nil, err
	}
	stored := make([]*unstructured.Unstructured, len(manifests))
	var planned []*unstructured.Unstructured
	for i, m := range manifests {
		if stored[i], err = p.admit(ctx, c, namespace, m, manifests); err != nil {
			return nil, fmt.Errorf("%s %s: %w", m.GetKind(), m.GetName(), err)
		}
		planned = append(planned, m.DeepCopy())
		planned[i].SetNamespace(cmp.Or(m.GetNamespace(), namespace))
	}
	running, err := operators.List(ctx, c)
	if err != nil && !apierrors.IsForbidden(err) {
		return nil, err
	}
	p.stopWaiting()
	for _, o := range running {
		if skew := o.Skew(charts.Version()); skew != "" {
			p.warn(skew)
		}
	}
	cluster := plan.NewCluster(c, planned)
	changes := []plan.Change{}
	for i, m := range manifests {
		change, err := p.planOne(ctx, cluster, running, stored[i], m)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", m.Key(), err)
		}
		if !change.IsEmpty() {
			changes = append(changes, change)
		}
	}
	return changes, nil
}

// admit runs a server-side dry run for one of the operator's resources, and overwrites m with the result. It returns
// the object that is currently stored, or nil if there is none. It does nothing for objects of other API groups.
func (p *plugin) admit(
	ctx context.Context, c client.Client, namespace string, m manifest.Manifest, all []manifest.Manifest,
) (*unstructured.Unstructured, error) {
	if !m.IsOurs() {
		return nil, nil
	}
	if err := p.place(m, namespace); err != nil {
		return nil, err
	}
	stored, err := plan.DryRun(withSubject(ctx, m.Key()), c, m.Unstructured)
	isItsNamespace := func(o manifest.Manifest) bool { return o.GetKind() == "Namespace" && o.GetName() == m.GetNamespace() }
	if apierrors.IsNotFound(err) && slices.ContainsFunc(all, isItsNamespace) {
		// The API server cannot validate an object in a namespace that does not exist yet, so validate it locally.
		return nil, p.check(ctx, m)
	}
	if err != nil {
		return nil, p.explainRejection(ctx, m, err)
	}
	return stored, nil
}

func (p *plugin) planOne(
	ctx context.Context, cluster *preview.Cluster, running []operators.Operator, stored *unstructured.Unstructured, m manifest.Manifest,
) (plan.Change, error) {
	if !m.IsOurs() {
		return plan.Skip(m.Unstructured), nil
	}
	change := plan.Compare(stored, m.Unstructured)
	p.recordSevere(m.Key(), m.NewNotes(stored)...)
	p.recordSevere(m.Key(), change.Warnings()...)
	isAdopting := m.GetAnnotations()[steward.AnnotationAdopt] == "true"
	if !plan.HasChildren(m.Unstructured) || (change.IsEmpty() && !hasRemarks(resource.New(stored)) && !isAdopting) {
		return change, nil
	}
	var flags *operators.Settings
	if responsible := operators.Of(running, resource.KindOf(m.GetKind()), m.GetNamespace()); len(responsible) > 0 {
		flags = responsible[0].Settings()
	}
	all, err := plan.Children(ctx, cluster, flags, stored, m.Unstructured)
	if err == nil {
		err = plan.CompareAdopted(ctx, cluster, m.Unstructured, all)
	}
	change.Unseen = cluster.TakeUnseen()
	p.remarkOnChildren(m, all)
	if change.IsEmpty() {
		// The resource does not change, so the plan does not list its child objects. They were rendered only to print
		// their warnings, so a rendering error is ignored.
		return change, nil
	}
	if flags == nil {
		change.Unseen = append(change.Unseen, plan.OperatorFlags)
	}
	change.SetChildren(all)
	return change, err
}

// hasRemarks reports whether the conditions of a resource contain a warning, or report a value that the operator
// rejects.
func hasRemarks(r *resource.Resource) bool {
	isInvalid := func(c metav1.Condition) bool { return c.Reason == steward.ReasonInvalid }
	return len(r.Warnings.Texts()) > 0 || slices.ContainsFunc(r.Conditions, isInvalid)
}

// remarkOnChildren prints the warnings about a resource's child objects that the plan's table does not show, because
// they already applied before this change. It also records the warnings that fail --strict=all.
func (p *plugin) remarkOnChildren(m manifest.Manifest, all []preview.Change) {
	for _, child := range all {
		key := resource.Key(child.Kind, m.GetNamespace(), child.Name)
		for _, w := range slices.Concat(child.Warnings, child.Standing) {
			if !slices.Contains(child.Notes, w.Text) {
				p.note(key, w.Text)
			}
		}
		p.recordSevere(key, child.Warnings...)
		if child.ValidationError != "" {
			p.recordSevere(key, warning.Mistake("%s", child.ValidationError))
		}
	}
}
