package plan

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cache"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// assumeData creates stand-ins for the data objects, such as the database and the volume, that the user may not read.
// Each object is assumed to match the stored spec and status, unless the status reports it as lost.
func (p *previewer) assumeData(ctx context.Context) {
	empty := &live.Snapshot{Site: p.reader.Site}
	for _, c := range application.Render(p.stored, empty, rollout.Choose(p.stored, empty), &application.Facts{}) {
		if c.Lifecycle != child.Retained || !p.hidden(ctx, c.Ref) || p.hasReason(c.Condition, v1alpha1.ReasonDataLost) {
			continue
		}
		data := preview.Object(c.Object)
		data.SetUID("hidden")
		live.Annotate(data, apply.OwnerAnnotation, "Application/"+p.stored.Name)
		if effective := p.stored.Status.Effective; c.Kind == kinds.Cluster && effective != nil {
			live.Annotate(data, v1alpha1.AnnotationDeletionPolicy, string(effective.DataDeletionPolicy))
			started := cnpg.ClusterStatus{CurrentPrimary: "hidden"}
			started.Data.MajorVersion = int(ptr.Deref(p.stored.Status.Database, v1alpha1.DatabaseStatus{}).Version)
			data.Object["status"] = started
		}
		p.cluster.Assume(c.Kind.GroupVersionKind, p.key(c.Ref), data)
	}
}

// assumeSite infers from the stored Application and its children the site settings that the user cannot see: the backup
// store, the use of SELinux, the driver of the secret store, and the prober that checks routes from outside.
func (p *previewer) assumeSite(ctx context.Context, snap *live.Snapshot) {
	if !p.siteKnown {
		store, _ := cnpg.Archive(snap.Database)
		snap.Site.BackupStore = cmp.Or(store, "unknown")
		snap.Site.SELinux = volume.UsesSELinux(p.stored, snap)
		if workload := snap.Workload.Deployment; workload != nil {
			snap.Site.SecretStoreDriver = spec.SecretStoreDriverOf(&workload.Spec.Template.Spec)
		}
	}
	if !p.siteKnown || (p.reader.Site.BackupStore != "" && p.hidden(ctx, kinds.ObjectStore.Named(p.reader.Site.BackupStore))) {
		snap.BackupStoreExists = !p.hasReason(v1alpha1.ConditionBackupReady, v1alpha1.ReasonNoBackupStore)
	}
	if !p.siteKnown && slices.Contains(p.stored.Status.Children, monitoring.ProbeRef(p.stored).String()) {
		snap.Site.Prober = site.AssumedProber()
	}
}

// assumeMigration takes the result of the last migration from the stored status. It does so only if the user may not
// read the migration Job, or one of the other objects that determine whether the migration has run.
func (p *previewer) assumeMigration(ctx context.Context, snap *live.Snapshot) {
	records := []kinds.Ref{
		spec.MigrationJob(p.stored),
		kinds.Deployment.Named(p.stored.Name),
		spec.Database(p.stored).Ref,
		spec.Volume(p.stored).Ref,
	}
	isHidden := func(ref kinds.Ref) bool { return p.hidden(ctx, ref) }
	if p.stored.Spec.Migration == nil || !slices.ContainsFunc(records, isHidden) {
		return
	}
	switch {
	case p.hasReason(v1alpha1.ConditionMigrationReady, v1alpha1.ReasonReady):
		snap.Migration = endedMigration(p.stored, snap, batchv1.JobComplete)
	case p.hasReason(v1alpha1.ConditionMigrationReady, v1alpha1.ReasonMigrationFailed):
		snap.Migration = endedMigration(p.stored, snap, batchv1.JobFailed)
	}
}

// assumeCache creates a stand-in for the Deployment of a single-instance cache if the user may not read it. The
// Deployment is assumed to match the stored spec, so that the plan does not treat the cache as new.
func (p *previewer) assumeCache(ctx context.Context, app *v1alpha1.Application, snap *live.Snapshot, facts *cache.Facts) {
	for _, c := range cache.Render(p.stored, snap, facts) {
		if c.Kind == kinds.Deployment && c.Ref == spec.Cache(app).Ref && p.hidden(ctx, c.Ref) {
			facts.Pods.Deployment = apply.As[appsv1.Deployment](c.Object)
		}
	}
}

// assumeVolumeStore assumes that the ObjectStore and the password Secret for volume backups exist if the user cannot
// see them. It makes no such assumption if the stored status reports that there is no backup store.
func (p *previewer) assumeVolumeStore(ctx context.Context, app *v1alpha1.Application, snap *live.Snapshot) {
	if !p.siteKnown {
		snap.Site.NoVolumeBackups = !p.hasReason(v1alpha1.ConditionVolumeBackupReady, v1alpha1.ReasonNoBackupStore)
	}
	lacksStore := p.hasReason(v1alpha1.ConditionVolumeBackupReady, v1alpha1.ReasonNoBackupStore) ||
		p.hasReason(v1alpha1.ConditionBackupReady, v1alpha1.ReasonNoBackupStore)
	if app.Spec.Volume == nil || lacksStore {
		return
	}
	settings := &snap.Site
	if !p.siteKnown && (app.Status.Volume != nil || app.Spec.Volume.Backup != nil || app.Spec.Volume.Restore != nil) {
		settings.VolumeBackupSecret = "unknown"
	}
	if settings.BackupStore == "" || settings.VolumeBackupSecret == "" {
		return
	}
	store := kinds.ObjectStore.Named(settings.BackupStore)
	password := kinds.Secret.Named(settings.VolumeBackupSecret)
	if !p.siteKnown || p.hidden(ctx, store) || p.hidden(ctx, password) {
		snap.Volume.AssumeStore()
	}
}

// assumeUpgrade assumes that a pending major upgrade of PostgreSQL can proceed, as if the Job that checks the new image
// had succeeded.
func (p *previewer) assumeUpgrade(ctx context.Context, app *v1alpha1.Application, snap *live.Snapshot, db *database.Facts) {
	upgrade := database.PendingUpgrade(app, snap, db)
	if upgrade == nil {
		return
	}
	db.Upgrade.AssumeChecked = true
	catalog := client.ObjectKey{Name: upgrade.Catalog}
	if upgrade.Catalog != "" && p.cluster.Hidden(ctx, kinds.ImageCatalog.GroupVersionKind, catalog) {
		db.Upgrade.CatalogImage = "unknown:" + strconv.Itoa(upgrade.Major)
	}
}

// hasReason reports whether the stored Application has the given condition with the given reason.
func (p *previewer) hasReason(condition, reason string) bool {
	c := meta.FindStatusCondition(p.stored.Status.Conditions, condition)
	return c != nil && c.Reason == reason
}
