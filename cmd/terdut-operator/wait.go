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
	// attemptTimeout ends an attempt whose packets a network plugin has dropped.
	attemptTimeout = 2 * time.Second
	attemptPause   = 100 * time.Millisecond
)

// waitForAddresses is the command wait, which runs before a migration or job. It ends when each address has accepted a
// connection, or at the timeout. That is no error: the program that follows knows whether it needs the address.
func waitForAddresses(ctx context.Context, args []string, out io.Writer) error {
	flags := flag.NewFlagSet("terdut-operator wait", flag.ExitOnError)
	flags.Usage = func() {
		_, _ = fmt.Fprint(flags.Output(), "Usage: terdut-operator wait [flags] HOST:PORT...\n\n"+
			"Waits until each address accepts a TCP connection. It exits with 0 even after the timeout.\n\n")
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
			return fmt.Errorf("write an address as host:port: %w", err)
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
		_, _ = fmt.Fprintln(out, result) // the log is not worth a failed job
	}
	return nil
}

// waitForAddress connects until it succeeds or the context ends, and returns a line for the log.
func waitForAddress(ctx context.Context, address string) string {
	dialer := net.Dialer{Timeout: attemptTimeout}
	attempts := 0
	var failure error
	err := wait.PollUntilContextCancel(ctx, attemptPause, true, func(ctx context.Context) (bool, error) {
		attempts++
		connection, err := dialer.DialContext(ctx, "tcp", address)
		if err == nil {
			_ = connection.Close() // nothing was sent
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
