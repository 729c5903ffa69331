package workload

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// An image whose tag ends in one of these words has that flaw, such as shop:crashes or shop:2-crashes.
const (
	// Unpullable images are in no registry.
	Unpullable = "unpullable"
	// Crashes ends soon after each start.
	Crashes = "crashes"
	// Fails exits with an error. In a Deployment, the kubelet restarts it.
	Fails = "fails"
	// Hangs runs until the test ends it, also in a Job.
	Hangs = "hangs"
	// Huge fits on no node.
	Huge = "huge"
)

// PlayFlaw gives a pod the status that the flaw of its first image causes, if it has one.
func PlayFlaw(pod *corev1.Pod) {
	image := pod.Spec.Containers[0].Image
	failed := Exited(1)
	if pod.Spec.RestartPolicy == corev1.RestartPolicyAlways {
		failed = CrashLooping(1, 3)
	}
	for flaw, container := range map[string]corev1.ContainerStatus{
		Unpullable: Waiting("ErrImagePull", ""),
		Crashes:    CrashLooping(1, 3),
		Fails:      failed,
		Hangs:      Running(true),
	} {
		if strings.HasSuffix(image, flaw) {
			pod.Status = PodStatus(&pod.Spec, time.Now(), container)
		}
	}
	if strings.HasSuffix(image, Huge) {
		pod.Status = Unschedulable("Insufficient memory")
		pod.Spec.NodeName = ""
	}
}
