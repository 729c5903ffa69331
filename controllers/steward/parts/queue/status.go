package queue

import (
	"cmp"
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// GrowAdvice tells the user how to replicate the quorum queues that were declared before RabbitMQ was scaled to several
// instances. Neither RabbitMQ nor its operator adds members to existing quorum queues. No Kubernetes object lists their
// members, so this operator cannot check whether the advice is needed.
const GrowAdvice = "quorum queues that were declared on a single instance still have only one member. " +
	`To replicate them, run rabbitmq-queues grow "$RABBITMQ_NODENAME" all in each pod of the queue`

// Status returns the message for the QueueReady condition, or an error that explains why the queue is not ready.
func Status(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, rep *report.Report,
) (string, error) {
	service := spec.Queue(app)
	if !service.Managed {
		return "", nil
	}
	queue := cmp.Or(snap.Queue, &live.Queue{})
	reconciled := meta.FindStatusCondition(queue.Status.Conditions, "ReconcileSuccess")
	if reconciled != nil && reconciled.Status == metav1.ConditionFalse {
		return report.FromCondition(app, snap, service.Ref, reconciled, "")
	}
	allReady := meta.FindStatusCondition(queue.Status.Conditions, "AllReplicasReady")
	if meta.IsStatusConditionTrue(queue.Status.Conditions, "AllReplicasReady") && isBehind(app, snap, queue) {
		return "", report.NotReady(app, service.Ref, "the RabbitMQ operator has not finished applying the new spec")
	}
	if allReady != nil && allReady.Status != metav1.ConditionTrue && queue.DeletionTimestamp == nil {
		return instancesStatus(ctx, reader, app, snap, rep, queue, allReady)
	}
	message, err := report.FromCondition(app, snap, service.Ref, allReady, "")
	if err == nil && queue.Spec.Replicas > 1 {
		message += "; RabbitMQ replicates only the queues that clients declare as quorum queues or streams; " + GrowAdvice
	}
	return message, err
}

// instancesStatus evaluates a RabbitmqCluster whose instances are not all ready, and reports it as still starting,
// degraded or down.
func instancesStatus(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	rep *report.Report, queue *live.Queue, allReady *metav1.Condition,
) (string, error) {
	service := spec.Queue(app)
	members, err := live.ListPods(ctx, app, reader.API, spec.QueuePods(app))
	if err != nil {
		return "", err
	}
	ready := report.CountReady(members)
	wanted := int(queue.Spec.Replicas)
	hasNewSpec := isBehind(app, snap, queue) || queue.Status.ObservedGeneration < queue.Generation
	shortage := report.Shortage{
		Condition: v1alpha1.ConditionQueueReady,
		Serves:    2*ready > wanted,
		Changing:  hasNewSpec || len(members) < wanted,
		State:     fmt.Sprintf("%s is not ready: %s", service.Ref, status.Shorten(cmp.Or(allReady.Message, allReady.Reason))),
		Cause:     pods.Problem(members),
	}
	if shortage.Serves {
		shortage.State = report.ServesWith(service.Ref, ready, wanted)
	}
	// If a quota or an admission policy rejects a pod, that is visible only in the Events of the StatefulSet.
	if len(members) < wanted {
		shortage.State += fmt.Sprintf("; if a pod stays missing, see kubectl -n %s describe statefulset %s-server",
			app.Namespace, service.Name)
	}
	if problem := nameProblem(app); problem != "" && len(members) < wanted {
		shortage.State += "; " + problem
	}
	return rep.ClassifyShortage(app, shortage)
}

// isBehind reports whether the RabbitMQ operator has not yet observed the latest generation of the RabbitmqCluster,
// including any change that this reconcile has just applied.
func isBehind(app *v1alpha1.Application, snap *live.Snapshot, queue *live.Queue) bool {
	written := snap.Owned(spec.Queue(app).Ref)
	// observedGeneration is 0 until the RabbitMQ operator has completed its first reconcile.
	observed := queue.Status.ObservedGeneration
	return written != nil && observed > 0 && observed < written.GetGeneration()
}
