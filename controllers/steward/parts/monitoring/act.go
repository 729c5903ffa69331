package monitoring

import (
	"context"
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// MonitorRetained creates a PodMonitor and a PrometheusRule for a retained database, which is a database that the
// operator keeps after it was removed from the spec or its Application was deleted. It deletes both objects when an
// Application manages the database again.
func MonitorRetained(
	ctx context.Context, reader *live.Reader, w *status.Writer, applier *apply.Applier,
	app *v1alpha1.Application, snap *live.Snapshot,
) (errs error) {
	ref := spec.Database(app).Ref
	cluster := snap.Owned(ref)
	if cluster == nil {
		return nil
	}
	isRetained := slices.Contains(app.Status.Retained, ref.String())
	// Fill in the monitoring labels here, because Read is not called while the Application is being deleted.
	if isRetained {
		if err := keepLabels(ctx, reader, app, snap); err != nil {
			return err
		}
	}
	for _, monitor := range RetainedRefs(app) {
		seen, err := reader.Get(ctx, app, monitor, reader.Cached)
		mayWrite := err == nil && reader.Watches.Has(monitor.Kind) &&
			(seen == nil || seen.GetAnnotations()[apply.OwnerAnnotation] == ref.Kind.Kind+"/"+ref.Name)
		switch {
		case mayWrite && isRetained:
			_, err = applier.For(cluster).ApplyData(ctx, renderRetained(app, snap.Site, cluster.GetUID(), monitor), seen)
		case mayWrite && seen != nil:
			err = apply.Delete(ctx, w.Client, seen, apply.Background)
		}
		// Ignore a rejected write, which happens for example in a terminating namespace. The error would otherwise
		// block the deletion of the Application.
		if !apierrors.IsForbidden(err) && !apierrors.IsInvalid(err) && !apply.NotServed(err) {
			errs = errors.Join(errs, err)
		}
	}
	return errs
}
