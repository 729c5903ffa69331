package child

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// annotationClients is on the policy of a data service. It has the Clients of [live.Network], separated by commas.
const annotationClients = v1alpha1.Domain + "/clients"

type (
	// IngressRule is a rule of a NetworkPolicy.
	IngressRule = networkingv1ac.NetworkPolicyIngressRuleApplyConfiguration
	// PolicyPeer selects the pods that a rule admits.
	PolicyPeer = networkingv1ac.NetworkPolicyPeerApplyConfiguration
	policy     = networkingv1ac.NetworkPolicyApplyConfiguration
)

// NetworkPolicy returns a NetworkPolicy by which pods admit only what the rules say. It leaves out rules that are nil.
func NetworkPolicy(
	app *v1alpha1.Application, snap *live.Snapshot, name, label string, members map[string]string, rules ...*IngressRule,
) *policy {
	policySpec := networkingv1ac.NetworkPolicySpec().
		WithPodSelector(metav1ac.LabelSelector().WithMatchLabels(members)).
		WithPolicyTypes("Ingress")
	for _, rule := range rules {
		if rule != nil {
			policySpec.WithIngress(rule)
		}
	}
	object := networkingv1ac.NetworkPolicy(name, app.Namespace).WithLabels(LabelsOf(app, label)).WithSpec(policySpec)
	if clients := snap.Network.Clients[name]; len(clients) > 0 {
		object.WithAnnotations(map[string]string{annotationClients: strings.Join(clients, ",")})
	}
	return object
}

// ClientsOf returns the other Applications that an existing policy admits as users of its service.
func ClientsOf(policy metav1.Object) []string {
	return strings.FieldsFunc(policy.GetAnnotations()[annotationClients], func(c rune) bool { return c == ',' })
}

// AdmitAll returns a rule that admits peers to all ports. There must be at least one.
func AdmitAll(peers ...*PolicyPeer) *IngressRule {
	return networkingv1ac.NetworkPolicyIngressRule().WithFrom(peers...)
}

// Admit returns a rule that admits peers to TCP ports. It returns nil if either list is empty, which a policy would
// read as "all".
func Admit(peers []*PolicyPeer, ports ...intstr.IntOrString) *IngressRule {
	if len(peers) == 0 || len(ports) == 0 {
		return nil
	}
	rule := AdmitAll(peers...)
	for _, port := range ports {
		rule.WithPorts(networkingv1ac.NetworkPolicyPort().WithProtocol(corev1.ProtocolTCP).WithPort(port))
	}
	return rule
}

// PortNumbers converts numbers to the ports that [Admit] takes.
func PortNumbers(ports ...int32) (all []intstr.IntOrString) {
	for _, port := range ports {
		all = append(all, intstr.FromInt32(port))
	}
	return all
}

// PodPeer returns the pods with some labels in the namespace of the policy.
func PodPeer(podLabels map[string]string) *PolicyPeer {
	return networkingv1ac.NetworkPolicyPeer().WithPodSelector(metav1ac.LabelSelector().WithMatchLabels(podLabels))
}

// InNamespace selects a namespace by the one label that nobody can choose.
func InNamespace(name string) *metav1ac.LabelSelectorApplyConfiguration {
	return metav1ac.LabelSelector().WithMatchLabels(map[string]string{corev1.LabelMetadataName: name})
}

// ProcessesOf returns the pods of migration, workers and jobs of Applications in the namespace of the policy.
func ProcessesOf(apps ...string) *PolicyPeer {
	among := metav1ac.LabelSelectorRequirement().
		WithKey(v1alpha1.LabelProcessOf).
		WithOperator(metav1.LabelSelectorOpIn).
		WithValues(apps...)
	return networkingv1ac.NetworkPolicyPeer().WithPodSelector(metav1ac.LabelSelector().WithMatchExpressions(among))
}

// PodsOfApplications returns the pods of all processes of Applications in the namespace of the policy, of any revision.
func PodsOfApplications(apps ...string) (peers []*PolicyPeer) {
	if len(apps) == 0 {
		return nil
	}
	for _, app := range apps {
		peers = append(peers, PodPeer(spec.Selector(app)))
	}
	return append(peers, ProcessesOf(apps...))
}

// SitePeers returns the pods that the site has named for a role.
func SitePeers(snap *live.Snapshot, role site.Role) (peers []*PolicyPeer) {
	for _, p := range snap.Site.Peers[role] {
		peers = append(peers, PodPeer(p.Labels).WithNamespaceSelector(InNamespace(p.Namespace)))
	}
	return peers
}
