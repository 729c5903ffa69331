package staging

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// tierOrder lists the tiers in the order in which their databases are updated.
var tierOrder = []v1alpha1.Tier{v1alpha1.TierDevelopment, v1alpha1.TierStandard, v1alpha1.TierCritical}

// database is what one pass knows about one Cluster.
type database struct {
	*cnpg.Cluster
	// object is the undecoded Cluster. It may be shared with the cache.
	object *unstructured.Unstructured
	// major is the PostgreSQL major version in the Cluster's spec.
	major int
	// app is the database's Application. If that has been deleted, app has only its namespace and name.
	app *v1alpha1.Application
	// catalog is the name of the catalog that the database refers to or follows, if any.
	catalog string
	// wanted is the catalog's image. If that cannot be pinned, it is empty and obstacle gives the reason.
	wanted   string
	obstacle State

	state State
	// err is the first error of this pass. The pass does nothing more for the database after an error.
	err error
	// failingSince is the time since which every pass has had an error.
	failingSince time.Time
}

// read returns the databases that staging is responsible for, in the order of their turns. It sends one request for
// each catalog, and reads everything else from the cache.
func (r *Reconciler) read(ctx context.Context) ([]*database, error) {
	clusters, err := listClusters(ctx, r.Reader)
	if err != nil {
		return nil, err
	}
	var all []*database
	byUID := map[types.UID]*database{}
	for i := range clusters {
		object := &clusters[i]
		hasProgress := annotation(object, AnnotationState) != "" || annotation(object, AnnotationUpdate) != ""
		if object.GetDeletionTimestamp() != nil || (!usesCatalog(object) && !hasProgress) {
			continue
		}
		db, readErr := r.readDatabase(ctx, object)
		if readErr != nil {
			return nil, readErr
		}
		all = append(all, db)
		byUID[db.UID] = db
	}
	r.previous = byUID
	slices.SortFunc(all, func(a, b *database) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return all, nil
}

func (r *Reconciler) readDatabase(ctx context.Context, object *unstructured.Unstructured) (*database, error) {
	_, owner, _ := strings.Cut(annotation(object, apply.OwnerAnnotation), "/")
	db := &database{
		object: object,
		app:    &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{Namespace: object.GetNamespace(), Name: owner}},
	}
	err := r.Reader.Cached.Get(ctx, client.ObjectKeyFromObject(db.app), db.app, client.UnsafeDisableDeepCopy)
	if client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	if last := r.previous[object.GetUID()]; last != nil {
		db.Cluster, db.major, db.failingSince = last.Cluster, last.major, last.failingSince
	}
	// Decoding every Cluster again would take half of the time of a pass.
	if db.Cluster == nil || db.ResourceVersion != object.GetResourceVersion() {
		if err = db.decode(); err != nil {
			return nil, err
		}
	}
	// The site's catalog replaces the one that the database has used so far. Omitting that setting changes nothing.
	if own := cmp.Or(db.Spec.ImageCatalogRef.Name, FollowedCatalog(db.Cluster)); own != "" {
		db.catalog = cmp.Or(r.Reader.Site.ImageCatalog, own)
	}
	return db, nil
}

// readCatalogs looks up the image that each database should run. It reads each catalog once.
func (r *Reconciler) readCatalogs(ctx context.Context, all []*database) {
	catalogs := map[string]Catalog{}
	errs := map[string]error{}
	for _, db := range all {
		if db.catalog == "" {
			continue
		}
		if _, isKnown := catalogs[db.catalog]; !isKnown {
			catalogs[db.catalog], errs[db.catalog] = ReadCatalog(ctx, r.Reader.API, db.catalog)
		}
		db.wanted, db.obstacle = catalogs[db.catalog].Pinnable(db.major)
		db.err = cmp.Or(db.err, errs[db.catalog])
	}
}

func (db *database) rank() int {
	return slices.Index(tierOrder, cmp.Or(v1alpha1.Tier(db.Labels[v1alpha1.LabelTier]), v1alpha1.TierStandard))
}

func (db *database) turn() *Turn { return parseTurn(db.Annotations[AnnotationUpdate]) }

func (db *database) isPaused() bool { return db.app.Annotations[v1alpha1.Domain+"/paused"] == "true" }

func (db *database) isHibernated() bool { return db.Annotations[cnpg.AnnotationHibernation] == "on" }

// whyNotNow returns the reason why the database must not be restarted at the moment, or "" if it may be. It reads the
// migration Jobs and Deployments from the given source.
func (r *Reconciler) whyNotNow(ctx context.Context, db *database, source client.Reader) (State, error) {
	requested := 0
	if spec.Database(db.app).Managed {
		requested, _ = strconv.Atoi(db.app.Spec.Database.Version)
	}
	switch {
	case db.isPaused():
		return Paused, nil
	case cnpg.IsUpgrading(db.Cluster), requested > db.major:
		return Upgrading, nil
	case db.isHibernated(), db.app.Spec.Suspended && spec.Database(db.app).Managed:
		return Suspended, nil
	case !cnpg.IsComplete(db.Cluster):
		return Unhealthy, nil
	}
	users, err := r.Reader.UsersOf(ctx, db.app, spec.Database(db.app))
	if err != nil {
		return "", err
	}
	for _, name := range append(users, db.app.Name) {
		migration, migrationErr := r.Reader.Get(ctx, db.app, kinds.Job.Named(v1alpha1.MigrationName(name)), source)
		workload, workloadErr := r.Reader.Get(ctx, db.app, kinds.Deployment.Named(name), source)
		if err = errors.Join(migrationErr, workloadErr); err != nil {
			return "", err
		}
		if job, exists := migration.(*batchv1.Job); exists && !live.JobHasEnded(job) {
			return Migrating, nil
		}
		if d, exists := workload.(*appsv1.Deployment); exists && d.Annotations[spec.AnnotationOldDatabase] != "" {
			return CuttingOver, nil
		}
	}
	return "", nil
}

func (db *database) decode() error {
	err := live.Decode(db.object, &db.Cluster)
	db.major = db.Spec.Major()
	return err
}
