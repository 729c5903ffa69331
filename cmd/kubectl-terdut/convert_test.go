package main

import (
	"encoding/json"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
)

const (
	originalDeployment = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop, namespace: payments}
spec:
  replicas: 3
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers: [{name: web, image: "shop:1", ports: [{name: http, containerPort: 8080}], resources: {limits: {cpu: 0.5}}}]
`
	originalService = `
apiVersion: v1
kind: Service
metadata: {name: shop, namespace: payments}
spec: {selector: {app: shop}, ports: [{name: http, port: 80, targetPort: http}]}
`
	originalSecret = `
apiVersion: v1
kind: Secret
metadata: {name: shop, namespace: payments}
stringData: {PASSWORD: hunter2}
`
	withHostAlias = originalDeployment + "      hostAliases: [{ip: 192.0.2.1, hostnames: [old]}]\n"
)

func TestConvert(t *testing.T) {
	g := NewWithT(t)
	inDirectory(t, map[string]string{"old.yaml": strings.Join([]string{originalDeployment, originalService, originalSecret}, "---")})
	stdout, stderr, err := execute("convert -f old.yaml --team payments --owner payments@example.com")
	g.Expect(stdout, err).To(Equal(`apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: shop
  namespace: payments
spec:
  team: payments
  owner: payments@example.com
  workload:
    image: shop:1
    replicas: 3
    resources: {requests: {cpu: 500m}, limits: {cpu: 500m}}
    ports: [{name: http, containerPort: 8080, servicePort: 80}]
    apiToken: true
    podLabels: {app: shop}
  observability:
    metrics: {enabled: false}
`))
	g.Expect(stderr).To(HavePrefix("Converted Deployment shop with Service shop into Application shop.\nChanged:\n"))
	g.Expect(stderr).To(And(HaveSuffix("keep deploying them: Secret shop.\n"), Not(ContainSubstring("hunter2"))))

	inDirectory(t, map[string]string{"shop.yaml": stdout})
	_, stderr, err = execute("render --strict=all -f shop.yaml")
	g.Expect(err).NotTo(HaveOccurred(), stderr)
}

func TestConvertReportsALoss(t *testing.T) {
	g := NewWithT(t)
	inDirectory(t, map[string]string{"old.yaml": withHostAlias, "kustomization.yaml": "resources: [old.yaml]"})
	stdout, stderr, err := execute("convert -k . --team a --owner b")
	g.Expect(err).To(MatchError(errFinding))
	g.Expect(stdout).To(ContainSubstring("kind: Application"))
	g.Expect(stderr).To(ContainSubstring("\nLost:\n  spec.template.spec.hostAliases has no equivalent"))

	stdout, _, err = execute("convert -k . --team a --owner b -o json")
	g.Expect(err).To(MatchError(errFinding))
	var result struct {
		Conversions []struct {
			Application struct{ Kind string }
			Lost        []string
		}
	}
	g.Expect(json.Unmarshal([]byte(stdout), &result)).To(Succeed())
	g.Expect(result.Conversions).To(HaveExactElements(And(
		HaveField("Application.Kind", "Application"), HaveField("Lost", ConsistOf(ContainSubstring("hostAliases"))))))
}

func TestConvertLive(t *testing.T) {
	g := NewWithT(t)
	other := strings.NewReplacer("shop", "mail").Replace(originalDeployment)
	cluster := clustertest.New(t).Put(originalDeployment, other, originalService, originalSecret)
	cluster.Forbidden = []string{"Ingress"}
	stdout, stderr, err := executeIn(t, cluster, "convert deploy/shop --team a --owner b")
	g.Expect(stdout, err).To(And(
		ContainSubstring(`platform.steward.sh/adopt: "true"`), ContainSubstring("servicePort: 80"), Not(ContainSubstring("mail"))))
	g.Expect(stderr).To(And(ContainSubstring("do not cover them: Ingress"), ContainSubstring("Every key of Secret shop")))

	_, _, err = executeIn(t, cluster, "convert missing --team a --owner b")
	g.Expect(err).To(MatchError(ContainSubstring(`"missing" not found`)))
}

func TestConvertRejects(t *testing.T) {
	inDirectory(t, map[string]string{
		"service.yaml": originalService,
		"patch.yaml":   "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: shop}\nspec: {replicas: 2}",
		"number.yaml":  strings.Replace(originalDeployment, "name: web,", "name: web, env: [{name: PIN, value: 1234}],", 1),
	})
	for args, want := range map[string]string{
		"":                     "either a manifest",
		"shop -f service.yaml": "either a manifest",
		"statefulset/shop":     "is not a Deployment",
		"-f service.yaml":      "contains no Deployment",
		"-f patch.yaml":        "pass its directory with -k",
		"-f number.yaml":       "Deployment shop is not valid",
	} {
		_, _, err := execute("convert --team a --owner b " + args)
		NewWithT(t).Expect(err).To(MatchError(And(ContainSubstring(want), Not(ContainSubstring("1234")))), args)
	}
}
