package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
)

// brokenImage is the image in config/samples/failed-release. The demo simulates it with a process that exits
// immediately with an error.
const brokenImage = "ghcr.io/org/payments-api:v1.1.0"

// problem matches a warning or a condition that is not True in the output of kubectl terdut status.
var problem = regexp.MustCompile(`warning|False|Unknown`)

// release deploys the Application from the README, updates it to an image that crashes, and rolls the update back. It
// then verifies that the README's excerpt matches the output of these commands.
func (d *demo) release(ctx context.Context) error {
	var transcript strings.Builder
	for _, line := range []struct {
		command  string
		exitCode int
		// isHealthy is true if the command's output must not contain a warning or a condition that is not True.
		isHealthy bool
		// then is an optional function that runs after the command. Its output is not part of the transcript.
		then func() error
	}{
		{command: "apply -k config/samples/application", then: func() error { return d.awaitBackup(ctx) }},
		{command: "terdut status payments-api --wait", isHealthy: true},
		{command: "apply -k config/samples/failed-release"},
		{command: "terdut status payments-api --wait", exitCode: 1},
		{command: "terdut rollback payments-api --wait"},
	} {
		answer, err := d.show(ctx, line.command, line.exitCode)
		if err == nil && line.isHealthy && problem.MatchString(answer) {
			err = errors.New("kubectl terdut status reports a problem for an Application that should be healthy")
		}
		if err == nil && line.then != nil {
			err = line.then()
		}
		if err != nil {
			return err
		}
		fmt.Fprintf(&transcript, "$ kubectl %s\n%s", line.command, answer)
	}
	if _, err := d.show(ctx, "terdut history payments-api", 0); err != nil {
		return err
	}
	readme, err := os.ReadFile("README.md")
	if err != nil {
		return err
	}
	return checkExcerpt(string(readme), transcript.String())
}

// awaitBackup waits for the first backup of the database. The Application's Ready condition does not depend on that
// backup.
func (d *demo) awaitBackup(ctx context.Context) error {
	return d.play(ctx, "wait for the database to start and complete its first backup",
		"wait sapp payments-api --for=condition=BackupReady")
}

// show runs a kubectl command, and prints and returns its standard output. It returns an error if the command's exit
// code differs from the expected one.
func (d *demo) show(ctx context.Context, command string, exitCode int) (string, error) {
	var stdout, stderr strings.Builder
	err := during("$ kubectl "+command, func() error {
		cmd := d.command(ctx, command)
		cmd.Stdout = &stdout
		cmd.Stderr = &stderr
		runErr := cmd.Run()
		if got := cmd.ProcessState.ExitCode(); got != exitCode {
			return errors.Join(fmt.Errorf("exit code %d, want %d: %s", got, exitCode, &stderr), runErr)
		}
		return nil
	})
	say("%s", &stdout)
	return stdout.String(), err
}
