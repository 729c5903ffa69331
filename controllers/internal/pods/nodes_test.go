package pods

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestLostNode(t *testing.T) {
	const (
		marked  = "{type: Ready, status: 'False'}, {type: ContainersReady, status: 'True'}"
		tainted = "{type: DisruptionTarget, status: 'True', reason: DeletionByTaintManager, " +
			"lastTransitionTime: '2026-12-20T14:05:00Z'}"
	)
	unreadySince := func(clock string) string {
		return "{type: Ready, status: 'False', reason: ContainersNotReady, lastTransitionTime: '2026-12-20T" + clock +
			"Z'}, {type: ContainersReady, status: 'False'}"
	}
	unready := unreadySince("14:00:00")
	for name, c := range map[string]struct {
		status      string
		terminating bool
		want        bool
	}{
		"marked as not ready":         {"conditions: [" + marked + "]", false, true},
		"evicted, and does not end":   {"conditions: [" + marked + ", " + tainted + "]", true, true},
		"was not ready, then evicted": {"conditions: [" + unready + ", " + tainted + "]", true, true},
		"evicted, then shuts down":    {"conditions: [" + unreadySince("14:05:10") + ", " + tainted + "]", true, false},
		"evicted, and stops at once":  {"conditions: [" + unreadySince("14:05:00") + ", " + tainted + "]", true, false},
		"not ready by itself":         {"conditions: [" + unready + "]", false, false},
		"waits for a readiness gate": {"conditions: [{type: Ready, status: 'False', reason: ReadinessGatesNotReady}, {type: " +
			"ContainersReady, status: 'True'}]", false, false},
		"drained": {"conditions: [" + unready +
			", {type: DisruptionTarget, status: 'True', reason: EvictionByEvictionAPI}]", true, false},
		"has ended": {"{phase: Failed, conditions: [" + unready + ", " + tainted + "]}", true, false},
	} {
		pod := podWith(t, c.status)
		pod.Spec.NodeName = "node-2"
		if c.terminating {
			pod.DeletionTimestamp = &metav1.Time{}
		}
		replacement := podWith(t, "conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: affinity}]")
		got := Problem([]corev1.Pod{replacement, pod})
		g := NewWithT(t)
		g.Expect(got.Reason == NodeLost).To(Equal(c.want), name)
		if c.want {
			const wayOut = "kubectl taint node node-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
			g.Expect(got.Message).To(ContainSubstring(wayOut), name)
		}
	}
}

func TestOwnTolerationsWin(t *testing.T) {
	for name, c := range map[string]struct {
		own  corev1.Toleration
		want []string
	}{
		"another taint": {corev1.Toleration{Key: "gpu"}, []string{corev1.TaintNodeNotReady, corev1.TaintNodeUnreachable}},
		"another effect": {corev1.Toleration{Effect: corev1.TaintEffectNoSchedule},
			[]string{corev1.TaintNodeNotReady, corev1.TaintNodeUnreachable}},
		"one of the two": {corev1.Toleration{Key: corev1.TaintNodeUnreachable}, []string{corev1.TaintNodeNotReady}},
		"all taints":     {corev1.Toleration{Operator: corev1.TolerationOpExists}, nil},
	} {
		var got []string
		for _, toleration := range LeaveLostNode([]corev1.Toleration{c.own}) {
			got = append(got, *toleration.Key)
		}
		NewWithT(t).Expect(got).To(Equal(c.want), name)
	}
}
