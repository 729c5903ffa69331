package plan

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/isolation"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// previewer reads the cluster in the same way as the operator, but with the user's permissions. It makes assumptions
// about the objects that the user may not read.
type previewer struct {
	reader  *live.Reader
	cluster *preview.Cluster
	// stored is the Application before the change. For a new Application, its spec contains only the tier.
	stored    *v1alpha1.Application
	siteKnown bool
	noCluster bool
	// wrongGuess is the guess about the site settings whose opposite this previewer assumes. It is empty for the
	// preview that is shown to the user.
	wrongGuess guess
}

// outcome is the state that the operator would reach after it has fully reconciled one version of an Application.
type outcome struct {
	app   *v1alpha1.Application
	snap  *live.Snapshot
	facts *application.Facts
	// choice selects the revision that runs initially, before the migration and the rollout have finished.
	choice *rollout.Choice
	// end is the snapshot after all steps that need no user action have finished, including the migration.
	end     *live.Snapshot
	results child.Results
	// held contains the children that reach their final form only after the migration has succeeded.
	held sets.Set[kinds.Ref]
	// migrationFailed is true if the migration has failed and will not be retried.
	migrationFailed bool
}

func newPreviewer(
	ctx context.Context, cluster *preview.Cluster, settings *Settings, stored, desired *v1alpha1.Application,
) (*previewer, error) {
	view := indexed{Cluster: cluster, stored: stored, desired: desired}
	now := time.Now()
	succeeds := func(context.Context, *kinds.Kind) error { return nil }
	assumed := ptr.Deref(settings, Settings{Site: site.Settings{Gateway: "unknown/unknown", Peers: site.AssumedPeers()}})
	namespace := client.ObjectKey{Name: stored.Namespace}
	clusterWide := len(assumed.Namespaces) == 0 && view.Get(ctx, namespace, &corev1.Namespace{}) == nil
	reader := &live.Reader{
		Cached:      view,
		API:         view,
		Unlabeled:   view,
		ClusterWide: clusterWide,
		Site:        assumed.Site,
		SiteUnknown: settings == nil,
		Now:         func() time.Time { return now },
		Sources:     live.NewSourceCache(view, view, view, time.Hour),
		Watches:     optional.NewWatches(cluster.RESTMapper(), succeeds),
	}
	for _, kind := range kinds.Children {
		if _, err := reader.Watches.Ensure(ctx, kind); err != nil {
			return nil, err
		}
	}
	p := &previewer{reader: reader, cluster: cluster, stored: stored, siteKnown: settings != nil, noCluster: assumed.NoCluster}
	p.assumeData(ctx)
	return p, nil
}

func (p *previewer) key(ref kinds.Ref) client.ObjectKey {
	return client.ObjectKey{Namespace: p.stored.Namespace, Name: ref.Name}
}

// hidden reports whether the user lacks permission to read an object.
func (p *previewer) hidden(ctx context.Context, ref kinds.Ref) bool {
	return p.cluster.Hidden(ctx, ref.Kind.GroupVersionKind, p.key(ref))
}

// outcomeOf reads the cluster, renders the children of one version of an Application, and determines which of them
// could be applied. isDesired is true for the desired version and false for the stored one.
func (p *previewer) outcomeOf(ctx context.Context, app *v1alpha1.Application, isDesired bool) (*outcome, error) {
	snap, facts, err := application.Read(ctx, p.reader, app)
	if err != nil {
		return nil, err
	}
	// Ignore which ObjectStores were found, because a store that the user may not read would be treated as deleted.
	facts.Database.Stores = database.Stores{}
	p.assumeSite(ctx, snap)
	p.assumeMigration(ctx, snap)
	p.assumeCache(ctx, app, snap, &facts.Cache)
	p.assumeVolumeStore(ctx, app, snap)
	p.assumeRouteAndPeers(app, snap)
	p.assumeOpposite(snap)
	facts.Route.AssumeRecord(p.stored.Spec.Route, rollout.Choose(p.stored, snap).Wanted.ID)
	// Only the desired spec is assumed to complete a PostgreSQL upgrade. If the stored spec is still waiting for an
	// upgrade, that upgrade has not changed the database yet.
	if isDesired {
		p.assumeUpgrade(ctx, app, snap, &facts.Database)
	}
	isUnknown := func(ref kinds.Ref) bool { return p.cluster.Unknown(ctx, ref.Kind.GroupVersionKind, p.key(ref)) }
	end, children, held := settle(app, snap, facts, isUnknown)
	out := &outcome{app: app, snap: snap, facts: facts, choice: rollout.Choose(app, snap), end: end, held: held}
	out.migrationFailed = out.choice.MigrationHasFailed(app, snap)
	gone := out.policiesOfDestroyedData()
	for _, c := range children {
		if gone.Has(c.Ref) {
			continue
		}
		// Omit children that are not a lasting result of the spec. Backups are triggered by the state of the existing
		// backups, and the Jobs that check the database leave nothing behind.
		if isBackup(app, c.Ref) || database.IsCheck(app, c.Ref) {
			continue
		}
		res := out.results.CheckNeeds(c)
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

// willExist reports whether a child that was not found in the cluster can be assumed to exist. This is true if the
// operator will create it. A child that cannot be applied is assumed to exist only if the user may not read it and the
// stored status lists it.
func (p *previewer) willExist(ctx context.Context, o *outcome, res *child.Result) bool {
	if res.Err != nil || (o.migrationFailed && o.held.Has(res.Ref)) {
		return slices.Contains(p.stored.Status.Children, res.String()) && p.hidden(ctx, res.Ref)
	}
	return true
}

// indexed wraps a [preview.Cluster] and emulates the field indexes of the operator's cache for one Application.
type indexed struct {
	*preview.Cluster
	stored, desired *v1alpha1.Application
}

// indexes maps the names of field indexes to their functions. It omits [live.BySource], which depends on the other
// objects in the planned manifest.
var indexes = map[string]client.IndexerFunc{
	live.ByTarget:            live.TargetOf,
	live.ByController:        live.ControllerOf,
	live.ByApplication:       live.ApplicationOf,
	isolation.BySharedSecret: isolation.SharedSecretsOf,
	route.ByHostname:         route.HostnamesOf,
}

// List implements client.Reader. It adds a label selector to a query for the Application's own objects, so that the API
// server does not return the objects of other Applications.
func (c indexed) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	selector := (&client.ListOptions{}).ApplyOptions(options).FieldSelector
	if selector == nil {
		return c.Cluster.List(ctx, list, options...)
	}
	wanted := selector.Requirements()[0]
	index := indexes[wanted.Field]
	isOwnUID := wanted.Value == string(c.stored.UID) || wanted.Value == string(c.desired.UID)
	switch {
	case wanted.Field == live.BySource:
		index = c.lastingSourcesOf
	case wanted.Field == live.ByApplication:
		options = append(options, client.MatchingLabels{v1alpha1.LabelApplication: wanted.Value})
	case wanted.Field == live.ByController && isOwnUID:
		options = append(options, client.MatchingLabels{spec.LabelName: c.stored.Name})
	}
	return c.ListByIndex(ctx, list, index, options...)
}

// lastingSourcesOf replaces [live.SourcesOf], whose index protects shared data from deletion. The objects of a manifest
// can be applied in any order. An Application therefore counts as a user of a Secret only if it uses the Secret both
// before and after the manifest is applied.
func (c indexed) lastingSourcesOf(app client.Object) []string {
	sources := live.SourcesOf(app)
	planned := c.Planned(app.GetObjectKind().GroupVersionKind(), client.ObjectKeyFromObject(app))
	if planned == nil {
		return sources
	}
	after := live.SourcesOf(apply.As[v1alpha1.Application](planned))
	return slices.DeleteFunc(sources, func(source string) bool { return !slices.Contains(after, source) })
}

// isBackup reports whether a child is a single run of a backup.
func isBackup(app *v1alpha1.Application, ref kinds.Ref) bool {
	return ref.Kind == kinds.Backup || ref == spec.VolumeBackupJob(app) || ref == spec.KeyBackupJob(app)
}
