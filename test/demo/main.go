// Command demo is a tour of the operator that takes about a minute. It shows how a failed release is rolled back, how a
// service is promoted from a sandbox to production, and who is paged when the service fails there.
//
// The demo applies manifests from config/samples to a real Kubernetes API server. Pods run as local processes, and the
// reference server (test/fake/refserver) replaces terdut-server. The pull request is opened on Gitea, or on a fake if
// Gitea is not installed.
//
//	make demo           run all steps and stop everything
//	KEEP=1 make demo    leave everything running until Ctrl-C
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

var steps = []struct {
	title string
	do    func(*demo, context.Context) error
}{
	{"Start Kubernetes and the operator", (*demo).start},
	{"A release fails and is rolled back", (*demo).release},
	{"The platform team runs an on-call server, and the Payments team joins it", (*demo).join},
	{"Bob creates a sandbox and tries out a new service in it", (*demo).sandbox},
	{"Bob requests a promotion to production, and Carol merges the pull request", (*demo).promote},
	{"Bob's Application runs in production", (*demo).produce},
	{"When the service fails, Alice is paged", (*demo).alert},
	{"Manual changes are reverted, and a removed database is retained", (*demo).change},
	{"Rotate the key that Alertmanager uses to send alerts", (*demo).rotate},
	{"Delete everything", (*demo).remove},
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	// Restore the default signal handling after the first signal, so that a second Ctrl-C exits without waiting for the
	// cleanup.
	context.AfterFunc(ctx, stop)
	if err := run(ctx, os.Getenv("KEEP") != ""); err != nil {
		fmt.Fprintln(os.Stderr, "demo:", err)
		os.Exit(1)
	}
}

// run runs the steps in order until one fails, and then stops all components. If keep is true, it skips the last step,
// which deletes the resources. If the other steps succeed, it then waits for Ctrl-C before it stops the components.
func run(ctx context.Context, keep bool) error {
	err := os.Chdir(figures.Root())
	if err != nil {
		return err
	}
	if keep {
		steps = steps[:len(steps)-1]
	}
	d, passed := &demo{}, 0
	for i, step := range steps {
		fmt.Printf("\n%d/%d  %s\n", i+1, len(steps), step.title)
		switch err = step.do(d, ctx); {
		case ctx.Err() != nil:
			err = errors.New("interrupted")
		case err == nil:
			passed++
		default:
			err = fmt.Errorf("step %d: %w (logs: %s)", i+1, err, logs)
		}
		if err != nil {
			break
		}
	}
	if keep && err == nil {
		d.invite(ctx)
	}
	fmt.Println()
	err = errors.Join(err, during("stop everything", d.stop), figures.CountSilently("demo", "demo-steps", passed, len(steps)))
	if err == nil {
		fmt.Println("\nWhat to do next")
		say(next)
	}
	return err
}

const next = `
Explore this cluster with kubectl:   KEEP=1 make demo
Run a real service on your laptop:   docs/start/local-cluster.md
Get paged on your laptop:            docs/start/local-on-call.md
Read the manifests of this demo:     config/samples`
