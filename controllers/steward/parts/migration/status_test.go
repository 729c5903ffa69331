package migration

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestPodFailure(t *testing.T) {
	for want, ended := range map[string]*corev1.ContainerStateTerminated{
		"has failed: see kubectl -n prod logs m":                                                   nil,
		"has failed with exit code 137 (OOMKilled): see kubectl -n prod logs m":                    {ExitCode: 137, Reason: "OOMKilled"},
		"could not be started: check its command and args, and see kubectl -n prod describe pod m": {ExitCode: 128, Reason: "StartError"},
	} {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "m"}}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{State: corev1.ContainerState{Terminated: ended}}}
		NewWithT(t).Expect(podFailure(pod)).To(Equal(want))
	}
}
