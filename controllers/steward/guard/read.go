package guard

import (
	"context"
	"fmt"
	"slices"
	"strings"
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

// clockSkew is the largest difference that is tolerated between the clocks of two API servers.
const clockSkew = 10 * time.Second

// Read looks for signs that a backup tool is restoring the namespace, and stores them in snap.Saved. It reads from the
// cluster only if the operator may be about to create a data service or a Secret. It also sets snap.UncheckedDatabase.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	if err := readUnchecked(ctx, reader, app, snap); err != nil {
		return err
	}
	isMissing := func(data spec.DataService) bool {
		return data.Managed && snap.Objects[data.Ref] == nil && !isProtected(app, data)
	}
	mayCome := func(data spec.DataService) bool { return isMissing(data) && mayAwaitRestore(app, data) }
	mayWait := slices.ContainsFunc(spec.Persistent(app), mayCome) || mayAwaitSecrets(app, snap.Now)
	if mayWait && status.HasFinalizer(app, v1alpha1.Domain) {
		whole := app
		// The informer cache strips managedFields, so they are read from the API server.
		if len(whole.ManagedFields) == 0 {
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

// cameWithFinalizer reports whether an Application already had the operator's finalizer when it was created, as an
// Application restored from a backup does. When the operator adds the finalizer itself, it leaves an entry in
// managedFields. After a restore, that entry is either missing or older than the Application.
func cameWithFinalizer(app *v1alpha1.Application) bool {
	return len(app.ManagedFields) > 0 && !slices.ContainsFunc(app.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		isOld := entry.Time != nil && app.CreationTimestamp.Sub(entry.Time.Time) > clockSkew
		return entry.Manager == apply.FieldManager && entry.Subresource == "" && !isOld
	})
}

// readRemains looks for PersistentVolumeClaims and a credentials Secret that belong to the database although its
// CloudNativePG Cluster does not exist. It stores the result in snap.Saved.
func readRemains(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	database := spec.Database(app)
	// Only objects without an owner count. An object that is still owned by a deleted Cluster is about to be garbage
	// collected.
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
	// The cache of unlabeled objects stores neither labels nor owner references, so they are read from the API server.
	if err == nil {
		err = reader.API.Get(ctx, live.Key(app, database.ManagedSecret), secret)
	}
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read Secret %s: %w", database.ManagedSecret, err)
	}
	snap.Saved.Credentials = err == nil && remains(secret)
	return nil
}

// readUnchecked sets snap.UncheckedDatabase if the Application uses the credentials of a restored database that has
// not been checked yet. That database may belong to another Application. It reads only from the cache.
func readUnchecked(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	if cnpg.IsUnchecked(snap.Database) && spec.Database(app).Managed {
		snap.UncheckedDatabase = snap.Database.Name
		return nil
	}
	for _, ref := range spec.Sources(app) {
		name, isLogin := strings.CutSuffix(ref.Name, cnpg.LoginSuffix)
		isOwn := name == spec.Database(app).Name && spec.Database(app).Managed
		if ref.Kind != kinds.Secret || !isLogin || isOwn || spec.Provider(ref.Name) == "" {
			continue
		}
		cluster, err := reader.Get(ctx, app, kinds.Cluster.Named(name), reader.Cached)
		if err != nil {
			return err
		}
		if cluster != nil && cluster.GetAnnotations()[cnpg.AnnotationUnchecked] != "" {
			snap.UncheckedDatabase = name
		}
	}
	return nil
}
