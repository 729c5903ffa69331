package guard

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// clockSkew is how far the clocks of two API servers may differ.
const clockSkew = 10 * time.Second

// Read reads the signs that the namespace is being restored, if data or Secrets are about to be created.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	isMissing := func(data spec.DataService) bool {
		return data.Managed && snap.Objects[data.Ref] == nil && !isProtected(app, data)
	}
	mayCome := func(data spec.DataService) bool { return isMissing(data) && mayAwaitRestore(app, data) }
	mayWait := slices.ContainsFunc(spec.Persistent(app), mayCome) || mayAwaitSecrets(app, snap.Now)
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
		isOrphan := len(o.GetOwnerReferences()) == 0 && o.GetDeletionTimestamp() == nil
		return isOrphan && o.GetLabels()[cnpg.LabelCluster] == database.Name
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
