package plan

import (
	"cmp"
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/migration"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Settings contains the parts of the operator's configuration that affect a preview.
type Settings struct {
	// Site contains the site settings, such as the default Gateway and the backup store.
	Site site.Settings
	// Namespaces lists the namespaces that the operator watches. If it is empty, the operator watches all namespaces.
	Namespaces []string
	// NoCluster is true if the preview is computed without a cluster. It omits the notes about effects on data and
	// requests, because those effects depend on the objects that already exist.
	NoCluster bool
}

// comparison contains the outcomes for the stored Application (before) and for the desired Application (after).
type comparison struct {
	*previewer
	before, after *outcome
	// isStoredIgnored is true if the operator does not apply the stored spec at all.
	isStoredIgnored bool
}

// Preview returns what the operator would do to each child if the stored Application were replaced by the desired one.
// Pass nil as stored for a new Application. Pass nil as settings if the operator's configuration is not known.
func Preview(
	ctx context.Context, cluster *preview.Cluster, settings *Settings, stored, desired *v1alpha1.Application,
) ([]preview.Change, error) {
	if problem := application.CheckSize(desired); problem != nil {
		return rejected(desired, problem)
	}
	if stored == nil {
		stored = &v1alpha1.Application{
			ObjectMeta: metav1.ObjectMeta{Namespace: desired.Namespace, Name: desired.Name},
			Spec:       v1alpha1.ApplicationSpec{Tier: desired.Spec.Tier},
		}
	}
	if cluster.Follows() {
		readSecrets(ctx, cluster, desired)
	}
	var p *previewer
	var changes []preview.Change
	err := cluster.Batch(ctx, func() (err error) {
		if p, err = newPreviewer(ctx, cluster, settings, stored, desired); err != nil {
			return err
		}
		changes, err = p.changes(ctx, desired)
		return err
	})
	if err != nil {
		return nil, err
	}
	err = p.markGuesses(ctx, desired, changes)
	return changes, err
}

// readSecrets requests the Secrets of an Application. They are usually all that the shared lists lack, so the preview
// then needs to be computed only once.
func readSecrets(ctx context.Context, cluster *preview.Cluster, app *v1alpha1.Application) {
	// The preview reports any error when it reads the Secret again.
	_ = cluster.Batch(ctx, func() error {
		for _, ref := range spec.Sources(app) {
			if ref.Kind == kinds.Secret {
				cluster.Hidden(ctx, ref.Kind.GroupVersionKind, live.Key(app, ref.Name))
			}
		}
		return nil
	})
}

// changes computes the outcomes for the stored and the desired Application, and returns the resulting change for each
// child.
func (p *previewer) changes(ctx context.Context, desired *v1alpha1.Application) ([]preview.Change, error) {
	before, err := p.outcomeOf(ctx, p.stored, false)
	if err != nil {
		return nil, err
	}
	after, err := p.outcomeOf(ctx, desired, true)
	if err != nil {
		return nil, err
	}
	c := comparison{previewer: p, before: before, after: after, isStoredIgnored: p.ignoresStored()}
	changes := make([]preview.Change, len(after.results))
	for i := range changes {
		changes[i], err = c.rendered(ctx, &after.results[i])
		if err != nil {
			return nil, err
		}
	}
	c.addWarnings(changes)
	changes = append(changes, c.leftovers(ctx, c.existing(ctx))...)
	return append(changes, c.retainedMonitoring(changes)...), nil
}

// rendered returns the change for a child that is rendered for the desired Application.
func (c comparison) rendered(ctx context.Context, res *child.Result) (preview.Change, error) {
	old := cmp.Or(c.before.results.Find(res.Ref), &child.Result{})
	change := preview.Compare(c.baseline(ctx, res), preview.Object(res.Object), res.Kind.RestartsOn...)
	change.Fields = withoutRevision(change.Fields)
	change.SetStopped(old.Stop != "", res.Stop != "")
	change.Action = cmp.Or(c.lifecycleAction(old, res), change.Action)
	change.AfterMigration = c.after.held.Has(res.Ref) && (waitsForMigration(&change) || c.startsLate(res.Ref, &change))
	change.Notes = append(change.Notes, c.consequences(res.Ref, &change)...)
	risks := slices.Concat(c.risks(res.Ref, &change), c.claimRisks(ctx, res.Ref), c.shrinkHints(res.Ref))
	problem := res.Err
	switch {
	// The operator stops or deletes a child even if a problem prevents it from being applied.
	case change.Action == preview.Stopped, change.Action == preview.Deleted:
		problem = nil
	case change.AfterMigration && c.after.migrationFailed:
		problem = status.Stalled("", v1alpha1.ReasonMigrationFailed, "%s", migration.HowToRetry(c.after.app))
	case isOldProblem(old.Err, res.Err) && len(change.Fields) == 0:
		change.Action = preview.Unchanged
		change.Notes = nil
		risks = nil
		problem = nil
	}
	err := change.Block(problem)
	if note := c.releaseNote(res.Ref, &change); note != "" {
		change.Notes = append(change.Notes, note)
	}
	change.Warn(risks...)
	return change, err
}

// baseline returns the version of a child that was last applied, which the new version is compared with. It returns nil
// if the child does not exist.
func (c comparison) baseline(ctx context.Context, res *child.Result) *unstructured.Unstructured {
	old := c.before.results.Find(res.Ref)
	switch {
	case !c.exists(ctx, res.Ref):
		return nil
	case old == nil, res.Lifecycle == child.Once:
		return preview.Object(res.Object)
	}
	// If the stored spec was not applied to a Deployment, the Deployment still has the pod template of an earlier spec.
	// In that case, compare with the live template.
	behind := old.Err != nil || c.before.held.Has(res.Ref) || c.isStoredIgnored
	deployment := c.before.snap.OwnedDeployment(res.Name)
	if res.Kind == kinds.Deployment && deployment != nil && behind {
		return preview.WithLiveTemplate(old.Object.(*appsv1ac.DeploymentApplyConfiguration), deployment)
	}
	return preview.Object(old.Object)
}

// exists reports whether a child exists in the cluster. A child that the user may not read is assumed to exist if the
// stored Application would have created it.
func (c comparison) exists(ctx context.Context, ref kinds.Ref) bool {
	old := c.before.results.Find(ref)
	isVisible := c.before.snap.Objects[ref] != nil || c.after.snap.Objects[ref] != nil
	return isVisible || (old != nil && old.Ours && c.hidden(ctx, ref))
}

// existing returns the children that exist before any of them are pruned. It includes children that the user may not
// read but that the stored Application would have created.
func (c comparison) existing(ctx context.Context) sets.Set[kinds.Ref] {
	refs := c.after.end.Existing.Clone()
	for _, old := range c.before.results {
		keptByRecord := old.Kind == kinds.ConfigMap && c.after.app.Spec.Workload != nil
		if old.Lifecycle == child.Owned && old.Ours && !keptByRecord && c.hidden(ctx, old.Ref) {
			refs.Insert(old.Ref)
		}
	}
	return refs
}
