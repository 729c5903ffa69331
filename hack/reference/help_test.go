package main

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestFlagTableOfPackageFlag(t *testing.T) {
	help := "Usage of /tmp/operator:\n  -resync duration\n    \tinterval (default 10m0s)\n  -version\n    \tprint it\n"
	NewWithT(t).Expect(flagTable(help)).To(Equal(
		"| Flag | Meaning |\n|---|---|\n| `--resync duration` | interval (default 10m0s) |\n| `--version` | print it |\n"))
}
