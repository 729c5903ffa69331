// Package lease computes the names of the operator's leader election Leases.
package lease

import (
	"slices"
	"strings"
)

// Prefix is the prefix of all of the operator's Lease names. The `release` command uses it to detect running operators.
const Prefix = "terdut-operator"

// Name returns the name of the Lease for an operator that runs with the given --modules and --lease-suffix flags.
// Modules that run in separate Deployments get separate Leases, so that each Deployment elects its own leader.
func Name(modules []string, suffix string) string {
	name := Prefix
	if !slices.Contains(modules, "terdut") {
		name += "-" + strings.Join(modules, "-")
	}
	if suffix != "" {
		// The separator is a dot, because with a hyphen the suffix "tend" would produce the name of the tend module's
		// Lease.
		name += "." + suffix
	}
	return name
}
