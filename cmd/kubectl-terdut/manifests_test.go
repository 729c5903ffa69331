package main

import (
	"encoding/json"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

func TestManifestsFormAnIndentedList(t *testing.T) {
	g := NewWithT(t)
	objects := []client.Object{}
	for range 3 {
		var out strings.Builder
		g.Expect((&plugin{out: &out, output: "json"}).manifests(objects)).To(Succeed())
		want, err := json.MarshalIndent(map[string]any{"apiVersion": "v1", "kind": "List", "items": objects}, "", "  ")
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(out.String()).To(Equal(string(want) + "\n"))
		objects = append(objects, resource.Team.Object("a", "b"))
	}
}
