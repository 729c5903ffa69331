package plan

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/migration"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Settings are the flags of the operator that a preview depends on.
type Settings struct {
	Site site.Settings
	// Namespaces are those that it watches. None means all.
	Namespaces []string
}

// Preview returns what happens to each child when an Application is changed. stored is nil for a new
// one, and settings is nil if they are not known.
func Preview(ctx context.Context, cluster *preview.Cluster, settings *Settings, stored, desired *v1alpha1.Application) ([]preview.Change, error) {
	if stored == nil {
		stored = &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{Namespace: desired.Namespace, Name: desired.Name}, Spec: v1alpha1.ApplicationSpec{Tier: desired.Spec.Tier}}
	}
	p, err := newPreviewer(ctx, cluster, settings, stored)
	if err != nil {
		return nil, err
	}
	c := comparison{previewer: p}
	if c.before, err = p.outcomeOf(ctx, stored, false); err != nil {
		return nil, err
	}
	if c.after, err = p.outcomeOf(ctx, desired, true); err != nil {
		return nil, err
	}
	changes := make([]preview.Change, len(c.after.results))
	for i := range changes {
		if changes[i], err = c.rendered(ctx, &c.after.results[i]); err != nil {
			return nil, err
		}
	}
	changes = append(changes, c.leftovers(ctx)...)
	return append(changes, c.retainedMonitoring(changes)...), nil
}

// comparison has the outcomes of the stored and of the desired Application.
type comparison struct {
	*previewer
	before, after *outcome
}

// exists reports whether a child exists. A hidden one does if the stored Application has it.
func (c comparison) exists(ctx context.Context, ref kinds.Ref) bool {
	old := c.before.results.Find(ref)
	return c.before.snap.Objects[ref] != nil || c.after.snap.Objects[ref] != nil || old != nil && old.Ours && c.hidden(ctx, ref)
}

// baseline returns a child as it was last applied, or nil if it does not exist.
func (c comparison) baseline(ctx context.Context, res *child.Result) *unstructured.Unstructured {
	old := c.before.results.Find(res.Ref)
	switch {
	case !c.exists(ctx, res.Ref):
		return nil
	case old == nil, res.Lifecycle == child.Once:
		return preview.Object(res.Object)
	}
	// A Deployment that was not applied still has the pods of an earlier spec.
	behind := old.Err != nil || c.before.held.Has(res.Ref) || c.stored.Annotations[v1alpha1.Domain+"/paused"] == "true"
	if deployment := c.before.snap.OwnedDeployment(res.Name); res.Kind == kinds.Deployment && deployment != nil && behind {
		return preview.WithLiveTemplate(old.Object.(*appsv1ac.DeploymentApplyConfiguration), deployment)
	}
	return preview.Object(old.Object)
}

// rendered returns the change of a child that the desired Application has.
func (c comparison) rendered(ctx context.Context, res *child.Result) (preview.Change, error) {
	old := cmp.Or(c.before.results.Find(res.Ref), &child.Result{})
	change := preview.Compare(c.baseline(ctx, res), preview.Object(res.Object), res.Kind.RestartsOn...)
	change.Fields = withoutRevision(change.Fields)
	change.SetStopped(old.Stopped, res.Stopped)
	change.Action = cmp.Or(c.lifecycleAction(old, res), change.Action)
	change.AfterMigration = c.after.held.Has(res.Ref) && waitsForMigration(&change)
	change.Notes = slices.Concat(change.Notes, c.consequences(res.Ref, &change),
		slices.DeleteFunc(res.Warnings, func(warning string) bool { return slices.Contains(old.Warnings, warning) }))
	problem := res.Err
	switch {
	case change.Action == preview.Stopped, change.Action == preview.Deleted: // neither waits for anything
		problem = nil
	case change.AfterMigration && c.after.migrationFailed:
		problem = status.Stalled("", v1alpha1.ReasonMigrationFailed, "%s", migration.HowToRetry(c.after.app))
	case isOldProblem(old.Err, res.Err) && len(change.Fields) == 0:
		change.Action, change.Notes, problem = preview.Unchanged, nil, nil
	}
	err := change.Block(problem)
	return change, err
}

// withoutRevision leaves out the annotations that name the revision, unless nothing else changes.
func withoutRevision(fields []string) []string {
	others := slices.DeleteFunc(slices.Clone(fields), func(field string) bool {
		return strings.HasPrefix(field, "metadata.annotations."+v1alpha1.AnnotationRevision)
	})
	if len(others) == 0 {
		return fields
	}
	return others
}

// isOldProblem reports whether a child goes on waiting for the same thing. That it is stalled is always reported.
func isOldProblem(before, after error) bool {
	return before != nil && after != nil && before.Error() == after.Error() && !status.IsStalled(after)
}

// waitsForMigration reports whether a change of a held child is among those that are held.
func waitsForMigration(change *preview.Change) bool {
	switch change.Action {
	case preview.Created, preview.Restarted:
		return true
	case preview.Stopped:
		return change.Kind == kinds.Cluster.Kind
	}
	return change.Touches("spec.jobTemplate", "spec.ports")
}

func (c comparison) migrationRuns(job *child.Result) bool {
	id := func(res *child.Result) string {
		return preview.Object(res.Object).GetAnnotations()[v1alpha1.AnnotationMigration]
	}
	old := c.before.results.Find(job.Ref)
	return old == nil || old.Err != nil || id(old) != id(job) || job.Obsolete && c.after.snap.Retry
}

// lifecycleAction returns the action for a child that is not simply applied, or "".
func (c comparison) lifecycleAction(old, res *child.Result) preview.Action {
	switch existing := c.after.snap.Owned(res.Ref); {
	case res.Kind == kinds.Job && c.migrationRuns(res):
		return preview.Run
	case res.Kind == kinds.Job:
		return preview.Unchanged
	case res.Obsolete && res.Err != nil:
		return preview.Deleted
	case res.Obsolete && !old.Obsolete:
		return preview.Replaced
	case existing != nil && retention.IsRetained(existing):
		return preview.TakenBack
	}
	return ""
}

// consequences returns what a change means for the data in a child.
func (c comparison) consequences(ref kinds.Ref, change *preview.Change) (notes []string) {
	if change.Touches("metadata.annotations."+v1alpha1.AnnotationDeletionPolicy) &&
		change.Object.GetAnnotations()[v1alpha1.AnnotationDeletionPolicy] == string(v1alpha1.RetentionDelete) {
		notes = append(notes, "its data will be destroyed with its block or the Application")
	}
	switch cache := spec.Cache(c.after.app); {
	case change.Touches("spec.imageName", "spec.imageCatalogRef.major") && database.PendingUpgrade(c.after.app, c.after.snap, &c.after.facts.Database) != nil:
		notes = append(notes, "PostgreSQL is upgraded once a Job has run the new image. That stops the database until its data is "+
			"converted and, if it has standbys, one is cloned again. Run ANALYZE afterwards")
	case ref.Kind == kinds.Cluster && change.Action == preview.Created:
		notes = append(notes, origin(change.Object))
	case ref == spec.VolumeRestoreJob(c.after.app) && change.Action == preview.Run:
		notes = append(notes, "it fills the new claim from a backup, before any pod starts")
	case ref == kinds.Deployment.Named(cache.Name) && change.Action == preview.Restarted && (storesNothing(c.stored) || storesNothing(c.after.app)):
		notes = append(notes, "the keys in its memory are lost")
	}
	return notes
}

func storesNothing(app *v1alpha1.Application) bool {
	return app.Spec.Cache == nil || app.Spec.Cache.Storage == ""
}

// origin says what a new database begins with.
func origin(cluster *unstructured.Unstructured) string {
	restore := apply.As[cnpg.Cluster](cluster).Spec.RestoredFrom()
	if restore == nil {
		return "it starts empty"
	}
	if restore.Backup != "" {
		return "it is restored from " + restore.Archive + " as of its backup " + restore.Backup
	}
	return strings.TrimSuffix("it is restored from "+restore.Archive+" as of "+restore.Time, " as of ")
}

// leftovers returns what happens to the children that the desired Application does not have, once it has rolled out.
func (c comparison) leftovers(ctx context.Context) (changes []preview.Change) {
	app, facts := c.after.app, c.after.facts.Leftovers
	end := new(*c.after.end)
	end.Existing = end.Existing.Clone()
	for _, old := range c.before.results {
		keptByRecord := old.Kind == kinds.ConfigMap && app.Spec.Workload != nil
		if old.Lifecycle == child.Owned && old.Ours && !keptByRecord && c.hidden(ctx, old.Ref) {
			end.Existing.Insert(old.Ref)
		}
	}
	children := make([]child.Child, len(c.after.results))
	for i := range children {
		children[i] = c.after.results[i].Child
	}
	// The data goes first, and then what depends on it.
	choice := rollout.Choose(app, end)
	facts.KeepsFormerRoute = false
	facts.InUse = nil
	facts.Data = maps.Clone(facts.Data)
	data := decide.DataSteps(app, end, choice, facts)
	for i := range data {
		if data[i].Verb == decide.Destroy {
			delete(facts.Data, data[i].Ref)
		}
	}
	pruned := slices.DeleteFunc(decide.Steps(app, end, choice, facts, children), func(step decide.Step) bool { return step.Verb != decide.Prune })
	waitsNow := sets.New[kinds.Ref]()
	if !rollout.Choose(app, c.after.snap).Migrated(app, c.after.snap) {
		during := new(*c.after.snap)
		during.Existing = end.Existing
		choice = rollout.Choose(app, during)
		for _, step := range decide.Steps(app, during, choice, c.after.facts.Leftovers, application.Render(app, during, choice, c.after.facts)) {
			isRoute := slices.Contains(kinds.Routes, step.Kind) // it waits for its successor only
			if step.Verb != decide.Prune && step.Verb != decide.Destroy && step.Verb != decide.Retain && !isRoute {
				waitsNow.Insert(step.Ref)
			}
		}
	}
	for _, step := range slices.Concat(pruned, data) {
		if change := c.leftover(&step); change != nil {
			change.AfterMigration = waitsNow.Has(step.Ref)
			changes = append(changes, *change)
		}
	}
	return changes
}

// leftover returns the change that a step makes to a child that is not rendered, or nil if people need not know of any.
func (c comparison) leftover(step *decide.Step) *preview.Change {
	change := &preview.Change{Kind: step.Kind.Kind, Name: step.Name, Action: preview.Deleted}
	switch {
	case slices.Contains(kinds.Routes, step.Kind) && c.after.app.Spec.Route != nil:
		change.Notes = []string{"it serves until its successor is ready. If that has another address, DNS must lead there by then"}
	case step.Ref == spec.VolumeBackupJob(c.after.app):
		return nil
	case step.Verb == decide.Prune && step.Kind != kinds.Revision && step.Ref != database.ImageCheck(c.after.app):
	case step.Verb == decide.Destroy:
		change.Destroys = true
	case step.Verb == decide.Retain && !retention.IsRetained(c.after.facts.Leftovers.Data[step.Ref]):
		change.Action = preview.Kept
		if len(step.Users) > 0 {
			change.Notes = []string{"Application " + strings.Join(step.Users, ", ") + " uses it"}
		}
	default:
		return nil
	}
	return change
}

// retainedMonitoring returns what comes with a database that is kept, and goes when it is taken back.
func (c comparison) retainedMonitoring(others []preview.Change) (changes []preview.Change) {
	actions := map[preview.Action]preview.Action{preview.Kept: preview.Created, preview.TakenBack: preview.Deleted}
	i := slices.IndexFunc(others, func(o preview.Change) bool { return o.Kind == kinds.Cluster.Kind && actions[o.Action] != "" })
	for _, ref := range monitoring.RetainedMonitoring(c.after.app) {
		if i >= 0 && c.reader.Watches.Has(ref.Kind) {
			changes = append(changes, preview.Change{Kind: ref.Kind.Kind, Name: ref.Name, Action: actions[others[i].Action], AfterMigration: others[i].AfterMigration})
		}
	}
	return changes
}
