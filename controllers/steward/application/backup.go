package application

import (
	"cmp"
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// readBackups reads the store, what it has of the database, and the first Backup while that is nothing.
func (r *Reconciler) readBackups(ctx context.Context, s *state) error {
	if !render.Database(s.app).Managed || r.Site.BackupStore == "" {
		return nil
	}
	in := &s.inputs
	name, folder := render.Archive(in.Database)
	siteStore, err := r.objectStore(ctx, s, r.Site.BackupStore)
	if in.BackupStoreExists = siteStore != nil; err != nil || folder == "" {
		return err
	}
	store, err := r.objectStore(ctx, s, name) // a repair may have chosen another
	if err != nil {
		return err
	}
	window, _, _ := unstructured.NestedMap(store, "status", "serverRecoveryWindow", folder)
	if err = runtime.DefaultUnstructuredConverter.FromUnstructured(window, &in.Window); err != nil || in.Window.LastBackup != nil || s.app.Spec.Suspended {
		return err
	}
	first := render.FirstBackup(s.app)
	return cmp.Or(r.loadObject(ctx, s, first, r.Live), decode(s.owned(first), &in.FirstBackup))
}

// objectStore returns the content of an ObjectStore, or nil. It is no copy, because its status grows with
// the databases of the namespace.
func (r *Reconciler) objectStore(ctx context.Context, s *state, name string) (map[string]any, error) {
	if installed, err := r.watches.ensure(ctx, render.ObjectStore); !installed {
		return nil, err
	}
	store := newObject(render.ObjectStore)
	if err := r.Client.Get(ctx, s.keyOf(name), store, client.UnsafeDisableDeepCopy); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return store.(*unstructured.Unstructured).Object, nil
}

func (o *observer) backupCondition(context.Context) (string, error) {
	if render.Effective(&o.app.Spec).BackupSchedule == "" {
		return "", nil
	}
	switch noStore := o.inputs.LacksDatabaseStore(); {
	case noStore != nil:
		return "", noStore
	case o.app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "there are no backups while the database hibernates")
	}
	err := o.lastBackupProblem()
	if o.inputs.Window.LastBackup == nil { // the conditions may be about an earlier archive
		err = status.RetryAfter(cmp.Or[error](err, status.Waiting("", v1alpha1.ReasonProgressing, "waiting for a backup to succeed")), pollInterval)
	}
	return "the last backup has succeeded, and WAL is archived", err
}

// lastBackupProblem reads the conditions of the Cluster. While a backup runs, they do not say how the previous one has ended.
func (o *observer) lastBackupProblem() (pending error) {
	succeededBefore := meta.IsStatusConditionTrue(o.app.Status.Conditions, v1alpha1.ConditionBackupReady)
	for _, name := range []string{"ContinuousArchiving", "LastBackupSucceeded"} {
		switch c := meta.FindStatusCondition(o.inputs.Database.Status.Conditions, name); {
		case c == nil, c.Reason == "BackupStarted" && !succeededBefore:
			pending = status.Waiting("", v1alpha1.ReasonProgressing, "waiting for a backup to succeed")
		case render.PluginPending(c.Message) && o.inputs.Window.LastBackup == nil:
			pending = status.Waiting("", v1alpha1.ReasonProgressing, "waiting for the database to restart with the backup plugin")
		case c.Status != metav1.ConditionTrue && c.Reason != "BackupStarted":
			return status.Waiting("", v1alpha1.ReasonNotReady, "%s: %s. %s",
				name, status.Shorten(c.Message), render.HowToCheckBackups(o.app, o.inputs.Site))
		}
	}
	return pending
}
