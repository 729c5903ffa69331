package main

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/admission"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
)

// change is what a manifest does to one resource.
type change struct {
	Resource string          `json:"resource"`
	Fields   []preview.Field `json:"fields,omitempty"`
	// Effects are sentences about the resource and its Children.
	Effects  []string         `json:"effects,omitempty"`
	Children []preview.Change `json:"children,omitempty"`
	// Destroys is true if data is lost.
	Destroys bool `json:"destroys,omitempty"`
	// Unseen is what the plan depends on and could not read.
	Unseen []string `json:"unseen,omitempty"`
}

func (p *plugin) plan() *cobra.Command {
	in := &input{}
	cmd := &cobra.Command{
		Use: "plan (-f FILE | -k DIRECTORY)", Args: cobra.NoArgs,
		Short: "Show what a manifest would change, restart and destroy",
		Long: "Show which objects the operator would create, change, restart or delete for a manifest, and whether a migration would\n" +
			"run. The API server checks the manifest, and nothing is written. Exit code 2: data is destroyed.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			manifests, err := in.manifests()
			if err != nil {
				return err
			}
			changes, err := p.changes(cmd.Context(), manifests)
			if err != nil {
				return err
			}
			destroys := slices.ContainsFunc(changes, func(c change) bool { return c.Destroys })
			return p.print(changes, destroys, func() { p.showPlan(changes) })
		},
	}
	in.addFlags(cmd.Flags())
	return cmd
}

// changes returns what manifests change.
func (p *plugin) changes(ctx context.Context, manifests []manifest) ([]change, error) {
	c, namespace, err := p.connect()
	if err != nil {
		return nil, err
	}
	stored, planned := make([]*unstructured.Unstructured, len(manifests)), []*unstructured.Unstructured{}
	for i, m := range manifests {
		if stored[i], err = p.admit(ctx, c, namespace, m, manifests); err != nil {
			return nil, fmt.Errorf("%s %s: %w", m.GetKind(), m.GetName(), err)
		}
		planned = append(planned, m.DeepCopy())
		planned[i].SetNamespace(cmp.Or(m.GetNamespace(), namespace))
	}
	operators, err := listOperators(ctx, c)
	if err != nil && !apierrors.IsForbidden(err) {
		return nil, err
	}
	cluster, changes := preview.NewCluster(c, previewScheme(), planned), []change{}
	for i, m := range manifests {
		out, err := planOne(ctx, cluster, operators, stored[i], m)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", m.key(), err)
		}
		if len(out.Fields)+len(out.Effects) > 0 {
			changes = append(changes, out)
		}
	}
	return changes, nil
}

// admit turns a manifest of the operator into what would be stored, and returns what is stored now, or nil.
func (p *plugin) admit(ctx context.Context, c client.Client, namespace string, m manifest, all []manifest) (*unstructured.Unstructured, error) {
	if !m.isOurs() {
		return nil, nil
	}
	if err := p.setNamespace(m, namespace); err != nil {
		return nil, err
	}
	stored, err := dryRun(ctx, c, m.Unstructured)
	if apierrors.IsNotFound(err) && slices.ContainsFunc(all, func(o manifest) bool { return o.GetKind() == "Namespace" && o.GetName() == m.GetNamespace() }) {
		return nil, admission.Admit(ctx, m.Unstructured).ToAggregate() // the API server checks nothing in a namespace that is yet to come
	}
	return stored, err
}

func planOne(ctx context.Context, cluster *preview.Cluster, operators []operator, stored *unstructured.Unstructured, m manifest) (change, error) {
	out := change{Resource: m.key(), Effects: []string{"is created"}}
	if !m.isOurs() {
		return change{Resource: m.key(), Effects: []string{"is not looked at: see kubectl diff"}}, nil
	}
	if stored != nil {
		out.Fields = difference(stored, m.Unstructured)
		if out.Effects = notes(m.Unstructured, out.Fields); len(out.Fields) == 0 {
			return out, nil
		}
	}
	if !hasChildren(m) {
		return out, nil
	}
	var flags *settings
	if running := operatorsOf(operators, m.GetKind(), m.GetNamespace()); len(running) > 0 {
		flags = &running[0].settings
	}
	all, err := children(ctx, cluster, flags, stored, m.Unstructured)
	if out.Unseen = cluster.TakeUnseen(); flags == nil {
		out.Unseen = append(out.Unseen, "the flags of the operator")
	}
	out.setChildren(m.GetNamespace(), all)
	return out, err
}

// sensitive matches the fields in which people put passwords.
var sensitive = regexp.MustCompile(`\.(env|extraEnv)\[.*\]\.value$|\.files\.`)

// difference returns the fields that change. It leaves out labels and annotations of others that go away:
// the tool that applies the manifest may add them again.
func difference(stored, desired *unstructured.Unstructured) (fields []preview.Field) {
	for _, part := range []string{"annotations", "labels"} {
		fields = append(fields, preview.Diff("metadata."+part, at(stored, "metadata", part), at(desired, "metadata", part))...)
	}
	fields = slices.DeleteFunc(fields, func(f preview.Field) bool {
		return f.Below(annotationPath+corev1.LastAppliedConfigAnnotation) || f.After == nil && !strings.HasPrefix(f.Field, annotationPath+stored.GroupVersionKind().Group+"/")
	})
	for _, f := range preview.Diff("spec", stored.Object["spec"], desired.Object["spec"]) {
		if sensitive.MatchString(f.Field) {
			f.Before, f.After = masked(f.Before), masked(f.After)
		}
		fields = append(fields, f)
	}
	return fields
}

const annotationPath = "metadata.annotations."

func masked(value any) any {
	if value == nil {
		return nil
	}
	return "***"
}
