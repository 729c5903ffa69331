package application

import (
	"context"
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// monitorRetained gives a retained database alerts of its own, and deletes them when it is taken back.
func (r *Reconciler) monitorRetained(ctx context.Context, s *state) (errs error) {
	ref := render.Database(s.app).Ref
	cluster := s.own(ref)
	if cluster == nil {
		return nil
	}
	for _, child := range render.RetainedMonitoring(s.app) {
		seen, err := r.get(ctx, s, child, r.Client)
		switch {
		case err != nil, !r.watches.has(child.Kind):
		case seen != nil && seen.GetAnnotations()[apply.OwnerAnnotation] != ref.Kind.Kind+"/"+ref.Name:
		case slices.Contains(s.app.Status.Retained, ref.String()):
			_, err = r.Applier.For(cluster).ApplyData(ctx, render.ForRetained(s.app, r.Site, cluster.GetUID(), child), seen)
		case seen != nil:
			err = r.delete(ctx, seen, metav1.DeletePropagationBackground)
		}
		// A refusal, as in a namespace that is being deleted, must not hold back a deletion.
		if !apierrors.IsForbidden(err) && !apierrors.IsInvalid(err) && !apply.NotServed(err) {
			errs = errors.Join(errs, err)
		}
	}
	return errs
}
