package application

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// readProviders reads the other Applications whose data services the migration or a job may use.
func readProviders(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs) error {
	for _, name := range spec.Providers(app) {
		provider := &v1alpha1.Application{}
		switch err := reader.Cached.Get(ctx, keyOf(app, name), provider); {
		case apierrors.IsNotFound(err):
		case err != nil:
			return fmt.Errorf("read Application %s: %w", name, err)
		default:
			snap.Providers = append(snap.Providers, provider)
		}
	}
	return nil
}

// sharedChanges passes the changes of an Application that concern those which share data services with it: a new spec, and
// a service that gets ready.
var sharedChanges = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	before := e.ObjectOld.(*v1alpha1.Application)
	after := e.ObjectNew.(*v1alpha1.Application)
	return before.Generation != after.Generation || slices.ContainsFunc(spec.DataServices(after), func(s spec.DataService) bool {
		return s.Managed && spec.IsObservedReady(before, s) != spec.IsObservedReady(after, s)
	})
}}
