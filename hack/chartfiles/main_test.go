package main

import (
	"os"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

const root = "../../"

func TestReadme(t *testing.T) {
	g := NewWithT(t)
	want, err := readme(root + chartPath)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(os.ReadFile(root+chartPath+"/README.md")).To(BeEquivalentTo(want), "run make generate")
	g.Expect(table("# -- Documented.\na: 1\nb: 2\n")).Error().To(MatchError(ContainSubstring("does not document b")))
}

func TestModuleManifests(t *testing.T) {
	_, missing := programs.Path("helm")
	programs.Need(t, missing)
	g := NewWithT(t)
	for _, module := range modules {
		want, err := manifest(t.Context(), root+chartPath, module)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(os.ReadFile(root+manifestPath(module))).To(BeEquivalentTo(want), "run make generate")
	}
}
