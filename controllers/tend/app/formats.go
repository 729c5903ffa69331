package app

import (
	"cmp"
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// convertScopes rewrites data scopes that were stored as a list of names, with read-only access. It
// reports whether it has changed the App.
func (r *Reconciler) convertScopes(ctx context.Context, w *status.Writer, app *v1alpha1.App) (bool, error) {
	if !slices.ContainsFunc(app.Spec.DataScopes, func(s v1alpha1.DataScope) bool { return s.Access == "" }) {
		return false, nil
	}
	converted, names := app.DeepCopy(), sets.New[string]()
	converted.Spec.DataScopes = nil
	for _, scope := range app.Spec.DataScopes {
		if !names.Has(scope.Name) {
			converted.Spec.DataScopes = append(converted.Spec.DataScopes, v1alpha1.DataScope{Name: scope.Name, Access: cmp.Or(scope.Access, v1alpha1.ReadOnly)})
		}
		names.Insert(scope.Name)
	}
	if err := r.Client.Patch(ctx, converted, client.MergeFromWithOptions(app, client.MergeFromWithOptimisticLock{})); err != nil {
		return false, status.Refused(err, v1alpha1.ConditionReady, "the converted spec.dataScopes")
	}
	w.Event(v1alpha1.EventScopesConverted, "spec.dataScopes was a list of names: each now has the access ReadOnly")
	return true, nil
}
