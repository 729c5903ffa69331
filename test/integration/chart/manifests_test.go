//go:build integration

package chart_test

import (
	"os/exec"
	"regexp"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/golden"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/helm"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

// TestModuleManifests compares the manifests in config/modules with the chart, from which -update writes them.
func TestModuleManifests(t *testing.T) {
	const header = "# Generated from the chart by go test -tags integration ./test/integration/chart -update. Do not edit.\n"
	helmOnly := regexp.MustCompile(`(?m)^ *(# Source|helm.sh/chart|app.kubernetes.io/managed-by): .*\n`)
	h := helm.Helm{Home: t.TempDir()}
	for _, module := range []string{"steward", "tend"} {
		got, err := h.Run(t.Context(), "template", "terdut-operator", chart, "--namespace="+module+"-system",
			"--set=modules.steward.site.waitImage=none", // Kustomize does not replace an image in an argument
			"--set=crds.upgrade=false,modules.terdut.enabled=false,modules."+module+".enabled=true")
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		plain := helmOnly.ReplaceAllString(withoutEmptyDocuments(withoutEmptyLines(got)), "")
		golden.Compare(t, "../../../config/modules/"+module+"/operator.yaml", header+plain)
	}
}

// TestKustomizedDefinitions counts definitions by API group. Paths of earlier releases must keep all, or pruning would delete some.
func TestKustomizedDefinitions(t *testing.T) {
	g := NewWithT(t)
	kubectl, err := programs.Path("kubectl")
	g.Expect(err).NotTo(HaveOccurred())
	all := map[string]int{"terdut.ryuvia.com": 5, "platform.steward.sh": 1, "tendtech.io": 2}
	for path, want := range map[string]map[string]int{
		"crd": all, "default": all, "namespaced": all,
		"modules/terdut": {"terdut.ryuvia.com": 5}, "modules/steward": {"platform.steward.sh": 1}, "modules/tend": {"tendtech.io": 2},
	} {
		output, err := exec.CommandContext(t.Context(), kubectl, "kustomize", "../../../config/"+path).CombinedOutput()
		g.Expect(err).NotTo(HaveOccurred(), "%s", output)
		got := map[string]int{}
		for _, match := range regexp.MustCompile(`\n  group: (.*)`).FindAllStringSubmatch(string(output), -1) {
			got[match[1]]++
		}
		g.Expect(got).To(Equal(want), path)
	}
}
