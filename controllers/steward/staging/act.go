package staging

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

const (
	// idleInterval is how often the catalogs are read, and activeInterval how often a test or a turn is checked.
	idleInterval   = 30 * time.Second
	activeInterval = 5 * time.Second
	// patience is how long a test, or a database whose requests fail, may delay the databases behind it.
	patience = 5 * time.Minute
	// parallelTests limits the tests that run at once, so that an update does not make the cluster add nodes.
	parallelTests = 5
)

// Reconciler stages the image updates of all databases in the watched namespaces. All exported fields are required.
type Reconciler struct {
	Client   client.Client
	Reader   *live.Reader
	Recorder events.EventRecorder
	// Namespaces lists the watched namespaces. It is empty if the operator watches all of them.
	Namespaces []string

	// previous contains the databases of the last pass. The controller has a single queue key, so passes never overlap.
	previous map[types.UID]*database
}

// SetupWithManager registers the controller. It has no watches, because each pass schedules the next one.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager) error {
	first := source.Func(func(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		queue.Add(reconcile.Request{})
		return nil
	})
	return ctrl.NewControllerManagedBy(mgr).Named("database_images").WatchesRawSource(first).Complete(r)
}

// Reconcile makes one pass over all databases. The error of a single database is not returned, because the backoff
// would then delay the revert of a failed turn.
func (r *Reconciler) Reconcile(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
	all, err := r.read(ctx)
	if err != nil {
		return reconcile.Result{}, err
	}
	var turns rollout
	for _, db := range all {
		db.err = r.supervise(ctx, db)
		turns.add(db.Namespace, db.turn(), r.Reader.Now())
	}
	r.readCatalogs(ctx, all)
	for _, db := range all {
		db.try(func() error { return r.follow(ctx, db) })
		db.try(func() error { return r.assess(ctx, db, &turns) })
	}
	r.startTests(ctx, all)
	if !turns.isBusy {
		r.startNextTurn(ctx, all)
	}
	for _, db := range all {
		db.try(func() error { return r.publish(ctx, db) })
	}
	r.reportErrors(ctx, all)

	if slices.ContainsFunc(all, r.isActive) {
		return reconcile.Result{RequeueAfter: activeInterval}, nil
	}
	return reconcile.Result{RequeueAfter: idleInterval}, nil
}

// try runs a step for a database, unless an earlier step has failed.
func (db *database) try(step func() error) {
	if db.err == nil {
		db.err = step()
	}
}

// follow pins a database that still refers to its catalog, and records which catalog it follows. Pinning restarts
// nothing. It must be a write of its own, because CloudNativePG rejects one that also changes a parameter.
func (r *Reconciler) follow(ctx context.Context, db *database) error {
	if db.catalog == "" || !cnpg.HasStarted(db.Cluster) || cnpg.IsUpgrading(db.Cluster) {
		return nil
	}
	followed := map[string]string{AnnotationCatalog: db.catalog}
	if db.Spec.ImageName != "" {
		return r.patch(ctx, db, "", followed)
	}
	if db.obstacle = cmp.Or(db.obstacle, db.whyNotPinnable()); db.obstacle != "" {
		return nil
	}
	return r.patch(ctx, db, db.Status.Image, followed)
}

func (db *database) whyNotPinnable() State {
	switch {
	case db.Spec.ImageCatalogRef.Kind != kinds.ImageCatalog.Kind:
		return UnreadableCatalog
	case db.Spec.NeedsCatalogExtensions():
		return CatalogExtensions
	case cnpg.MajorOf(db.Status.Image) != db.major:
		return UnsupportedTag
	case db.isPaused():
		return PausedBeforePin
	}
	return ""
}

// assess determines the state of a database. It also removes a failed turn or a test that no longer matters, because
// the catalog has changed.
func (r *Reconciler) assess(ctx context.Context, db *database, turns *rollout) (err error) {
	if turn := db.turn(); turn != nil {
		isWithdrawn := db.catalog == "" || (db.wanted != "" && db.wanted != turn.To)
		if !turn.Failed || (!isWithdrawn && db.Spec.ImageName != turn.To) {
			db.state = turn.state(r.Reader.Now())
			return r.deleteTest(ctx, db)
		}
		if err = r.patch(ctx, db, "", map[string]string{AnnotationUpdate: ""}); err != nil {
			return err
		}
	}
	if !cnpg.HasStarted(db.Cluster) {
		return nil
	}
	if db.wanted == "" || db.Spec.ImageName == "" || db.Spec.ImageName == db.wanted {
		db.state = db.obstacle
		return r.deleteTest(ctx, db)
	}
	if db.state = turns.hold(db.Namespace, db.wanted); db.state != "" {
		return nil
	}
	if db.state, err = r.whyNotNow(ctx, db, r.Reader.Cached); db.state != "" || err != nil {
		return err
	}
	db.state, err = r.testResult(ctx, db)
	return err
}

// publish records a database's state on its Cluster, where the Application's status and the metrics read it.
func (r *Reconciler) publish(ctx context.Context, db *database) error {
	pending := ""
	if _, isPending := waits[db.state]; isPending {
		pending = db.wanted
	}
	if turn := db.turn(); turn != nil {
		pending = turn.To
	}
	return r.patch(ctx, db, "", map[string]string{AnnotationState: string(db.state), AnnotationPending: pending})
}

// reportErrors logs the errors of a pass, and marks the databases whose errors persist as [Blocked].
func (r *Reconciler) reportErrors(ctx context.Context, all []*database) {
	for _, db := range all {
		if db.err == nil {
			db.failingSince = time.Time{}
			continue
		}
		db.failingSince = cmp.Or(db.failingSince, r.Reader.Now())
		log := logf.FromContext(ctx).WithValues("cluster", client.ObjectKeyFromObject(db.object))
		if !r.isBlocked(db) {
			log.V(1).Info("retrying the image update", "cause", db.err.Error())
			continue
		}
		log.Error(db.err, "the image update is blocked")
		r.event(db, corev1.EventTypeWarning, "ImageUpdateBlocked", "Cannot update the image: %s", status.Shorten(db.err.Error()))
		db.state = Blocked
		if err := r.publish(ctx, db); err != nil {
			log.Error(err, "record that the image update is blocked")
		}
	}
}

// isBlocked reports whether a database has had errors for so long that the others no longer wait for it.
func (r *Reconciler) isBlocked(db *database) bool {
	return db.err != nil && !db.failingSince.IsZero() && r.Reader.Now().Sub(db.failingSince) >= patience
}

// isActive reports whether a database is expected to make progress within seconds.
func (r *Reconciler) isActive(db *database) bool {
	if db.err != nil {
		return !r.isBlocked(db)
	}
	// A reverted database is watched closely until it has recovered, because its pod may have to be evicted.
	isRecovering := db.state == Failed && !db.isHibernated() && !cnpg.IsComplete(db.Cluster)
	return isRecovering || slices.Contains([]State{Untested, Testing, Queued, Updating}, db.state)
}

// event records an Event for the database's Application, or for the Cluster if the Application has been deleted.
func (r *Reconciler) event(db *database, eventType, reason, format string, args ...any) {
	var about runtime.Object = db.app
	if db.app.UID == "" {
		about = db.object
	}
	status.Emit(r.Recorder, about, eventType, reason, fmt.Sprintf(format, args...))
}

// patch changes the Cluster in one write, which fails if the Cluster has changed since it was read. It sets the given
// annotations, and removes those whose value is empty. Unless pin is empty, it also makes that image the pin.
func (r *Reconciler) patch(ctx context.Context, db *database, pin string, annotations map[string]string) error {
	isChanged := pin != "" && pin != db.Spec.ImageName
	for name, value := range annotations {
		isChanged = isChanged || db.Annotations[name] != value
	}
	if !isChanged {
		return nil
	}
	changed := db.object.DeepCopy()
	for name, value := range annotations {
		live.Annotate(changed, name, value)
		if value == "" {
			unstructured.RemoveNestedField(changed.Object, "metadata", "annotations", name)
		}
	}
	if pin != "" {
		unstructured.RemoveNestedField(changed.Object, "spec", "imageCatalogRef")
		if err := unstructured.SetNestedField(changed.Object, pin, "spec", "imageName"); err != nil {
			return err
		}
	}
	if err := apply.PatchFrom(ctx, r.Client, db.object, changed); err != nil {
		return err
	}
	db.object = changed
	return db.decode()
}
