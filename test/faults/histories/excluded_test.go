package histories

import (
	"flag"
	"slices"
	"strings"
)

// This file leaves out the steps after which the operator is known to break an invariant. docs/testing.md lists them.

var playAll = flag.Bool("all", false, "also play the steps that are known to break an invariant")

// withoutExcluded returns a history without those steps.
func withoutExcluded(h history) history {
	if *playAll {
		return h
	}
	migrates := strings.Contains(h.String(), " migration")
	rollsBack := strings.Contains(h.String(), "onFailure")
	return slices.DeleteFunc(h, func(s step) bool {
		switch s.verb {
		case "restore":
			return migrates || s.args[0] != veleroOrder && s.args[0] != applicationLast
		case "delete":
			return s.args[0] == "ControllerRevision" && rollsBack || s.args[0] == "PersistentVolumeClaim shop-data" ||
				s.args[0] == "Cluster shop-db" && migrates
		}
		return false
	})
}

// isPlanExcluded reports whether the plan of an edit is not compared.
func (r *run) isPlanExcluded(s step) bool {
	spec := &r.app().Spec
	addsData := spec.Database == nil && (strings.Contains(s.String(), " database") || strings.Contains(s.String(), " volume"))
	return !*playAll && (slices.Contains(s.args, "volume: null") || spec.Migration != nil && addsData)
}
