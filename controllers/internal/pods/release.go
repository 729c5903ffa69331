package pods

import (
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	hashLabel = appsv1.DefaultDeploymentUniqueLabelKey
	// rolloutComplete is the reason of the Progressing condition after a rollout has completed.
	rolloutComplete = "NewReplicaSetAvailable"
)

// releaseHash returns the template hash of a Deployment's new pods, or "" if there are none. The Deployment controller
// must have observed the current generation.
//
// The operator may not read ReplicaSets, so it relies on the ReplicaSet that the Progressing condition names. That name
// is missing during and after a pause, and it can be outdated if the spec has changed since. Weaker evidence then
// narrows down the pods, and the newest remaining pod decides.
func releaseHash(d *appsv1.Deployment, pods []corev1.Pod) string {
	candidates := slices.DeleteFunc(slices.Clone(pods), func(pod corev1.Pod) bool { return !isActive(&pod) })
	if len(candidates) == 0 || d.Status.UpdatedReplicas == 0 {
		return ""
	}
	podsByHash := map[string]int32{}
	for i := range candidates {
		podsByHash[candidates[i].Labels[hashLabel]]++
	}
	progress := rolloutProgress(d)
	// The message quotes the name of the ReplicaSet, which ends in its hash.
	isNamed := func(pod corev1.Pod) bool { return strings.Contains(progress.Message, "-"+pod.Labels[hashLabel]+`"`) }
	if i := slices.IndexFunc(candidates, isNamed); i >= 0 && !hasChangedSince(d, progress.LastUpdateTime) {
		return candidates[i].Labels[hashLabel]
	}
	candidates = prefer(candidates, func(pod corev1.Pod) bool { return matchesTemplate(&pod, &d.Spec.Template) })
	// The count comes second, because the status can lag behind the list of pods.
	candidates = prefer(candidates, func(pod corev1.Pod) bool {
		return podsByHash[pod.Labels[hashLabel]] == d.Status.UpdatedReplicas
	})
	candidates = prefer(candidates, isNamed)
	candidates = prefer(candidates, func(pod corev1.Pod) bool { return !IsReady(&pod) })
	byAge := func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) }
	return slices.MaxFunc(candidates, byAge).Labels[hashLabel]
}

// rolloutProgress returns the Progressing condition, or an empty condition if it describes a completed rollout.
// Kubernetes can keep reporting that rollout after a return to an earlier ReplicaSet.
func rolloutProgress(d *appsv1.Deployment) appsv1.DeploymentCondition {
	for _, c := range d.Status.Conditions {
		if c.Type == appsv1.DeploymentProgressing && c.Reason != rolloutComplete {
			return c
		}
	}
	return appsv1.DeploymentCondition{}
}

// hasChangedSince reports whether the pod template may have changed at or after a time. Timestamps have whole seconds,
// and an automatic rollback often follows its timeout within the same second.
func hasChangedSince(d *appsv1.Deployment, since metav1.Time) bool {
	return slices.ContainsFunc(d.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Subresource == "" && !entry.Time.Before(&since)
	})
}

// matchesTemplate reports whether a pod has the annotations and containers of a template. A pod that admission has
// rewritten does not match even its own template.
func matchesTemplate(pod *corev1.Pod, template *corev1.PodTemplateSpec) bool {
	return equality.Semantic.DeepDerivative(template.Annotations, pod.Annotations) &&
		equality.Semantic.DeepDerivative(template.Spec.Containers, pod.Spec.Containers)
}

// prefer returns the pods that have a property, or all pods if none has it. It may modify the slice.
func prefer(pods []corev1.Pod, hasProperty func(corev1.Pod) bool) []corev1.Pod {
	if !slices.ContainsFunc(pods, hasProperty) {
		return pods
	}
	return slices.DeleteFunc(pods, func(pod corev1.Pod) bool { return !hasProperty(pod) })
}

func isActive(pod *corev1.Pod) bool { return pod.DeletionTimestamp == nil && !HasEnded(pod) }

// affectsRelease reports whether a pod is an active pod of a release, or any pod on a lost node.
func affectsRelease(pod *corev1.Pod, hash string) bool {
	return isActive(pod) && pod.Labels[hashLabel] == hash || isOnLostNode(pod)
}

// lastEviction returns the last evicted pod of a release whose replacement has not been ready yet, or nil.
func lastEviction(pods []corev1.Pod, hash string) (last *corev1.Pod) {
	for i := range pods {
		pod := &pods[i]
		if pod.Status.Reason != "Evicted" || pod.Labels[hashLabel] != hash {
			continue
		}
		isUnreadyReplacement := func(other corev1.Pod) bool {
			follows := other.CreationTimestamp.Sub(lastChange(pod)).Abs() < time.Minute
			return follows && affectsRelease(&other, hash) && !IsReady(&other) && !wasReady(other)
		}
		if slices.ContainsFunc(pods, isUnreadyReplacement) && (last == nil || lastChange(pod).After(lastChange(last))) {
			last = pod
		}
	}
	return last
}

// lastChange returns when a condition of a pod has last changed. The containers of an evicted pod often have no end time.
func lastChange(pod *corev1.Pod) time.Time {
	times := []time.Time{pod.CreationTimestamp.Time}
	for _, c := range pod.Status.Conditions {
		times = append(times, c.LastTransitionTime.Time)
	}
	return slices.MaxFunc(times, time.Time.Compare)
}
