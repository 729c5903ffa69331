package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

const (
	helpNotice = "<!-- Generated from --help by make generate. Do not edit. -->\n\n"

	commandsIntroduction = "# Commands\n\nThis page lists the commands of the [kubectl plugin](plugin.md). " +
		"Every command accepts the following flags:\n\n"

	flagsIntroduction = "# Operator flags\n\nIf you install the operator with Helm, set each flag through its " +
		"[chart value](../../charts/terdut-operator/README.md). If a flag has no chart value, pass it in `extraArgs`.\n\n"
)

var (
	// cobraFlag and goFlag match a flag in the help output of cobra and of the standard flag package, respectively. The
	// first group captures the flag's name and type, and the second captures its description.
	cobraFlag = regexp.MustCompile(`(?m)^ +((?:-\w, )?--\S+(?: \S+)?)  +(.+)$`)
	goFlag    = regexp.MustCompile(`(?m)^  (-.+)\n +\t(.+)$`)

	completion   = regexp.MustCompile(`(?m)^([a-z-]+)\t`)
	sectionTitle = regexp.MustCompile(`(?m)^[A-Z].*:$`)
	indentation  = regexp.MustCompile(`(?m)^  `)
)

// writeHelpPages builds the kubectl plugin and the operator, and generates a reference page from the help output of
// each.
func writeHelpPages(pages string) error {
	bin, err := os.MkdirTemp("", "reference-")
	if err != nil {
		return err
	}
	// A failure to remove the temporary directory is harmless.
	defer func() { _ = os.RemoveAll(bin) }()
	if _, err = output("go", "build", "-ldflags=-s -w", "-o", bin, "./cmd/kubectl-terdut", "./cmd/terdut-operator"); err != nil {
		return err
	}
	commands, err := commandsPage(filepath.Join(bin, "kubectl-terdut"))
	if err != nil {
		return err
	}
	if err = write(pages, "commands", helpNotice+commands); err != nil {
		return err
	}
	flags, err := flagsPage(filepath.Join(bin, "terdut-operator"))
	if err != nil {
		return err
	}
	return write(pages, "flags", helpNotice+flags)
}

func output(program string, args ...string) (string, error) {
	out, err := exec.Command(program, args...).CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w\n%s", filepath.Base(program), strings.Join(args, " "), err, out)
	}
	return string(out), nil
}

// commandsPage returns the Markdown page that documents the commands of the kubectl plugin. It discovers the commands
// through the plugin's shell completion.
func commandsPage(plugin string) (string, error) {
	names, err := output(plugin, "__complete", "")
	if err != nil {
		return "", err
	}
	var help, commands string
	for _, match := range completion.FindAllStringSubmatch(names, -1) {
		name := match[1]
		if name == "help" {
			continue
		}
		if help, err = output(plugin, name, "--help"); err != nil {
			return "", err
		}
		commands += describeCommand(name, help)
	}
	return commandsIntroduction + flagTable(cobraFlag, helpSection(help, "Global Flags")) + commands, nil
}

// describeCommand converts the help output of a cobra command to Markdown.
func describeCommand(name, help string) string {
	description, _, _ := strings.Cut(help, "\nUsage:\n")
	out := fmt.Sprintf("\n## %s\n\n`%s`\n\n", name, strings.TrimSpace(helpSection(help, "Usage")))
	out += text(strings.TrimSpace(description)) + "\n"
	if examples := helpSection(help, "Examples"); examples != "" {
		out += "\n```sh\n" + indentation.ReplaceAllString(examples, "") + "\n```\n"
	}
	if table := flagTable(cobraFlag, helpSection(help, "Flags")); table != "" {
		out += "\n" + table
	}
	return out
}

// helpSection returns the section with the given title from cobra's help output. It returns "" if there is no such
// section.
func helpSection(help, title string) string {
	_, rest, _ := strings.Cut(help, "\n"+title+":\n")
	return strings.TrimRight(sectionTitle.Split(rest, 2)[0], "\n")
}

// flagsPage returns the Markdown page that documents the flags of the operator and its subcommands.
func flagsPage(operator string) (string, error) {
	help, err := output(operator, "--help")
	if err != nil {
		return "", err
	}
	out := flagsIntroduction + flagTable(goFlag, help)
	for _, name := range []string{"release", "wait"} {
		if help, err = output(operator, name, "--help"); err != nil {
			return "", err
		}
		usage, rest, _ := strings.Cut(strings.TrimPrefix(help, "Usage: "), "\n")
		description := strings.TrimSpace(goFlag.Split(rest, 2)[0])
		out += fmt.Sprintf("\n## %s\n\n`%s`\n\n%s\n\n%s", name, usage, text(description), flagTable(goFlag, help))
	}
	return out, nil
}

// flagTable returns a Markdown table of the flags in a command's help output. It returns "" if the command has no flags
// other than --help.
func flagTable(pattern *regexp.Regexp, help string) string {
	// Remove the suffix that pflag prints after each boolean flag.
	help = strings.ReplaceAll(help, "[=true|false]", "")
	var rows string
	for _, match := range pattern.FindAllStringSubmatch(help, -1) {
		name := match[1]
		if name == "-h, --help" {
			continue
		}
		if !strings.Contains(name, "--") {
			// The standard flag package prints flags with one dash but also accepts two, so document them with two.
			name = "-" + name
		}
		rows += fmt.Sprintf("| `%s` | %s |\n", name, text(match[2]))
	}
	if rows == "" {
		return ""
	}
	return "| Flag | Meaning |\n|---|---|\n" + rows
}
