package review

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// readSandbox returns the Application with the name of the App, and the other workloads. It leaves out Jobs, which run once,
// and the children of other objects.
func (p *promoter) readSandbox(ctx context.Context) (promotion.Contents, error) {
	var contents promotion.Contents
	for _, workload := range sandbox.Workloads {
		kind := workload.Kind
		if kind == sandbox.JobKind {
			continue
		}
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		if err := p.Live.List(ctx, list, client.InNamespace(v1alpha1.NamespaceName(p.app.Name))); err != nil && !apply.NotServed(err) {
			return promotion.Contents{}, fmt.Errorf("list each %s of the sandbox: %w", kind.Kind, err)
		}
		for i := range list.Items {
			switch o := &list.Items[i]; {
			case kind == sandbox.ApplicationKind && o.GetName() == p.app.Name:
				contents.Application = o
			case metav1.GetControllerOf(o) == nil && o.GetDeletionTimestamp() == nil:
				contents.Others = append(contents.Others, kind.Kind+" "+o.GetName())
			}
		}
	}
	slices.Sort(contents.Others)
	return contents, nil
}
