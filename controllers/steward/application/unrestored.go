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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// clockSkew is how far the clocks of two API servers may differ.
const clockSkew = 10 * time.Second

// readSaved reads the signs that the namespace is being restored, if data or Secrets are about to be created.
func readSaved(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	isMissing := func(data spec.DataService) bool {
		return data.Managed && snap.Objects[data.Ref] == nil && !render.IsProtected(app, data)
	}
	mayCome := func(data spec.DataService) bool { return isMissing(data) && render.MayAwaitRestore(app, data) }
	mayWait := slices.ContainsFunc(spec.Persistent(app), mayCome) || render.MayAwaitSecrets(app, snap.Now)
	if mayWait && status.HasFinalizer(app, v1alpha1.Domain) {
		whole := app
		if len(whole.ManagedFields) == 0 { // the cache drops them
			whole = &v1alpha1.Application{}
			if err := reader.API.Get(ctx, client.ObjectKeyFromObject(app), whole); client.IgnoreNotFound(err) != nil {
				return fmt.Errorf("read the Application: %w", err)
			}
		}
		snap.Saved.Application = cameWithFinalizer(whole)
	}
	if !isMissing(spec.Database(app)) || !reader.Watches.Has(kinds.Cluster) {
		return nil
	}
	return readRemains(ctx, reader, app, snap)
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
func readRemains(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	database := spec.Database(app)
	// What a deleted Cluster still owns is about to go with it.
	remains := func(o client.Object) bool {
		return o.GetLabels()[cnpg.LabelCluster] == database.Name && len(o.GetOwnerReferences()) == 0 && o.GetDeletionTimestamp() == nil
	}
	claims := &corev1.PersistentVolumeClaimList{}
	err := reader.API.List(ctx, claims, client.InNamespace(app.Namespace), client.MatchingLabels{cnpg.LabelCluster: database.Name})
	if err != nil {
		return fmt.Errorf("list the claims of %s: %w", database.Ref, err)
	}
	for i := range claims.Items {
		if remains(&claims.Items[i]) {
			snap.Saved.Claims = append(snap.Saved.Claims, claims.Items[i].Name)
		}
	}
	secret := live.MetadataOf(kinds.Secret)
	err = reader.Unlabeled.Get(ctx, live.Key(app, database.ManagedSecret), secret)
	if err == nil { // that cache has neither labels nor owners
		err = reader.API.Get(ctx, live.Key(app, database.ManagedSecret), secret)
	}
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read Secret %s: %w", database.ManagedSecret, err)
	}
	snap.Saved.Credentials = err == nil && remains(secret)
	return nil
}

// rewriteRestoredHosts corrects the credentials that were restored from another namespace, and lead to the services there. Neither we
// nor the operators of databases and queues would write them again. No pod gets them in this reconcile.
func rewriteRestoredHosts(ctx context.Context, reader *live.Reader, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) error {
	var failed error
	for _, service := range spec.DataServices(app) {
		if !service.Managed || snap.Foreign.Has(service.Ref) {
			continue
		}
		if err := rewriteHostsOnce(ctx, reader, w, app, service); err != nil {
			delete(snap.Keys, kinds.Secret.Named(service.Secret))
			failed = errors.Join(failed, err)
		}
	}
	return failed
}

// rewriteHostsOnce returns nil if the Secret of a service is right, and [status.ErrStale] once it is corrected.
func rewriteHostsOnce(ctx context.Context, reader *live.Reader, w *status.Writer, app *v1alpha1.Application, service spec.DataService) error {
	source, err := reader.Sources.Get(ctx, kinds.Secret, live.Key(app, service.Secret))
	if err != nil {
		return fmt.Errorf("read Secret %s: %w", service.Secret, err)
	}
	inputs := fmt.Appendf(nil, "addresses of %s in %s %s", service.Host(), source.UID, source.ResourceVersion)
	_, err = reader.Sources.Derive(inputs, func() (string, error) { return "", rewriteHosts(ctx, reader, w, app, service, source) })
	return err
}

// rewriteHosts does that for one version of the Secret.
func rewriteHosts(ctx context.Context, reader *live.Reader, w *status.Writer, app *v1alpha1.Application, service spec.DataService, source *live.SourceVersion) error {
	values, err := reader.Sources.Values(ctx, source)
	if err != nil {
		return fmt.Errorf("read Secret %s: %w", service.Secret, err)
	}
	corrected := withNamespace(values, service.Host(), app.Namespace)
	if len(corrected) == 0 {
		return nil
	}
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
		Namespace: app.Namespace, Name: service.Secret, ResourceVersion: source.ResourceVersion,
	}}
	patch := client.MergeFromWithOptions(secret.DeepCopy(), client.MergeFromWithOptimisticLock{})
	secret.Data = corrected
	switch err = w.Client.Patch(ctx, secret, patch); {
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
func withNamespace(values live.SourceData, host, namespace string) live.SourceData {
	corrected := live.SourceData{}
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
