package adoption

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// podSelector is a set of pods that a Service or a NetworkPolicy refers to. A pod is in the set if it matches any of the
// label selectors.
type podSelector struct {
	ref   kinds.Ref
	anyOf []metav1.LabelSelector
}

func (s podSelector) matches(podLabels labels.Set) bool {
	return slices.ContainsFunc(s.anyOf, func(one metav1.LabelSelector) bool {
		selector, err := metav1.LabelSelectorAsSelector(&one)
		return err == nil && selector.Matches(podLabels)
	})
}

// selectorObstacle returns a message if a Service or a NetworkPolicy selects the old pods but not the new ones, which
// would then lose their traffic or their protection. Otherwise it returns "".
func selectorObstacle(app *v1alpha1.Application, snap *live.Snapshot, old adoptee) string {
	newLabels := process.WantedTemplate(app, snap, spec.WorkloadOf(app)).Labels
	for _, selector := range old.Selectors {
		if selector.matches(old.Deployment.Spec.Template.Labels) && !selector.matches(newLabels) {
			return fmt.Sprintf("%s selects its pods, but would not select the new ones. Make it select %s=%s, or add "+
				"the missing labels to spec.workload.podLabels", selector.ref, v1alpha1.LabelApplication, app.Name)
		}
	}
	return ""
}

// selectorsOf returns the sets of pods that the Services and NetworkPolicies of a namespace refer to.
func selectorsOf(services []corev1.Service, policies []networkingv1.NetworkPolicy) (all []podSelector) {
	for i := range services {
		selector := metav1.LabelSelector{MatchLabels: services[i].Spec.Selector}
		all = append(all, podSelector{kinds.Service.Named(services[i].Name), []metav1.LabelSelector{selector}})
	}
	for i := range policies {
		policy := &policies[i]
		ref := kinds.NetworkPolicy.Named(policy.Name)
		all = append(all, podSelector{ref, []metav1.LabelSelector{policy.Spec.PodSelector}})
		for _, rule := range policy.Spec.Ingress {
			all = append(all, podSelector{ref, localPeers(rule.From)})
		}
		for _, rule := range policy.Spec.Egress {
			all = append(all, podSelector{ref, localPeers(rule.To)})
		}
	}
	return all
}

// localPeers returns the pod selectors of the peers that have no namespace selector, and so refer to the policy's own
// namespace.
func localPeers(peers []networkingv1.NetworkPolicyPeer) (selectors []metav1.LabelSelector) {
	for _, peer := range peers {
		if peer.PodSelector != nil && peer.NamespaceSelector == nil {
			selectors = append(selectors, *peer.PodSelector)
		}
	}
	return selectors
}
