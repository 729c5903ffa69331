// Package lease names the leader election leases of the operator.
package lease

import (
	"slices"
	"strings"
)

// Prefix begins the name of every lease. The release command finds running operators by it.
const Prefix = "terdut-operator"

// Name returns the lease of an operator with these --modules and this --lease-suffix. Modules in
// separate Deployments have separate leases.
func Name(modules []string, suffix string) string {
	name := Prefix
	if !slices.Contains(modules, "terdut") {
		name += "-" + strings.Join(modules, "-")
	}
	if suffix != "" {
		name += "." + suffix // after a hyphen, the suffix "tend" would give the lease of that module
	}
	return name
}
