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

// annotationClients is set on the NetworkPolicy of a database, cache or queue. Its value is the comma-separated list of
// the other Applications that the policy allows to connect. See Clients in [live.Network].
const annotationClients = v1alpha1.Domain + "/clients"

type (
	// IngressRule is an ingress rule of a NetworkPolicy.
	IngressRule = networkingv1ac.NetworkPolicyIngressRuleApplyConfiguration
	// PolicyPeer selects the pods from which an ingress rule allows traffic.
	PolicyPeer = networkingv1ac.NetworkPolicyPeerApplyConfiguration
	policy     = networkingv1ac.NetworkPolicyApplyConfiguration
)

// NetworkPolicy returns a NetworkPolicy that restricts incoming traffic to the given rules. It applies to the pods with
// the labels in members. Rules that are nil are skipped.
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

// ClientsOf returns the names of the other Applications that an existing NetworkPolicy allows to connect to its
// database, cache or queue.
func ClientsOf(policy metav1.Object) []string {
	return strings.FieldsFunc(policy.GetAnnotations()[annotationClients], func(c rune) bool { return c == ',' })
}

// AdmitAll returns an ingress rule that allows traffic from peers to all ports. The caller must pass at least one peer,
// because a rule without peers allows traffic from everywhere.
func AdmitAll(peers ...*PolicyPeer) *IngressRule {
	return networkingv1ac.NetworkPolicyIngressRule().WithFrom(peers...)
}

// Admit returns an ingress rule that allows traffic from peers to the given TCP ports. It returns nil if either list is
// empty, because an empty list in a NetworkPolicy means "all".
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

// PortNumbers converts port numbers to the type that [Admit] accepts.
func PortNumbers(ports ...int32) (all []intstr.IntOrString) {
	for _, port := range ports {
		all = append(all, intstr.FromInt32(port))
	}
	return all
}

// PodPeer returns a peer that selects the pods with the given labels in the NetworkPolicy's own namespace.
func PodPeer(podLabels map[string]string) *PolicyPeer {
	return networkingv1ac.NetworkPolicyPeer().WithPodSelector(metav1ac.LabelSelector().WithMatchLabels(podLabels))
}

// InNamespace returns a selector for the namespace with the given name. It uses the kubernetes.io/metadata.name label,
// which the API server sets and users cannot change.
func InNamespace(name string) *metav1ac.LabelSelectorApplyConfiguration {
	return metav1ac.LabelSelector().WithMatchLabels(map[string]string{corev1.LabelMetadataName: name})
}

// ProcessesOf returns a peer that selects the pods of the migrations, workers and scheduled jobs of the named
// Applications, in the NetworkPolicy's own namespace. It does not select the pods of their main workloads.
func ProcessesOf(apps ...string) *PolicyPeer {
	among := metav1ac.LabelSelectorRequirement().
		WithKey(v1alpha1.LabelProcessOf).
		WithOperator(metav1.LabelSelectorOpIn).
		WithValues(apps...)
	return networkingv1ac.NetworkPolicyPeer().WithPodSelector(metav1ac.LabelSelector().WithMatchExpressions(among))
}

// PodsOfApplications returns peers that select the pods of all processes of the named Applications, whichever revision
// they run. The Applications must be in the NetworkPolicy's own namespace.
func PodsOfApplications(apps ...string) (peers []*PolicyPeer) {
	if len(apps) == 0 {
		return nil
	}
	for _, app := range apps {
		peers = append(peers, PodPeer(spec.Selector(app)))
	}
	return append(peers, ProcessesOf(apps...))
}

// SitePeers returns peers that select the pods that the operator's site settings list for a role, such as the gateway
// or Prometheus.
func SitePeers(snap *live.Snapshot, role site.Role) (peers []*PolicyPeer) {
	for _, p := range snap.Site.Peers[role] {
		peers = append(peers, PodPeer(p.Labels).WithNamespaceSelector(InNamespace(p.Namespace)))
	}
	return peers
}
