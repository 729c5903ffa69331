package application

import (
	"cmp"
	"context"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
)

// Settings are the flags of the operator that a preview depends on.
type Settings struct {
	render.Site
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
	if c.before, err = p.settle(ctx, stored, false); err != nil {
		return nil, err
	}
	if c.after, err = p.settle(ctx, desired, true); err != nil {
		return nil, err
	}
	changes := make([]preview.Change, len(c.after.results))
	for i := range changes {
		if changes[i], err = c.rendered(ctx, &c.after.results[i]); err != nil {
			return nil, err
		}
	}
	dropped, err := c.droppedData(ctx)
	changes = slices.Concat(changes, c.pruned(ctx), dropped)
	return append(changes, c.retainedMonitoring(changes)...), err
}

// comparison has the outcomes of the stored and of the desired Application.
type comparison struct {
	*previewer
	before, after *outcome
}

// exists reports whether a child exists. A hidden one does if the stored Application has it.
func (c comparison) exists(ctx context.Context, ref render.Ref) bool {
	old := c.before.results.find(ref)
	return c.before.objects[ref] != nil || c.after.objects[ref] != nil || old != nil && old.ours && c.hidden(ctx, ref)
}

// baseline returns a child as it was last applied, or nil if it does not exist.
func (c comparison) baseline(ctx context.Context, res *result) *unstructured.Unstructured {
	old := c.before.results.find(res.Ref)
	switch {
	case !c.exists(ctx, res.Ref):
		return nil
	case old == nil, res.Lifecycle == render.Once:
		return preview.Object(res.Object)
	}
	// A Deployment that was not applied still has the pods of an earlier spec.
	behind := old.err != nil || c.before.held.Has(res.Ref) || c.Status.For(c.stored).Paused()
	if live := c.before.deployment(res.Name); res.Kind == render.Deployment && live != nil && behind {
		return preview.WithLiveTemplate(old.Object.(*appsv1ac.DeploymentApplyConfiguration), live)
	}
	return preview.Object(old.Object)
}

// rendered returns the change of a child that the desired Application has.
func (c comparison) rendered(ctx context.Context, res *result) (preview.Change, error) {
	old, change := cmp.Or(c.before.results.find(res.Ref), &result{}), preview.Compare(c.baseline(ctx, res), preview.Object(res.Object))
	change.SetStopped(old.Stopped, res.Stopped)
	change.Action = cmp.Or(c.lifecycleAction(old, res), change.Action)
	change.AfterMigration = c.after.held.Has(res.Ref) && waitsForMigration(&change)
	change.Notes = slices.Concat(change.Notes, c.consequences(res.Ref, &change),
		slices.DeleteFunc(res.Warnings, func(warning string) bool { return slices.Contains(old.Warnings, warning) }))
	problem := res.err
	switch {
	case change.Action == preview.Stopped, change.Action == preview.Deleted: // neither waits for anything
		problem = nil
	case change.AfterMigration && c.after.migrationFailed:
		problem = status.Stalled("", v1alpha1.ReasonMigrationFailed, "%s", c.after.howToRetry())
	case isOldProblem(old.err, res.err) && len(change.Fields) == 0:
		change.Action, change.Notes, problem = preview.Unchanged, nil, nil
	}
	err := change.Block(problem)
	return change, err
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
		return change.Kind == render.Cluster.Kind
	}
	return change.Touches("spec.jobTemplate", "spec.ports")
}

func (c comparison) migrationRuns(job *result) bool {
	id := func(res *result) string {
		return preview.Object(res.Object).GetAnnotations()[v1alpha1.AnnotationMigration]
	}
	old := c.before.results.find(job.Ref)
	return old == nil || old.err != nil || id(old) != id(job) || job.Obsolete && c.after.inputs.Migration.Retry
}

// lifecycleAction returns the action for a child that is not simply applied, or "".
func (c comparison) lifecycleAction(old, res *result) preview.Action {
	switch live := c.after.own(res.Ref); {
	case res.Kind == render.Job && c.migrationRuns(res):
		return preview.Run
	case res.Kind == render.Job:
		return preview.Unchanged
	case res.Obsolete && res.err != nil:
		return preview.Deleted
	case res.Obsolete && !old.Obsolete:
		return preview.Replaced
	case live != nil && retention.IsRetained(live):
		return preview.TakenBack
	}
	return ""
}

// consequences returns what a change means for the data in a child.
func (c comparison) consequences(ref render.Ref, change *preview.Change) (notes []string) {
	if change.Touches("metadata.annotations."+v1alpha1.AnnotationDeletionPolicy) &&
		change.Object.GetAnnotations()[v1alpha1.AnnotationDeletionPolicy] == string(v1alpha1.RetentionDelete) {
		notes = append(notes, "its data will be destroyed with its block or the Application")
	}
	switch cache := render.Cache(c.after.app); {
	case change.Touches("spec.imageName", "spec.imageCatalogRef.major") && render.PendingUpgrade(c.after.app, c.after.inputs) != nil:
		notes = append(notes, "PostgreSQL is upgraded once a Job has run the new image. That stops the database until its data is "+
			"converted and, if it has standbys, one is cloned again. Run ANALYZE afterwards")
	case ref.Kind == render.Cluster && change.Action == preview.Created:
		notes = append(notes, origin(change.Object))
	case ref == render.Deployment.Named(cache.Name) && change.Action == preview.Restarted && (storesNothing(c.stored) || storesNothing(c.after.app)):
		notes = append(notes, "the keys in its memory are lost")
	}
	return notes
}

func storesNothing(app *v1alpha1.Application) bool {
	return app.Spec.Cache == nil || app.Spec.Cache.Storage == ""
}

// origin says what a new database begins with.
func origin(cluster *unstructured.Unstructured) string {
	restore := apply.As[render.LiveData[render.ClusterSpec]](cluster).Spec.RestoredFrom()
	if restore == nil {
		return "it starts empty"
	}
	return strings.TrimSuffix("it is restored from "+restore.Archive+" as of "+restore.Time, " as of ")
}

// droppedData returns what happens to the data that the desired Application does not have, and removes deleted data from the state.
func (c comparison) droppedData(ctx context.Context) (changes []preview.Change, err error) {
	for _, service := range render.Persistent(c.after.app) {
		data := c.after.own(service.Ref)
		if data == nil || service.Managed {
			continue
		}
		var users []string
		if users, err = c.usersOf(ctx, c.after.app, service); err != nil {
			return nil, err
		}
		change := preview.Change{Kind: service.Kind.Kind, Name: service.Name, Action: preview.Kept, AfterMigration: render.Held(c.after.app, c.after.inputs)}
		switch {
		case retention.Deletes(service, data, users):
			change.Action, change.Destroys = preview.Deleted, true
			delete(c.after.objects, service.Ref)
		case retention.IsRetained(data):
			continue
		case len(users) > 0:
			change.Notes = []string{"Application " + strings.Join(users, ", ") + " uses it"}
		}
		changes = append(changes, change)
	}
	return changes, nil
}

// pruned returns the children that are deleted because they are no longer rendered.
func (c comparison) pruned(ctx context.Context) (changes []preview.Change) {
	end := *c.after.state
	end.inputs.Migration = render.Ended(end.app, end.inputs, batchv1.JobComplete)
	for _, old := range c.before.results {
		// Old files stay only until the rollout ends.
		stays := end.keeps(old.Ref, c.after.results) && (old.Kind != render.ConfigMap || c.after.results.find(old.Ref) != nil)
		if !stays && old.ours && old.Lifecycle == render.Owned && c.exists(ctx, old.Ref) {
			change := preview.Compare(preview.Object(old.Object), nil)
			change.AfterMigration = render.Held(end.app, c.after.inputs) && c.after.keeps(old.Ref, c.after.results)
			changes = append(changes, change)
		}
	}
	return changes
}

// retainedMonitoring returns what comes with a database that is kept, and goes when it is taken back.
func (c comparison) retainedMonitoring(others []preview.Change) (changes []preview.Change) {
	actions := map[preview.Action]preview.Action{preview.Kept: preview.Created, preview.TakenBack: preview.Deleted}
	i := slices.IndexFunc(others, func(o preview.Change) bool { return o.Kind == render.Cluster.Kind && actions[o.Action] != "" })
	for _, child := range render.RetainedMonitoring(c.after.app) {
		if i >= 0 && c.watches.has(child.Kind) {
			changes = append(changes, preview.Change{Kind: child.Kind.Kind, Name: child.Name, Action: actions[others[i].Action], AfterMigration: others[i].AfterMigration})
		}
	}
	return changes
}
