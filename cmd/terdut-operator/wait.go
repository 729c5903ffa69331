package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

const (
	// attemptTimeout limits each connection attempt, which would otherwise hang if a network plugin drops its packets.
	attemptTimeout = 2 * time.Second
	attemptPause   = 100 * time.Millisecond
)

// waitForAddresses implements the `wait` subcommand, which runs before a migration or job starts. It returns when every
// address has accepted a TCP connection, or when the timeout expires. A timeout is not an error, because the program
// that runs next may not need the address.
func waitForAddresses(ctx context.Context, args []string, out io.Writer) error {
	flags := flag.NewFlagSet("terdut-operator wait", flag.ExitOnError)
	flags.Usage = func() {
		_, _ = fmt.Fprint(flags.Output(), "Usage: terdut-operator wait [flags] HOST:PORT...\n\n"+
			"Waits until each address accepts a TCP connection. The exit code is 0 even if the timeout expires.\n\n")
		flags.PrintDefaults()
	}
	timeout := flags.Duration("timeout", 30*time.Second, "maximum time to wait")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if flags.NArg() == 0 {
		return errors.New("wait needs an address, such as shop-cache:6379")
	}
	for _, address := range flags.Args() {
		if _, _, err := net.SplitHostPort(address); err != nil {
			return fmt.Errorf("each address must have the form host:port: %w", err)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, *timeout)
	defer cancel()
	results := make([]string, flags.NArg())
	var all sync.WaitGroup
	for i, address := range flags.Args() {
		all.Go(func() { results[i] = waitForAddress(ctx, address) })
	}
	all.Wait()
	for _, result := range results {
		// A failure to write the log must not fail the job.
		_, _ = fmt.Fprintln(out, result)
	}
	return nil
}

// waitForAddress tries to connect to address until it succeeds or ctx is done. It returns a log line that describes the
// outcome.
func waitForAddress(ctx context.Context, address string) string {
	dialer := net.Dialer{Timeout: attemptTimeout}
	attempts := 0
	var failure error
	err := wait.PollUntilContextCancel(ctx, attemptPause, true, func(ctx context.Context) (bool, error) {
		attempts++
		connection, err := dialer.DialContext(ctx, "tcp", address)
		if err == nil {
			// Nothing was sent, so an error on close does not matter.
			_ = connection.Close()
		} else if failure == nil || ctx.Err() == nil {
			failure = err
		}
		return err == nil, nil
	})
	if err != nil {
		return fmt.Sprintf("%s has not accepted a connection, going on without it: %v", address, failure)
	}
	return fmt.Sprintf("%s has accepted attempt %d", address, attempts)
}
