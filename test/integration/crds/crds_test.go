//go:build integration

package crds

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
)

func TestPaths(t *testing.T) {
	g, dir := NewWithT(t), t.TempDir()
	projects := filepath.Join(dir, "argoproj.io_appprojects.yaml")
	g.Expect(os.WriteFile(projects, nil, 0o600)).To(Succeed())
	t.Setenv("REAL_CRDS", dir)
	g.Expect(Paths("argoproj.io_*.yaml")).To(ConsistOf(projects, HaveSuffix("test/integration/crds/argoproj.io_applications.yaml")))
	g.Expect(Paths("example.com_*.yaml")).Error().To(MatchError(ContainSubstring("no file")))

	t.Setenv("REAL_CRDS", filepath.Join(dir, "misspelled"))
	g.Expect(Paths("argoproj.io_*.yaml")).Error().To(MatchError(ContainSubstring("REAL_CRDS")))
}
