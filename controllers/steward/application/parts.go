package application

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

func (o *observer) queueCondition(ctx context.Context) (string, error) {
	service := render.Queue(o.app)
	if !service.Managed {
		return "", nil
	}
	existing := cmp.Or(o.inputs.Queue, &render.LiveData[render.RabbitmqSpec]{})
	if c := meta.FindStatusCondition(existing.Status.Conditions, "ReconcileSuccess"); c != nil && c.Status == metav1.ConditionFalse {
		return o.fromCondition(service.Ref, c, "")
	}
	c := meta.FindStatusCondition(existing.Status.Conditions, "AllReplicasReady")
	if meta.IsStatusConditionTrue(existing.Status.Conditions, "AllReplicasReady") && o.queueIsBehind(existing) {
		return "", o.notReady(service.Ref, "its operator has not finished with the new spec")
	}
	if c != nil && c.Status != metav1.ConditionTrue && existing.DeletionTimestamp == nil {
		return o.queueInstances(ctx, existing, c)
	}
	message, err := o.fromCondition(service.Ref, c, "")
	if err == nil && existing.Spec.Replicas > 1 {
		message += "; it replicates only what clients declare as quorum queues or streams"
	}
	return message, err
}

// queueInstances observes a queue whose condition says that not all instances are ready.
func (o *observer) queueInstances(ctx context.Context, existing *render.LiveData[render.RabbitmqSpec], c *metav1.Condition) (string, error) {
	service := render.Queue(o.app)
	members, err := o.listPods(ctx, o.live, render.QueuePods(o.app))
	if err != nil {
		return "", err
	}
	ready, wanted := countReady(members), int(existing.Spec.Replicas)
	s := shortage{
		condition: v1alpha1.ConditionQueueReady,
		serves:    2*ready > wanted,
		changing:  o.queueIsBehind(existing) || existing.Status.ObservedGeneration < existing.Generation || len(members) < wanted,
		state:     fmt.Sprintf("%s is not ready: %s", service.Ref, status.Shorten(cmp.Or(c.Message, c.Reason))),
		cause:     pods.Problem(members),
	}
	if s.serves {
		s.state = servesWith(service.Ref, ready, wanted)
	}
	if problem := render.QueueNameProblem(o.app); problem != "" && len(members) < wanted {
		s.state += "; " + problem
	}
	return o.classifyShortage(s)
}

// queueIsBehind reports whether the status of the queue is about an earlier spec than the one that this reconcile has left.
func (o *observer) queueIsBehind(existing *render.LiveData[render.RabbitmqSpec]) bool {
	written := o.owned(render.Queue(o.app).Ref)
	observed := existing.Status.ObservedGeneration // it is 0 until its operator has finished once
	return written != nil && observed > 0 && observed < written.GetGeneration()
}

// fromCondition observes a child of another operator by a condition, which may be nil. A phase replaces its message.
func (o *observer) fromCondition(ref render.Ref, c *metav1.Condition, phase string) (string, error) {
	switch {
	case c == nil:
		return "", o.notReady(ref, cmp.Or(phase, "its operator has not reported a state yet"))
	case o.owned(ref).GetDeletionTimestamp() != nil:
		return "", o.notReady(ref, "it is being deleted")
	case c.Status != metav1.ConditionTrue:
		return "", o.notReady(ref, cmp.Or(phase, c.Message, c.Reason))
	}
	return ref.String() + " is ready", nil
}

// notReady returns the problem of a child that is not ready.
func (o *observer) notReady(ref render.Ref, why string) error {
	return status.Waiting("", o.unreadyReason(), "%s is not ready: %s", ref, status.Shorten(why))
}

// suspendedProvider returns a problem if a secretRef leads to the service of a suspended Application.
func (o *observer) suspendedProvider(ctx context.Context, serviceOf func(*v1alpha1.Application) render.DataService) error {
	service, other := serviceOf(o.app), &v1alpha1.Application{}
	if err := o.cached.Get(ctx, o.keyOf(render.Provider(service.Secret)), other); err != nil {
		return client.IgnoreNotFound(err)
	}
	if theirs := serviceOf(other); other.Spec.Suspended && theirs.Managed && theirs.Secret == service.Secret && !o.app.Spec.Suspended {
		return status.Waiting("", v1alpha1.ReasonNotReady, "the %s belongs to Application %s, which is suspended: resume that, or suspend this one", service.Block, other.Name)
	}
	return nil
}

func (o *observer) cacheCondition(ctx context.Context) (string, error) {
	message, err := o.cacheServers(ctx)
	if err != nil {
		return "", err
	}
	for _, claim := range render.Persistent(o.app) {
		if claim.Managed && claim.Condition == v1alpha1.ConditionCacheReady {
			err = cmp.Or(err, o.claimGrowth(claim, o.app.Spec.Cache.Storage))
		}
	}
	return message, err
}

func (o *observer) cacheServers(ctx context.Context) (string, error) {
	switch service := render.Cache(o.app); {
	case !service.Managed:
		return "", o.suspendedProvider(ctx, render.Cache)
	case service.Kind == render.RedisFailover:
		return o.failoverCondition(ctx, service.Ref)
	default:
		message, err := o.deploymentCondition(ctx, service.Condition, service.Ref)
		return message, prefixProblem(service.Name, err)
	}
}

// failoverCondition observes the pods of a RedisFailover, which has no status.
func (o *observer) failoverCondition(ctx context.Context, ref render.Ref) (string, error) {
	members, err := o.listPods(ctx, o.unlabeled, render.FailoverPods(o.app))
	if err != nil {
		return "", err
	}
	isMaster := render.FailoverMaster(o.app).AsSelector()
	ready := countReady(members)
	masters := 0
	for i := range members {
		if pod := &members[i]; pods.IsReady(pod) && isMaster.Matches(labels.Set(pod.Labels)) {
			masters++
		}
	}
	message := fmt.Sprintf("%d of %d servers and Sentinels are ready, with %d master", ready, render.FailoverSize, masters)
	if ready >= render.FailoverSize && masters == 1 {
		return message, nil
	}
	switch {
	case len(members) == 0:
		message += "; " + render.WhyNoFailoverPods(o.inputs.Site)
	case masters == 0 && ready > 0:
		message += "; the Redis operator gives the Service a master only while all of them run"
	}
	return o.classifyShortage(shortage{
		condition: v1alpha1.ConditionCacheReady,
		serves:    masters == 1,
		state:     ref.String() + ": " + message,
		cause:     pods.Problem(members),
	})
}

// claimGrowth returns a problem while a bound claim has less than the storage of the spec, or nil.
func (o *observer) claimGrowth(s render.DataService, storage string) error {
	claim := o.inputs.Claims[s.Name]
	if claim == nil {
		return nil
	}
	wanted, _ := resource.ParseQuantity(storage) // admission has checked it
	capacity := claim.Status.Capacity.Storage()
	resizing := claim.Status.Resizing[corev1.ResourceStorage]
	infeasible := resizing == corev1.PersistentVolumeClaimControllerResizeInfeasible ||
		resizing == corev1.PersistentVolumeClaimNodeResizeInfeasible
	details := fmt.Sprintf("see kubectl -n %s describe pvc %s", o.app.Namespace, s.Name)
	switch {
	case capacity.IsZero(), capacity.Cmp(wanted) >= 0:
		return nil
	case infeasible && claim.Status.Allocated.Storage().Cmp(wanted) <= 0: // else it is about a size that was corrected since
		return status.Stalled("", v1alpha1.ReasonInvalid, "spec.%s.storage: %s has %s, and its storage cannot grow it to %s: "+
			"set a size that it can have, and %s", s.Block, s.Ref, capacity, storage, details)
	case o.isSuspended():
		return status.Waiting("", v1alpha1.ReasonSuspended, "%s may wait for a pod to grow from %s to %s", s.Ref, capacity, storage)
	}
	return o.notReady(s.Ref, fmt.Sprintf("it grows from %s to %s; if that lasts, %s", capacity, storage, details))
}

func (o *observer) monitoringCondition(context.Context) (string, error) {
	if rules := o.results.find(render.PrometheusRule.Named(o.app.Name)); rules != nil {
		return rules.String() + " and the monitors exist; Prometheus must select them", nil
	}
	return "", nil
}
