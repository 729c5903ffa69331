package pods

import (
	"cmp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// podOf returns a pod that was created the given number of minutes after 10:00. It uses release as both its
// pod-template-hash label and its image.
func podOf(t *testing.T, release string, minute int, state string) corev1.Pod {
	t.Helper()
	pod := shopPod(t, healthz+", image: "+release, state)
	pod.Name = "shop-" + release
	pod.Labels = map[string]string{"pod-template-hash": release}
	pod.CreationTimestamp = metav1.Date(2026, 1, 1, 10, minute, 0, 0, time.UTC)
	pod.Status.Conditions[0].LastTransitionTime = pod.CreationTimestamp
	return pod
}

// evictedPod returns a pod that the kubelet evicted the given number of minutes after 10:00.
func evictedPod(t *testing.T, release string, minute int) corev1.Pod {
	t.Helper()
	pod := podOf(t, release, minute, "restartCount: 1, state: {terminated: {exitCode: 137, reason: ContainerStatusUnknown}}")
	pod.CreationTimestamp = metav1.NewTime(pod.CreationTimestamp.Add(-5 * time.Minute))
	pod.Status.Phase = corev1.PodFailed
	pod.Status.Reason = "Evicted"
	pod.Status.Message = "low on memory"
	return pod
}

const killedForMemory = "restartCount: 2, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}"

func TestReleaseIsJudgedByItsOwnPods(t *testing.T) {
	const check = "GET /healthz"
	starting := podOf(t, "new", 0, runningSince("10:00"))
	mutated := *starting.DeepCopy()
	mutated.Spec.Containers[0].Image = "mirror/new"
	failsLater := *starting.DeepCopy()
	failsLater.Status.Conditions[0].LastTransitionTime = metav1.NewTime(starting.CreationTimestamp.Add(time.Hour))
	lost := podWith(t, "conditions: [{type: Ready, status: 'False'}, {type: ContainersReady, status: 'True'}]")
	lost.Spec.NodeName = "gone"
	for name, c := range map[string]struct {
		own, other   corev1.Pod
		reason, says string
	}{
		"an evicted old pod":            {starting, evictedPod(t, "old", 0), Starting, check},
		"an old pod without memory":     {starting, podOf(t, "old", -9, killedForMemory), Starting, check},
		"a newer pod before a rollback": {starting, podOf(t, "old", 9, killedForMemory), Starting, "pod-template-hash=new"},
		"admission changes the image":   {mutated, podOf(t, "old", -9, killedForMemory), Starting, check},
		"an eviction before a rollback": {starting, evictedPod(t, "new", -9), Starting, check},
		"an eviction that was overcome": {failsLater, evictedPod(t, "new", 0), Starting, check},
		"an evicted pod of the release": {starting, evictedPod(t, "new", 0), notReady, "shop-new was evicted (low on memory)"},
		"a new pod without memory":      {starting, podOf(t, "new", -1, killedForMemory), crashLooping, outOfMemory},
		"an old pod on a lost node":     {starting, lost, NodeLost, "node gone"},
	} {
		d := readyDeployment(2, down)
		d.Spec.Template.Spec = starting.Spec
		if got := unavailable(d, []corev1.Pod{c.other, c.own}); got.Reason != c.reason || !strings.Contains(got.Message, c.says) {
			t.Errorf("%s: got %v, want %s with %q", name, got, c.reason, c.says)
		}
	}
}

func TestReleaseHash(t *testing.T) {
	applied := metav1.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)
	progress := func(reason, message string, secondsAfterApply int) []appsv1.DeploymentCondition {
		updated := metav1.NewTime(applied.Add(time.Duration(secondsAfterApply) * time.Second))
		return []appsv1.DeploymentCondition{
			{Type: appsv1.DeploymentProgressing, Reason: reason, Message: message, LastUpdateTime: updated},
		}
	}
	const (
		namesNew = `ReplicaSet "shop-new" is progressing.`
		namesOld = `ReplicaSet "shop-old" has timed out progressing.`
	)
	paused := progress("DeploymentPaused", "Deployment is paused", 5)
	// The release has one unready pod, and all old pods are younger than that pod.
	for name, c := range map[string]struct {
		conditions []appsv1.DeploymentCondition
		// image is the image in the pod template. If it is empty, the template matches no pod, as happens when an
		// admission webhook rewrites the pods' images.
		image       string
		oldPods     int
		oldAreReady bool
	}{
		"named":                        {conditions: progress("ReplicaSetUpdated", namesNew, 5), oldPods: 1},
		"named, and old pods match":    {conditions: progress("ReplicaSetUpdated", namesNew, 5), oldPods: 1, image: "old"},
		"named before another edit":    {conditions: progress("ReplicaSetUpdated", namesNew, -5), oldPods: 1},
		"outdated by a rollback":       {conditions: progress("ProgressDeadlineExceeded", namesOld, -5), oldPods: 2},
		"outdated in the same second":  {conditions: progress("ProgressDeadlineExceeded", namesOld, 0), oldPods: 1, image: "new"},
		"an earlier completed rollout": {conditions: progress(rolloutComplete, namesOld, 5), oldPods: 1, oldAreReady: true},
		"paused, with more old pods":   {conditions: paused, oldPods: 2},
		"paused, with a ready old pod": {conditions: paused, oldPods: 1, oldAreReady: true},
		"paused, without admission":    {conditions: paused, oldPods: 1, image: "new"},
		"without a progress deadline":  {oldPods: 2},
	} {
		d := readyDeployment(1, down)
		d.Status.Conditions = c.conditions
		d.ManagedFields = []metav1.ManagedFieldsEntry{
			{Time: &applied},
			{Time: &metav1.Time{Time: applied.Add(time.Hour)}, Subresource: "scale"},
		}
		d.Spec.Template.Spec.Containers = []corev1.Container{{Image: cmp.Or(c.image, "before-admission")}}
		pods := []corev1.Pod{podOf(t, "new", 0, killedForMemory)}
		for range c.oldPods {
			old := podOf(t, "old", 9, runningSince("10:09"))
			if c.oldAreReady {
				old.Status.Conditions[0].Status = corev1.ConditionTrue
			}
			pods = append(pods, old)
		}
		if got := releaseHash(d, pods); got != "new" {
			t.Errorf("%s: got hash %q, want new", name, got)
		}
	}
}

func TestRecreateNamesTheOldPodThatTerminates(t *testing.T) {
	d := readyDeployment(1, down)
	d.Spec.Strategy.Type = appsv1.RecreateDeploymentStrategyType
	d.Status.UpdatedReplicas = 0
	ending := podOf(t, "old", 0, killedForMemory)
	ending.DeletionTimestamp = &ending.CreationTimestamp
	got := unavailable(d, []corev1.Pod{evictedPod(t, "old", 0), podOf(t, "older", -9, killedForMemory), ending})
	NewWithT(t).Expect(got.Message).To(ContainSubstring("pod shop-old has terminated"))
}

func TestOnlyJobsGetTheirCauseFromEndedPods(t *testing.T) {
	g := NewWithT(t)
	ended := []corev1.Pod{evictedPod(t, "old", 0)}
	g.Expect(Problem(ended)).To(BeNil())
	ended[0].Spec.RestartPolicy = corev1.RestartPolicyOnFailure
	g.Expect(Problem(ended)).To(MatchError(ContainSubstring("code 137")))
}

func TestUnboundClaimIsNormalUntilTheRolloutFails(t *testing.T) {
	g := NewWithT(t)
	unscheduled := func(cause string) []corev1.Pod {
		return []corev1.Pod{{Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{
			Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: cause,
		}}}}}
	}
	g.Expect(Problem(unscheduled("Insufficient cpu")).Starting).To(BeFalse())

	unbound := Problem(unscheduled("pod has unbound immediate PersistentVolumeClaims"))
	g.Expect(unbound.Starting).To(BeTrue())
	Fail(&appsv1.Deployment{}, unbound)
	g.Expect(unbound.Starting).To(BeFalse())
}
