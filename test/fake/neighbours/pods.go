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

// AnnotationBusy, with the value true, keeps a pod as it is, even if it is deleted.
const AnnotationBusy = "example.com/busy"

// Pods is the scheduler and the kubelet. It starts each pod once, so a test may write the status afterwards. The hook gets the
// pod as healthy and on its node. It may change the status, clear the node, or return false to leave the pod alone.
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

// Schedule binds a pod to the node. From then on it holds its claims, and its deletion waits for [Remove].
func Schedule(ctx context.Context, c client.Client, pod *corev1.Pod) error {
	binding := &corev1.Binding{ObjectMeta: metav1.ObjectMeta{Name: pod.Name}, Target: corev1.ObjectReference{Name: workload.Node}}
	return c.SubResource("binding").Create(ctx, pod, binding)
}

// Remove ends the deletion of a pod of the node. It first reports a final phase, for which the controller of Jobs waits.
func Remove(ctx context.Context, c client.Client, pod *corev1.Pod) error {
	const terminated = 143 // by SIGTERM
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

// Storage binds each claim, and leaves its capacity to the test.
func Storage(mgr ctrl.Manager) error {
	bind := func(ctx context.Context, c client.Client, claim *corev1.PersistentVolumeClaim) error {
		claim.Status.Phase = corev1.ClaimBound
		return c.Status().Update(ctx, claim)
	}
	return watch(mgr, &corev1.PersistentVolumeClaim{}, bind)
}

// Rollouts rolls out each Deployment without pods, for a control plane that has no controller manager. The rollout of an
// image with the tag times-out fails at once.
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
