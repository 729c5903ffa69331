package rollout

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// While the revision in the spec is waiting or rolled back, the processes are rendered from an earlier revision. If a
// live Deployment or CronJob already has that revision, it is the preferred source, because defaults and credentials
// may have changed since the ControllerRevision was written. The ControllerRevision supplies the remaining objects, and
// the original values of fields that users have edited.

// AnnotationHeldHash is set on a Deployment while it is held at an earlier revision. It contains the hash of the Secret
// and ConfigMap values that its pods read, as of the last reconcile.
const AnnotationHeldHash = v1alpha1.Domain + "/held-secrets-hash"

// RunningProcesses returns the processes for which a Deployment or CronJob is rendered, starting with the workload.
// While an earlier revision runs, the result includes the processes of that revision, with [spec.Process.Held] set,
// even if the spec no longer defines them.
func (choice *Choice) RunningProcesses(app *v1alpha1.Application, snap *live.Snapshot) (all []spec.Process) {
	held := choice.heldProcesses(app, snap)
	others := slices.Clone(held.all)
	for _, p := range spec.Processes(app) {
		if i := slices.IndexFunc(others, func(e *spec.HeldProcess) bool { return e.Ref() == p.Ref }); i >= 0 {
			p.Held = others[i]
			others = slices.Delete(others, i, i+1)
		}
		// A process that is in the spec but not in the earlier revision normally stays in the list, where it waits for
		// its revision to start. During a rollback it is left out.
		onlyInSpec := p.Held == nil && !p.IsWorkload() && (held.isRecorded || snap.PodsOf(app, p.Ref).Object() == nil)
		rolledBack := choice.RollbackTo != 0 && onlyInSpec
		if p.Kind != kinds.Job && !rolledBack {
			all = append(all, p)
		}
	}
	for _, e := range others {
		label := spec.ProcessLabel(app, e.Name)
		all = append(all, spec.Process{Ref: e.Ref(), Application: app, Label: label, Held: e})
	}
	return all
}

// heldRevision reports whether an earlier revision may have to run instead of the revision in the spec. It also
// returns the number of the ControllerRevision that must be read for it, or 0 if none is needed. The final decision
// depends on the content of that ControllerRevision, and on the Secret and ConfigMap values that its pods read.
func (choice *Choice) heldRevision(app *v1alpha1.Application, snap *live.Snapshot) (number int64, mayRun bool) {
	switch {
	case choice.RollbackTo != 0:
		return choice.RollbackTo, true
	case choice.Applied == choice.Wanted:
		return 0, choice.Held != nil
	case choice.wantedCannotStart(app, snap) != nil:
		return choice.Applied.Number, true
	// The Deployment no longer exists, so only the ControllerRevision shows which database the workload used.
	case snap.Workload.Deployment == nil && guard.IgnoresRestore(app, snap):
		return choice.Applied.Number, true
	}
	return 0, false
}

// HeldUses returns the Secret and ConfigMap values that are read by the existing Deployments and CronJobs, and by
// the processes of the ControllerRevisions that have been loaded into [live.Revisions].
func HeldUses(app *v1alpha1.Application, snap *live.Snapshot) (uses []spec.Use) {
	for _, ref := range snap.ExistingProcesses(app) {
		uses = append(uses, LiveUses(app, snap, ref)...)
	}
	for _, content := range []*revision.Content{snap.Revisions.Content, snap.Revisions.Applied} {
		if content == nil {
			continue
		}
		for i := range content.Processes {
			e := fromRecord(app, snap, &content.Processes[i])
			uses = slices.Concat(uses, e.Uses, e.HashedUses())
		}
	}
	return uses
}

// heldProcesses contains the processes of the earlier revision that runs while the revision in the spec is waiting
// or rolled back.
type heldProcesses struct {
	all []*spec.HeldProcess
	// isRecorded is true if the list of processes came from the ControllerRevision, and false if it was derived from
	// the existing Deployments and CronJobs.
	isRecorded bool
}

// heldProcesses returns the processes of the earlier revision that runs instead of the spec, and caches them in the
// Choice. The result is empty if the processes are rendered from the spec.
func (choice *Choice) heldProcesses(app *v1alpha1.Application, snap *live.Snapshot) *heldProcesses {
	if choice.Held == nil {
		return &heldProcesses{}
	}
	if choice.heldCache != nil {
		return choice.heldCache
	}
	content := choice.contentOf(app, snap, choice.Run)
	if content == nil {
		choice.heldCache = &heldProcesses{all: choice.existingProcesses(app, snap)}
		return choice.heldCache
	}
	choice.heldCache = &heldProcesses{isRecorded: true}
	for i := range content.Processes {
		choice.heldCache.all = append(choice.heldCache.all, choice.recordedProcess(app, snap, &content.Processes[i]))
	}
	return choice.heldCache
}

// recordedProcess returns the definition to use for a process p of a stored revision. If the live Deployment or CronJob
// already has the revision that should run, the definition comes from that object, with manual edits reverted.
// Otherwise it comes from the ControllerRevision.
func (choice *Choice) recordedProcess(
	app *v1alpha1.Application, snap *live.Snapshot, p *revision.Process,
) *spec.HeldProcess {
	recorded := fromRecord(app, snap, p)
	existing := fromLiveObject(app, snap, recorded.Ref())
	if existing == nil || !choice.HasRevision(app, snap, recorded.Ref(), choice.Run) {
		return recorded
	}
	existing.Path = recorded.Path
	choice.correct(app, snap, existing, recorded)
	return existing
}

// existingProcesses reconstructs the processes from the existing Deployments and CronJobs. It also reverts manual edits
// if the ControllerRevision of the applied revision is available, and the database and volume that this revision used
// still exist.
func (choice *Choice) existingProcesses(app *v1alpha1.Application, snap *live.Snapshot) []*spec.HeldProcess {
	all := FromLiveObjects(app, snap)
	content := snap.Revisions.Applied
	record := snap.Revisions.History.Find(choice.Run.Number)
	if content == nil || choice.Run != choice.Applied || record.Contradicts(choice.Run) || lacksData(app, snap, record) != "" {
		return all
	}
	for i, existing := range all {
		isSameProcess := func(p revision.Process) bool { return spec.RefOf(&p) == existing.Ref() }
		if j := slices.IndexFunc(content.Processes, isSameProcess); j >= 0 {
			all[i] = choice.recordedProcess(app, snap, &content.Processes[j])
		}
	}
	return all
}

// contentOf returns the stored processes of a revision if pods may be started from them. It returns nil if the
// ControllerRevision was not loaded into the snapshot, if its ID differs from the ID in key, or if the database or
// volume that the revision used is gone.
func (choice *Choice) contentOf(app *v1alpha1.Application, snap *live.Snapshot, key revision.Key) *revision.Content {
	wasRead := key.Number == cmp.Or(choice.RollbackTo, choice.Applied.Number) && key != choice.Wanted
	record := snap.Revisions.History.Find(key.Number)
	if !wasRead || record.Contradicts(key) || lacksData(app, snap, record) != "" {
		return nil
	}
	return snap.Revisions.Content
}

// hasHeldWorkload reports whether there is a previous workload that could keep running. Either its Deployment
// exists, or the Deployment can be recreated from its ControllerRevision.
func (choice *Choice) hasHeldWorkload(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return snap.Workload.Deployment != nil || choice.contentOf(app, snap, choice.Applied) != nil
}

// HasRevision reports whether the Deployment or CronJob of a process exists and the operator has applied the given
// revision to it. It returns false if the revision was set by `kubectl rollout undo`.
func (choice *Choice) HasRevision(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref, key revision.Key) bool {
	object := snap.PodsOf(app, ref).Object()
	switch {
	case object == nil:
		return false
	// The object has no revision annotation, as when it was written by an operator version that predates revisions.
	case object.GetAnnotations()[v1alpha1.AnnotationRevision] == "":
		return key == choice.Applied
	}
	annotated := revision.KeyOf(object.GetAnnotations())
	return annotated.Number == key.Number && !annotated.Contradicts(key) && !wasUndone(snap.PodsOf(app, ref).Deployment)
}

// wasUndone reports whether a field manager other than the operator has set the revision annotation of a Deployment, as
// `kubectl rollout undo` does. deployment may be nil.
func wasUndone(deployment *appsv1.Deployment) bool {
	return deployment != nil && apply.SetByOthers(deployment, "metadata", "annotations", v1alpha1.AnnotationRevision)
}

// RevertsUndo reports whether applying a process reverts a `kubectl rollout undo` on its Deployment. This requires that
// the process is rendered entirely from the spec or from a ControllerRevision, and not reconstructed from the live
// Deployment.
func RevertsUndo(existing live.Pods, p spec.Process) bool {
	if existing.Deployment == nil || (p.Held != nil && p.Held.IsLive) {
		return false
	}
	return wasUndone(existing.Deployment)
}

// FromLiveObjects reconstructs the processes from the existing Deployments and CronJobs, as the operator last applied
// them.
func FromLiveObjects(app *v1alpha1.Application, snap *live.Snapshot) (all []*spec.HeldProcess) {
	for _, ref := range snap.ExistingProcesses(app) {
		if e := fromLiveObject(app, snap, ref); e != nil {
			all = append(all, e)
		}
	}
	return all
}

// fromLiveObject reconstructs a process from the fields that the operator owns in its Deployment or CronJob. It returns
// nil if the object does not exist, or if its managedFields no longer show which fields the operator applied.
func fromLiveObject(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) *spec.HeldProcess {
	e := &spec.HeldProcess{Process: revision.Process{Name: ref.Name}, Uses: LiveUses(app, snap, ref), IsLive: true}
	switch existing := snap.PodsOf(app, ref); {
	case existing.Deployment != nil:
		if ours := apply.AppliedSpec(existing.Deployment); ours != nil {
			e.Deployment = appsv1ac.DeploymentSpec().WithTemplate(ours.Template).WithStrategy(ours.Strategy).
				WithReplicas(max(ptr.Deref(existing.Deployment.Spec.Replicas, 1), 1))
			e.Hashed = spec.ValuesOf(e.Uses)
		}
	case existing.CronJob != nil:
		if ours, err := batchv1ac.ExtractCronJob(existing.CronJob, apply.FieldManager); err == nil {
			e.CronJob = ours.Spec
		}
	}
	if !e.IsComplete() {
		return nil
	}
	return e
}

// fromRecord returns a copy of a process that is stored in a ControllerRevision. Every process loads the Secret that is
// named after the Application through envFrom. Whether that reference is optional is recomputed from the Secret's
// current content, as it is for any pods of the revision that are still running.
func fromRecord(app *v1alpha1.Application, snap *live.Snapshot, p *revision.Process) *spec.HeldProcess {
	e := &spec.HeldProcess{Process: *apply.As[revision.Process](p)}
	template := e.Template()
	for _, source := range template.Spec.Containers[0].EnvFrom {
		if secret := source.SecretRef; secret != nil && ptr.Deref(secret.Name, "") == app.Name {
			secret.WithOptional(guard.OwnSecretIsOptional(app, snap))
			// Only the first reference was added by the operator. A second one comes from the user's spec and must not
			// change.
			break
		}
	}
	orderKeySources(app, snap, template.Spec.Containers[0].EnvFrom)
	e.Uses = podUses(app, apply.As[corev1.PodSpec](template.Spec), e.Ref())
	return e
}

// LiveUses returns the Secret and ConfigMap values that the pod template of an existing Deployment or CronJob reads.
func LiveUses(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) []spec.Use {
	return podUses(app, &snap.PodsOf(app, ref).Template().Spec, ref)
}

// podUses returns the Secret and ConfigMap values that the main container and the sidecars of a pod read. It omits
// the ConfigMap that is named after the Application, which the operator renders itself.
func podUses(app *v1alpha1.Application, pod *corev1.PodSpec, process kinds.Ref) []spec.Use {
	i := slices.IndexFunc(pod.Containers, func(c corev1.Container) bool { return c.Name == process.Name })
	if i < 0 {
		return nil
	}
	uses := append(spec.ContainerUses(pod, &pod.Containers[i]), spec.SidecarUses(pod)...)
	for j := range uses {
		if use := &uses[j]; use.Field == "workload.env" {
			use.Field = fieldOf(app, process) + ".env"
		}
	}
	if spec.PodMountsSecretStore(pod) {
		spec.MarkSynced(app, uses)
	}
	return slices.DeleteFunc(uses, func(u spec.Use) bool { return u.Ref == kinds.ConfigMap.Named(app.Name) })
}

// fieldOf returns the path in the spec at which a Deployment or CronJob is or was defined, such as "workers[mail]".
func fieldOf(app *v1alpha1.Application, process kinds.Ref) string {
	switch name := strings.TrimPrefix(process.Name, app.Name+"-"); {
	case process.Name == app.Name:
		return "workload"
	case process.Kind == kinds.CronJob:
		return "jobs[" + name + "]"
	default:
		return "workers[" + name + "]"
	}
}
