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

// releaseHash returns the pod-template-hash label of the pods that belong to a Deployment's current template. It
// returns an empty string if there are no such pods. The Deployment controller must have observed the current
// generation.
//
// The operator has no permission to read ReplicaSets, so it uses the ReplicaSet name in the message of the Progressing
// condition. That name is missing during and after a pause, and can be outdated if the spec has changed since. In those
// cases, a series of heuristics narrows down the pods, and the hash of the newest remaining pod is used.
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
	// The condition's message contains the quoted name of the ReplicaSet, which ends in the pod template hash.
	isNamed := func(pod corev1.Pod) bool { return strings.Contains(progress.Message, "-"+pod.Labels[hashLabel]+`"`) }
	if i := slices.IndexFunc(candidates, isNamed); i >= 0 && !hasChangedSince(d, progress.LastUpdateTime) {
		return candidates[i].Labels[hashLabel]
	}
	candidates = prefer(candidates, func(pod corev1.Pod) bool { return matchesTemplate(&pod, &d.Spec.Template) })
	// Comparing the pod count with updatedReplicas is less reliable than comparing templates, because the Deployment's
	// status can lag behind the list of pods.
	candidates = prefer(candidates, func(pod corev1.Pod) bool {
		return podsByHash[pod.Labels[hashLabel]] == d.Status.UpdatedReplicas
	})
	candidates = prefer(candidates, isNamed)
	candidates = prefer(candidates, func(pod corev1.Pod) bool { return !IsReady(&pod) })
	byAge := func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) }
	return slices.MaxFunc(candidates, byAge).Labels[hashLabel]
}

// rolloutProgress returns the Progressing condition of a Deployment. It returns an empty condition if that condition
// describes a completed rollout, because Kubernetes can keep reporting the completed rollout after the Deployment has
// returned to an earlier ReplicaSet.
func rolloutProgress(d *appsv1.Deployment) appsv1.DeploymentCondition {
	for _, c := range d.Status.Conditions {
		if c.Type == appsv1.DeploymentProgressing && c.Reason != rolloutComplete {
			return c
		}
	}
	return appsv1.DeploymentCondition{}
}

// hasChangedSince reports whether the pod template of a Deployment may have changed at or after the given time,
// according to managedFields. An equal time counts as a change, because timestamps only have a precision of one second
// and an automatic rollback often happens within the same second as the rollout's timeout.
func hasChangedSince(d *appsv1.Deployment, since metav1.Time) bool {
	return slices.ContainsFunc(d.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Subresource == "" && !entry.Time.Before(&since)
	})
}

// matchesTemplate reports whether a pod has the annotations and containers of a pod template. If an admission webhook
// has rewritten those, the pod does not match even the template that it was created from.
func matchesTemplate(pod *corev1.Pod, template *corev1.PodTemplateSpec) bool {
	return equality.Semantic.DeepDerivative(template.Annotations, pod.Annotations) &&
		equality.Semantic.DeepDerivative(template.Spec.Containers, pod.Spec.Containers)
}

// prefer returns the pods for which hasProperty is true. If there are none, it returns all pods. It may modify the
// input slice.
func prefer(pods []corev1.Pod, hasProperty func(corev1.Pod) bool) []corev1.Pod {
	if !slices.ContainsFunc(pods, hasProperty) {
		return pods
	}
	return slices.DeleteFunc(pods, func(pod corev1.Pod) bool { return !hasProperty(pod) })
}

func isActive(pod *corev1.Pod) bool { return pod.DeletionTimestamp == nil && !HasEnded(pod) }

// affectsRelease reports whether a pod is relevant to the diagnosis of a rollout. That is true for a pod with the given
// template hash that is neither terminating nor finished, and for any pod on a lost node.
func affectsRelease(pod *corev1.Pod, hash string) bool {
	return (isActive(pod) && pod.Labels[hashLabel] == hash) || isOnLostNode(pod)
}

// lastEviction returns the most recently evicted pod with the given template hash whose replacement has not become
// ready yet. It returns nil if there is none. A pod counts as the replacement if it was created within a minute of the
// eviction.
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

// lastChange returns the time of the latest transition of any of a pod's conditions. It serves as the time of an
// eviction, because the containers of an evicted pod often have no finish time.
func lastChange(pod *corev1.Pod) time.Time {
	times := []time.Time{pod.CreationTimestamp.Time}
	for _, c := range pod.Status.Conditions {
		times = append(times, c.LastTransitionTime.Time)
	}
	return slices.MaxFunc(times, time.Time.Compare)
}
