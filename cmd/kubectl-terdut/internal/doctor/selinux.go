package doctor

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// readNodes checks whether any node runs Bottlerocket, which enforces SELinux. It lists the nodes only if an
// Application has a volume and its operator does not set SELinux levels.
func (s *cluster) readNodes(ctx context.Context, c client.Reader) error {
	if len(s.operatorsWithoutSELinux()) == 0 {
		return nil
	}
	nodes := &corev1.NodeList{}
	err := c.List(ctx, nodes)
	s.hasBottlerocket = slices.ContainsFunc(nodes.Items, func(node corev1.Node) bool {
		return strings.Contains(node.Status.NodeInfo.OSImage, "Bottlerocket")
	})
	return s.tolerate("Node", err)
}

// operatorsWithoutSELinux returns the operators that reconcile an Application with a volume, and that are not
// configured to set SELinux levels.
func (s *cluster) operatorsWithoutSELinux() []operators.Operator {
	var all []operators.Operator
	for _, r := range s.resources {
		if r.Is(resource.Application) && resource.Text(r.Object, "spec", "volume", "storage") != "" {
			all = append(all, operators.Of(s.operators, resource.Application, r.Namespace)...)
		}
	}
	return slices.DeleteFunc(all, func(o operators.Operator) bool { return o.SELinux })
}

// selinux returns advice for each operator that should set SELinux levels, because the cluster has Bottlerocket nodes.
// Without a common level, pods that share a volume can lock each other out of it.
func (s *cluster) selinux() []Finding {
	if !s.hasBottlerocket {
		return nil
	}
	const problem = "the cluster has Bottlerocket nodes, where SELinux can deny a workload access to its volume after " +
		"a backup or a second pod has mounted it. Set the chart value modules.steward.site.selinux, or the " +
		"--steward-selinux flag. See docs/operate/clouds.md"
	var out []Finding
	for _, o := range s.operatorsWithoutSELinux() {
		out = append(out, Finding{o.Key(), problem, "kubectl get nodes -o wide" + forPlatform})
	}
	return out
}
