package history

import (
	"cmp"
	"maps"
	"slices"
	"time"

	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Record describes a ControllerRevision that must be created or updated.
type Record struct {
	revision.Record
	// Labels are the labels for a new ControllerRevision.
	Labels map[string]string
	// Content is the data for a new ControllerRevision. It is nil if the object already exists and only its annotations
	// change.
	Content *revision.Content
	// Overtaken is true if the record stores the result of a migration that finished after the spec had moved on to a
	// newer revision. The current reconcile deletes or replaces that migration's Job.
	Overtaken bool
	// ServesAgain is true if the record makes a revision that was replaced the serving one again, as a rollback or its
	// cancellation does.
	ServesAgain bool
}

// Pending returns the ControllerRevisions that are missing, or whose annotations are out of date.
func Pending(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) (records []Record) {
	if app.Spec.Workload == nil {
		return nil
	}
	candidates := []*Record{overtakenRecord(app, snap, choice)}
	if choice.Applied != choice.Wanted {
		candidates = append(candidates, appliedRecord(app, snap, choice))
	}
	for _, record := range append(candidates, wantedRecord(app, snap, choice)) {
		if record != nil && !maps.Equal(record.Annotations(), snap.Revisions.History.Find(record.Number).Annotations()) {
			record.Labels = child.Labels(app)
			records = append(records, *record)
		}
	}
	return records
}

// Kept returns the revisions whose ControllerRevisions must not be pruned.
//
// After a restore from a backup, the Deployment and a ControllerRevision can have the same revision number but
// different revision IDs. Kept omits such a ControllerRevision, unless all pods of its revision have been ready at some
// point.
func Kept(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) revision.History {
	if app.Spec.Workload == nil {
		return nil
	}
	reported := ptr.Deref(app.Status.Revision, v1alpha1.RevisionStatus{}).Running
	kept := snap.Revisions.History.Kept(choice.Wanted.Number, choice.Applied.Number, choice.RollbackTo, reported)
	return slices.DeleteFunc(kept, func(record revision.Record) bool {
		return record.Contradicts(choice.Applied) && !record.HasServed()
	})
}

// overtakenRecord returns the updated record of a revision whose migration finished after the spec had moved on to a
// newer revision. It returns nil if there is no such revision.
func overtakenRecord(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) *Record {
	attempt := snap.Migration
	if !attempt.Succeeded() && !attempt.Failed() {
		return nil
	}
	key := revision.KeyOf(attempt.Job.Annotations)
	isOvertaken := choice.Applied.Number < key.Number && key.Number < choice.Wanted.Number
	record := &Record{Record: *snap.Revisions.History.Find(key.Number), Overtaken: true}
	if !isOvertaken || record.Key != key || attempt.Is(rollout.MigrationID(app, snap)) ||
		record.Migration.Job == attempt.Job.UID {
		return nil
	}
	record.setMigration(snap.Revisions.History, attempt.Result())
	return record
}

// setMigration stores the result of a migration in the record, if the result has changed. It also stores the earlier
// revision in which the same migration first succeeded.
func (record *Record) setMigration(history revision.History, result revision.Migration) {
	if record.Migration != result {
		record.Migration = result
		record.FirstSuccess = history.Before(record.Number).FirstSuccess(result.ID)
	}
}

// appliedRecord returns the record of the revision that the workload's Deployment currently has, for use when the spec
// describes a different revision. If the ControllerRevision is missing, the record is reconstructed from the live
// Deployments and CronJobs. It returns nil if that is not possible, or if the existing ControllerRevision has a
// different revision ID.
func appliedRecord(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) *Record {
	key := choice.Applied
	history := snap.Revisions.History
	record := &Record{Record: *history.Find(key.Number)}
	if record.Contradicts(key) {
		return nil
	}
	if !history.Has(key.Number) {
		processes := rollout.FromLiveObjects(app, snap)
		hasWorkload := len(processes) > 0 && processes[0].Name == app.Name
		if !hasWorkload || !choice.HasRevision(app, snap, kinds.Deployment.Named(app.Name), key) {
			return nil
		}
		record.Record = *choice.InferRecord(app, snap)
		record.Content = &revision.Content{}
		for _, earlier := range processes {
			record.add(earlier.Process)
		}
	}
	markRolledOut(app, snap, choice, record)
	// Once a revision has served (had all its pods ready) and has been replaced, only a rollback can make it serve
	// again. If it appears to serve without a rollback, the cache is showing outdated objects.
	mayTakeOver := !record.HasServed() || choice.RollbackTo == key.Number
	if mayTakeOver && choice.Serves(app, snap, key) && history.LastServed().Number != key.Number {
		markServed(snap, record)
	}
	return record
}

// wantedRecord returns the record of the revision that the current spec describes. It returns nil if the revision is
// not recorded yet and its workload cannot start. The pod templates are not final then, because they depend on the keys
// of Secrets that may be missing.
func wantedRecord(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) *Record {
	key := choice.Wanted
	history := snap.Revisions.History
	record := &Record{Record: *history.Find(key.Number)}
	if !history.Has(key.Number) {
		if guard.CannotStart(app, snap, spec.WorkloadOf(app)) != nil {
			return nil
		}
		record.Key = key
		record.Image = app.Spec.Workload.Image
		record.Content = &revision.Content{}
		for _, p := range spec.Processes(app) {
			if p.Kind != kinds.Job {
				record.add(recordedProcess(app, snap, p))
			}
		}
		record.Content.Digests = rollout.Digests(app, record.Content.Processes)
	}
	record.setMigration(history, choice.MigrationResult(app, snap, record.Migration))
	if app.Spec.Migration != nil && choice.Migrated(app, snap) {
		setDataUIDs(app, snap, record)
	}
	record.Alone = singletonDeployments(app, snap)
	setProgress(app, snap, choice, record)
	return record
}

// slowRollout is how old a revision must be before the operator records in its ControllerRevision that its rollout has
// started. A rollback can only select a revision whose rollout has started. For a younger revision, this fact is
// recorded when another revision replaces it. That write is attempted only once, so the operator does not rely on it
// for slow rollouts.
const slowRollout = 2 * time.Minute

// setProgress updates the record of the spec's revision with the state of its rollout: whether it has timed out, and
// whether all its pods are ready. If the operator has to enforce the rollout timeout itself, setProgress also records
// since when ready pods have been missing.
func setProgress(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, record *Record) {
	key := choice.Wanted
	if !choice.LacksDeadline(app, snap) || (snap.Retry && choice.HasTimedOut(app, snap, key)) {
		record.Unready = time.Time{}
	} else if record.Unready.IsZero() {
		record.Unready = snap.Now.UTC().Truncate(time.Second)
	}
	// If a rollback was rejected, the spec's revision keeps running, so it can still count as serving.
	mayServe := choice.Held == nil || (choice.Rejection != "" && choice.Migrated(app, snap))
	switch {
	case mayServe && choice.Serves(app, snap, key):
		setDataUIDs(app, snap, record)
		if snap.Revisions.History.LastServed().Number != key.Number {
			markServed(snap, record)
		}
	case snap.Retry:
		record.Failed = false
	case !record.HasServed() && choice.HasTimedOut(app, snap, key):
		record.Failed = true
	}
	isSlow := !record.Created.IsZero() && snap.Now.Sub(record.Created) > slowRollout
	if record.Failed || choice.RollbackTo != 0 || isSlow {
		markRolledOut(app, snap, choice, record)
	}
}

// add adds a Deployment or CronJob to the content of a new record. It removes the hash of Secret values from the pod
// template, and notes which ConfigMap contains the files.
func (record *Record) add(p revision.Process) {
	template := p.Template()
	delete(template.Annotations, v1alpha1.AnnotationSecretsHash)
	for _, volume := range template.Spec.Volumes {
		if ptr.Deref(volume.Name, "") == process.FilesVolume && volume.ConfigMap != nil {
			record.Files = ptr.Deref(volume.ConfigMap.Name, "")
		}
	}
	record.Content.Processes = append(record.Content.Processes, p)
}

// recordedProcess converts a workload, worker or scheduled job from the spec to the form that is stored in a
// ControllerRevision.
func recordedProcess(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) revision.Process {
	if p.Kind == kinds.CronJob {
		return revision.Process{Name: p.Name, CronJob: process.CronJobSpec(app, snap, p)}
	}
	size := process.SizeInSpec(app, snap, p)
	template := process.WantedTemplate(app, snap, p)
	return revision.Process{
		Name: p.Name,
		Deployment: appsv1ac.DeploymentSpec().
			WithTemplate(template).
			WithStrategy(child.DeploymentStrategy(size.Recreate)).
			WithReplicas(size.Replicas),
		Path:   p.Path,
		Hashed: spec.ValuesOf(p.Uses()),
	}
}

// singletonDeployments returns the names of the Deployments that the spec runs as a single pod. These have at most one
// replica and no autoscaler, and either use the Recreate strategy or mount a volume that only one node can attach.
func singletonDeployments(app *v1alpha1.Application, snap *live.Snapshot) (names []string) {
	for _, p := range spec.Processes(app) {
		if p.Kind != kinds.Deployment || process.MayScale(app, snap, p) {
			continue
		}
		if size := process.SizeInSpec(app, snap, p); size.Replicas <= 1 && (size.Recreate || spec.IsPinned(&app.Spec)) {
			names = append(names, p.Name)
		}
	}
	return names
}

// setDataUIDs stores the UIDs of the Application's current CloudNativePG Cluster and PersistentVolumeClaim in the
// record, to identify the data that the revision runs with.
func setDataUIDs(app *v1alpha1.Application, snap *live.Snapshot, record *Record) {
	if spec.Database(app).Managed {
		record.Database = snap.ClusterOrEmpty().UID
	}
	if spec.Volume(app).Managed {
		record.Volume = snap.ClaimOrEmpty(spec.Volume(app)).UID
	}
}

// markRolledOut notes in the record that its revision was applied to the workload's Deployment, although its pods have
// never all been ready. It also notes which database and volume the revision uses. It does nothing for any other
// revision.
func markRolledOut(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, record *Record) {
	if record.HasServed() || record.Number != choice.Applied.Number || snap.Workload.Deployment == nil {
		return
	}
	inferred := choice.InferRecord(app, snap)
	record.RolledOut = true
	record.Database = cmp.Or(record.Database, inferred.Database)
	record.Volume = cmp.Or(record.Volume, inferred.Volume)
}

// markServed marks the record as the most recent revision that had all its pods ready, and clears an earlier failure.
func markServed(snap *live.Snapshot, record *Record) {
	record.ServesAgain = record.HasServed()
	record.Turn = snap.Revisions.History.LastServed().Turn + 1
	record.Failed = false
	record.RolledOut = false
	if record.Served.IsZero() {
		record.Served = snap.Now.UTC().Truncate(time.Second)
	}
}
