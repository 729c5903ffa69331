package adoption_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/adoption"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

// TestOtherSelectors adopts the pods of the Helm release "prod" of the chart "web". The new pods keep the chart's name
// label, but their instance label changes.
func TestOtherSelectors(t *testing.T) {
	const (
		prepared = `
deployment:
  spec:
    template:
      metadata:
        labels: {platform.steward.sh/application: shop, app.kubernetes.io/name: web, app.kubernetes.io/instance: prod}
  status: {replicas: 1, updatedReplicas: 1}`
		byName     = "podSelector: {matchLabels: {app.kubernetes.io/name: web}}"
		byInstance = "podSelector: {matchLabels: {app.kubernetes.io/instance: prod}}"
		byOurLabel = "podSelector: {matchLabels: {platform.steward.sh/application: shop}}"
		lostPolicy = "NetworkPolicy other selects its pods, but would not select the new ones"
	)
	service := func(selector string) string {
		return "services: [{metadata: {name: other}, spec: {selector: {" + selector + "}}}]"
	}
	policy := func(spec string) string { return "policies: [{metadata: {name: other}, spec: {" + spec + "}}]" }
	for name, c := range map[string]struct{ objects, want string }{
		"a Service by name":          {service("app.kubernetes.io/name: web"), ""},
		"a Service by instance":      {service("app.kubernetes.io/instance: prod"), "Service other selects its pods"},
		"a Service of other pods":    {service("app: blog"), ""},
		"a Service without selector": {service(""), ""},

		"a policy by name":      {policy(byName), ""},
		"a policy by instance":  {policy(byInstance), lostPolicy},
		"a policy for all pods": {policy(""), ""},
		"an expression": {
			policy("podSelector: {matchExpressions: [{key: app.kubernetes.io/instance, operator: In, values: [prod]}]}"),
			lostPolicy,
		},
		"a client":            {policy("ingress: [{from: [{" + byInstance + "}]}]"), lostPolicy},
		"a destination":       {policy("egress: [{to: [{" + byInstance + "}]}]"), lostPolicy},
		"old and new clients": {policy("ingress: [{from: [{" + byInstance + "}, {" + byOurLabel + "}]}]"), ""},
		"a client in another namespace": {
			policy("ingress: [{from: [{" + byInstance + ", namespaceSelector: {matchLabels: {team: other}}}]}]"), "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, "workload: {podLabels: {app.kubernetes.io/name: web}}")
			var old adoption.Adoptee
			var others struct {
				Services []corev1.Service
				Policies []networkingv1.NetworkPolicy
			}
			f.Expect(yaml.Unmarshal([]byte(prepared), &old)).To(Succeed())
			f.Expect(yaml.UnmarshalStrict([]byte(c.objects), &others)).To(Succeed())
			old.Selectors = adoption.SelectorsOf(others.Services, others.Policies)
			if obstacle := adoption.CannotAdopt(f.App, f.Snap, old); c.want == "" {
				f.Expect(obstacle).To(BeNil())
			} else {
				f.Expect(obstacle).To(HaveField("Message", ContainSubstring(c.want)))
			}
		})
	}
}
