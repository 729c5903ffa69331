// Command compat checks that the working tree is backward compatible with every operator version listed in
// releases.yaml. It fails if an exported Go API, a CRD field, a chart value, a flag or a command was removed or changed
// incompatibly. Run it in the hack/compat directory.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

const releasesFile = "hack/compat/releases.yaml"

// release is an entry in releases.yaml: an earlier operator version that the working tree must stay compatible with.
type release struct {
	Version, Commit string
	Exceptions      []exception
}

// exception lists incompatible changes that are accepted. Each change must be written exactly as this command prints
// it.
type exception struct {
	Why     string
	Changes []string
}

func main() {
	if err := run("../..", os.Stdout); err != nil {
		fmt.Fprintf(os.Stderr, "compat: %v\n", err)
		os.Exit(1)
	}
}

func run(root string, progress io.Writer) error {
	var releases []release
	if err := readYAML(filepath.Join(root, releasesFile), &releases); err != nil {
		return err
	}
	if len(releases) == 0 {
		return errors.New(releasesFile + " lists no release")
	}
	var problems []error
	for _, r := range releases {
		_, _ = fmt.Fprintf(progress, "compat: comparing with %s\n", r.Version)
		old, err := r.unpack(root)
		if err != nil {
			return err
		}
		var changes []string
		for _, compare := range []func(old, current string) ([]string, error){goChanges, schemaChanges, flagChanges} {
			found, err := compare(old, root)
			if err != nil {
				return fmt.Errorf("compare with %s: %w", r.Version, err)
			}
			changes = append(changes, found...)
		}
		problems = append(problems, r.check(changes))
	}
	return errors.Join(problems...)
}

// check compares the detected incompatible changes with the exceptions listed for this version. It returns an error if
// a change is not covered by an exception, or if an exception lists a change that was not detected.
func (r release) check(changes []string) error {
	var problems []error
	for _, e := range r.Exceptions {
		for _, accepted := range e.Changes {
			if !slices.Contains(changes, accepted) {
				problems = append(problems, fmt.Errorf("stale exception for %s, remove it from %s: %s", r.Version, releasesFile, accepted))
			}
			changes = slices.DeleteFunc(changes, func(c string) bool { return c == accepted })
		}
	}
	if len(changes) > 0 {
		slices.Sort(changes)
		problems = append(problems, fmt.Errorf("not compatible with %s; keep the old form beside the new one, and mark it as deprecated:\n  %s",
			r.Version, strings.Join(changes, "\n  ")))
	}
	return errors.Join(problems...)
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
