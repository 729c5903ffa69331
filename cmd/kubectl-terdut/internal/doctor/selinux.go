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

// readNodes looks for Bottlerocket, which enforces SELinux. It reads no nodes unless a volume would be affected.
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

// operatorsWithoutSELinux returns the operator of each Application with a volume, unless it sets SELinux levels.
func (s *cluster) operatorsWithoutSELinux() []operators.Operator {
	var all []operators.Operator
	for _, r := range s.resources {
		if r.Is(resource.Application) && resource.Text(r.Object, "spec", "volume", "storage") != "" {
			all = append(all, operators.Of(s.operators, resource.Application, r.Namespace)...)
		}
	}
	return slices.DeleteFunc(all, func(o operators.Operator) bool { return o.SELinux })
}

// selinux finds operators whose pods can lock each other out of a volume.
func (s *cluster) selinux() []Finding {
	if !s.hasBottlerocket {
		return nil
	}
	const problem = "on Bottlerocket, a backup or a second pod locks a workload out of its volume: " +
		"set the chart value modules.steward.site.selinux, or --steward-selinux. See docs/operate/clouds.md"
	var out []Finding
	for _, o := range s.operatorsWithoutSELinux() {
		out = append(out, Finding{o.Key(), problem, "kubectl get nodes -o wide" + forPlatform})
	}
	return out
}
