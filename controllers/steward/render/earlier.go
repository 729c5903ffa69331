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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// While the wanted revision is held, the processes are rendered from an earlier one. The objects that have that revision
// are its best copy, because defaults and credentials may have changed since it was recorded. The record has the others.

// annotationHeldHash is on a held Deployment: the hash of the values that its pods read, at the last reconcile.
const annotationHeldHash = v1alpha1.Domain + "/held-secrets-hash"

// earlierProcess is a process of an earlier revision.
type earlierProcess struct {
	revision.Process
	// uses are the values that its pods read.
	uses []Use
	// isLive is true if it was taken from its object, and false if from the record.
	isLive bool
}

func (e *earlierProcess) ref() Ref { return refOf(&e.Process) }

func refOf(p *revision.Process) Ref {
	if p.Deployment != nil {
		return Deployment.Named(p.Name)
	}
	return CronJob.Named(p.Name)
}

// hashed returns the values whose change restarts the pods.
func (e *earlierProcess) hashed() (uses []Use) {
	for _, value := range e.Hashed {
		use := Use{Ref: Secret.Named(value.Name), Key: value.Key}
		if value.Kind == ConfigMap.Kind {
			use.Kind = ConfigMap
		}
		uses = append(uses, use)
	}
	return uses
}

func valuesOf(uses []Use) (values []revision.Value) {
	for _, use := range uses {
		values = append(values, revision.Value{Kind: use.Kind.Kind, Name: use.Name, Key: use.Key})
	}
	return values
}

// EarlierUses returns all values that the processes read as they are, and as [Revisions.Content] has them.
func EarlierUses(app *v1alpha1.Application, in Inputs) (uses []Use) {
	r := &renderer{app: app, in: in}
	for _, ref := range r.liveProcesses() {
		uses = append(uses, r.liveUses(ref)...)
	}
	if content := in.Revisions.Content; content != nil {
		for i := range content.Processes {
			e := r.fromRecord(&content.Processes[i])
			uses = slices.Concat(uses, e.uses, e.hashed())
		}
	}
	return uses
}

// EarlierHashes returns the values that [Pods.EarlierHash] covers, for each Deployment that runs an earlier revision.
func EarlierHashes(app *v1alpha1.Application, in Inputs) map[Ref][]Use {
	hashes := map[Ref][]Use{}
	for _, p := range newRenderer(app, in).RunningProcesses() {
		if p.earlier != nil && p.Kind == Deployment {
			hashes[p.Ref] = p.earlier.hashed()
		}
	}
	return hashes
}

// RunningProcesses returns the Deployments and CronJobs that are rendered, the workload first.
func (r *renderer) RunningProcesses() (all []Process) {
	others, isWhole := r.earlierProcesses()
	for _, p := range Processes(r.app) {
		if i := slices.IndexFunc(others, func(e *earlierProcess) bool { return e.ref() == p.Ref }); i >= 0 {
			p.earlier = others[i]
			others = slices.Delete(others, i, i+1)
		}
		// A process that only the spec has waits for its revision, unless that is rolled back.
		rolledBack := r.choice.RollbackTo != 0 && p.earlier == nil && !p.IsWorkload() && (isWhole || r.pods(p.Ref).object() == nil)
		if p.Kind != Job && !rolledBack {
			all = append(all, p)
		}
	}
	for _, e := range others {
		label := r.app.Name + "." + strings.TrimPrefix(e.Name, r.app.Name+"-")
		all = append(all, Process{Ref: e.ref(), application: r.app, label: label, earlier: e})
	}
	return all
}

// earlierProcesses returns the processes of the revision that runs while the wanted one is held. isWhole is true if
// its record has named them, and false if they are those that exist.
func (r *renderer) earlierProcesses() (all []*earlierProcess, isWhole bool) {
	if r.choice.Held == nil {
		return nil, false
	}
	content := r.contentOf(r.choice.Run)
	if content == nil {
		return r.fromLiveObjects(), false
	}
	for i := range content.Processes {
		e := r.fromRecord(&content.Processes[i])
		if existing := r.fromLiveObject(e.ref()); existing != nil && r.hasRevision(e.ref(), r.choice.Run) {
			existing.Path = e.Path
			e = existing
		}
		all = append(all, e)
	}
	return all, true
}

// contentOf returns the content of a revision if it was read, and pods may be started from it. Otherwise it returns nil.
func (r *renderer) contentOf(key revision.Key) *revision.Content {
	wasRead := key.Number == cmp.Or(r.choice.RollbackTo, r.choice.Applied.Number) && key != r.choice.Wanted
	record := r.in.Revisions.History.Find(key.Number)
	if !wasRead || record.Contradicts(key) || r.lacksData(record) != "" {
		return nil
	}
	return r.in.Revisions.Content
}

// hasEarlierWorkload reports whether there is a workload that could go on running.
func (r *renderer) hasEarlierWorkload() bool {
	return r.in.Workload.Deployment != nil || r.contentOf(r.choice.Applied) != nil
}

// hasRevision reports whether a process exists, and we have given it a revision.
func (r *renderer) hasRevision(ref Ref, key revision.Key) bool {
	object := r.pods(ref).object()
	switch {
	case object == nil:
		return false
	case object.GetAnnotations()[v1alpha1.AnnotationRevision] == "": // it is of a release without revisions
		return key == r.choice.Applied
	}
	its := revision.KeyOf(object.GetAnnotations())
	return its.Number == key.Number && !its.Contradicts(key) && !wasUndone(r.pods(ref).Deployment)
}

// wasUndone reports whether another field manager has set the revision of a Deployment, as kubectl rollout undo does. It may be nil.
func wasUndone(deployment *appsv1.Deployment) bool {
	return deployment != nil && apply.SetByOthers(deployment, "metadata", "annotations", v1alpha1.AnnotationRevision)
}

// liveProcesses returns the Deployments and CronJobs that exist, the workload first.
func (r *renderer) liveProcesses() (refs []Ref) {
	for ref, existing := range r.in.Processes {
		if object := existing.object(); object != nil && object.GetDeletionTimestamp() == nil {
			refs = append(refs, ref)
		}
	}
	slices.SortFunc(refs, func(a, b Ref) int { return strings.Compare(a.String(), b.String()) })
	if r.in.Workload.Deployment != nil {
		refs = slices.Insert(refs, 0, r.ref(Deployment))
	}
	return refs
}

// fromLiveObjects returns the processes as they were applied last.
func (r *renderer) fromLiveObjects() (all []*earlierProcess) {
	for _, ref := range r.liveProcesses() {
		if e := r.fromLiveObject(ref); e != nil {
			all = append(all, e)
		}
	}
	return all
}

// fromLiveObject returns a process as it was applied last. It returns nil if it does not exist, or the record of our fields is gone.
func (r *renderer) fromLiveObject(ref Ref) *earlierProcess {
	e := &earlierProcess{Process: revision.Process{Name: ref.Name}, uses: r.liveUses(ref), isLive: true}
	switch existing := r.pods(ref); {
	case existing.Deployment != nil:
		if ours, err := appsv1ac.ExtractDeployment(existing.Deployment, apply.FieldManager); err == nil && ours.Spec != nil {
			e.Deployment = appsv1ac.DeploymentSpec().WithTemplate(ours.Spec.Template).WithStrategy(ours.Spec.Strategy).
				WithReplicas(max(ptr.Deref(existing.Deployment.Spec.Replicas, 1), 1))
			e.Hashed = valuesOf(e.uses)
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
func (r *renderer) fromRecord(p *revision.Process) *earlierProcess {
	e := &earlierProcess{Process: *apply.As[revision.Process](p)}
	template := e.Template()
	for _, source := range template.Spec.Containers[0].EnvFrom {
		if secret := source.SecretRef; secret != nil && ptr.Deref(secret.Name, "") == r.app.Name {
			secret.WithOptional(r.ownSecretIsOptional(defaultsOf(template.Annotations)))
			break // a second one is the spec's
		}
	}
	e.uses = r.podUses(apply.As[corev1.PodSpec](template.Spec), p.Name)
	return e
}

// liveUses returns the values that the pods of an existing process read.
func (r *renderer) liveUses(ref Ref) []Use {
	switch existing := r.pods(ref); {
	case existing.Deployment != nil:
		return r.podUses(&existing.Deployment.Spec.Template.Spec, ref.Name)
	case existing.CronJob != nil:
		return r.podUses(&existing.CronJob.Spec.JobTemplate.Spec.Template.Spec, ref.Name)
	}
	return nil
}

// podUses returns the values that our container of a pod and its sidecars read.
func (r *renderer) podUses(pod *corev1.PodSpec, container string) []Use {
	i := slices.IndexFunc(pod.Containers, func(c corev1.Container) bool { return c.Name == container })
	if i < 0 {
		return nil
	}
	uses := append(containerUses(pod, &pod.Containers[i]), sidecarUses(pod)...)
	return slices.DeleteFunc(uses, func(u Use) bool { return u.Ref == r.ref(ConfigMap) })
}

// sidecarUses returns the values in the variables of the sidecars of a pod.
func sidecarUses(pod *corev1.PodSpec) (uses []Use) {
	for i := range pod.InitContainers {
		if c := &pod.InitContainers[i]; c.RestartPolicy != nil {
			uses = append(uses, declaredUses("workload.sidecars["+c.Name+"]", c.Env, c.EnvFrom)...)
		}
	}
	return uses
}

// SourcesOfPod returns the Secrets and ConfigMaps that the containers of a pod read.
func SourcesOfPod(pod *corev1.PodSpec) (sources []Ref) {
	for i := range pod.Containers {
		for _, use := range containerUses(pod, &pod.Containers[i]) {
			sources = append(sources, use.Ref)
		}
	}
	for _, use := range sidecarUses(pod) {
		sources = append(sources, use.Ref)
	}
	return sources
}

func containerUses(pod *corev1.PodSpec, container *corev1.Container) []Use {
	uses := declaredUses("workload", container.Env, container.EnvFrom)
	for i := range pod.Volumes {
		if s := pod.Volumes[i].Secret; s != nil {
			uses = append(uses, Use{Ref: Secret.Named(s.SecretName), optional: ptr.Deref(s.Optional, false), field: "workload.secretFiles"})
		}
	}
	return uses
}

// earlierTemplate returns the template of a held Deployment with the hash of today's values, and the annotations that go with it.
// The pods restart only if a value changes, and not because the hash covers other values than that of the spec did.
func (r *renderer) earlierTemplate(p Process) (*podTemplate, map[string]string) {
	existing, template := r.pods(p.Ref), p.earlier.Deployment.Template
	if !p.earlier.isLive {
		return withHash(template, existing.EarlierHash), nil
	}
	annotations := map[string]string{annotationHeldHash: existing.EarlierHash}
	if hash := existing.Deployment.Annotations[annotationTemplateHash]; hash != "" {
		annotations[annotationTemplateHash] = hash
	}
	if before, found := existing.Deployment.Annotations[annotationHeldHash]; found && before != existing.EarlierHash {
		withHash(template, existing.EarlierHash)
	}
	return template, annotations
}

// heldChild returns the child of a process while the wanted revision is held. One without an earlier version waits.
func (r *renderer) heldChild(p Process, object runtime.ApplyConfiguration) Child {
	c := Child{Ref: p.Ref, Object: object}
	if p.workload != nil && r.choice.RollbackTo == 0 && r.migrated() {
		c.NotReady = r.cannotStart(p)
	}
	switch {
	case p.earlier == nil:
		c.SkipApply = cmp.Or(c.NotReady, r.choice.Held)
	case r.awaitsMigrationOfNewData(): // neither new credentials nor the end of a stop may start pods
		c.SkipApply = cmp.Or(r.missingData(), r.choice.Held)
	case p.Kind == Deployment || !p.earlier.isLive:
		if problem := cmp.Or(r.missingData(), r.checkUses(p.earlier.uses)); problem != nil {
			c.SkipApply = cmp.Or(c.NotReady, problem)
		}
	}
	return c
}
