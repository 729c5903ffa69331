package application

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// loadChild adds a child to the snapshot. A wanted child is read live if the cache lacks it: it may be new, or lack our label.
func loadChild(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, ref kinds.Ref, wanted bool) error {
	switch {
	case wanted:
		return loadObject(ctx, reader, app, snap, ref, reader.Cached, reader.API)
	case reader.watches.has(ref.Kind):
		return loadObject(ctx, reader, app, snap, ref, reader.Cached)
	}
	return nil
}

// readVolumePods adds the pods that name the claim to the snapshot.
func readVolumePods(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs) (err error) {
	snap.Volume.Pods, err = listPods(ctx, app, reader.API, map[string]string{v1alpha1.LabelVolume: spec.Volume(app).Name})
	return err
}

// readDatabase fills in the facts, and adds the state of the archive to the snapshot.
func readDatabase(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, dbFacts *render.DatabaseFacts) error {
	if err := readLogicalDatabases(ctx, reader, app, snap, dbFacts); err != nil {
		return err
	}
	if err := readNodes(ctx, reader, app, snap, dbFacts); err != nil {
		return err
	}
	if err := readUpgrade(ctx, reader, app, snap, dbFacts); err != nil {
		return err
	}
	if err := readArchive(ctx, reader, app, snap); err != nil {
		return err
	}
	return readFailedBootstrap(ctx, reader, app, snap, dbFacts)
}

// readLogicalDatabases reads the children by which CloudNativePG creates databases and installs extensions.
func readLogicalDatabases(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, dbFacts *render.DatabaseFacts) error {
	dbFacts.LogicalDatabases = map[string]*cnpg.Database{}
	for _, logical := range render.LogicalDatabases(app) {
		var existing *cnpg.Database
		if err := cmp.Or(loadChild(ctx, reader, app, snap, logical.Ref, true), decode(owned(snap, logical.Ref), &existing)); err != nil {
			return err
		}
		dbFacts.LogicalDatabases[logical.Name] = existing
	}
	return nil
}

// readCache fills in the facts, and adds the keys of the cache's Secret to the snapshot.
func readCache(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, cacheFacts *render.CacheFacts) error {
	service := spec.Cache(app)
	hash, err := hashValues(ctx, reader, app, snap, spec.CacheUses(app), service.Name)
	if err != nil {
		return err
	}
	cacheFacts.Pods = render.Pods{Deployment: ownedDeployment(snap, service.Name), Hash: hash}
	cacheFacts.Policy = snap.Children[spec.PolicyOf(app, service)]
	return decode(owned(snap, kinds.RedisFailover.Named(service.Name)), &cacheFacts.Failover)
}

// readProcessFacts fills in the facts, and adds the runs of jobs and the ScaledObjects to the snapshot.
func readProcessFacts(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, processFacts *render.ProcessFacts) error {
	account := &corev1.ServiceAccount{}
	if err := reader.Unlabeled.Get(ctx, keyOf(app, "default"), account); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read the default ServiceAccount: %w", err)
	}
	processFacts.PullSecrets = account.ImagePullSecrets
	if err := readRuns(ctx, reader, app, snap); err != nil {
		return err
	}
	return readScaledObjects(ctx, reader, app, snap)
}

// readBackups fills in the facts, and adds the pods of the volume's backups to the snapshot. Between two backups it sends no request.
func readBackups(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, backupFacts *render.BackupFacts) error {
	if err := readFirstBackup(ctx, reader, app, snap, backupFacts); err != nil {
		return err
	}
	if err := readRequestedBackup(ctx, reader, app, snap, backupFacts); err != nil {
		return err
	}
	if app.Spec.Volume == nil || !render.NeedsBackupPods(app, snap) {
		return nil
	}
	return readVolumePods(ctx, reader, app, snap)
}

// readFirstBackup reads the first Backup while the archive has no backup.
func readFirstBackup(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, backupFacts *render.BackupFacts) error {
	_, folder := cnpg.Archive(snap.Database)
	hasArchive := spec.Database(app).Managed && snap.Site.BackupStore != "" && folder != ""
	if !hasArchive || snap.Window.LastBackup != nil || app.Spec.Suspended {
		return nil
	}
	first := render.FirstBackup(app)
	return cmp.Or(loadObject(ctx, reader, app, snap, first, reader.API), decode(owned(snap, first), &backupFacts.FirstBackup))
}

// readAlertSource adds the TerdutAlertSource to the snapshot.
func readAlertSource(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs) error {
	return loadChild(ctx, reader, app, snap, kinds.AlertSource.Named(app.Name), app.Spec.OnCall != nil)
}
