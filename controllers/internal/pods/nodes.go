package pods

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
)

// lostNodeSeconds is how long a pod stays on an unreachable or not-ready node before it is evicted. It is meant for
// pods that can be rescheduled to any node. The Kubernetes default is 300 seconds.
const lostNodeSeconds = 30

// LeaveLostNode returns tolerations that make Kubernetes replace a pod soon after its node becomes unreachable or not
// ready. The parameter contains the pod's existing tolerations. No toleration is returned for a taint that they already
// cover.
func LeaveLostNode(own []corev1.Toleration) (tolerations []*corev1ac.TolerationApplyConfiguration) {
	for _, taint := range []string{corev1.TaintNodeNotReady, corev1.TaintNodeUnreachable} {
		covered := slices.ContainsFunc(own, func(t corev1.Toleration) bool {
			return (t.Key == "" || t.Key == taint) && (t.Effect == "" || t.Effect == corev1.TaintEffectNoExecute)
		})
		if !covered {
			tolerations = append(tolerations, corev1ac.Toleration().
				WithKey(taint).
				WithOperator(corev1.TolerationOpExists).
				WithEffect(corev1.TaintEffectNoExecute).
				WithTolerationSeconds(lostNodeSeconds))
		}
	}
	return tolerations
}

// isOnLostNode reports whether a pod appears to be on a node that has stopped responding. It only looks at the pod, so
// the operator needs no permission to read Nodes. A pod that has not finished is on a lost node if either of these is
// true:
//
//   - Its Ready condition is False without a reason, while ContainersReady is still True. This shows that the control
//     plane, and not the kubelet, marked the pod as not ready.
//   - It is being evicted because of a node taint, and was not ready before the eviction began.
func isOnLostNode(pod *corev1.Pod) bool {
	if pod.Spec.NodeName == "" || HasEnded(pod) {
		return false
	}
	ready := Condition(pod, corev1.PodReady)
	marked := ready.Status == corev1.ConditionFalse && ready.Reason == ""
	if marked && Condition(pod, corev1.ContainersReady).Status == corev1.ConditionTrue {
		return true
	}
	// The control plane does not update a pod that was already unready when its node was lost. For such a pod, the loss
	// only becomes visible when the pod is evicted. A pod that becomes unready after its eviction is merely shutting
	// down, and the update shows that its kubelet is running.
	disruption := Condition(pod, corev1.DisruptionTarget)
	evicted := disruption.Status == corev1.ConditionTrue && disruption.Reason == "DeletionByTaintManager"
	wasUnready := ready.Status != corev1.ConditionTrue && ready.LastTransitionTime.Before(&disruption.LastTransitionTime)
	return evicted && wasUnready
}

func lostNode(name string) *problem {
	return &problem{rank: -1, reason: NodeLost, message: fmt.Sprintf("node %s is not responding. Its Job pods and "+
		"its pods with a volume are not replaced until it returns. If the node will not return, have the platform "+
		"team power it off, and then delete the Node or run kubectl taint node %[1]s %s=nodeshutdown:NoExecute",
		name, corev1.TaintNodeOutOfService)}
}

// ContainerStatus returns the status of the named container. It returns an empty status if the kubelet has not reported
// one yet.
func ContainerStatus(statuses []corev1.ContainerStatus, name string) *corev1.ContainerStatus {
	for i := range statuses {
		if statuses[i].Name == name {
			return &statuses[i]
		}
	}
	return &corev1.ContainerStatus{}
}

// Condition returns the pod's condition of the given type. It returns an empty condition if the pod has none of that
// type.
func Condition(pod *corev1.Pod, conditionType corev1.PodConditionType) corev1.PodCondition {
	for _, c := range pod.Status.Conditions {
		if c.Type == conditionType {
			return c
		}
	}
	return corev1.PodCondition{}
}

// HasEnded reports whether a pod is in the Succeeded or Failed phase, so that none of its containers will run again.
func HasEnded(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

// IsReady reports whether a pod is Ready and is not being deleted.
func IsReady(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp == nil && Condition(pod, corev1.PodReady).Status == corev1.ConditionTrue
}
