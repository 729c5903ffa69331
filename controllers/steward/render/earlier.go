package render

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// While the wanted revision is held, the processes are rendered from an earlier one. The objects that have that revision
// are its best copy, because defaults and credentials may have changed since it was recorded. The record has the others.

// EarlierUses returns all values that the processes read as they are, and as [Revisions.Content] has them.
func EarlierUses(app *v1alpha1.Application, snap *live.Snapshot) (uses []spec.Use) {
	for _, ref := range snap.ExistingProcesses(app) {
		uses = append(uses, liveUses(app, snap, ref)...)
	}
	if content := snap.Revisions.Content; content != nil {
		for i := range content.Processes {
			e := fromRecord(app, snap, &content.Processes[i])
			uses = slices.Concat(uses, e.Uses, e.HashedUses())
		}
	}
	return uses
}

// EarlierHashes returns the values that [Pods.EarlierHash] covers, for each Deployment that runs an earlier revision.
func EarlierHashes(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) map[kinds.Ref][]spec.Use {
	hashes := map[kinds.Ref][]spec.Use{}
	for _, p := range RunningProcesses(app, snap, choice) {
		if p.Earlier != nil && p.Kind == kinds.Deployment {
			hashes[p.Ref] = p.Earlier.HashedUses()
		}
	}
	return hashes
}

// RunningProcesses returns the Deployments and CronJobs that are rendered, the workload first.
func RunningProcesses(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) (all []spec.Process) {
	others, isWhole := earlierProcesses(app, snap, choice)
	for _, p := range spec.Processes(app) {
		if i := slices.IndexFunc(others, func(e *spec.EarlierProcess) bool { return e.Ref() == p.Ref }); i >= 0 {
			p.Earlier = others[i]
			others = slices.Delete(others, i, i+1)
		}
		// A process that only the spec has waits for its revision, unless that is rolled back.
		rolledBack := choice.RollbackTo != 0 && p.Earlier == nil && !p.IsWorkload() && (isWhole || snap.PodsOf(app, p.Ref).Object() == nil)
		if p.Kind != kinds.Job && !rolledBack {
			all = append(all, p)
		}
	}
	for _, e := range others {
		label := app.Name + "." + strings.TrimPrefix(e.Name, app.Name+"-")
		all = append(all, spec.Process{Ref: e.Ref(), Application: app, Label: label, Earlier: e})
	}
	return all
}

// earlierProcesses returns the processes of the revision that runs while the wanted one is held. isWhole is true if
// its record has named them, and false if they are those that exist.
func earlierProcesses(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) (all []*spec.EarlierProcess, isWhole bool) {
	if choice.Held == nil {
		return nil, false
	}
	content := contentOf(app, snap, choice, choice.Run)
	if content == nil {
		return fromLiveObjects(app, snap), false
	}
	for i := range content.Processes {
		e := fromRecord(app, snap, &content.Processes[i])
		if existing := fromLiveObject(app, snap, e.Ref()); existing != nil && hasRevision(app, snap, choice, e.Ref(), choice.Run) {
			existing.Path = e.Path
			e = existing
		}
		all = append(all, e)
	}
	return all, true
}

// contentOf returns the content of a revision if it was read, and pods may be started from it. Otherwise it returns nil.
func contentOf(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, key revision.Key) *revision.Content {
	wasRead := key.Number == cmp.Or(choice.RollbackTo, choice.Applied.Number) && key != choice.Wanted
	record := snap.Revisions.History.Find(key.Number)
	if !wasRead || record.Contradicts(key) || lacksData(app, snap, record) != "" {
		return nil
	}
	return snap.Revisions.Content
}

// hasEarlierWorkload reports whether there is a workload that could go on running.
func hasEarlierWorkload(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) bool {
	return snap.Workload.Deployment != nil || contentOf(app, snap, choice, choice.Applied) != nil
}

// hasRevision reports whether a process exists, and we have given it a revision.
func hasRevision(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, ref kinds.Ref, key revision.Key) bool {
	object := snap.PodsOf(app, ref).Object()
	switch {
	case object == nil:
		return false
	case object.GetAnnotations()[v1alpha1.AnnotationRevision] == "": // it is of a release without revisions
		return key == choice.Applied
	}
	its := revision.KeyOf(object.GetAnnotations())
	return its.Number == key.Number && !its.Contradicts(key) && !wasUndone(snap.PodsOf(app, ref).Deployment)
}

// wasUndone reports whether another field manager has set the revision of a Deployment, as kubectl rollout undo does. It may be nil.
func wasUndone(deployment *appsv1.Deployment) bool {
	return deployment != nil && apply.SetByOthers(deployment, "metadata", "annotations", v1alpha1.AnnotationRevision)
}

// fromLiveObjects returns the processes as they were applied last.
func fromLiveObjects(app *v1alpha1.Application, snap *live.Snapshot) (all []*spec.EarlierProcess) {
	for _, ref := range snap.ExistingProcesses(app) {
		if e := fromLiveObject(app, snap, ref); e != nil {
			all = append(all, e)
		}
	}
	return all
}

// fromLiveObject returns a process as it was applied last. It returns nil if it does not exist, or the record of our fields is gone.
func fromLiveObject(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) *spec.EarlierProcess {
	e := &spec.EarlierProcess{Process: revision.Process{Name: ref.Name}, Uses: liveUses(app, snap, ref), IsLive: true}
	switch existing := snap.PodsOf(app, ref); {
	case existing.Deployment != nil:
		if ours, err := appsv1ac.ExtractDeployment(existing.Deployment, apply.FieldManager); err == nil && ours.Spec != nil {
			e.Deployment = appsv1ac.DeploymentSpec().WithTemplate(ours.Spec.Template).WithStrategy(ours.Spec.Strategy).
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

// fromRecord returns a copy of a process of a record. Whether the Secret of the Application is optional depends on today's
// values, as it does for the pods that may still run.
func fromRecord(app *v1alpha1.Application, snap *live.Snapshot, p *revision.Process) *spec.EarlierProcess {
	e := &spec.EarlierProcess{Process: *apply.As[revision.Process](p)}
	template := e.Template()
	for _, source := range template.Spec.Containers[0].EnvFrom {
		if secret := source.SecretRef; secret != nil && ptr.Deref(secret.Name, "") == app.Name {
			secret.WithOptional(guard.OwnSecretIsOptional(app, snap, defaults.Of(template.Annotations)))
			break // a second one is the spec's
		}
	}
	e.Uses = podUses(app, apply.As[corev1.PodSpec](template.Spec), p.Name)
	return e
}

// liveUses returns the values that the pods of an existing process read.
func liveUses(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) []spec.Use {
	switch existing := snap.PodsOf(app, ref); {
	case existing.Deployment != nil:
		return podUses(app, &existing.Deployment.Spec.Template.Spec, ref.Name)
	case existing.CronJob != nil:
		return podUses(app, &existing.CronJob.Spec.JobTemplate.Spec.Template.Spec, ref.Name)
	}
	return nil
}

// podUses returns the values that our container of a pod and its sidecars read.
func podUses(app *v1alpha1.Application, pod *corev1.PodSpec, container string) []spec.Use {
	i := slices.IndexFunc(pod.Containers, func(c corev1.Container) bool { return c.Name == container })
	if i < 0 {
		return nil
	}
	uses := append(spec.ContainerUses(pod, &pod.Containers[i]), spec.SidecarUses(pod)...)
	return slices.DeleteFunc(uses, func(u spec.Use) bool { return u.Ref == kinds.ConfigMap.Named(app.Name) })
}

// heldChild returns the child of a process while the wanted revision is held. One without an earlier version waits.
func heldChild(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, p spec.Process, object runtime.ApplyConfiguration) child.Child {
	c := child.Child{Ref: p.Ref, Object: object}
	if p.Workload != nil && choice.RollbackTo == 0 && Migrated(app, snap, choice) {
		c.NotReady = guard.CannotStart(app, snap, p)
	}
	switch {
	case p.Earlier == nil:
		c.SkipApply = cmp.Or(c.NotReady, choice.Held)
	case awaitsMigrationOfNewData(app, snap, choice): // neither new credentials nor the end of a stop may start pods
		c.SkipApply = cmp.Or(guard.MissingData(app, snap), choice.Held)
	case p.Kind == kinds.Deployment || !p.Earlier.IsLive:
		if problem := cmp.Or(guard.MissingData(app, snap), guard.CheckUses(app, snap, p.Earlier.Uses)); problem != nil {
			c.SkipApply = cmp.Or(c.NotReady, problem)
		}
	}
	return c
}

// annotationHeldHash is on a held Deployment: the hash of the values that its pods read, at the last reconcile.
const annotationHeldHash = v1alpha1.Domain + "/held-secrets-hash"

// earlierTemplate returns the template of a held Deployment with the hash of today's values, and the annotations that go with it.
// The pods restart only if a value changes, and not because the hash covers other values than that of the spec did.
func earlierTemplate(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) (*child.PodTemplate, map[string]string) {
	existing, template := snap.PodsOf(app, p.Ref), p.Earlier.Deployment.Template
	if !p.Earlier.IsLive {
		return child.WithHash(template, existing.EarlierHash), nil
	}
	annotations := map[string]string{annotationHeldHash: existing.EarlierHash}
	if hash := existing.Deployment.Annotations[defaults.AnnotationTemplateHash]; hash != "" {
		annotations[defaults.AnnotationTemplateHash] = hash
	}
	if before, found := existing.Deployment.Annotations[annotationHeldHash]; found && before != existing.EarlierHash {
		child.WithHash(template, existing.EarlierHash)
	}
	return template, annotations
}
