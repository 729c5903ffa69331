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

	flagsIntroduction = "# Operator flags\n\nIf you install the operator with Helm, set each flag through its " +
		"[chart value](../../charts/terdut-operator/README.md). If a flag has no chart value, pass it in `extraArgs`.\n\n"
)

// flagHelp matches a flag in the help output of the standard flag package. The first group captures the flag's name and
// type, and the second captures its description.
var flagHelp = regexp.MustCompile(`(?m)^  (-.+)\n +\t(.+)$`)

// writeFlagsPage builds the operator, and generates a reference page from its help output.
func writeFlagsPage(pages string) error {
	bin, err := os.MkdirTemp("", "reference-")
	if err != nil {
		return err
	}
	// A failure to remove the temporary directory is harmless.
	defer func() { _ = os.RemoveAll(bin) }()
	if _, err = output("go", "build", "-ldflags=-s -w", "-o", bin, "./cmd/terdut-operator"); err != nil {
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

// flagsPage returns the Markdown page that documents the flags of the operator and its subcommands.
func flagsPage(operator string) (string, error) {
	help, err := output(operator, "--help")
	if err != nil {
		return "", err
	}
	out := flagsIntroduction + flagTable(help)
	for _, name := range []string{"release", "wait"} {
		if help, err = output(operator, name, "--help"); err != nil {
			return "", err
		}
		usage, rest, _ := strings.Cut(strings.TrimPrefix(help, "Usage: "), "\n")
		description := strings.TrimSpace(flagHelp.Split(rest, 2)[0])
		out += fmt.Sprintf("\n## %s\n\n`%s`\n\n%s\n\n%s", name, usage, text(description), flagTable(help))
	}
	return out, nil
}

// flagTable returns a Markdown table of the flags in a command's help output.
func flagTable(help string) string {
	out := "| Flag | Meaning |\n|---|---|\n"
	for _, match := range flagHelp.FindAllStringSubmatch(help, -1) {
		// The standard flag package prints flags with one dash but also accepts two, so document them with two.
		out += fmt.Sprintf("| `-%s` | %s |\n", match[1], text(match[2]))
	}
	return out
}
