package main

import (
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
)

func TestDescribeCommand(t *testing.T) {
	root := &cobra.Command{Use: "tool"}
	root.PersistentFlags().String("context", "", "a global flag")
	logs := &cobra.Command{Use: "logs NAME", Example: "  tool logs a\n\n  tool logs b", Run: func(*cobra.Command, []string) {}}
	logs.Flags().BoolP("follow", "f", false, "go on")
	logs.Flags().Int("tail", 100, "<n>|all")
	root.AddCommand(logs)
	logs.InitDefaultHelpFlag()

	NewWithT(t).Expect(describeCommand("logs", "Print logs.\n\n"+logs.UsageString())).To(Equal(
		"\n## logs\n\n`tool logs NAME [flags]`\n\nPrint logs.\n\n" +
			"```sh\ntool logs a\n\ntool logs b\n```\n\n" +
			"| Flag | Meaning |\n|---|---|\n" +
			"| `-f, --follow` | go on |\n" +
			"| `--tail int` | \\<n>\\|all (default 100) |\n"))
}

func TestFlagTableOfPackageFlag(t *testing.T) {
	help := "Usage of /tmp/operator:\n  -resync duration\n    \tinterval (default 10m0s)\n  -version\n    \tprint it\n"
	NewWithT(t).Expect(flagTable(goFlag, help)).To(Equal(
		"| Flag | Meaning |\n|---|---|\n| `--resync duration` | interval (default 10m0s) |\n| `--version` | print it |\n"))
}
