package promotion

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func TestSidecarsAreReviewed(t *testing.T) {
	g := NewWithT(t)
	application := &unstructured.Unstructured{}
	g.Expect(yaml.Unmarshal([]byte(`spec: {workload: {image: shop}, workers: [{name: mail, sidecars: [{name: proxy, image: "proxy:1",
  secretFiles: {/tls: certificate}, env: [{name: A, valueFrom: {secretKeyRef: {name: login, key: a}}}, {name: TOKEN, value: abc}]}]}]}`),
		&application.Object)).To(Succeed())
	g.Expect(requirements(application)).To(ContainElements(
		[2]string{"Image without evidence", "proxy:1"}, [2]string{"Secret", "certificate"}, [2]string{"Secret", "login"}))
	g.Expect(checkPromotable(valuesOf(application), valuesOf(application))).To(
		MatchError(HaveSuffix("into a Secret: workers[mail].sidecars[proxy].env[TOKEN].value")))
}

func TestMountsAndTheTokenAreRequirements(t *testing.T) {
	g := NewWithT(t)
	application := &unstructured.Unstructured{}
	g.Expect(yaml.Unmarshal([]byte(`
metadata: {name: shop}
spec:
  workload:
    image: shop:1
    apiToken: true
    mounts:
      - {path: /a, secret: tls, subPath: tls.key}
      - {path: /b, configMap: settings}
      - {path: /c, claim: media}
      - {path: /d, secretProviderClass: vault}`), &application.Object)).To(Succeed())
	g.Expect(requirements(application)).To(ConsistOf([][2]string{
		{"Secret", "tls"}, {"ConfigMap", "settings"}, {"PersistentVolumeClaim", "media"}, {"SecretProviderClass", "vault"},
		{"Kubernetes API permissions for", "ServiceAccount shop"}, {"Pull access to", "shop"},
	}))
	g.Expect(checkPromotable(valuesOf(application), valuesOf(application))).To(Succeed())
}

func TestHooksAndSourcesOfSidecarsAreReviewed(t *testing.T) {
	g := NewWithT(t)
	application := &unstructured.Unstructured{}
	g.Expect(yaml.Unmarshal([]byte(`
spec:
  workload:
    image: shop:1
    preStop: [deregister, --token, abc]
    sidecars: [{name: proxy, image: "proxy:1", envFrom: [{secretRef: {name: login}}, {configMapRef: {name: settings}}]}]`),
		&application.Object)).To(Succeed())
	g.Expect(requirements(application)).To(ContainElements([2]string{"Secret", "login"}, [2]string{"ConfigMap", "settings"}))
	g.Expect(checkPromotable(valuesOf(application), valuesOf(application))).To(
		MatchError(HaveSuffix("into a Secret: workload.preStop[2]")))
}
