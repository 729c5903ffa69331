package plan

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cutover"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/queue"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// lifecycleAction returns the action for a child that needs more than a plain apply, such as a Job that runs or an
// object that is replaced. It returns "" if the action follows from comparing the child's fields.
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
	case existing != nil && slices.Contains(kinds.Routes, res.Kind) && c.after.facts.Route.EndsProtection(c.after.routeNow()):
		// The route loses a filter or annotation that protects it. Comparing the two specs may not show this, because a
		// route can keep protection that was already removed from the stored spec.
		return preview.Changed
	}
	return ""
}

// migrationRuns reports whether applying the desired Application starts a Job. This is the case if the Job is new, was
// blocked before, has a different migration ID, or is retried.
func (c comparison) migrationRuns(job *child.Result) bool {
	id := func(res *child.Result) string {
		return preview.Object(res.Object).GetAnnotations()[v1alpha1.AnnotationMigration]
	}
	old := c.before.results.Find(job.Ref)
	isEdited := job.Ref == spec.MigrationJob(c.after.app) && rollout.EditedSinceFailure(c.after.app, c.after.snap)
	isRetried := job.Obsolete && (c.after.snap.Retry || isEdited)
	return old == nil || old.Err != nil || id(old) != id(job) || isRetried
}

// migrationNotes returns the notes to show for a migration that will run. They point out that it retries a failed
// migration, or that it is part of a revert, which changes the spec back to an older release.
func (o *outcome) migrationNotes() (notes []string) {
	if rollout.EditedSinceFailure(o.app, o.snap) {
		notes = append(notes, "the failed migration is retried once, because settings that it inherits have changed")
	}
	if o.choice.RevertTarget(o.app, o.snap) != 0 {
		notes = append(notes, "this is a revert to an older release, so the rollout continues even if the migration "+
			"exits with an error")
	}
	return notes
}

// waitsForMigration reports whether a change takes effect only after the migration has succeeded. It is called for
// children that are rendered differently while the migration is pending.
func waitsForMigration(change *preview.Change) bool {
	switch change.Action {
	case preview.Created, preview.Restarted:
		return true
	case preview.Stopped:
		return change.Kind == kinds.Cluster.Kind
	}
	return change.Touches("spec.jobTemplate", "spec.ports")
}

// startsLate reports whether a stopped process is started only when the new revision rolls out. The process cannot
// start earlier, because its current revision uses a database that the spec no longer refers to.
func (c comparison) startsLate(ref kinds.Ref, change *preview.Change) bool {
	after := c.after
	staysStopped := func(p spec.Process) bool {
		return p.Ref == ref && cutover.StaysStopped(after.app, after.snap, after.choice, p)
	}
	return change.Action == preview.Started && slices.ContainsFunc(after.choice.RunningProcesses(after.app, after.snap), staysStopped)
}

// withoutRevision removes the revision annotations from a list of changed fields. If they are the only changed fields,
// it returns the list unchanged.
func withoutRevision(fields []string) []string {
	others := slices.DeleteFunc(slices.Clone(fields), func(field string) bool {
		return strings.HasPrefix(field, "metadata.annotations."+v1alpha1.AnnotationRevision)
	})
	if len(others) == 0 {
		return fields
	}
	return others
}

// isOldProblem reports whether a child is waiting for the same reason before and after the change. It returns false for
// a stalled child, because the plan always reports those.
func isOldProblem(before, after error) bool {
	return before != nil && after != nil && before.Error() == after.Error() && !status.IsStalled(after)
}

// risks returns the warnings about a child that can be detected only by comparing the stored and the desired spec. The
// plan shows them even if the child cannot be applied yet.
func (c comparison) risks(ref kinds.Ref, change *preview.Change) []warning.Warning {
	if c.noCluster {
		return nil
	}
	return append(c.ignoredRestores(ref), c.changeRisks(ref, change)...)
}

// ignoredRestores returns a warning if the restore field of a database or volume would have no effect.
func (c comparison) ignoredRestores(ref kinds.Ref) (warnings []warning.Warning) {
	app := c.after.app
	for _, service := range []spec.DataService{spec.Database(app), spec.Volume(app)} {
		if service.Ref != ref || !service.Managed {
			continue
		}
		if ignored := guard.IgnoredRestore(app, c.after.snap, service); ignored != nil {
			warnings = append(warnings, warning.Mistake("%s", ignored.Message))
		}
	}
	return warnings
}

func (c comparison) changeRisks(ref kinds.Ref, change *preview.Change) []warning.Warning {
	switch policy := change.Object.GetAnnotations()[v1alpha1.AnnotationDeletionPolicy]; {
	case change.Touches("metadata.annotations."+v1alpha1.AnnotationDeletionPolicy) && policy == string(v1alpha1.RetentionDelete):
		return []warning.Warning{warning.Data("the deletion policy changes to Delete, so this object and its data " +
			"will be destroyed when it is removed from the spec or the Application is deleted")}
	case slices.Contains(kinds.Routes, ref.Kind) && change.Action != preview.Unchanged:
		return c.routeWarnings()
	case ref.Kind == kinds.RabbitmqCluster && c.queueGrows(change):
		return []warning.Warning{warning.Hint(queue.GrowAdvice)}
	case ref.Kind == kinds.ServiceAccount && change.Touches("metadata.annotations") && !c.stored.Spec.Suspended:
		return []warning.Warning{warning.Hint("changes to the ServiceAccount's annotations, such as an IAM role, may "+
			"apply only to new pods. Unless this plan restarts all pods, restart them afterwards: "+
			"kubectl terdut restart -n %s %s",
			c.stored.Namespace, c.stored.Name)}
	}
	return nil
}

// queueGrows reports whether the change turns an existing single-instance queue into a highly available one. The
// existing queue may have been retained after its removal from the spec, or may be unreadable for the user.
func (c comparison) queueGrows(change *preview.Change) bool {
	if apply.As[live.Queue](change.Object).Spec.Replicas <= 1 {
		return false
	}
	existing := c.before.snap.Queue
	return change.Touches("spec.replicas") || (existing != nil && existing.Spec.Replicas == 1)
}

// consequences returns notes that explain how the change to a child affects stored data, for example that a database is
// upgraded or that a cache loses its keys.
func (c comparison) consequences(ref kinds.Ref, change *preview.Change) (notes []string) {
	if c.noCluster {
		return nil
	}
	changesImage := change.Touches("spec.imageName", "spec.imageCatalogRef.major")
	restartsCache := ref == kinds.Deployment.Named(spec.Cache(c.after.app).Name) && change.Action == preview.Restarted
	switch {
	case changesImage && database.PendingUpgrade(c.after.app, c.after.snap, &c.after.facts.Database) != nil:
		notes = append(notes, "PostgreSQL is upgraded after a Job has checked the new image. The database is down "+
			"until its data is converted and, if it has standbys, until one of them is cloned again. Run ANALYZE "+
			"afterwards")
	case ref.Kind == kinds.Cluster && change.Action == preview.Created:
		notes = append(notes, origin(change.Object))
	case ref == spec.VolumeRestoreJob(c.after.app) && change.Action == preview.Run:
		notes = append(notes, "it restores a backup into the new claim before any pod starts")
	case ref == spec.MigrationJob(c.after.app) && change.Action == preview.Run:
		notes = append(notes, c.after.migrationNotes()...)
	case restartsCache && (hasNoCacheStorage(c.stored) || hasNoCacheStorage(c.after.app)):
		notes = append(notes, "the keys in its memory are lost")
	}
	return notes
}

// releaseNote returns a note for a process that currently runs an earlier revision than its stored spec. The note says
// that the change ends a rollback, or that it replaces the image of the earlier revision. Comparing the two specs shows
// neither of these effects. It returns "" if neither applies.
func (c comparison) releaseNote(ref kinds.Ref, change *preview.Change) string {
	processes := spec.Processes(c.after.app)
	i := slices.IndexFunc(processes, func(p spec.Process) bool { return p.Ref == ref })
	if i < 0 || c.before.choice.Held == nil || c.after.choice.RollbackTo != 0 {
		return ""
	}
	p := processes[i]
	running := c.before.snap.PodsOf(c.stored, ref).Image()
	var parts []string
	if p.IsWorkload() && c.before.choice.IsRolledBack() {
		parts = append(parts, "ends the rollback")
		// Fall back to the image in the status, because the user may not be allowed to read the Deployment.
		running = cmp.Or(running, ptr.Deref(c.stored.Status.Revision, v1alpha1.RevisionStatus{}).Image)
	}
	isReleased := c.before.choice.IsRolledBack() || change.Touches("spec.template", "spec.jobTemplate")
	if isReleased && running != "" && running != p.Workload.Image {
		parts = append(parts, "image "+running+" -> "+p.Workload.Image)
	}
	return strings.Join(parts, ": ")
}

func hasNoCacheStorage(app *v1alpha1.Application) bool {
	return app.Spec.Cache == nil || app.Spec.Cache.Storage == ""
}

// origin returns a note that describes the initial data of a new CloudNativePG Cluster: it starts empty, is restored
// from a backup or is imported.
func origin(cluster *unstructured.Unstructured) string {
	clusterSpec := apply.As[cnpg.Cluster](cluster).Spec
	if source := clusterSpec.ImportedFrom(); source != "" {
		return "it starts as a replica of Cluster " + source + ", which keeps serving until its owner demotes it"
	}
	restore := clusterSpec.RestoredFrom()
	if restore == nil {
		return "it starts empty"
	}
	if restore.Backup != "" {
		return "it is restored from " + restore.Archive + " as of its backup " + restore.Backup
	}
	return strings.TrimSuffix("it is restored from "+restore.Archive+" as of "+restore.Time, " as of ")
}
