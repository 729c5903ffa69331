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

func Status(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, rep *report.Report) (string, error) {
	service := spec.Queue(app)
	if !service.Managed {
		return "", nil
	}
	existing := cmp.Or(snap.Queue, &live.Queue{})
	if c := meta.FindStatusCondition(existing.Status.Conditions, "ReconcileSuccess"); c != nil && c.Status == metav1.ConditionFalse {
		return report.FromCondition(app, snap, service.Ref, c, "")
	}
	c := meta.FindStatusCondition(existing.Status.Conditions, "AllReplicasReady")
	if meta.IsStatusConditionTrue(existing.Status.Conditions, "AllReplicasReady") && queueIsBehind(app, snap, existing) {
		return "", report.NotReady(app, service.Ref, "its operator has not finished with the new spec")
	}
	if c != nil && c.Status != metav1.ConditionTrue && existing.DeletionTimestamp == nil {
		return queueInstances(ctx, reader, app, snap, rep, existing, c)
	}
	message, err := report.FromCondition(app, snap, service.Ref, c, "")
	if err == nil && existing.Spec.Replicas > 1 {
		message += "; it replicates only what clients declare as quorum queues or streams"
	}
	return message, err
}

// queueInstances observes a queue whose condition says that not all instances are ready.
func queueInstances(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, rep *report.Report, existing *live.Queue, c *metav1.Condition) (string, error) {
	service := spec.Queue(app)
	members, err := live.ListPods(ctx, app, reader.API, spec.QueuePods(app))
	if err != nil {
		return "", err
	}
	ready, wanted := report.CountReady(members), int(existing.Spec.Replicas)
	s := report.Shortage{
		Condition: v1alpha1.ConditionQueueReady,
		Serves:    2*ready > wanted,
		Changing:  queueIsBehind(app, snap, existing) || existing.Status.ObservedGeneration < existing.Generation || len(members) < wanted,
		State:     fmt.Sprintf("%s is not ready: %s", service.Ref, status.Shorten(cmp.Or(c.Message, c.Reason))),
		Cause:     pods.Problem(members),
	}
	if s.Serves {
		s.State = report.ServesWith(service.Ref, ready, wanted)
	}
	if problem := nameProblem(app); problem != "" && len(members) < wanted {
		s.State += "; " + problem
	}
	return rep.ClassifyShortage(app, s)
}

// queueIsBehind reports whether the status of the queue is about an earlier spec than the one that this reconcile has left.
func queueIsBehind(app *v1alpha1.Application, snap *live.Snapshot, existing *live.Queue) bool {
	written := snap.Owned(spec.Queue(app).Ref)
	observed := existing.Status.ObservedGeneration // it is 0 until its operator has finished once
	return written != nil && observed > 0 && observed < written.GetGeneration()
}
