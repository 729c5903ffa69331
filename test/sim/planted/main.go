// Command planted runs mutation tests to verify that the simulations under test/sim detect bugs. It plants each bug
// from bugs.yaml in the operator, one at a time, and expects the tests to fail. It does not modify the source tree,
// because it uses the -overlay flag described in `go help build`.
package main

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

//go:embed bugs.yaml
var bugsYAML []byte

// bug is an entry of bugs.yaml: a plausible programming mistake, expressed as a text replacement in one source file.
type bug struct {
	// Name identifies the bug in the output and in the -only flag.
	Name string `json:"name"`
	// What describes how the operator misbehaves with this bug.
	What string `json:"what"`
	// File is the path of the source file, relative to the repository root.
	File string `json:"file"`
	// Old is the source text to replace. It must occur exactly once in File.
	Old string `json:"old"`
	// New is the faulty source text that replaces Old.
	New string `json:"new"`
	// FoundBy is a pattern for go test -run that selects a test that detects the bug. If both FoundBy and Faults are
	// empty, all tests of the package run.
	FoundBy string `json:"foundBy"`
	// Faults lists regression faults as "scenario/fault". Each of them must detect the bug, in a scenario that passes
	// without the fault. TestRegressions in test/sim/faults reads this field, and always injects these faults.
	Faults []string `json:"faults"`
	// Package is the directory under test/sim whose tests should detect the bug. It defaults to "faults".
	Package string `json:"package"`
}

func main() {
	only := flag.String("only", "", "names of bugs, separated by commas; empty for all")
	quick := flag.Bool("quick", false, "plant only the bugs with foundBy or faults, which take seconds each")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := run(ctx, *only, *quick); err != nil {
		fmt.Fprintln(os.Stderr, "planted:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, only string, quick bool) error {
	bugs, root, err := loadBugs()
	if err != nil {
		return err
	}
	bugs = slices.DeleteFunc(bugs, func(s bug) bool {
		namesNoTest := s.FoundBy == "" && len(s.Faults) == 0
		return (quick && namesNoTest) || (only != "" && !slices.Contains(strings.Split(only, ","), s.Name))
	})
	if len(bugs) == 0 {
		return errors.New("no bug of bugs.yaml matches the flags")
	}
	scratch, err := os.MkdirTemp("", "bugs-")
	if err != nil {
		return err
	}
	// A failed cleanup only leaves files in the system's temporary directory.
	defer func() { _ = os.RemoveAll(scratch) }()
	b, err := newBuilder(root, scratch, bugs)
	if err != nil {
		return err
	}
	survived := 0
	for _, s := range bugs {
		detected, runErr := s.prove(ctx, b)
		if runErr != nil {
			return runErr
		}
		if !detected {
			survived++
		}
	}
	if only == "" && !quick {
		err = errors.Join(err, figures.Value("seeds", "seeded-bugs-survived", survived, ""))
	}
	if survived > 0 {
		err = errors.Join(err, fmt.Errorf("%d bugs survived", survived))
	}
	return err
}

// plantedSource returns the contents of the bug's source file with the bug planted in it.
func (s *bug) plantedSource(root string) ([]byte, error) {
	content, err := os.ReadFile(filepath.Join(root, s.File))
	if err != nil {
		return nil, err
	}
	if n := bytes.Count(content, []byte(s.Old)); n != 1 {
		return nil, fmt.Errorf("bug %s: its old text occurs %d times in %s, want once: update bugs.yaml", s.Name, n, s.File)
	}
	return bytes.Replace(content, []byte(s.Old), []byte(s.New), 1), nil
}

// loadBugs returns the bugs from bugs.yaml and the path of the repository root.
func loadBugs() (bugs []bug, root string, err error) {
	if err = yaml.UnmarshalStrict(bugsYAML, &bugs); err != nil {
		return nil, "", fmt.Errorf("read bugs.yaml: %w", err)
	}
	return bugs, figures.Root(), nil
}
