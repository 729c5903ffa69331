// Package pods finds out why the pods of a Deployment are not ready.
package pods

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Reasons that callers tell apart.
const (
	// Starting is the reason if the pods show no problem.
	Starting = rolloutInProgress
	// NodeLost outranks all others.
	NodeLost = "NodeLost"
	// Unschedulable is the reason if a pod cannot be scheduled.
	Unschedulable = unschedulable
	// ImagePullFailed is the reason if the image of a container cannot be had.
	ImagePullFailed = imagePullFailed
	// RolloutFailed is the reason once a rollout has passed its deadline. It is the only one that is stalled.
	RolloutFailed = "RolloutFailed"
)

// Reasons of the condition.
const (
	rolloutInProgress = "RolloutInProgress"
	notReady          = "PodNotReady"
	imagePullFailed   = "ImagePullFailed"
	configInvalid     = "PodConfigInvalid"
	crashLooping      = "CrashLooping"
	unschedulable     = "Unschedulable"
	quotaExceeded     = "QuotaExceeded"
	applyFailed       = "ApplyFailed"
)

const (
	// pause is the time between two looks at pods that are not ready. Pods are not watched: a
	// cluster has far more of them than Deployments of ours.
	pause = 15 * time.Second
	// most is the number of pods that are looked at. It leaves room for evicted pods, which stay listed.
	most = 500
)

// Unavailable returns why a Deployment does not have all its pods, ready and with the
// current template, as an Error in the given condition. It returns nil if it has.
func Unavailable(ctx context.Context, live client.Reader, d *appsv1.Deployment, condition string) (*status.Error, error) {
	problem := unavailable(d, nil)
	if problem == nil {
		return nil, nil
	}
	if d.Status.ObservedGeneration >= d.Generation && (problem.Reason == rolloutInProgress || problem.Reason == notReady) {
		pods := &corev1.PodList{}
		selector := client.MatchingLabels(d.Spec.Selector.MatchLabels)
		if err := live.List(ctx, pods, client.InNamespace(d.Namespace), selector, client.Limit(most)); err != nil {
			return nil, fmt.Errorf("list the pods of Deployment %s: %w", client.ObjectKeyFromObject(d), err)
		}
		problem = unavailable(d, pods.Items)
		problem.After = pause
	}
	if TimedOut(d) {
		Fail(d, problem)
	}
	problem.Condition = condition
	return problem, nil
}

// Changed returns the problem of a Deployment whose controller has not seen its spec yet.
func Changed() *status.Error {
	return status.Waiting("", rolloutInProgress, "waiting for Kubernetes to start the rollout")
}

// RolledOut reports whether all pods run the current template.
func RolledOut(d *appsv1.Deployment) bool {
	return d.DeletionTimestamp == nil && d.Status.ObservedGeneration >= d.Generation &&
		d.Status.UpdatedReplicas == d.Status.Replicas && d.Status.UpdatedReplicas >= ptr.Deref(d.Spec.Replicas, 1)
}

// Fail turns the problem of a Deployment into that of a failed rollout, unless a lost node is the cause.
func Fail(d *appsv1.Deployment, problem *status.Error) {
	if problem.Reason == NodeLost || problem.Reason == RolloutFailed {
		return
	}
	problem.Reason = RolloutFailed
	problem.Stalled = true
	problem.Message = fmt.Sprintf("the rollout has made no progress for %s: %s", deadline(d), problem.Message)
}

// AwaitsOldPods reports whether a Deployment with the strategy Recreate has made no attempt at a new pod yet. Kubernetes makes
// it when the last old pod has ended. A paused Deployment stops no pod, and waits for a person.
func AwaitsOldPods(d *appsv1.Deployment) bool {
	recreates := d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType && ptr.Deref(d.Spec.Replicas, 1) > 0
	isObserved := d.Status.ObservedGeneration > 0 && d.Status.ObservedGeneration >= d.Generation
	return recreates && !d.Spec.Paused && isObserved && d.Status.UpdatedReplicas == 0 && !IsRefused(d)
}

// IsRefused reports whether the cluster rejects the pods of a Deployment, as a quota or a policy does.
func IsRefused(d *appsv1.Deployment) bool {
	return message(d, appsv1.DeploymentReplicaFailure, corev1.ConditionTrue) != ""
}

// LastToEnd returns the terminating pod whose grace period ends last, or nil. Its DeletionTimestamp is that end.
func LastToEnd(pods []corev1.Pod) (last *corev1.Pod) {
	for i := range pods {
		pod := &pods[i]
		if pod.DeletionTimestamp != nil && !HasEnded(pod) && (last == nil || last.DeletionTimestamp.Before(pod.DeletionTimestamp)) {
			last = pod
		}
	}
	return last
}

// TimedOut reports whether the rollout of a Deployment has passed its deadline, and lacks pods. A deadline that passes while
// old pods end says nothing about the new template.
func TimedOut(d *appsv1.Deployment) bool {
	if AwaitsOldPods(d) {
		return false
	}
	isComplete := RolledOut(d) && d.Status.AvailableReplicas >= ptr.Deref(d.Spec.Replicas, 1)
	i := slices.IndexFunc(d.Status.Conditions, isDeadlineExceeded)
	return d.Status.ObservedGeneration >= d.Generation && !isComplete && i >= 0 && !isOfEarlierTemplate(d, &d.Status.Conditions[i])
}

// isOfEarlierTemplate reports whether a condition is older than the last apply, whose template has not had an attempt at a pod yet.
// Kubernetes keeps an exceeded deadline until the next rollout makes progress.
func isOfEarlierTemplate(d *appsv1.Deployment, c *appsv1.DeploymentCondition) bool {
	if d.Status.UpdatedReplicas > 0 || IsRefused(d) || c.LastUpdateTime.IsZero() {
		return false
	}
	return slices.ContainsFunc(d.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Operation == metav1.ManagedFieldsOperationApply && entry.Subresource == "" && c.LastUpdateTime.Before(entry.Time)
	})
}

func isDeadlineExceeded(c appsv1.DeploymentCondition) bool {
	return c.Type == appsv1.DeploymentProgressing && c.Status == corev1.ConditionFalse && c.Reason == "ProgressDeadlineExceeded"
}

func deadline(d *appsv1.Deployment) time.Duration {
	return time.Duration(ptr.Deref(d.Spec.ProgressDeadlineSeconds, 600)) * time.Second
}

// readiness says how many pods are ready. Old ones are taken to be, so that they never count for new ones.
func readiness(d *appsv1.Deployment) string {
	want, old := ptr.Deref(d.Spec.Replicas, 1), max(d.Status.Replicas-d.Status.UpdatedReplicas, 0)
	ready := min(max(d.Status.AvailableReplicas-old, 0), d.Status.UpdatedReplicas)
	if old == 0 {
		return fmt.Sprintf("%d of %d pods are ready", ready, want)
	}
	return fmt.Sprintf("%d of %d new pods are ready, beside %d old", ready, want, old)
}

// HasSettled reports whether the last rollout of a Deployment has completed. Pods that it lacks were lost or added since.
func HasSettled(d *appsv1.Deployment) bool {
	return isTakenForComplete(d) && d.Status.UpdatedReplicas == d.Status.Replicas
}

// LacksDeadline reports whether Kubernetes takes a rollout for complete, and so keeps no deadline, although the Deployment has old
// pods or no ready one. That happens after a suspension, and on a return to an existing ReplicaSet.
func LacksDeadline(d *appsv1.Deployment) bool {
	isDown := d.Status.AvailableReplicas == 0 && ptr.Deref(d.Spec.Replicas, 1) > 0
	return isTakenForComplete(d) && (isDown || d.Status.UpdatedReplicas < d.Status.Replicas)
}

func isTakenForComplete(d *appsv1.Deployment) bool {
	completed := slices.ContainsFunc(d.Status.Conditions, func(c appsv1.DeploymentCondition) bool {
		return c.Type == appsv1.DeploymentProgressing && c.Reason == rolloutComplete
	})
	return completed && d.Status.ObservedGeneration >= d.Generation
}

func unavailable(d *appsv1.Deployment, pods []corev1.Pod) *status.Error {
	want := ptr.Deref(d.Spec.Replicas, 1)
	refusal := message(d, appsv1.DeploymentReplicaFailure, corev1.ConditionTrue)
	is := func(reason, format string, args ...any) *status.Error {
		return status.Waiting("", reason, format, args...)
	}
	switch {
	case d.Status.ObservedGeneration < d.Generation:
		return Changed()
	case refusal != "" && status.IsQuota(refusal):
		return is(quotaExceeded, "the pods exceed a quota of the namespace: raise it, or lower the resources of the pods: %s", refusal)
	case refusal != "":
		return is(applyFailed, "the cluster rejects the pods: %s", refusal)
	case d.Status.AvailableReplicas >= want && RolledOut(d):
		return nil
	}
	hash := releaseHash(d, pods)
	relevant := slices.DeleteFunc(slices.Clone(pods), func(pod corev1.Pod) bool { return !affectsRelease(&pod, hash) })
	if found := Problem(relevant); found != nil {
		return found
	}
	if old := LastToEnd(pods); old != nil && AwaitsOldPods(d) {
		return is(rolloutInProgress, "new pods start when pod %s has terminated; its grace period lasts until %s",
			old.Name, old.DeletionTimestamp.UTC().Format(time.RFC3339))
	}
	return awaitedReadiness(d, relevant, lastEviction(pods, hash))
}

// awaitedReadiness returns the problem of a Deployment whose new pods can run, and are not ready. evicted may be nil.
func awaitedReadiness(d *appsv1.Deployment, pods []corev1.Pod, evicted *corev1.Pod) *status.Error {
	problem := status.Waiting("", rolloutInProgress, "%s", readiness(d))
	failsCheck := HasSettled(d) && slices.ContainsFunc(pods, wasReady)
	if failsCheck || evicted != nil || message(d, appsv1.DeploymentProgressing, corev1.ConditionFalse) != "" {
		problem.Reason = notReady
	}
	if evicted != nil {
		problem.Message += fmt.Sprintf(", after pod %s was evicted (%s)", evicted.Name, status.Shorten(evicted.Status.Message))
	}
	selector := metav1.FormatLabelSelector(d.Spec.Selector)
	if len(pods) > 0 && pods[0].Labels[hashLabel] != "" {
		selector += "," + hashLabel + "=" + pods[0].Labels[hashLabel]
	}
	describe := fmt.Sprintf(": see kubectl -n %s describe pods -l %s", d.Namespace, selector)
	switch unready := FindUnready(pods); {
	case unready != nil:
		problem.Message += fmt.Sprintf(", and %s: see kubectl -n %s logs -l %s -c %s",
			unready.Message, d.Namespace, selector, unready.Container)
	case failsCheck:
		problem.Message += ", and others fail their health check" + describe
	case problem.Reason == notReady:
		problem.Message += describe
	case d.Status.ReadyReplicas > d.Status.AvailableReplicas && d.Spec.MinReadySeconds > 0:
		problem.Message += fmt.Sprintf("; a pod counts once it has been ready for %ds", d.Spec.MinReadySeconds)
	}
	return problem
}

// podName begins the message of a refusal, and is different at each attempt.
var podName = regexp.MustCompile(`^pods "[^"]*" is forbidden: `)

// message returns the message of a Deployment's condition if it has this status, or "".
func message(d *appsv1.Deployment, conditionType appsv1.DeploymentConditionType, is corev1.ConditionStatus) string {
	for i := range d.Status.Conditions {
		if c := &d.Status.Conditions[i]; c.Type == conditionType && c.Status == is {
			return cmp.Or(status.Shorten(podName.ReplaceAllString(c.Message, "")), "no reason is given")
		}
	}
	return ""
}

// problem is what keeps a pod from being ready. The one with the lowest rank is reported. What
// all pods of a template have in common names no pod: the message would change, and the status
// be written, when another pod reports the same.
type problem struct {
	rank            int
	reason, message string
}

// Problem returns what keeps one of the pods from running, or nil. An ended pod counts only if it belongs to a Job.
func Problem(pods []corev1.Pod) *status.Error {
	if found := podProblem(pods); found != nil {
		return status.Waiting("", found.reason, "%s", found.message)
	}
	return nil
}

// whyUnscheduled returns the message for a pod that the scheduler has turned down. It does so until a new claim is bound.
func whyUnscheduled(cause string) string {
	text := "a pod cannot be scheduled: " + status.Shorten(cause)
	if strings.Contains(cause, "unbound immediate PersistentVolumeClaims") {
		text += status.NormalAtFirst
	}
	return text
}

func podProblem(pods []corev1.Pod) *problem {
	var found []*problem
	for i := range pods {
		pod := &pods[i]
		if isOnLostNode(pod) {
			found = append(found, lostNode(pod.Spec.NodeName))
		}
		if pod.DeletionTimestamp != nil || HasEnded(pod) && pod.Spec.RestartPolicy == corev1.RestartPolicyAlways {
			continue
		}
		for _, s := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			if p := containerProblem(pod, &s); p != nil {
				found = append(found, p)
			}
		}
		for _, c := range pod.Status.Conditions {
			if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse && c.Reason == corev1.PodReasonUnschedulable {
				found = append(found, &problem{3, unschedulable, whyUnscheduled(c.Message)})
			}
		}
	}
	if len(found) == 0 {
		return nil
	}
	return slices.MinFunc(found, func(a, b *problem) int { return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(a.message, b.message)) })
}

// containerProblem reads the state that the kubelet reports. The answer of a registry is
// left out: it may contain a signed address.
func containerProblem(pod *corev1.Pod, s *corev1.ContainerStatus) *problem {
	exit := exitProblem(pod, s)
	if waiting := s.State.Waiting; waiting != nil {
		switch waiting.Reason {
		case "CreateContainerConfigError", "CreateContainerError", "RunContainerError":
			if last := s.LastTerminationState.Terminated; exit != nil && last != nil && couldNotStart(last) {
				return exit // the same message as between two attempts
			}
			return &problem{0, configInvalid, fmt.Sprintf("container %s cannot start: %s", s.Name, status.Shorten(waiting.Message))}
		case "ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull", "ImageInspectError", "RegistryUnavailable", "SignatureValidationFailed":
			return &problem{1, imagePullFailed, fmt.Sprintf(
				"the image of container %s cannot be pulled: check its name and the pull secrets, "+
					"and see kubectl -n %s events --types=Warning", s.Name, pod.Namespace)}
		}
	}
	return exit
}
