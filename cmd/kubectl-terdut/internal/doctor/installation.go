package doctor

import (
	"fmt"
	"slices"
	"strings"

	"golang.org/x/mod/semver"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/config/crd"
)

const findOperators = "kubectl get deployments -A -l " + operators.Label + forPlatform

// unavailable returns a finding for each operator Deployment that has no available pod, or whose rollout has not
// finished.
func (s *cluster) unavailable() []Finding {
	var out []Finding
	for _, o := range s.operators {
		command := fmt.Sprintf("kubectl -n %s describe deployment,pods -l %s=%s"+forPlatform,
			o.Namespace, v1alpha1.LabelName, o.Labels[v1alpha1.LabelName])
		switch {
		case o.Status.AvailableReplicas == 0:
			out = append(out, Finding{o.Key(), "none of the operator's pods are available, so changes to resources " +
				"have no effect", command})
		case !o.IsRolledOut():
			problem := fmt.Sprintf("the operator's rollout has not finished, so old pods are running with the new "+
				"RBAC roles, which may not grant the permissions they need. Check that the image %s was pushed and "+
				"can start",
				o.Image())
			out = append(out, Finding{o.Key(), problem, command})
		}
	}
	return out
}

// outdated returns a finding for each of the operator's CRDs that is older than the newest installed operator version.
func (s *cluster) outdated() []Finding {
	newest := ""
	for _, o := range s.operators {
		if semver.Compare(o.Version(), newest) > 0 {
			newest = o.Version()
		}
	}
	var out []Finding
	for i := range s.crds.Items {
		o := &s.crds.Items[i]
		if version := o.Annotations[v1alpha1.Domain+"/version"]; version != "" && semver.Compare(version, newest) < 0 {
			out = append(out, Finding{
				resource.Key("CustomResourceDefinition", "", o.Name),
				fmt.Sprintf("this CRD is from version %s, but the operator is version %s. The API server drops new "+
					"fields until the CRD is updated", version, newest),
				"kubectl apply --server-side --force-conflicts -f charts/terdut-operator/charts/" +
					crd.Module(o.Name) + "/crds" + forPlatform,
			})
		}
	}
	return out
}

// unattended returns a finding if the operator is not installed, and for each module that has custom resources but no
// operator to reconcile them.
func (s *cluster) unattended() []Finding {
	const name = "Deployment " + v1alpha1.ManagedBy
	switch {
	case !s.hasCRDs:
		const problem = "the operator is not installed. See docs/operate/install.md, or select another cluster with " +
			"--context"
		return []Finding{{name, problem, "kubectl config get-contexts"}}
	case s.isForbidden("Deployment"):
		return nil
	case len(s.operators) == 0:
		return []Finding{{name, "the operator is not installed, so changes to resources have no effect and their " +
			"status may be out of date", findOperators}}
	}
	var out []Finding
	for _, r := range s.resources {
		kind := resource.KindOf(r.Kind)
		if len(operators.Of(s.operators, kind, r.Namespace)) == 0 {
			module := strings.TrimSuffix("Module "+kind.Module+" in "+r.Namespace, " in ")
			const problem = "resources of this module exist, but no operator reconciles them. Enable the module, and " +
				"check the chart value watchNamespaces"
			out = append(out, Finding{module, problem, findOperators})
		}
	}
	return out
}

// conflicts returns a finding for each pair of operators that run the same module for the same namespace, or that share
// a leader election lease.
func (s *cluster) conflicts() []Finding {
	running := slices.DeleteFunc(slices.Clone(s.operators), func(o operators.Operator) bool { return ptr.Deref(o.Spec.Replicas, 1) == 0 })
	var out []Finding
	for i, a := range running {
		for _, b := range running[:i] {
			switch {
			case overlap(a, b):
				problem := " runs the same module as this operator in some of the same namespaces. Remove one of the " +
					"two, or set their watchNamespaces so that they do not overlap"
				out = append(out, Finding{a.Key(), b.Key() + problem, findOperators})
			case a.LeaderElect && b.LeaderElect && a.Lease == b.Lease:
				problem := " uses the same leader election Lease as this operator, so only one of them is active. " +
					"Set the chart value leaseSuffix, or the --lease-suffix flag, for one of them"
				command := fmt.Sprintf("kubectl -n %s get lease %s"+forPlatform, a.Lease.Namespace, a.Lease.Name)
				out = append(out, Finding{a.Key(), b.Key() + problem, command})
			}
		}
	}
	return out
}

func overlap(a, b operators.Operator) bool {
	return sets.New(a.Modules...).HasAny(b.Modules...) &&
		(len(a.Namespaces) == 0 || len(b.Namespaces) == 0 || sets.New(a.Namespaces...).HasAny(b.Namespaces...))
}
