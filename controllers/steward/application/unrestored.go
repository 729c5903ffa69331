package application

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

const (
	// labelCluster is on all that CloudNativePG creates for a Cluster, with its name.
	labelCluster = "cnpg.io/cluster"
	// clockSkew is how far the clocks of two API servers may differ.
	clockSkew = 10 * time.Second
)

// readSaved reads the signs that the namespace is being restored, if data or Secrets are about to be created.
func (r *Reconciler) readSaved(ctx context.Context, s *state) error {
	isMissing := func(data render.DataService) bool {
		return data.Managed && s.objects[data.Ref] == nil && !render.IsProtected(s.app, data)
	}
	mayCome := func(data render.DataService) bool { return isMissing(data) && render.MayAwaitRestore(s.app, data) }
	mayWait := slices.ContainsFunc(render.Persistent(s.app), mayCome) || render.MayAwaitSecrets(s.app, s.inputs.Now)
	if mayWait && r.Status.For(s.app).HasFinalizer() {
		app := s.app
		if len(app.ManagedFields) == 0 { // the cache drops them
			app = &v1alpha1.Application{}
			if err := r.Live.Get(ctx, client.ObjectKeyFromObject(s.app), app); client.IgnoreNotFound(err) != nil {
				return fmt.Errorf("read the Application: %w", err)
			}
		}
		s.inputs.Saved.Application = cameWithFinalizer(app)
	}
	if !isMissing(render.Database(s.app)) || !r.watches.has(render.Cluster) {
		return nil
	}
	return r.readRemains(ctx, s)
}

// cameWithFinalizer reports whether an Application had our finalizer when it was created, as a saved one has. A restore
// either drops the record of who has set that, or keeps it with its old time.
func cameWithFinalizer(app *v1alpha1.Application) bool {
	return len(app.ManagedFields) > 0 && !slices.ContainsFunc(app.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		isOld := entry.Time != nil && app.CreationTimestamp.Sub(entry.Time.Time) > clockSkew
		return entry.Manager == apply.FieldManager && entry.Subresource == "" && !isOld
	})
}

// readRemains reads the claims and the Secret of a database that has no Cluster.
func (r *Reconciler) readRemains(ctx context.Context, s *state) error {
	database := render.Database(s.app)
	// What a deleted Cluster still owns is about to go with it.
	remains := func(o client.Object) bool {
		return o.GetLabels()[labelCluster] == database.Name && len(o.GetOwnerReferences()) == 0 && o.GetDeletionTimestamp() == nil
	}
	claims := &corev1.PersistentVolumeClaimList{}
	err := r.Live.List(ctx, claims, client.InNamespace(s.app.Namespace), client.MatchingLabels{labelCluster: database.Name})
	if err != nil {
		return fmt.Errorf("list the claims of %s: %w", database.Ref, err)
	}
	for i := range claims.Items {
		if remains(&claims.Items[i]) {
			s.inputs.Saved.Claims = append(s.inputs.Saved.Claims, claims.Items[i].Name)
		}
	}
	secret := metadataOf(render.Secret)
	err = r.Unlabeled.Get(ctx, s.keyOf(database.ManagedSecret), secret)
	if err == nil { // that cache has neither labels nor owners
		err = r.Live.Get(ctx, s.keyOf(database.ManagedSecret), secret)
	}
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read Secret %s: %w", database.ManagedSecret, err)
	}
	s.inputs.Saved.Credentials = err == nil && remains(secret)
	return nil
}

// rewriteRestoredHosts corrects the credentials that were restored from another namespace, and lead to the services there. Neither we
// nor the operators of databases and queues would write them again. No pod gets them in this reconcile.
func (r *Reconciler) rewriteRestoredHosts(ctx context.Context, w *status.Writer, s *state) error {
	var failed error
	for _, service := range render.DataServices(s.app) {
		if !service.Managed || s.inputs.Foreign.Has(service.Ref) {
			continue
		}
		if err := r.rewriteHostsOnce(ctx, w, s, service); err != nil {
			delete(s.inputs.Keys, render.Secret.Named(service.Secret))
			failed = errors.Join(failed, err)
		}
	}
	return failed
}

// rewriteHostsOnce returns nil if the Secret of a service is right, and [status.ErrStale] once it is corrected.
func (r *Reconciler) rewriteHostsOnce(ctx context.Context, w *status.Writer, s *state, service render.DataService) error {
	source, err := r.sources.get(ctx, render.Secret, s.keyOf(service.Secret))
	if err != nil {
		return fmt.Errorf("read Secret %s: %w", service.Secret, err)
	}
	inputs := fmt.Appendf(nil, "addresses of %s in %s %s", service.Host(), source.uid, source.resourceVersion)
	_, err = r.sources.derive(inputs, func() (string, error) { return "", r.rewriteHosts(ctx, w, s, service, source) })
	return err
}

// rewriteHosts does that for one version of the Secret.
func (r *Reconciler) rewriteHosts(ctx context.Context, w *status.Writer, s *state, service render.DataService, source *sourceVersion) error {
	values, err := r.sources.values(ctx, source)
	if err != nil {
		return fmt.Errorf("read Secret %s: %w", service.Secret, err)
	}
	corrected := withNamespace(values, service.Host(), s.app.Namespace)
	if len(corrected) == 0 {
		return nil
	}
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
		Namespace: s.app.Namespace, Name: service.Secret, ResourceVersion: source.resourceVersion,
	}}
	patch := client.MergeFromWithOptions(secret.DeepCopy(), client.MergeFromWithOptimisticLock{})
	secret.Data = corrected
	switch err = r.Client.Patch(ctx, secret, patch); {
	case apierrors.IsConflict(err), apierrors.IsNotFound(err):
	case err != nil:
		return status.Waiting(service.Condition, v1alpha1.ReasonApplyFailed,
			"Secret %s leads to the %s of another namespace, and cannot be changed: correct the addresses in it",
			service.Secret, service.Block).Because(err)
	default:
		w.Event(string(apply.Updated), "Updated Secret %s, which led to the %s of another namespace", service.Secret, service.Block)
	}
	return status.ErrStale
}

// serviceAddress matches a Service with its namespace, alone or in a URL.
var serviceAddress = regexp.MustCompile(`(^|@|//)([a-z0-9-]+)\.[a-z0-9-]+(\.svc\b|:\d)`)

// withNamespace returns the values that name a Service in another namespace, with this namespace instead.
func withNamespace(values sourceData, host, namespace string) sourceData {
	corrected := sourceData{}
	for key, value := range values {
		local := serviceAddress.ReplaceAllStringFunc(string(value), func(address string) string {
			parts := serviceAddress.FindStringSubmatch(address)
			if parts[2] != host {
				return address
			}
			return parts[1] + host + "." + namespace + parts[3]
		})
		if local != string(value) {
			corrected[key] = []byte(local)
		}
	}
	return corrected
}
