package main

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	"github.com/spf13/cobra/doc"
	"github.com/spf13/pflag"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/golden"
)

// TestCommandsPage checks that the reference page of the commands matches their help. make generate runs it with
// -update to write the page.
func TestCommandsPage(t *testing.T) {
	root := (&plugin{}).command()
	var page strings.Builder
	page.WriteString("<!-- Generated from --help by make generate. Do not edit. -->\n\n# Commands\n\n" +
		"This page lists the commands of the [kubectl plugin](plugin.md). Every command accepts the following " +
		"flags:\n\n```\n" + root.PersistentFlags().FlagUsages() + "```\n\n")
	// Do not repeat the global flags under each command.
	root.PersistentFlags().VisitAll(func(flag *pflag.Flag) { flag.Hidden = true })
	for _, cmd := range root.Commands() {
		// Without a parent, a command does not link to a page for the root command, which does not exist.
		cmd.Annotations = map[string]string{cobra.CommandDisplayNameAnnotation: cmd.CommandPath()}
		root.RemoveCommand(cmd)
		cmd.DisableAutoGenTag = true
		cmd.InitDefaultHelpFlag()
		cmd.Flag("help").Hidden = true
		hideBooleanValues(cmd)
		NewWithT(t).Expect(doc.GenMarkdown(cmd, &page)).To(Succeed())
	}
	// Give each command a single heading that is its name, because other pages link to anchors such as #export.
	headings := strings.NewReplacer("## kubectl terdut ", "## ", "### Synopsis\n\n", "", "### Options\n\n", "",
		"### Examples\n\n```", "```sh")
	golden.Compare(t, "../../docs/reference/commands.md", strings.TrimSuffix(headings.Replace(page.String()), "\n"))
}
