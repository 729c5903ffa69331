package neighbours

import (
	"context"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
)

// AnnotationBusy is a pod annotation. While its value is "true", the fake kubelet does not touch the pod, so a deleted
// pod remains in the Terminating state.
const AnnotationBusy = "example.com/busy"

// Pods registers a fake scheduler and kubelet. It writes the container statuses of each pod only once, so a test may
// change the status afterwards.
//
// The hook receives a copy of the pod that is already assigned to the node and has a healthy status. The hook may
// change the status, clear the node name to leave the pod unscheduled, or return false to skip the pod.
func Pods(mgr ctrl.Manager, hook func(*corev1.Pod) bool) error {
	return watch(mgr, &corev1.Pod{}, func(ctx context.Context, c client.Client, pod *corev1.Pod) error {
		if pod.Annotations[AnnotationBusy] == "true" {
			return nil
		}
		if pod.DeletionTimestamp != nil {
			return Remove(ctx, c, pod)
		}
		started := pod.DeepCopy()
		started.Spec.NodeName = workload.Node
		started.Status = workload.Healthy(&pod.Spec, time.Now())
		switch {
		case len(pod.Status.ContainerStatuses) > 0, !hook(started):
			return nil
		case pod.Spec.NodeName == "" && started.Spec.NodeName != "":
			return Schedule(ctx, c, pod)
		}
		return c.Status().Update(ctx, started)
	})
}

// Schedule binds a pod to the fake node. From then on, the pod blocks the deletion of its PersistentVolumeClaims, and
// its own deletion does not complete until [Remove] is called.
func Schedule(ctx context.Context, c client.Client, pod *corev1.Pod) error {
	binding := &corev1.Binding{ObjectMeta: metav1.ObjectMeta{Name: pod.Name}, Target: corev1.ObjectReference{Name: workload.Node}}
	return c.SubResource("binding").Create(ctx, pod, binding)
}

// Remove completes the deletion of a pod on the fake node, as a kubelet does. It first sets the pod's phase to Failed
// unless the pod has already finished, because the Job controller waits for a terminal phase.
func Remove(ctx context.Context, c client.Client, pod *corev1.Pod) error {
	// This is the exit code of a process that was terminated by SIGTERM.
	const terminated = 143
	if pod.Spec.NodeName != workload.Node {
		return nil
	}
	if pod.Status.Phase != corev1.PodSucceeded && pod.Status.Phase != corev1.PodFailed {
		pod.Status = workload.PodStatus(&pod.Spec, time.Now(), workload.Exited(terminated))
		if err := c.Status().Update(ctx, pod); err != nil {
			return err
		}
	}
	return c.Delete(ctx, pod, client.GracePeriodSeconds(0), client.Preconditions{UID: &pod.UID})
}

// Storage registers a fake controller that marks each PersistentVolumeClaim as Bound. It does not set the capacity in
// the status, which is left to the test.
func Storage(mgr ctrl.Manager) error {
	bind := func(ctx context.Context, c client.Client, claim *corev1.PersistentVolumeClaim) error {
		claim.Status.Phase = corev1.ClaimBound
		return c.Status().Update(ctx, claim)
	}
	return watch(mgr, &corev1.PersistentVolumeClaim{}, bind)
}

// Rollouts registers a fake Deployment controller for a control plane that does not run the real one. It reports each
// Deployment as rolled out without creating any pods. If the image has the tag "times-out" and the Deployment is not
// scaled to zero, it immediately reports that the progress deadline was exceeded.
func Rollouts(mgr ctrl.Manager) error {
	return watch(mgr, &appsv1.Deployment{}, func(ctx context.Context, c client.Client, d *appsv1.Deployment) error {
		status := workload.RolledOut(d)
		if status.Replicas > 0 && strings.HasSuffix(d.Spec.Template.Spec.Containers[0].Image, ":times-out") {
			status.ReadyReplicas = 0
			status.AvailableReplicas = 0
			status.Conditions = []appsv1.DeploymentCondition{
				{Type: appsv1.DeploymentProgressing, Status: corev1.ConditionFalse, Reason: "ProgressDeadlineExceeded"},
			}
		}
		if d.Status.ObservedGeneration == d.Generation && d.Status.AvailableReplicas == status.AvailableReplicas {
			return nil
		}
		d.Status = status
		return c.Status().Update(ctx, d)
	})
}
