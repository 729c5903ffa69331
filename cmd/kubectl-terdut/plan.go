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
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/manifest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/parallel"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/plan"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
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

// plannedManifest is an object of the manifest, together with what the plan has found out about it.
type plannedManifest struct {
	manifest.Manifest
	// stored is the object in the cluster, or nil if there is none.
	stored *unstructured.Unstructured
	// warnings and rejection are the API server's response to the dry run.
	warnings  heldWarnings
	rejection error

	change plan.Change
	// cluster is the view from which the children are predicted. It is nil unless a prediction is pending.
	cluster  *preview.Cluster
	flags    *operators.Settings
	children []preview.Change
	err      error
}

// changes computes what applying the manifests would change in the cluster. Resources that would not change are
// omitted. The requests are concurrent, but all output is produced afterwards, in the order of the manifests.
func (p *plugin) changes(ctx context.Context, manifests []manifest.Manifest) ([]plan.Change, error) {
	c, namespace, err := p.connect()
	if err != nil {
		return nil, err
	}
	all := make([]*plannedManifest, len(manifests))
	for i, m := range manifests {
		all[i] = &plannedManifest{Manifest: m}
		if !m.IsOurs() {
			continue
		}
		if err = p.place(m, namespace); err != nil {
			return nil, fmt.Errorf("%s %s: %w", m.GetKind(), m.GetName(), err)
		}
	}
	var readWarnings heldWarnings
	ctx = readWarnings.hold(ctx)
	var running []operators.Operator
	err = parallel.Do(
		func() error { return p.admit(ctx, c, all) },
		func() (listErr error) {
			if running, listErr = operators.List(ctx, c); apierrors.IsForbidden(listErr) {
				return nil
			}
			return listErr
		})
	if err != nil {
		return nil, err
	}
	p.stopWaiting()
	for _, o := range running {
		if skew := o.Skew(charts.Version()); skew != "" {
			p.warn(skew)
		}
	}
	predict(ctx, newCluster(c, namespace, manifests), running, all)
	p.warn(slices.Sorted(slices.Values(readWarnings.texts))...)
	return p.collectChanges(all)
}

// forEach calls work for several manifests at a time, and stops at the first error. It does not return that error,
// because the caller first prints the remarks about all earlier manifests.
func forEach(all []*plannedManifest, work func(*plannedManifest) error) {
	_, _ = parallel.Map(all, func(m *plannedManifest) (struct{}, error) { return struct{}{}, work(m) })
}

// admit runs a server-side dry run for each of the operator's resources, and overwrites its manifest with the result.
func (p *plugin) admit(ctx context.Context, c client.Client, all []*plannedManifest) error {
	namespaces := sets.New[string]()
	for _, m := range all {
		if m.GetKind() == "Namespace" {
			namespaces.Insert(m.GetName())
		}
	}
	awaitsNamespace := func(m *plannedManifest) bool {
		return apierrors.IsNotFound(m.rejection) && namespaces.Has(m.GetNamespace())
	}
	forEach(all, func(m *plannedManifest) error {
		if m.IsOurs() {
			m.stored, m.rejection = plan.DryRun(m.warnings.hold(ctx), c, m.Unstructured)
		}
		if awaitsNamespace(m) {
			return nil
		}
		return m.rejection
	})
	for _, m := range all {
		for _, text := range m.warnings.texts {
			p.warn(m.Key() + ": " + text)
		}
		var err error
		switch {
		case awaitsNamespace(m):
			// The API server cannot validate an object in a namespace that does not exist yet, so validate it locally.
			m.stored = nil
			err = p.check(ctx, m.Manifest)
		case m.rejection != nil:
			err = p.explainRejection(ctx, m.Manifest, m.rejection)
		}
		if err != nil {
			return fmt.Errorf("%s %s: %w", m.GetKind(), m.GetName(), err)
		}
	}
	return nil
}

// newCluster returns a view of the cluster in which the manifests are about to be applied.
func newCluster(c client.Client, namespace string, manifests []manifest.Manifest) *preview.Cluster {
	planned := make([]*unstructured.Unstructured, len(manifests))
	for i, m := range manifests {
		planned[i] = m.DeepCopy()
		planned[i].SetNamespace(cmp.Or(m.GetNamespace(), namespace))
	}
	return plan.NewCluster(c, planned)
}

// predict compares each manifest with the stored object, and predicts the changes to its children.
func predict(ctx context.Context, cluster *preview.Cluster, running []operators.Operator, all []*plannedManifest) {
	for _, m := range all {
		if !m.IsOurs() {
			m.change = plan.Skip(m.Unstructured)
			continue
		}
		m.change = plan.Compare(m.stored, m.Unstructured)
		isQuiet := m.change.IsEmpty() && !hasRemarks(resource.New(m.stored)) && !spec.HasAdoptAnnotation(m)
		if !plan.HasChildren(m.Unstructured) || isQuiet {
			continue
		}
		m.cluster = cluster.Fork(m.GetNamespace())
		if responsible := operators.Of(running, resource.KindOf(m.GetKind()), m.GetNamespace()); len(responsible) > 0 {
			m.flags = responsible[0].Settings()
		}
	}
	forEach(all, func(m *plannedManifest) error {
		if m.cluster == nil {
			return nil
		}
		// The children of an unchanged resource are rendered only to print their warnings, so an error is ignored.
		if err := m.predictChildren(ctx); !m.change.IsEmpty() {
			m.err = err
		}
		return m.err
	})
}

// predictChildren sets the changes to the children. It then releases the objects that it has read and rendered, which
// a plan does not print, and which would be most of its memory.
func (m *plannedManifest) predictChildren(ctx context.Context) (err error) {
	m.children, err = plan.Children(ctx, m.cluster, m.flags, m.stored, m.Unstructured)
	if err == nil {
		err = plan.CompareAdopted(ctx, m.cluster, m.Unstructured, m.children)
	}
	m.change.Unseen = m.cluster.Unseen()
	if m.flags == nil {
		m.change.Unseen = append(m.change.Unseen, plan.OperatorFlags)
	}
	m.cluster = nil
	for i := range m.children {
		m.children[i].Object = nil
	}
	return err
}

// collectChanges prints the remarks about the manifests, and returns the changes that are not empty.
func (p *plugin) collectChanges(all []*plannedManifest) ([]plan.Change, error) {
	changes := []plan.Change{}
	for _, m := range all {
		if m.IsOurs() {
			p.recordSevere(m.Key(), m.NewNotes(m.stored)...)
			p.recordSevere(m.Key(), m.change.Warnings()...)
			p.remarkOnChildren(m.Manifest, m.children)
		}
		if m.err != nil {
			return nil, fmt.Errorf("%s: %w", m.Key(), m.err)
		}
		if m.change.IsEmpty() {
			continue
		}
		m.change.SetChildren(m.children)
		changes = append(changes, m.change)
	}
	return changes, nil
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
