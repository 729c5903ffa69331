package histories

import (
	"flag"
	"slices"
)

// This file leaves out the steps after which the operator is known to break an invariant. docs/testing.md lists them.

var playAll = flag.Bool("all", false, "also play the steps that are known to break an invariant")

// withoutExcluded returns a history without those steps.
func withoutExcluded(h history) history {
	if *playAll {
		return h
	}
	return slices.DeleteFunc(h, func(s step) bool {
		return s.verb == "restore" && s.args[0] != veleroOrder && s.args[0] != applicationLast
	})
}
