package main

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestRenderRefusesWhatTheOperatorRefuses(t *testing.T) {
	g := NewWithT(t)
	inDirectory(t, map[string]string{"shop.yaml": shop + "  workload: {image: a}\n"})
	for arguments, want := range map[string]string{
		"--steward-prober-address nonsense --steward-prober-domains example.com": `--steward-prober-address is "nonsense"`,
		"--steward-backup-store s3://bucket":                                     `--steward-backup-store is "s3://bucket"`,
		"--default-gateway public":                                               `--default-gateway is "public"`,
	} {
		stdout, _, err := execute("render -f shop.yaml " + arguments)
		g.Expect(err).To(MatchError(HavePrefix(want)))
		g.Expect(stdout).To(BeEmpty())
	}
}
