package process

import (
	"encoding/json"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// A changed Secret or ConfigMap value normally restarts the pods. While a release is held, the operator may withhold
// that restart, but a container that starts in the meantime reads the new value anyway. If the user then reverts the
// value, the pod template never changes, and that container would keep the value indefinitely. The operator therefore
// records on the Deployment when it withheld a restart, and later looks for containers that started at such a time.

// annotationWithheld is set on a Deployment for which a restart has been withheld. It contains a JSON array with one
// period. Operator version 0.11 stored up to eight periods, in chronological order.
const annotationWithheld = v1alpha1.Domain + "/withheld-values"

// startDelay is the longest time between the moment at which the kubelet reads the values for a container, and the
// moment at which the pod's status shows that the container has started.
const startDelay = 10 * time.Second

// period is a span of time in which new containers may have read other values than the pods were rolled out with. The
// zero value means that no restart was withheld.
type period struct {
	// Values identifies the values that these containers read. A hash is empty if it changed within the period.
	Values live.Hashes `json:"values"`
	From   metav1.Time `json:"from"`
	// Until is zero while the period lasts.
	Until metav1.Time `json:"until,omitzero"`
}

// periodOf returns the period that is recorded on a Deployment. It ignores an annotation that cannot be decoded.
func periodOf(deployment *appsv1.Deployment) (whole period) {
	var stored []period
	if json.Unmarshal([]byte(deployment.Annotations[annotationWithheld]), &stored) != nil {
		return period{}
	}
	for _, p := range stored {
		whole = whole.through(p)
	}
	return whole
}

// recordOn sets the annotation on a Deployment, or removes it if the period is the zero value.
func (p period) recordOn(deployment *appsv1.Deployment) {
	if p.From.IsZero() {
		delete(deployment.Annotations, annotationWithheld)
		return
	}
	text, _ := json.Marshal([]period{p}) // strings and times always marshal
	metav1.SetMetaDataAnnotation(&deployment.ObjectMeta, annotationWithheld, string(text))
}

// through returns a period from the start of p to the end of a later period. It includes any time between the two, so a
// container that started then causes a needless restart.
func (p period) through(later period) period {
	if p.From.IsZero() {
		return later
	}
	later.From = p.From
	if later.Values.All != p.Values.All {
		later.Values.All = ""
	}
	if later.Values.Secrets != p.Values.Secrets {
		later.Values.Secrets = ""
	}
	return later
}

// ended returns the period with the given end, unless it has ended before.
func (p period) ended(now time.Time) period {
	if p.Until.IsZero() {
		p.Until = metav1.NewTime(now).Rfc3339Copy()
	}
	return p
}

// outdatedPods returns the names of the pods with a container that may have read other values than the current ones.
// The period must have ended.
func (p period) outdatedPods(members []corev1.Pod, current live.Hashes) (names []string) {
	if p.Values == current {
		return nil
	}
	isWithin := func(start metav1.Time) bool { return !start.Before(&p.From) && !start.After(p.Until.Add(startDelay)) }
	for i := range members {
		pod := &members[i]
		isAlive := pod.DeletionTimestamp == nil && pod.Status.Phase != corev1.PodFailed
		if isAlive && pod.CreationTimestamp.Before(&p.Until) && slices.ContainsFunc(startTimes(pod), isWithin) {
			names = append(names, pod.Name)
		}
	}
	return names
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
