package guard

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// ErrUnreadCredentials means that the Secret with the credentials of a data service could not be read. The caller must
// end the reconcile, because later steps would treat the Secret as missing.
var ErrUnreadCredentials = errors.New("read the credentials")

// RewriteRestoredHosts corrects the addresses in the credentials Secrets of data services. A Secret that was restored
// from another namespace still points to the service in that namespace. Neither this operator nor the database and
// queue operators would otherwise rewrite an existing Secret.
//
// A Secret that needed a correction, or could not be checked, is removed from the snapshot, so that no pods are started
// with it in this reconcile.
func RewriteRestoredHosts(
	ctx context.Context, reader *live.Reader, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot,
) error {
	var errs error
	for _, service := range spec.DataServices(app) {
		mayBeInUse := service.Managed || isLeftOver(snap, service)
		if !mayBeInUse || snap.Foreign.Has(service.Ref) {
			continue
		}
		if err := rewriteHostsOnce(ctx, reader, w, app, service); err != nil {
			delete(snap.Keys, kinds.Secret.Named(service.ManagedSecret))
			errs = errors.Join(errs, err)
		}
	}
	return errs
}

// isLeftOver reports whether a data service that the spec no longer manages may still be in use. This is the case if
// the service still exists, or if an earlier revision still reads the Secret that was created for the service.
func isLeftOver(snap *live.Snapshot, service spec.DataService) bool {
	if snap.Owned(service.Ref) != nil {
		return true
	}
	secret := snap.Versions[kinds.Secret.Named(service.ManagedSecret)]
	// If the spec refers to the Secret with secretRef, the user chose the addresses in it, so they are not corrected.
	isSecretRef := service.Secret == service.ManagedSecret
	return secret != nil && secret.HasOurLabel && !isSecretRef
}

// rewriteHostsOnce calls rewriteHosts for the credentials Secret of a data service. It skips the call if the same
// resourceVersion of the Secret was already found to be correct.
func rewriteHostsOnce(
	ctx context.Context, reader *live.Reader, w *status.Writer, app *v1alpha1.Application, service spec.DataService,
) error {
	source, err := reader.Sources.Get(ctx, kinds.Secret, live.Key(app, service.ManagedSecret))
	if err != nil {
		return fmt.Errorf("%w: Secret %s: %w", ErrUnreadCredentials, service.ManagedSecret, err)
	}
	inputs := fmt.Appendf(nil, "addresses of %s in %s %s", service.Host(), source.UID, source.ResourceVersion)
	_, err = reader.Sources.Derive(inputs, func() (string, error) {
		return "", rewriteHosts(ctx, reader, w, app, service, source)
	})
	return err
}

// rewriteHosts patches a credentials Secret so that its addresses point to the data service in the Application's own
// namespace. It returns nil if the Secret is already correct. It returns [status.ErrStale] if it has corrected the
// Secret, or if the Secret changed after it was read.
func rewriteHosts(
	ctx context.Context, reader *live.Reader, w *status.Writer, app *v1alpha1.Application,
	service spec.DataService, source *live.SourceVersion,
) error {
	values, err := reader.Sources.Values(ctx, source)
	if err != nil {
		return fmt.Errorf("%w: Secret %s: %w", ErrUnreadCredentials, service.ManagedSecret, err)
	}
	corrected := withNamespace(values, service.Host(), app.Namespace)
	if len(corrected) == 0 {
		return nil
	}
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
		Namespace: app.Namespace, Name: service.ManagedSecret, ResourceVersion: source.ResourceVersion,
	}}
	err = apply.Patch(ctx, w.Client, secret, func(o *corev1.Secret) { o.Data = corrected })
	if apierrors.IsConflict(err) || apierrors.IsNotFound(err) {
		return status.ErrStale
	}
	if err != nil {
		return status.Waiting(service.Condition, v1alpha1.ReasonApplyFailed,
			"the addresses in Secret %s wrongly point to the %s in another namespace. The operator cannot update the "+
				"Secret. Edit the Secret, and change the namespace in its addresses to %s",
			service.ManagedSecret, service.Block, app.Namespace).Because(err)
	}
	w.Event(string(apply.Updated), "Updated Secret %s so that its addresses point to the %s in this namespace "+
		"instead of another namespace",
		service.ManagedSecret, service.Block)
	return status.ErrStale
}
