package main

import (
	"reflect"
	"regexp"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

const thingDefinition = `
group: example.com
scope: Cluster
names: {kind: Thing, shortNames: [th]}
versions:
- name: v1
  schema:
    openAPIV3Schema:
      description: Thing has a Secret <name>-key.
      properties:
        spec:
          required: [mode]
          properties:
            env: {description: env., type: array, items: {type: object, properties: {name: {type: string}}}}
            first: &part
              description: a part.
              type: object
              properties: {count: {description: count., type: integer, minimum: 1, maximum: 2147483647}}
              x-kubernetes-validations: [{rule: a, message: set count}]
            mode: {description: "a | b,\nor $(C).", type: string, enum: [a, b], default: a}
            second: *part
`

func TestPage(t *testing.T) {
	g := NewWithT(t)
	var crd apiextensionsv1.CustomResourceDefinitionSpec
	g.Expect(yaml.UnmarshalStrict([]byte(thingDefinition), &crd)).To(Succeed())
	type thing struct {
		Spec struct {
			Env *[]corev1.EnvVar `json:"env,omitempty"`
		} `json:"spec"`
	}
	got := page(&crd, reflect.TypeFor[thing]())
	for _, want := range []string{
		"`example.com/v1`, short name `th`, cluster-scoped.\n\nThing has a Secret \\<name>-key.\n",
		"| `env` | list of Kubernetes `EnvVar` | env. |\n",
		"| `first` | [object](#specfirst) | a part. |\n",
		"| `second` | [object](#specfirst) | a part. |\n",
		"| `mode` | string, **required** | a \\| b, or \\$(C).<br>Schema: default `a`; one of `a`, `b`. |\n",
		"| `count` | integer | count.<br>Schema: at least 1. |\n",
		"\n## spec.first\n",
		"\n- set count\n",
	} {
		g.Expect(got).To(ContainSubstring(want))
	}
	g.Expect(got).NotTo(MatchRegexp(`# spec\.(env|second)`))
}

func TestPageBeginsWithTheWorkload(t *testing.T) {
	g := NewWithT(t)
	crd, err := readCRD("../../config/crd/platform.steward.sh_applications.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	got := page(crd, reflect.TypeFor[steward.Application]())
	g.Expect(got).To(ContainSubstring("## spec\n\n| Field | Type | Description |\n|---|---|---|\n| `workload` |"))
	headings := regexp.MustCompile(`(?m)^##+ .*`).FindAllString(got, -1)
	g.Expect(headings[:2]).To(Equal([]string{"## spec", "## spec.workload"}))
	g.Expect(headings).To(ContainElements("### spec.workload.healthCheck", "### spec.workload.ports", "### spec.workload.sidecars"))
	g.Expect(headings).NotTo(ContainElement(MatchRegexp(`spec\.(jobs|migration|workers)\.`)))
}
