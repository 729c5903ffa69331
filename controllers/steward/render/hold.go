package render

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// Until the migration has succeeded, processes are held: they keep the pod template that was
// applied last. Scaling, suspension and new credentials go on.

// annotationHeldHash is on a held Deployment: the hash of the [LiveUses] at the last reconcile.
const annotationHeldHash = v1alpha1.Domain + "/held-secrets-hash"

// Held reports whether the processes wait for a migration. Their old version may still use
// services that the spec has removed.
func Held(app *v1alpha1.Application, in Inputs) bool {
	return app.Spec.Workload != nil && app.DeletionTimestamp == nil && !(&renderer{app: app, in: in}).migrated()
}

// LiveUses returns the values that the pods of an existing Deployment read. It may be nil.
func LiveUses(app *v1alpha1.Application, live *appsv1.Deployment) []Use {
	c := mainContainer(live)
	if c == nil {
		return nil
	}
	uses := declaredUses("workload", c.Env, c.EnvFrom)
	for i := range live.Spec.Template.Spec.Volumes {
		if s := live.Spec.Template.Spec.Volumes[i].Secret; s != nil {
			uses = append(uses, Use{Ref: Ref{Secret, s.SecretName}, optional: ptr.Deref(s.Optional, false), field: "workload.secretFiles"})
		}
	}
	return slices.DeleteFunc(uses, func(u Use) bool { return u.Ref == Ref{ConfigMap, app.Name} })
}

// mainContainer returns our container of a Deployment, or nil.
func mainContainer(live *appsv1.Deployment) *corev1.Container {
	if live == nil {
		return nil
	}
	containers := live.Spec.Template.Spec.Containers
	if i := slices.IndexFunc(containers, func(c corev1.Container) bool { return c.Name == live.Name }); i >= 0 {
		return &containers[i]
	}
	return nil
}

// holdDeployment gives a Deployment its old template. One that does not exist waits.
func (r *renderer) holdDeployment(p Process, object *appsv1ac.DeploymentApplyConfiguration) Child {
	held, facts := Child{Ref: p.Ref, Object: object, Blocked: waitsFor("the migration")}, r.in.PodsOf(p)
	if facts.Live == nil {
		return held
	}
	old, err := appsv1ac.ExtractDeployment(facts.Live, apply.FieldManager)
	if err != nil || old.Spec == nil || old.Spec.Template == nil { // the record of our fields is gone
		return held
	}
	object.Spec.Template, object.Spec.Strategy = old.Spec.Template, old.Spec.Strategy
	object.Annotations = map[string]string{annotationHeldHash: facts.LiveHash}
	if hash := old.Annotations[annotationTemplateHash]; hash != "" {
		object.Annotations[annotationTemplateHash] = hash
	}
	if before, found := old.Annotations[annotationHeldHash]; found && before != facts.LiveHash {
		withHash(object.Spec.Template, facts.LiveHash)
	}
	held.Blocked = cmp.Or(r.missingData(), r.checkUses(LiveUses(r.app, facts.Live)))
	return held
}

// holdCronJob is holdDeployment for a CronJob.
func (r *renderer) holdCronJob(p Process, object *batchv1ac.CronJobApplyConfiguration) Child {
	if live := r.in.PodsOf(p).CronJob; live != nil {
		if old, err := batchv1ac.ExtractCronJob(live, apply.FieldManager); err == nil && old.Spec != nil && old.Spec.JobTemplate != nil {
			object.Spec.JobTemplate = old.Spec.JobTemplate
			return Child{Ref: p.Ref, Object: object}
		}
	}
	return Child{Ref: p.Ref, Object: object, Blocked: waitsFor("the migration")}
}

// ports returns the ports that a process serves: those of its old template while it is held.
func (r *renderer) ports(p Process) (ports []v1alpha1.Port) {
	c := mainContainer(r.in.PodsOf(p).Live)
	if c == nil || len(c.Ports) == 0 || r.migrated() {
		return p.spec.Ports
	}
	for _, port := range c.Ports {
		ports = append(ports, v1alpha1.Port{Name: port.Name, ContainerPort: port.ContainerPort})
	}
	return ports
}
