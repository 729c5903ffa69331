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
