package process

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

func TestPodsThatReadWithheldValues(t *testing.T) {
	const (
		first  = `{"values":{"all":"a","secrets":"s"},"from":"2027-01-01T10:00:00Z","until":"2027-01-01T11:00:00Z"}`
		second = `{"values":{"all":"b","secrets":"s"},"from":"2027-01-01T12:00:00Z"}`
		mixed  = `{"values":{"all":"mixed","secrets":"mixed"},"from":"2027-01-01T10:00:00Z","until":"2027-01-01T12:00:00Z"}`
	)
	at := func(hour int) metav1.Time { return metav1.Date(2027, 1, 1, hour, 30, 0, 0, time.UTC) }
	var members []corev1.Pod
	for name, hour := range map[string]int{"before": 9, "first": 10, "between": 11, "second": 12, "after": 14} {
		running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: at(hour)}}
		members = append(members, corev1.Pod{
			Name: name, CreationTimestamp: at(hour),
			Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{State: running}}},
		})
	}
	for name, c := range map[string]struct {
		stored, current string
		outdated        []string
		secrets         string
	}{
		"reverted":                {first, "old", []string{"first"}, "s"},
		"kept":                    {first, "a", nil, "s"},
		"two periods of 0.11":     {first + "," + second, "b", []string{"first", "between", "second"}, "s"},
		"a merged period of 0.11": {mixed + "," + second, "b", []string{"first", "between", "second"}, ""},
	} {
		g := NewWithT(t)
		deployment := &appsv1.Deployment{Annotations: map[string]string{annotationWithheld: "[" + c.stored + "]"}}
		periodOf(deployment).recordOn(deployment)
		recorded := periodOf(deployment).ended(at(13).Time)
		g.Expect(recorded.outdatedPods(members, live.Hashes{All: c.current, Secrets: "s"})).To(ConsistOf(c.outdated), name)
		g.Expect(recorded.Values.Secrets).To(Equal(c.secrets), name)
	}
}
