// Command planted proves that the fault scenarios find bugs: it puts the bugs of bugs.yaml into the operator, one after the
// other, and the tests have to fail each time. The source tree is not changed: see -overlay in `go help build`.
package main

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

//go:embed bugs.yaml
var bugsYAML []byte

// bug is a mistake that somebody could make.
type bug struct {
	Name string `json:"name"`
	// What the operator does wrong.
	What string `json:"what"`
	File string `json:"file"`
	Old  string `json:"old"`
	New  string `json:"new"`
	// FoundBy is a pattern for go test -run with a test that finds the bug. Without it, the whole suite runs.
	FoundBy string `json:"foundBy"`
	// Package is the directory of that test below test/sim. The default is faults.
	Package string `json:"package"`
}

func main() {
	only := flag.String("only", "", "names of bugs, separated by commas; empty for all")
	quick := flag.Bool("quick", false, "plant only the bugs with foundBy, which take seconds each")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := run(ctx, *only, *quick); err != nil {
		fmt.Fprintln(os.Stderr, "planted:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, only string, quick bool) error {
	bugs, root, err := all()
	if err != nil {
		return err
	}
	bugs = slices.DeleteFunc(bugs, func(s bug) bool {
		return quick && s.FoundBy == "" || only != "" && !slices.Contains(strings.Split(only, ","), s.Name)
	})
	if len(bugs) == 0 {
		return errors.New("no bug of bugs.yaml matches the flags")
	}
	scratch, err := os.MkdirTemp("", "bugs-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(scratch) }() // it is in the directory for temporary files
	b, err := newBuilder(root, scratch, bugs)
	if err != nil {
		return err
	}
	survived := 0
	for _, s := range bugs {
		by, playErr := s.play(ctx, b)
		if playErr != nil {
			return playErr
		}
		if by == "" {
			survived++
			by = "SURVIVED: no test notices this: " + s.What
		}
		fmt.Printf("%s: %s\n", s.Name, by)
	}
	if only == "" && !quick {
		err = errors.Join(err, figures.Value("seeds", "seeded-bugs-survived", survived, ""))
	}
	if survived > 0 {
		err = errors.Join(err, fmt.Errorf("%d bugs survived", survived))
	}
	return err
}

var failure = regexp.MustCompile(`--- FAIL: \S+/.*\n.*`)

// play runs the tests with a bug, and returns the first failure, or "".
func (s *bug) play(ctx context.Context, b *builder) (string, error) {
	program, err := b.testsFor(ctx, s)
	if err != nil {
		return "", err
	}
	test := exec.CommandContext(ctx, program, "-test.failfast", "-test.timeout=1h")
	test.Dir = b.directoryOf(s)
	test.Env = append(os.Environ(), variable+"="+s.Name)
	if s.FoundBy != "" {
		test.Args = append(test.Args, "-test.run", s.FoundBy)
		test.Env = append(test.Env, "FULL=1")
	}
	out, err := test.CombinedOutput()
	if failed := failure.Find(out); failed != nil || err == nil {
		return string(failed), nil
	}
	return "", fmt.Errorf("play %s: %w\n%s", s.Name, err, out)
}

// sow returns the source file with the bug in it.
func (s *bug) sow(root string) ([]byte, error) {
	content, err := os.ReadFile(filepath.Join(root, s.File))
	if err != nil {
		return nil, err
	}
	if n := bytes.Count(content, []byte(s.Old)); n != 1 {
		return nil, fmt.Errorf("bug %s: its text is %d times in %s, not once: write it for the code of today", s.Name, n, s.File)
	}
	return bytes.Replace(content, []byte(s.Old), []byte(s.New), 1), nil
}

// all returns the bugs, and the root of the source tree.
func all() (bugs []bug, root string, err error) {
	if err = yaml.UnmarshalStrict(bugsYAML, &bugs); err != nil {
		return nil, "", fmt.Errorf("read bugs.yaml: %w", err)
	}
	return bugs, figures.Root(), nil
}
