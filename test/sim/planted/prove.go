package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
)

// proof is a run of tests that must fail while a bug is planted.
type proof struct {
	// run is the pattern for go test -run. If it is empty, all tests of the package run.
	run string
	// failure matches the output of a test that has detected the bug.
	failure *regexp.Regexp
}

var anyFailure = regexp.MustCompile(`--- FAIL: \S+/.*\n.*`)

// proofs returns one proof for each regression fault of the bug, and one for FoundBy.
func (s *bug) proofs() (all []proof) {
	for _, fault := range s.Faults {
		all = append(all, proofOfFault(fault))
	}
	if s.FoundBy != "" || len(all) == 0 {
		all = append(all, proof{run: s.FoundBy, failure: anyFailure})
	}
	return all
}

// proofOfFault accepts only a failure of the fault's own subtest. If the scenario fails without the fault, or the fault
// cannot be injected, only the scenario's test fails, and the fault has proved nothing.
func proofOfFault(fault string) proof {
	subtest := regexp.QuoteMeta("TestRegressions/" + strings.ReplaceAll(fault, " ", "_"))
	return proof{
		// The -run flag matches each part of a name between slashes separately.
		run:     "^" + strings.ReplaceAll(subtest, "/", "$/^") + "$",
		failure: regexp.MustCompile(`--- FAIL: ` + subtest + ` .*\n.*`),
	}
}

// prove runs each proof of the bug and prints its result. It reports whether all of them have detected the bug.
func (s *bug) prove(ctx context.Context, b *builder) (detected bool, err error) {
	detected = true
	for _, p := range s.proofs() {
		by, runErr := s.runTests(ctx, b, p)
		if runErr != nil {
			return false, runErr
		}
		if by == "" {
			detected = false
			by = fmt.Sprintf("SURVIVED %s: %s", cmp.Or(p.run, "all tests"), s.What)
		}
		fmt.Printf("%s: %s\n", s.Name, by)
	}
	return detected, nil
}

// runTests runs the tests of a proof with the bug planted and returns the expected failure. It returns an empty string
// if the tests pass, and an error if they fail in any other way.
func (s *bug) runTests(ctx context.Context, b *builder, p proof) (string, error) {
	program, err := b.testsFor(ctx, s)
	if err != nil {
		return "", err
	}
	test := exec.CommandContext(ctx, program, "-test.failfast", "-test.timeout=1h")
	test.Dir = b.directoryOf(s)
	test.Env = append(os.Environ(), bugEnvVar+"="+s.Name)
	if p.run != "" {
		test.Args = append(test.Args, "-test.run", p.run)
		test.Env = append(test.Env, "FULL=1")
	}
	out, err := test.CombinedOutput()
	if failed := p.failure.Find(out); failed != nil || err == nil {
		return string(failed), nil
	}
	return "", fmt.Errorf("the tests for %s did not fail as expected: %w\n%s", s.Name, err, out)
}
