//go:build integration

package chart_test

import (
	"os"
	"testing"

	. "github.com/onsi/gomega"
)

func TestValuesOfThePlatformSample(t *testing.T) {
	g := NewWithT(t)
	values, err := os.ReadFile("../../../config/samples/platform/values.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(render(t, string(values))).To(And(
		ContainSubstring("--steward-backup-store=backups"), ContainSubstring("infra/public"), ContainSubstring("release=prometheus")))
}
