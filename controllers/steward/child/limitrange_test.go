package child_test

import (
	"encoding/json"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func TestClientResources(t *testing.T) {
	for _, c := range []struct {
		rules      string
		containers int64
		want       string
	}{
		{"", 2, "{cpu: 100m, memory: 64Mi}"},
		{"{type: Container, default: {cpu: 1, memory: 1Gi}, maxLimitRequestRatio: {cpu: 2}}", 2, "{cpu: 100m, memory: 64Mi}"},
		{"{type: Container, min: {cpu: 250m, memory: 100Mi}}", 2, "{cpu: 250m, memory: 100Mi}"},
		{"{type: Container, max: {cpu: 50m}}", 2, "{cpu: 50m, memory: 64Mi}"},
		{"{type: Pod, min: {memory: 201Mi}, max: {cpu: 151m}}", 1, "{cpu: 100m, memory: 201Mi}"},
		{"{type: Pod, min: {memory: 201Mi}, max: {cpu: 151m}}", 2, "{cpu: 75m, memory: 101Mi}"},
	} {
		rules := *objects.Parse[[]corev1.LimitRangeItem](t, "["+c.rules+"]")
		want := "{requests: " + c.want + ", limits: " + c.want + "}"
		NewWithT(t).Expect(json.Marshal(child.ClientResources(rules, c.containers))).To(MatchYAML(want), "%+v", c)
	}
}
