package adoption_test

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/adoption"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

// TestCannotAdopt starts from a Deployment and a Service that can be adopted, and checks whether a single change
// prevents the adoption.
func TestCannotAdopt(t *testing.T) {
	const prepared = `
deployment:
  spec:
    replicas: 2
    template: {metadata: {labels: {platform.steward.sh/application: shop}}, spec: {containers: [{ports: [{name: web}]}]}}
  status: {replicas: 2, updatedReplicas: 2}
service:
  spec: {selector: {platform.steward.sh/application: shop}}`
	port := func(fields string) string { return "service: {spec: {ports: [{" + fields + "}]}}" }
	for name, c := range map[string]struct{ change, want string }{
		"no Service":             {"service: null", ""},
		"no Deployment":          {"deployment: null", ""},
		"a port of the spec":     {port("name: web, port: 8080, targetPort: 8080"), ""},
		"another number":         {port("name: http, port: 80, targetPort: 8080"), ""},
		"a target by name":       {port("name: http, port: 80, targetPort: web"), ""},
		"an unknown target":      {port("name: http, port: 80, targetPort: http"), "its port 80 targets port http"},
		"no name":                {port("port: 80, targetPort: 8080"), "has no name"},
		"a name of the spec":     {port("name: web, port: 80, targetPort: 8080"), "rename the port in the spec"},
		"another name":           {port("name: http, port: 8080, targetPort: 8080"), "Use the Service's port name in spec.workload.ports"},
		"crossed ports":          {port("name: admin, port: 81, targetPort: 8080"), "a different container port"},
		"unnamed in the old pod": {port("name: admin, port: 81, targetPort: 81"), ""},
		"UDP":                    {port("name: web, port: 8080, targetPort: 8080, protocol: UDP"), "is not TCP"},

		"the old selector": {"service: {spec: {selector: {app: shop}}}", "the Service's only selector"},
		"no label":         {"deployment: {spec: {template: {metadata: {labels: null}}}}", "lack the label"},
		"more pods":        {"deployment: {spec: {replicas: 8}}", "it has 8 pods, but the Application would keep only 2"},
		"in a rollout":     {"deployment: {status: {replicas: 3}}", "the rollout of Deployment shop"},

		"a ServiceAccount":            {"account: {}", "ServiceAccount shop is not adopted, because it lacks the annotation"},
		"an annotated ServiceAccount": {`account: {metadata: {annotations: {platform.steward.sh/adopt: "true"}}}`, ""},
		"a ServiceAccount of Flux": {
			`account: {metadata: {annotations: {platform.steward.sh/adopt: "true"}, labels: {kustomize.toolkit.fluxcd.io/name: a}}}`,
			"Flux manages it",
		},

		"a controller": {
			"deployment: {metadata: {ownerReferences: [{kind: Rollout, name: a, controller: true}]}}",
			"Rollout a controls it",
		},
		"Helm": {
			"service: {metadata: {labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-name: a}}}",
			"Service shop is not adopted, because Helm manages it",
		},
		"Argo CD": {"deployment: {metadata: {annotations: {argocd.argoproj.io/tracking-id: a}}}", "Argo CD manages it"},
		"Flux":    {"deployment: {metadata: {labels: {kustomize.toolkit.fluxcd.io/name: a}}}", "Flux manages it"},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, "workload: {ports: [{name: web, containerPort: 8080}, {name: admin, containerPort: 81}]}")
			var old adoption.Adoptee
			f.Expect(yaml.Unmarshal([]byte(prepared), &old)).To(Succeed())
			f.Expect(yaml.Unmarshal([]byte(c.change), &old)).To(Succeed())
			if obstacle := adoption.CannotAdopt(f.App, f.Snap, old); c.want == "" {
				f.Expect(obstacle).To(BeNil())
			} else {
				f.Expect(obstacle).To(HaveField("Message", ContainSubstring(c.want)))
			}
		})
	}
}
