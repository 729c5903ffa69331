package process

import (
	"encoding/json"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// A changed Secret or ConfigMap value normally restarts the pods. While a release is held, the operator may withhold
// that restart, but a container that starts in the meantime reads the new value anyway. If the user then reverts the
// value, the pod template never changes, and that container would keep the value indefinitely. The operator therefore
// records on the Deployment when it withheld a restart, and later looks for containers that started at such a time.

// annotationWithheld is set on a Deployment for which a restart has been withheld. It contains a JSON array of periods.
const annotationWithheld = v1alpha1.Domain + "/withheld-values"

const (
	// maxPeriods limits the size of the annotation. Beyond that number, the oldest periods are merged.
	maxPeriods = 8
	// startDelay is the longest time between the moment at which the kubelet reads the values for a container, and the
	// moment at which the pod's status shows that the container has started.
	startDelay = 10 * time.Second
)

// values identifies the Secret and ConfigMap values that a pod template reads at one point in time.
type values struct {
	// All is a hash of all these values, and Secrets is a hash of those that come from Secrets.
	All     string `json:"all"`
	Secrets string `json:"secrets"`
}

// period is a span of time in which new containers read other values than the pods were rolled out with.
type period struct {
	Values values      `json:"values"`
	From   metav1.Time `json:"from"`
	// Until is zero while the period lasts.
	Until metav1.Time `json:"until,omitzero"`
}

// periods is the content of annotationWithheld, in chronological order.
type periods []period

// periodsOf returns the periods that are recorded on a Deployment. It ignores an annotation that cannot be decoded.
func periodsOf(deployment *appsv1.Deployment) (all periods) {
	if json.Unmarshal([]byte(deployment.Annotations[annotationWithheld]), &all) != nil {
		return nil
	}
	return all
}

// recordOn sets the annotation on a Deployment, or removes it if there are no periods.
func (all periods) recordOn(deployment *appsv1.Deployment) {
	if len(all) == 0 {
		delete(deployment.Annotations, annotationWithheld)
		return
	}
	text, _ := json.Marshal(all) // strings and times always marshal
	metav1.SetMetaDataAnnotation(&deployment.ObjectMeta, annotationWithheld, string(text))
}

// closed returns the periods with the last one ended, if it has not ended yet.
func (all periods) closed(now time.Time) periods {
	all = slices.Clone(all)
	if last := len(all) - 1; last >= 0 && all[last].Until.IsZero() {
		all[last].Until = metav1.NewTime(now).Rfc3339Copy()
	}
	return all
}

// withCurrent returns the periods with an open one for the given values.
func (all periods) withCurrent(current values, now time.Time) periods {
	if last := len(all) - 1; last >= 0 && all[last].Until.IsZero() && all[last].Values == current {
		return all
	}
	all = append(all.closed(now), period{Values: current, From: metav1.NewTime(now).Rfc3339Copy()})
	if len(all) > maxPeriods {
		// The merged period's values equal no real ones, so all containers that started in it count as outdated.
		all[1] = period{Values: values{All: "mixed", Secrets: "mixed"}, From: all[0].From, Until: all[1].Until}
		return all[1:]
	}
	return all
}

// outdatedPods returns the names of the pods with a container that has read other values than the current ones. All
// periods must have ended.
func (all periods) outdatedPods(members []corev1.Pod, current values) (names []string) {
	for i := range members {
		pod := &members[i]
		isOutdated := func(p period) bool { return p.Values != current && p.includesStartOf(pod) }
		if pod.DeletionTimestamp == nil && pod.Status.Phase != corev1.PodFailed && slices.ContainsFunc(all, isOutdated) {
			names = append(names, pod.Name)
		}
	}
	return names
}

// includesStartOf reports whether a container of the pod read its values during the period.
func (p period) includesStartOf(pod *corev1.Pod) bool {
	if !pod.CreationTimestamp.Before(&p.Until) {
		return false
	}
	return slices.ContainsFunc(startTimes(pod), func(start metav1.Time) bool {
		return !start.Before(&p.From) && !start.After(p.Until.Add(startDelay))
	})
}

// startTimes returns the start times of a pod's running containers, and of its finished init containers, which may have
// written a value to a file. A container that has crashed is omitted, because it reads the values again when it starts.
func startTimes(pod *corev1.Pod) (times []metav1.Time) {
	for _, container := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if running := container.State.Running; running != nil {
			times = append(times, running.StartedAt)
		}
	}
	for _, container := range pod.Status.InitContainerStatuses {
		if ended := container.State.Terminated; ended != nil && ended.ExitCode == 0 {
			times = append(times, ended.StartedAt)
		}
	}
	return times
}
