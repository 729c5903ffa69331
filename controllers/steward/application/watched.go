package application

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// mayList lists one object of a kind wherever its cache would, and returns the first error.
func (r *Reconciler) mayList(ctx context.Context, kind *kinds.Kind) error {
	attempt, cancel := context.WithTimeout(ctx, live.RightsInterval)
	defer cancel()
	namespaces := r.Namespaces
	if r.ClusterWide {
		namespaces = []string{metav1.NamespaceAll}
	}
	for _, namespace := range namespaces {
		list := live.NewList(kind)
		if err := r.Live.List(attempt, list, client.InNamespace(namespace), client.Limit(1)); err != nil {
			return err
		}
	}
	return nil
}
