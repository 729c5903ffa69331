package sandbox

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func TestClaimsOfStatefulSets(t *testing.T) {
	const manifest = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {generation: 2, annotations: {%s}},
spec: {replicas: %d, persistentVolumeClaimRetentionPolicy: {whenScaled: %s}}, status: {observedGeneration: %d, replicas: %d}}`
	const stopped = `tendtech.io/stopped: "2"`
	for name, c := range map[string]struct {
		annotations, policy      string
		replicas, observed, pods int
		age                      time.Duration

		wouldLose  bool
		wantPolicy string
	}{
		"retains its claims":             {"", "Retain", 2, 2, 2, 0, false, "Retain"},
		"has pods":                       {"", "Delete", 2, 2, 1, time.Hour, true, "Delete"},
		"has no pods":                    {"", "Delete", 2, 2, 0, PodGrace, false, "Delete"},
		"may get pods before the quota":  {"", "Delete", 2, 2, 0, 0, true, "Delete"},
		"has an outdated status":         {"", "Delete", 2, 1, 0, time.Hour, true, "Delete"},
		"is scaled down by its owner":    {"", "Delete", 0, 2, 2, time.Hour, true, "Delete"},
		"is stopped":                     {stopped, "Delete", 0, 2, 0, time.Hour, false, "Delete"},
		"is stopped, and has pods":       {stopped, "Delete", 0, 2, 1, time.Hour, true, "Retain"},
		"is started again, and has pods": {stopped, "Delete", 2, 2, 1, time.Hour, true, "Delete"},
	} {
		t.Run(name, func(t *testing.T) {
			g, set := NewWithT(t), &unstructured.Unstructured{}
			g.Expect(yaml.Unmarshal(fmt.Appendf(nil, manifest, c.annotations, c.replicas, c.policy, c.observed, c.pods), set)).To(Succeed())
			g.Expect(WouldLoseClaims(set, c.age)).To(Equal(c.wouldLose))
			RescueClaims(set)
			g.Expect(set.Object["spec"]).To(HaveKeyWithValue("persistentVolumeClaimRetentionPolicy", HaveKeyWithValue("whenScaled", c.wantPolicy)))
		})
	}
}
