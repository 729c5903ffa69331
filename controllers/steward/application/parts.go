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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

func queueCondition(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, rep *Report) (string, error) {
	service := spec.Queue(app)
	if !service.Managed {
		return "", nil
	}
	existing := cmp.Or(snap.Queue, &live.Queue{})
	if c := meta.FindStatusCondition(existing.Status.Conditions, "ReconcileSuccess"); c != nil && c.Status == metav1.ConditionFalse {
		return fromCondition(app, snap, service.Ref, c, "")
	}
	c := meta.FindStatusCondition(existing.Status.Conditions, "AllReplicasReady")
	if meta.IsStatusConditionTrue(existing.Status.Conditions, "AllReplicasReady") && queueIsBehind(app, snap, existing) {
		return "", notReady(app, service.Ref, "its operator has not finished with the new spec")
	}
	if c != nil && c.Status != metav1.ConditionTrue && existing.DeletionTimestamp == nil {
		return queueInstances(ctx, reader, app, snap, rep, existing, c)
	}
	message, err := fromCondition(app, snap, service.Ref, c, "")
	if err == nil && existing.Spec.Replicas > 1 {
		message += "; it replicates only what clients declare as quorum queues or streams"
	}
	return message, err
}

// queueInstances observes a queue whose condition says that not all instances are ready.
func queueInstances(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, rep *Report, existing *live.Queue, c *metav1.Condition) (string, error) {
	service := spec.Queue(app)
	members, err := live.ListPods(ctx, app, reader.API, spec.QueuePods(app))
	if err != nil {
		return "", err
	}
	ready, wanted := countReady(members), int(existing.Spec.Replicas)
	s := shortage{
		condition: v1alpha1.ConditionQueueReady,
		serves:    2*ready > wanted,
		changing:  queueIsBehind(app, snap, existing) || existing.Status.ObservedGeneration < existing.Generation || len(members) < wanted,
		state:     fmt.Sprintf("%s is not ready: %s", service.Ref, status.Shorten(cmp.Or(c.Message, c.Reason))),
		cause:     pods.Problem(members),
	}
	if s.serves {
		s.state = servesWith(service.Ref, ready, wanted)
	}
	if problem := render.QueueNameProblem(app); problem != "" && len(members) < wanted {
		s.state += "; " + problem
	}
	return classifyShortage(app, rep, s)
}

// queueIsBehind reports whether the status of the queue is about an earlier spec than the one that this reconcile has left.
func queueIsBehind(app *v1alpha1.Application, snap *live.Snapshot, existing *live.Queue) bool {
	written := snap.Owned(spec.Queue(app).Ref)
	observed := existing.Status.ObservedGeneration // it is 0 until its operator has finished once
	return written != nil && observed > 0 && observed < written.GetGeneration()
}

// fromCondition observes a child of another operator by a condition, which may be nil. A phase replaces its message.
func fromCondition(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref, c *metav1.Condition, phase string) (string, error) {
	switch {
	case c == nil:
		return "", notReady(app, ref, cmp.Or(phase, "its operator has not reported a state yet"))
	case snap.Owned(ref).GetDeletionTimestamp() != nil:
		return "", notReady(app, ref, "it is being deleted")
	case c.Status != metav1.ConditionTrue:
		return "", notReady(app, ref, cmp.Or(phase, c.Message, c.Reason))
	}
	return ref.String() + " is ready", nil
}

// notReady returns the problem of a child that is not ready.
func notReady(app *v1alpha1.Application, ref kinds.Ref, why string) error {
	return status.Waiting("", unreadyReason(app), "%s is not ready: %s", ref, status.Shorten(why))
}

// suspendedProvider returns a problem if a secretRef leads to the service of a suspended Application.
func suspendedProvider(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, serviceOf func(*v1alpha1.Application) spec.DataService) error {
	service, other := serviceOf(app), &v1alpha1.Application{}
	if err := reader.Cached.Get(ctx, live.Key(app, spec.Provider(service.Secret)), other); err != nil {
		return client.IgnoreNotFound(err)
	}
	if theirs := serviceOf(other); other.Spec.Suspended && theirs.Managed && theirs.Secret == service.Secret && !app.Spec.Suspended {
		return status.Waiting("", v1alpha1.ReasonNotReady, "the %s belongs to Application %s, which is suspended: resume that, or suspend this one", service.Block, other.Name)
	}
	return nil
}

func cacheCondition(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, rep *Report) (string, error) {
	message, err := cacheServers(ctx, reader, app, snap, choice, rep)
	if err != nil {
		return "", err
	}
	for _, claim := range spec.Persistent(app) {
		if claim.Managed && claim.Condition == v1alpha1.ConditionCacheReady {
			err = cmp.Or(err, claimGrowth(app, snap, rep, claim, app.Spec.Cache.Storage))
		}
	}
	return message, err
}

func cacheServers(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, rep *Report) (string, error) {
	switch service := spec.Cache(app); {
	case !service.Managed:
		return "", suspendedProvider(ctx, reader, app, spec.Cache)
	case service.Kind == kinds.RedisFailover:
		return failoverCondition(ctx, reader, app, snap, rep, service.Ref)
	default:
		message, err := deploymentCondition(ctx, reader, app, snap, choice, rep, service.Condition, service.Ref)
		return message, prefixProblem(service.Name, err)
	}
}

// failoverCondition observes the pods of a RedisFailover, which has no status.
func failoverCondition(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, rep *Report, ref kinds.Ref) (string, error) {
	members, err := live.ListPods(ctx, app, reader.Unlabeled, render.FailoverPods(app))
	if err != nil {
		return "", err
	}
	isMaster := render.FailoverMaster(app).AsSelector()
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
		message += "; " + render.WhyNoFailoverPods(snap.Site)
	case masters == 0 && ready > 0:
		message += "; the Redis operator gives the Service a master only while all of them run"
	}
	return classifyShortage(app, rep, shortage{
		condition: v1alpha1.ConditionCacheReady,
		serves:    masters == 1,
		state:     ref.String() + ": " + message,
		cause:     pods.Problem(members),
	})
}

// claimGrowth returns a problem while a bound claim has less than the storage of the spec, or nil.
func claimGrowth(app *v1alpha1.Application, snap *live.Snapshot, rep *Report, s spec.DataService, storage string) error {
	claim := snap.Claims[s.Name]
	if claim == nil {
		return nil
	}
	wanted, _ := resource.ParseQuantity(storage) // admission has checked it
	capacity := claim.Status.Capacity.Storage()
	resizing := claim.Status.AllocatedResourceStatuses[corev1.ResourceStorage]
	infeasible := resizing == corev1.PersistentVolumeClaimControllerResizeInfeasible ||
		resizing == corev1.PersistentVolumeClaimNodeResizeInfeasible
	details := fmt.Sprintf("see kubectl -n %s describe pvc %s", app.Namespace, s.Name)
	switch {
	case capacity.IsZero(), capacity.Cmp(wanted) >= 0:
		return nil
	case infeasible && claim.Status.AllocatedResources.Storage().Cmp(wanted) <= 0: // else it is about a size that was corrected since
		return status.Stalled("", v1alpha1.ReasonInvalid, "spec.%s.storage: %s has %s, and its storage cannot grow it to %s: "+
			"set a size that it can have, and %s", s.Block, s.Ref, capacity, storage, details)
	case isSuspended(app, snap, rep):
		return status.Waiting("", v1alpha1.ReasonSuspended, "%s may wait for a pod to grow from %s to %s", s.Ref, capacity, storage)
	}
	return notReady(app, s.Ref, fmt.Sprintf("it grows from %s to %s; if that lasts, %s", capacity, storage, details))
}

func monitoringCondition(app *v1alpha1.Application, rep *Report) (string, error) {
	if rules := rep.results.Find(kinds.PrometheusRule.Named(app.Name)); rules != nil {
		return rules.String() + " and the monitors exist; Prometheus must select them", nil
	}
	return "", nil
}
