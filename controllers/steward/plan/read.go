package plan

import (
	"cmp"
	"context"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/isolation"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// previewer reads as the operator does, with the rights of a user, and fills in what is hidden from them.
type previewer struct {
	reader  *live.Reader
	cluster *preview.Cluster
	// stored is the Application before the change. That of a new one has an empty spec.
	stored    *v1alpha1.Application
	siteKnown bool
}

// outcome is where the reconciles of one version of an Application end.
type outcome struct {
	app   *v1alpha1.Application
	snap  *live.Snapshot
	facts *application.Facts
	// end is the snapshot after all that happens by itself.
	end     *live.Snapshot
	results child.Results
	// held are the children that wait for the migration.
	held sets.Set[kinds.Ref]
	// migrationFailed is true if it has failed, and is not run again.
	migrationFailed bool
}

func newPreviewer(ctx context.Context, cluster *preview.Cluster, settings *Settings, stored *v1alpha1.Application) (*previewer, error) {
	c, now := indexed{cluster}, time.Now()
	succeeds := func(context.Context, *kinds.Kind) error { return nil }
	assumed := ptr.Deref(settings, Settings{Site: site.Settings{Gateway: "unknown/unknown", Peers: site.AssumedPeers()}})
	reader := &live.Reader{
		Cached:      c,
		API:         c,
		Unlabeled:   c,
		ClusterWide: len(assumed.Namespaces) == 0 && c.Get(ctx, client.ObjectKey{Name: stored.Namespace}, &corev1.Namespace{}) == nil,
		Site:        assumed.Site,
		Now:         func() time.Time { return now },
		Sources:     live.NewSourceCache(c, c, c, time.Hour),
		Watches:     optional.NewWatches(cluster.RESTMapper(), succeeds),
	}
	for _, kind := range kinds.Children {
		if _, err := reader.Watches.Ensure(ctx, kind); err != nil {
			return nil, err
		}
	}
	p := &previewer{reader: reader, cluster: cluster, stored: stored, siteKnown: settings != nil}
	p.assumeData(ctx)
	return p, nil
}

func (p *previewer) key(ref kinds.Ref) client.ObjectKey {
	return client.ObjectKey{Namespace: p.stored.Namespace, Name: ref.Name}
}

func (p *previewer) hidden(ctx context.Context, ref kinds.Ref) bool {
	return p.cluster.Hidden(ctx, ref.Kind.GroupVersionKind, p.key(ref))
}

// hasReason reports whether a condition of the stored Application has a reason.
func (p *previewer) hasReason(condition, reason string) bool {
	c := meta.FindStatusCondition(p.stored.Status.Conditions, condition)
	return c != nil && c.Reason == reason
}

// assumeData takes hidden data to be as the stored spec and status describe it.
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

// assumeInputs takes from the status what the user cannot see of backups, of the prober and of the last migration.
func (p *previewer) assumeInputs(ctx context.Context, snap *live.Snapshot) {
	if !p.siteKnown {
		store, _ := cnpg.Archive(snap.Database)
		snap.Site.BackupStore = cmp.Or(store, "unknown")
	}
	if !p.siteKnown || p.reader.Site.BackupStore != "" && p.hidden(ctx, kinds.ObjectStore.Named(p.reader.Site.BackupStore)) {
		snap.BackupStoreExists = !p.hasReason(v1alpha1.ConditionBackupReady, v1alpha1.ReasonNoBackupStore)
	}
	if !p.siteKnown && slices.Contains(p.stored.Status.Children, monitoring.RouteProbe(p.stored).String()) {
		snap.Site.Prober = site.AssumedProber()
	}
	p.assumeMigration(ctx, snap)
}

// assumeVolumeStore takes a store and a password that the user cannot see to exist, unless the status says otherwise.
func (p *previewer) assumeVolumeStore(ctx context.Context, app *v1alpha1.Application, snap *live.Snapshot) {
	if app.Spec.Volume == nil || p.hasReason(v1alpha1.ConditionVolumeBackupReady, v1alpha1.ReasonNoBackupStore) {
		return
	}
	settings := &snap.Site
	if !p.siteKnown && (app.Status.Volume != nil || app.Spec.Volume.Backup != nil || app.Spec.Volume.Restore != nil) {
		settings.VolumeBackupSecret = "unknown"
	}
	if settings.BackupStore == "" || settings.VolumeBackupSecret == "" {
		return
	}
	store, password := kinds.ObjectStore.Named(settings.BackupStore), kinds.Secret.Named(settings.VolumeBackupSecret)
	if !p.siteKnown || p.hidden(ctx, store) || p.hidden(ctx, password) {
		snap.Volume.AssumeStore()
	}
}

// assumeUpgrade takes the image of a major upgrade to run.
func (p *previewer) assumeUpgrade(ctx context.Context, app *v1alpha1.Application, snap *live.Snapshot, db *database.Facts) {
	upgrade := database.PendingUpgrade(app, snap, db)
	if upgrade == nil {
		return
	}
	db.Upgrade.AssumeChecked = true
	if upgrade.Catalog != "" && p.cluster.Hidden(ctx, kinds.ImageCatalog.GroupVersionKind, client.ObjectKey{Name: upgrade.Catalog}) {
		db.Upgrade.CatalogImage = "unknown"
	}
}

// assumeMigration takes the result of the last migration from the status, if its Job or its record is hidden.
func (p *previewer) assumeMigration(ctx context.Context, snap *live.Snapshot) {
	records := []kinds.Ref{spec.MigrationJob(p.stored), kinds.Deployment.Named(p.stored.Name), spec.Database(p.stored).Ref, spec.Volume(p.stored).Ref}
	switch {
	case p.stored.Spec.Migration == nil, !slices.ContainsFunc(records, func(ref kinds.Ref) bool { return p.hidden(ctx, ref) }):
	case p.hasReason(v1alpha1.ConditionMigrationReady, v1alpha1.ReasonReady):
		snap.Migration = endedMigration(p.stored, snap, batchv1.JobComplete)
	case p.hasReason(v1alpha1.ConditionMigrationReady, v1alpha1.ReasonMigrationFailed):
		snap.Migration = endedMigration(p.stored, snap, batchv1.JobFailed)
	}
}

// outcomeOf reads and renders an Application, and finds out which children could be applied.
func (p *previewer) outcomeOf(ctx context.Context, app *v1alpha1.Application, desired bool) (*outcome, error) {
	snap, facts, err := application.Read(ctx, p.reader, app)
	if err != nil {
		return nil, err
	}
	p.assumeInputs(ctx, snap)
	p.assumeVolumeStore(ctx, app, snap)
	if desired { // an upgrade that the stored spec waits for has changed nothing yet
		p.assumeUpgrade(ctx, app, snap, &facts.Database)
	}
	isUnknown := func(ref kinds.Ref) bool { return p.cluster.Unknown(ctx, ref.Kind.GroupVersionKind, p.key(ref)) }
	end, children, held := settle(app, snap, facts, isUnknown)
	out := &outcome{app: app, snap: snap, facts: facts, end: end, held: held}
	out.migrationFailed = rollout.Choose(app, snap).MigrationHasFailed(app, snap)
	gone := out.policiesOfDestroyedData()
	for _, c := range children {
		if gone.Has(c.Ref) {
			continue
		}
		// A Backup follows from the state of the archive, not from the spec, and the check of an image leaves nothing behind.
		if c.Kind == kinds.Backup || c.Ref == spec.VolumeBackupJob(app) || c.Ref == database.ImageCheck(app) {
			continue
		}
		res := out.results.Admit(c)
		snap.Objects[c.Ref], err = p.reader.Get(ctx, app, c.Ref, p.reader.Cached)
		if err != nil {
			return nil, err
		}
		if c.Kind != kinds.Secret {
			application.Inspect(ctx, p.reader, app, snap, &res)
		}
		res.Ours = res.Ours || p.willExist(ctx, out, &res)
		out.results = append(out.results, res.WithNotReady())
	}
	return out, nil
}

// policiesOfDestroyedData returns the NetworkPolicies that are rendered only until their database or queue is deleted.
func (o *outcome) policiesOfDestroyedData() sets.Set[kinds.Ref] {
	facts, policies := o.facts.Leftovers, sets.New[kinds.Ref]()
	facts.InUse = nil
	steps := decide.DataSteps(o.app, o.end, rollout.Choose(o.app, o.end), facts)
	for i := range steps {
		if step := &steps[i]; step.Verb == decide.Destroy && step.Kind != kinds.Claim {
			policies.Insert(spec.PolicyOf(o.app, step.Service))
		}
	}
	return policies
}

// willExist reports whether a child that was not found will be created, or is hidden and listed in the status.
func (p *previewer) willExist(ctx context.Context, o *outcome, res *child.Result) bool {
	if res.Err != nil || o.migrationFailed && o.held.Has(res.Ref) {
		return slices.Contains(p.stored.Status.Children, res.String()) && p.hidden(ctx, res.Ref)
	}
	return true
}

// indexed adds the indexes of the operator's cache to a Cluster.
type indexed struct{ *preview.Cluster }

// indexes are those that do not depend on the plan.
var indexes = map[string]client.IndexerFunc{
	live.ByTarget: live.TargetOf, live.ByController: live.ControllerOf, live.ByApplication: live.ApplicationOf, isolation.BySharedSecret: isolation.SharedSecretsOf,
}

// List implements client.Reader.
func (c indexed) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	selector := (&client.ListOptions{}).ApplyOptions(options).FieldSelector
	if err := c.Cluster.List(ctx, list, options...); err != nil || selector == nil {
		return err
	}
	wanted := selector.Requirements()[0]
	return preview.Filter(list, func(o client.Object) bool {
		if index := indexes[wanted.Field]; index != nil {
			return slices.Contains(index(o), wanted.Value)
		}
		// Objects are applied in any order, so only who uses data both before and after protects it.
		planned := c.Planned(o.GetObjectKind().GroupVersionKind(), client.ObjectKeyFromObject(o))
		return slices.Contains(live.SourcesOf(o), wanted.Value) && (planned == nil || slices.Contains(live.SourcesOf(apply.As[v1alpha1.Application](planned)), wanted.Value))
	})
}
