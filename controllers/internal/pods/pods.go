// Package pods diagnoses why the pods of a Deployment or Job are not running or not ready, and describes the cause for
// a status condition. Start reading at [Unavailable] and [Problem]. The package also provides two settings for pod
// templates: a hash of Secret values, and tolerations for lost nodes.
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

// Condition reasons that other packages need to distinguish.
const (
	// Starting is the reason for a Deployment whose rollout is in progress and whose pods show no problem.
	Starting = rolloutInProgress
	// NodeLost is the reason if a pod is on a node that has stopped responding. It takes precedence over the other
	// problems that [Problem] finds in pods, and is never replaced by RolloutFailed. However, [Unavailable] reports a
	// pending spec change or rejected pods without checking for a lost node.
	NodeLost = "NodeLost"
	// Unschedulable is the reason if a pod cannot be scheduled.
	Unschedulable = unschedulable
	// ImagePullFailed is the reason if the image of a container cannot be pulled.
	ImagePullFailed = imagePullFailed
	// RolloutFailed is the reason if a rollout has exceeded its progress deadline. It is the only reason that this
	// package reports as stalled, meaning that it needs manual intervention.
	RolloutFailed = "RolloutFailed"
)

// The condition reasons that this package reports.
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
	// pollInterval is the polling interval while the pods of a Deployment are not ready. The operator polls instead of
	// watching pods, because a cluster has far more pods than the operator has Deployments.
	pollInterval = 15 * time.Second
	// maxListedPods is the maximum number of pods that are listed for one Deployment. It is generous because evicted
	// pods remain in the list.
	maxListedPods = 500
)

// Unavailable explains why a Deployment is not fully rolled out, as a status.Error for the given condition. It returns
// nil if all desired pods are available and use the current template. The second result is an error from listing the
// pods.
func Unavailable(ctx context.Context, live client.Reader, d *appsv1.Deployment, condition string) (*status.Error, error) {
	problem := unavailable(d, nil)
	if problem == nil {
		return nil, nil
	}
	if d.Status.ObservedGeneration >= d.Generation && (problem.Reason == rolloutInProgress || problem.Reason == notReady) {
		pods := &corev1.PodList{}
		selector := client.MatchingLabels(d.Spec.Selector.MatchLabels)
		if err := live.List(ctx, pods, client.InNamespace(d.Namespace), selector, client.Limit(maxListedPods)); err != nil {
			return nil, fmt.Errorf("list the pods of Deployment %s: %w", client.ObjectKeyFromObject(d), err)
		}
		problem = unavailable(d, pods.Items)
		problem.After = pollInterval
	}
	if TimedOut(d) {
		Fail(d, problem)
	}
	problem.Condition = condition
	return problem, nil
}

// Changed returns the error to report while the Deployment controller has not yet observed the latest spec of a
// Deployment.
func Changed() *status.Error {
	return status.Waiting("", rolloutInProgress, "waiting for Kubernetes to start the rollout")
}

// RolledOut reports whether a Deployment has all its desired pods and all of them use the current template. The pods do
// not have to be ready. It returns false if the Deployment is being deleted.
func RolledOut(d *appsv1.Deployment) bool {
	return d.DeletionTimestamp == nil && d.Status.ObservedGeneration >= d.Generation &&
		d.Status.UpdatedReplicas == d.Status.Replicas && d.Status.UpdatedReplicas >= ptr.Deref(d.Spec.Replicas, 1)
}

// Fail modifies the given error to report that the rollout of the Deployment has failed and needs manual intervention.
// It leaves the error unchanged if the cause is a lost node, or if the error already reports a failed rollout.
func Fail(d *appsv1.Deployment, problem *status.Error) {
	if problem.Reason == NodeLost || problem.Reason == RolloutFailed {
		return
	}
	problem.Reason = RolloutFailed
	problem.Stalled, problem.Starting = true, false
	problem.Message = fmt.Sprintf("the rollout has made no progress for %s: %s", deadline(d), problem.Message)
}

// AwaitsOldPods reports whether a Deployment with the Recreate strategy has not tried to create a new pod yet.
// Kubernetes only does so after the last old pod has terminated. The result is false for a paused Deployment, which
// does not terminate its old pods until a user resumes it.
func AwaitsOldPods(d *appsv1.Deployment) bool {
	recreates := d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType && ptr.Deref(d.Spec.Replicas, 1) > 0
	isObserved := d.Status.ObservedGeneration > 0 && d.Status.ObservedGeneration >= d.Generation
	return recreates && !d.Spec.Paused && isObserved && d.Status.UpdatedReplicas == 0 && !ArePodsRejected(d)
}

// ArePodsRejected reports whether the API server rejects the pods of a Deployment, for example because of a quota or an
// admission policy.
func ArePodsRejected(d *appsv1.Deployment) bool {
	return message(d, appsv1.DeploymentReplicaFailure, corev1.ConditionTrue) != ""
}

// LastToEnd returns the terminating pod whose grace period ends last, and nil if no pod is terminating. The pod's
// DeletionTimestamp is the end of its grace period.
func LastToEnd(pods []corev1.Pod) (last *corev1.Pod) {
	for i := range pods {
		pod := &pods[i]
		if pod.DeletionTimestamp != nil && !HasEnded(pod) && (last == nil || last.DeletionTimestamp.Before(pod.DeletionTimestamp)) {
			last = pod
		}
	}
	return last
}

// TimedOut reports whether the rollout of a Deployment has exceeded its progress deadline and is still incomplete. It
// ignores a deadline that passes while the Recreate strategy is waiting for old pods to terminate, because the new
// template has not been tried yet. It also ignores an exceeded deadline that is left over from an earlier template.
func TimedOut(d *appsv1.Deployment) bool {
	if AwaitsOldPods(d) {
		return false
	}
	isComplete := RolledOut(d) && d.Status.AvailableReplicas >= ptr.Deref(d.Spec.Replicas, 1)
	i := slices.IndexFunc(d.Status.Conditions, isDeadlineExceeded)
	return d.Status.ObservedGeneration >= d.Generation && !isComplete && i >= 0 && !isOfEarlierTemplate(d, &d.Status.Conditions[i])
}

// isOfEarlierTemplate reports whether a Deployment condition is left over from a previous pod template. That is the
// case if the condition predates the last apply, and Kubernetes has not yet tried to create a pod from the new
// template. Kubernetes keeps reporting ProgressDeadlineExceeded until the next rollout makes progress.
func isOfEarlierTemplate(d *appsv1.Deployment, c *appsv1.DeploymentCondition) bool {
	if d.Status.UpdatedReplicas > 0 || ArePodsRejected(d) || c.LastUpdateTime.IsZero() {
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

// readiness returns a message that states how many of a Deployment's new pods are ready. The status does not separate
// old from new available pods. All old pods are therefore assumed to be ready, so that they are never counted as ready
// new pods.
func readiness(d *appsv1.Deployment) string {
	want, old := ptr.Deref(d.Spec.Replicas, 1), max(d.Status.Replicas-d.Status.UpdatedReplicas, 0)
	ready := min(max(d.Status.AvailableReplicas-old, 0), d.Status.UpdatedReplicas)
	if old == 0 {
		return fmt.Sprintf("%d of %d pods are ready", ready, want)
	}
	return fmt.Sprintf("%d of %d new pods are ready (old pods remaining: %d)", ready, want, old)
}

// HasSettled reports whether the last rollout of a Deployment has completed. If such a Deployment is short of ready
// pods, those pods were lost or added after the rollout.
func HasSettled(d *appsv1.Deployment) bool {
	return isReportedComplete(d) && d.Status.UpdatedReplicas == d.Status.Replicas
}

// LacksDeadline reports whether Kubernetes considers a rollout complete although the Deployment still has old pods or
// has no available pod. Kubernetes does not enforce the progress deadline in this state. It occurs when a suspended
// Deployment is scaled up again, and when a Deployment returns to an existing ReplicaSet.
func LacksDeadline(d *appsv1.Deployment) bool {
	isDown := d.Status.AvailableReplicas == 0 && ptr.Deref(d.Spec.Replicas, 1) > 0
	return isReportedComplete(d) && (isDown || d.Status.UpdatedReplicas < d.Status.Replicas)
}

func isReportedComplete(d *appsv1.Deployment) bool {
	completed := slices.ContainsFunc(d.Status.Conditions, func(c appsv1.DeploymentCondition) bool {
		return c.Type == appsv1.DeploymentProgressing && c.Reason == rolloutComplete
	})
	return completed && d.Status.ObservedGeneration >= d.Generation
}

// unavailable explains why a Deployment is not fully rolled out, based on its status and the given pods. It returns nil
// if the rollout is complete and all pods are available.
func unavailable(d *appsv1.Deployment, pods []corev1.Pod) *status.Error {
	want := ptr.Deref(d.Spec.Replicas, 1)
	rejection := message(d, appsv1.DeploymentReplicaFailure, corev1.ConditionTrue)
	waiting := func(reason, format string, args ...any) *status.Error {
		return status.Waiting("", reason, format, args...)
	}
	switch {
	case d.Status.ObservedGeneration < d.Generation:
		return Changed()
	case rejection != "" && status.IsQuota(rejection):
		return waiting(quotaExceeded, "the pods exceed a quota of the namespace. Raise the quota, or lower the "+
			"resources of the pods. The API server reported: %s", rejection)
	case rejection != "":
		return waiting(applyFailed, "the cluster rejects the pods: %s", rejection)
	case d.Status.AvailableReplicas >= want && RolledOut(d):
		return nil
	}
	hash := releaseHash(d, pods)
	relevant := slices.DeleteFunc(slices.Clone(pods), func(pod corev1.Pod) bool { return !affectsRelease(&pod, hash) })
	if found := Problem(relevant); found != nil {
		return found
	}
	if old := LastToEnd(pods); old != nil && AwaitsOldPods(d) {
		return waiting(rolloutInProgress, "the new pods will start when the old pod %s has terminated. Its grace "+
			"period lasts until %s",
			old.Name, old.DeletionTimestamp.UTC().Format(time.RFC3339))
	}
	return awaitedReadiness(d, relevant, lastEviction(pods, hash))
}

// awaitedReadiness returns the error to report for a Deployment whose new pods are able to run but are not ready. The
// last parameter is an evicted pod to mention in the message, and may be nil.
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
	describe := fmt.Sprintf(". For details, run kubectl -n %s describe pods -l %s", d.Namespace, selector)
	switch unready, initializing := FindUnready(pods), RunningInitContainer(pods); {
	case unready != nil:
		problem.Message += fmt.Sprintf(", and %s. Check its logs with kubectl -n %s logs -l %s -c %s",
			unready.Message, d.Namespace, selector, unready.Container)
	case initializing != "":
		problem.Message += fmt.Sprintf(", and init container %s has not finished. Check its logs with "+
			"kubectl -n %s logs -l %s -c %[1]s", initializing, d.Namespace, selector)
	case failsCheck:
		problem.Message += ", and others fail their health check" + describe
	case problem.Reason == notReady:
		problem.Message += describe
	case d.Status.ReadyReplicas > d.Status.AvailableReplicas && d.Spec.MinReadySeconds > 0:
		problem.Message += fmt.Sprintf(". A pod is counted only after it has been ready for %ds", d.Spec.MinReadySeconds)
	}
	return problem
}

// podName matches the start of the message with which the API server rejects a pod. That part is removed from status
// messages, because it contains a pod name that differs on every attempt.
var podName = regexp.MustCompile(`^pods "[^"]*" is forbidden: `)

// message returns the shortened message of a Deployment condition. It returns an empty string if the Deployment has no
// condition with the given type and status.
func message(d *appsv1.Deployment, conditionType appsv1.DeploymentConditionType, is corev1.ConditionStatus) string {
	for i := range d.Status.Conditions {
		if c := &d.Status.Conditions[i]; c.Type == conditionType && c.Status == is {
			return cmp.Or(status.Shorten(podName.ReplaceAllString(c.Message, "")), "no reason is given")
		}
	}
	return ""
}

// problem describes why a pod is not ready. If several problems are found, the one with the lowest rank is reported.
//
// The message should not name a pod if the problem affects all pods of a template. Otherwise the message would change,
// and cause a status update, whenever a different pod reported the same problem.
type problem struct {
	rank            int
	reason, message string
	isNormalAtFirst bool
}

// Problem returns the most important problem that prevents any of the given pods from running, and nil if it finds
// none. In order of precedence, it detects a lost node, a container that cannot be started, an image that cannot be
// pulled, a crashing container, and an unschedulable pod.
//
// A terminating pod is only checked for a lost node. A pod that has succeeded or failed is ignored if its restart
// policy is Always, as in a Deployment. With any other policy, as in a Job, it is still examined.
func Problem(pods []corev1.Pod) *status.Error {
	found := podProblem(pods)
	if found == nil {
		return nil
	}
	waiting := status.Waiting("", found.reason, "%s", found.message)
	if found.isNormalAtFirst {
		return waiting.AtFirst()
	}
	return waiting
}

// unscheduled describes a pod that cannot be scheduled. An unbound PersistentVolumeClaim is normal during startup,
// because the scheduler reports it until a new claim is bound.
func unscheduled(cause string) *problem {
	return &problem{
		rank: 3, reason: unschedulable, message: "a pod cannot be scheduled: " + status.Shorten(cause),
		isNormalAtFirst: strings.Contains(cause, "unbound immediate PersistentVolumeClaims"),
	}
}

func podProblem(pods []corev1.Pod) *problem {
	var found []*problem
	for i := range pods {
		pod := &pods[i]
		if isOnLostNode(pod) {
			found = append(found, lostNode(pod.Spec.NodeName))
		}
		if pod.DeletionTimestamp != nil || (HasEnded(pod) && pod.Spec.RestartPolicy == corev1.RestartPolicyAlways) {
			continue
		}
		for _, s := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			if p := containerProblem(pod, &s); p != nil {
				found = append(found, p)
			}
		}
		for _, c := range pod.Status.Conditions {
			if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse && c.Reason == corev1.PodReasonUnschedulable {
				found = append(found, unscheduled(c.Message))
			}
		}
	}
	if len(found) == 0 {
		return nil
	}
	return slices.MinFunc(found, func(a, b *problem) int {
		return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(a.message, b.message))
	})
}

// containerProblem returns the problem shown by the kubelet's status for a container, and nil if there is none. For an
// image pull error, it omits the registry's response, which may contain a signed URL.
func containerProblem(pod *corev1.Pod, s *corev1.ContainerStatus) *problem {
	exit := exitProblem(pod, s)
	if waiting := s.State.Waiting; waiting != nil {
		switch waiting.Reason {
		case "CreateContainerConfigError", "CreateContainerError", "RunContainerError":
			if last := s.LastTerminationState.Terminated; exit != nil && last != nil && couldNotStart(last) {
				// Return the same message as between two start attempts, so that the status does not alternate between
				// two messages.
				return exit
			}
			return &problem{rank: 0, reason: configInvalid, message: fmt.Sprintf(
				"container %s cannot start: %s", s.Name, status.Shorten(waiting.Message))}
		case "ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull",
			"ImageInspectError", "RegistryUnavailable", "SignatureValidationFailed":
			return &problem{rank: 1, reason: imagePullFailed, message: fmt.Sprintf(
				"the image of container %s cannot be pulled. Check the image name and the pull secrets. For details, "+
					"run kubectl -n %s events --types=Warning", s.Name, pod.Namespace)}
		}
	}
	return exit
}
