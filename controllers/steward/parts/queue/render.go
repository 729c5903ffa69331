package queue

import (
	"cmp"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/validation"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

func Render(app *v1alpha1.Application, snap *live.Snapshot) []child.Child {
	service, existing := spec.Queue(app), cmp.Or(snap.Queue, &live.Queue{})
	if !service.Managed {
		return nil
	}
	previous, desired := existing.Previous(), spec.Instances(app.Spec.Queue.HighAvailability, spec.Tiers[app.Spec.Tier].Instances)
	rabbit := live.RabbitmqSpec{
		Replicas: max(desired, existing.Spec.Replicas), Resources: spec.ResourcesOf(app.Spec.Queue.Size),
		TerminationGracePeriodSeconds: 600, // the default is a week
	}
	rabbit.Persistence.Storage, rabbit.Persistence.StorageClassName = resource.MustParse("10Gi"), snap.Site.StorageClass
	if snap.Queue != nil {
		rabbit.Persistence.StorageClassName = previous.Persistence.StorageClassName
	}
	d := defaults.ForData(app, existing.ObjectMeta, previous.Resources, rabbit.Resources)
	if d.SpreadsPods() { // also for one instance, so that adding two restarts nothing; its operator spreads over zones only
		rabbit.Affinity = corev1ac.Affinity().WithPodAntiAffinity(child.PreferApart(child.ApartBy(corev1.LabelHostname, spec.QueuePods(app))))
	}
	queue := child.Custom(app, service.Ref, child.DataMeta(app, service, existing.ObjectMeta, d), rabbit)
	queue.Lifecycle = child.Retained
	queue.SkipApply = guard.AwaitSavedData(app, snap, service)
	if rabbit.Replicas > desired {
		queue.Warnings = []string{fmt.Sprintf("the queue keeps its %d instances, because its operator cannot remove any", rabbit.Replicas)}
	}
	if problem := nameProblem(app); problem != "" {
		queue.Warnings = append(queue.Warnings, problem)
	}
	// An older queue may have a budget that was made by hand, and a pod with two cannot be evicted.
	if rabbit.Replicas == 1 || !d.HasQueueBudget() {
		return []child.Child{queue}
	}
	return []child.Child{queue, child.DisruptionBudget(app, service.Ref, spec.QueuePods(app))}
}

// nameProblem returns why the name of an Application may keep its queue from getting pods, or "". They have a label with
// the name of their StatefulSet and a hash. That is sometimes short enough, so admission must not refuse the name.
func nameProblem(app *v1alpha1.Application) string {
	longest := validation.LabelValueMaxLength - len(v1alpha1.QueueName("")+"-server-0123456789")
	if len(app.Name) <= longest {
		return ""
	}
	return fmt.Sprintf("metadata.name has more than %d characters, so Kubernetes refuses most new pods of the queue: "+
		"move spec.queue to an Application with a shorter name, and use it with queue.secretRef", longest)
}
