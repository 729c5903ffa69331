package main

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/controllers/lease"
)

// conflicts finds pairs of operators that share a lease, or run the same module in the same namespace.
func (s *cluster) conflicts() (out []finding) {
	running := slices.DeleteFunc(slices.Clone(s.operators), func(o operator) bool { return ptr.Deref(o.Spec.Replicas, 1) == 0 })
	for i, a := range running {
		for _, b := range running[:i] {
			name, other := key("Deployment", a.Namespace, a.Name), key("Deployment", b.Namespace, b.Name)
			switch {
			case a.overlaps(b):
				out = append(out, finding{
					name, other + " runs the same module for some of the same namespaces: remove one, or give both separate watchNamespaces", findOperators,
				})
			case a.sharesLease(b):
				out = append(out, finding{
					name, other + " uses the same lease, so only one of them works: set the chart value leaseSuffix, or --lease-suffix, for one",
					fmt.Sprintf("kubectl -n %s get lease %s", a.leaseNamespace, a.leaseName()),
				})
			}
		}
	}
	return out
}

func (o operator) overlaps(other operator) bool {
	return sets.New(o.modules...).HasAny(other.modules...) &&
		(len(o.Namespaces) == 0 || len(other.Namespaces) == 0 || sets.New(o.Namespaces...).HasAny(other.Namespaces...))
}

func (o operator) sharesLease(other operator) bool {
	return o.leaderElect && other.leaderElect && o.leaseNamespace == other.leaseNamespace && o.leaseName() == other.leaseName()
}

func (o operator) leaseName() string { return lease.Name(o.modules, o.leaseSuffix) }
