package convert_test

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/convert"
)

// BenchmarkConvert converts services that are all in one namespace, each with a Service, an Ingress and an autoscaler.
func BenchmarkConvert(b *testing.B) {
	probes := "readinessProbe: {httpGet: {path: /ready, port: http}}, livenessProbe: {httpGet: {path: /live, port: http}}"
	for _, count := range []int{100, 1000, 4000} {
		b.Run(fmt.Sprint(count), func(b *testing.B) {
			var objects []*unstructured.Unstructured
			for i := range count {
				name := fmt.Sprint("shop-", i)
				own := strings.NewReplacer("shop", name, "public", name, "\t", " ")
				for _, manifest := range []string{deployment(probes), service, ingress("", "/", ""), autoscaler("v2", "")} {
					objects = append(objects, &unstructured.Unstructured{})
					if err := yaml.Unmarshal([]byte(own.Replace(manifest)), objects[len(objects)-1]); err != nil {
						b.Fatal(err)
					}
				}
			}
			for b.Loop() {
				result, err := convert.All(b.Context(), objects, convert.Options{Team: "a", Owner: "b",
					Namespace: "default"}, func(int) {})
				if err != nil || result.LosesFunction() {
					b.Fatal(err, result.Conversions[0].Lost)
				}
			}
			b.ReportMetric(b.Elapsed().Seconds()*1000/float64(b.N*count), "ms/Deployment")
		})
	}
}
