// Package parallel runs a bounded number of requests at a time, with the same result as a loop.
package parallel

import (
	"cmp"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

// Limit is the number of calls that [Map] runs at a time.
const Limit = 32

// Map calls a function for each item, and returns the results in the order of the items. After a failure, it starts no
// further calls. It lets the running calls finish, so that it always returns the error of the first item that fails.
func Map[In, Out any](items []In, call func(In) (Out, error)) ([]Out, error) {
	results := make([]Out, len(items))
	errs := make([]error, len(items))
	var hasFailed atomic.Bool
	var group errgroup.Group
	group.SetLimit(Limit)
	for i := 0; i < len(items) && !hasFailed.Load(); i++ {
		group.Go(func() error {
			if results[i], errs[i] = call(items[i]); errs[i] != nil {
				hasFailed.Store(true)
			}
			return errs[i]
		})
	}
	if group.Wait() != nil {
		return nil, cmp.Or(errs...)
	}
	return results, nil
}

// Do calls the functions like [Map].
func Do(calls ...func() error) error {
	_, err := Map(calls, func(call func() error) (struct{}, error) { return struct{}{}, call() })
	return err
}
