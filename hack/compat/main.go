// Command compat checks the working tree against the operator versions listed in releases.yaml. It fails if a CRD field
// of any release was removed or changed incompatibly, or an exported Go name, a chart value, a flag or a command of the
// latest release. Run it in the hack/compat directory.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

const releasesFile = "hack/compat/releases.yaml"

// history is the content of releases.yaml.
type history struct {
	// Releases is sorted from oldest to latest.
	Releases   []release
	Exceptions []exception
}

type release struct {
	Version, Commit string
}

// exception lists incompatible changes that are accepted.
type exception struct {
	// Changelog is a quotation from the upgrade step that covers the changes.
	Changelog string
	// Changes must be written exactly as this command prints them.
	Changes []string
}

// A comparer returns the incompatible changes between two source trees.
type comparer func(old, current string) ([]string, error)

func main() {
	if err := run("../..", os.Stdout); err != nil {
		fmt.Fprintf(os.Stderr, "compat: %v\n", err)
		os.Exit(1)
	}
}

func run(root string, progress io.Writer) error {
	var h history
	if err := readYAML(filepath.Join(root, releasesFile), &h); err != nil {
		return err
	}
	if len(h.Releases) == 0 {
		return errors.New(releasesFile + " lists no release")
	}
	changelog, err := os.ReadFile(filepath.Join(root, "CHANGELOG.md"))
	if err != nil {
		return err
	}
	broken := map[string][]string{}
	for i, r := range h.Releases {
		_, _ = fmt.Fprintf(progress, "compat: comparing with %s\n", r.Version)
		comparers := []comparer{definitionChanges}
		if i == len(h.Releases)-1 {
			comparers = append(comparers, goChanges, valueChanges, flagChanges)
		}
		changes, err := r.changes(root, comparers)
		if err != nil {
			return fmt.Errorf("compare with %s: %w", r.Version, err)
		}
		for _, change := range changes {
			broken[change] = append(broken[change], r.Version)
		}
	}
	return check(broken, h.Exceptions, string(changelog))
}

// check returns an error if a change has no exception, or if an exception is stale or has no upgrade step. The broken
// parameter maps each incompatible change to the versions that it affects.
func check(broken map[string][]string, exceptions []exception, changelog string) error {
	var problems []error
	unwrapped := strings.Join(strings.Fields(changelog), " ")
	for _, e := range exceptions {
		if e.Changelog == "" || !strings.Contains(unwrapped, e.Changelog) {
			problems = append(problems, fmt.Errorf("an exception must quote its upgrade step, but CHANGELOG.md lacks %q", e.Changelog))
		}
		for _, accepted := range e.Changes {
			if broken[accepted] == nil {
				problems = append(problems, fmt.Errorf("stale exception, remove it from %s: %s", releasesFile, accepted))
			}
			delete(broken, accepted)
		}
	}
	if len(broken) == 0 {
		return errors.Join(problems...)
	}
	message := "these changes are not compatible. Undo them, or add an upgrade step to CHANGELOG.md and an exception to " +
		releasesFile + ":"
	for _, change := range slices.Sorted(maps.Keys(broken)) {
		message += fmt.Sprintf("\n  %s (in %s)", change, strings.Join(broken[change], ", "))
	}
	return errors.Join(append(problems, errors.New(message))...)
}

// changes returns the incompatible changes that the comparers find between a release and the working tree.
func (r release) changes(root string, comparers []comparer) (all []string, _ error) {
	old, err := r.unpack(root)
	if err != nil {
		return nil, err
	}
	for _, compare := range comparers {
		found, err := compare(old, root)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

// unpack extracts the source code of an earlier operator version into a directory, and returns the directory's path. It
// uses the same path on every run, and replaces go.mod and go.sum with the current ones, so that Go can reuse its build
// cache for nearly all packages.
func (r release) unpack(root string) (string, error) {
	archive, err := output(root, nil, "git", "archive", r.Commit)
	if err != nil {
		return "", fmt.Errorf("the source of %s is missing; a shallow clone needs `git fetch --depth=1 origin %s`: %w", r.Version, r.Commit, err)
	}
	dir := filepath.Join(root, ".test", "compat", r.Version)
	if err = errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o755)); err != nil {
		return "", err
	}
	if _, err = output(dir, archive, "tar", "-xf", "-"); err != nil {
		return "", err
	}
	_, err = output(".", nil, "cp", filepath.Join(root, "go.mod"), filepath.Join(root, "go.sum"), dir)
	return dir, err
}

// output runs a program in a directory, and returns its standard output.
func output(dir string, input []byte, program string, args ...string) ([]byte, error) {
	cmd, stderr := exec.Command(program, args...), &bytes.Buffer{}
	cmd.Dir, cmd.Stdin, cmd.Stderr = dir, bytes.NewReader(input), stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w: %s", program, err, bytes.TrimSpace(stderr.Bytes()))
	}
	return out, nil
}

func readYAML(path string, into any) error {
	content, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if err = yaml.Unmarshal(content, into); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return nil
}
