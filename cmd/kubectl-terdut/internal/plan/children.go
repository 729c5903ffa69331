package plan

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	stewardplan "git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/server"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// NewCluster returns the view of the cluster that [Children] reads. Pass a nil client to work without a cluster. The
// `planned` parameter lists all objects that the user is about to apply together.
func NewCluster(c client.Client, planned []*unstructured.Unstructured) *preview.Cluster {
	return preview.NewCluster(c, clusterScheme(), planned)
}

var clusterScheme = sync.OnceValue(func() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(errors.Join(scheme.AddToScheme(s), steward.AddToScheme(s)))
	return s
})

// HasChildren reports whether o is an Application or a TerdutServer, the two kinds for which [Children] can predict the
// objects that the operator creates.
func HasChildren(o *unstructured.Unstructured) bool {
	return o.GetKind() == "Application" || o.GetKind() == "TerdutServer"
}

// Children predicts what happens to each object that the operator creates for a custom resource when the desired
// version of that resource is applied. The `stored` parameter is nil for a new resource, and `flags` is nil if the
// operator's settings are not known.
func Children(
	ctx context.Context, cluster *preview.Cluster, flags *operators.Settings, stored, desired *unstructured.Unstructured,
) ([]preview.Change, error) {
	if desired.GetKind() == "TerdutServer" {
		before, after, err := decodeBoth[v1alpha1.TerdutServer](stored, desired)
		if err != nil {
			return nil, err
		}
		if flags == nil {
			return server.PreviewWithoutSettings(ctx, cluster, before, after)
		}
		return server.Preview(ctx, cluster, flags.Gateway, before, after)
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

// decodeBoth converts the stored and the desired version of an object into the type T. A nil object results in a nil
// pointer.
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

// DropSiteNotes removes the notes and warnings that appear only because o was rendered with empty site settings (the
// operator's configuration for a cluster). It renders o again, this time assuming a fully configured cluster, and keeps
// only the notes that appear in both results.
func DropSiteNotes(ctx context.Context, o *unstructured.Unstructured, all []preview.Change) {
	if !slices.ContainsFunc(all, func(child preview.Change) bool { return len(child.Notes) > 0 }) {
		return
	}
	assumed, err := Children(ctx, NewCluster(nil, nil), nil, nil, o)
	if err != nil {
		// Leave the notes as they are, because a problem with notes must not fail the command.
		return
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

// Mistakes returns the operator's messages about invalid values in the spec, collected from the rendered objects. It
// removes duplicates, which occur because an Application's workers, jobs and migration inherit settings from its
// workload.
func Mistakes(children []preview.Change) (mistakes []string) {
	for _, child := range children {
		if child.ValidationError != "" && child.Object != nil && !slices.Contains(mistakes, child.ValidationError) {
			mistakes = append(mistakes, child.ValidationError)
		}
	}
	return mistakes
}
