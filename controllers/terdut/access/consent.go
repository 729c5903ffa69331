package access

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// isAllowed reports whether the TerdutTeams in a namespace may refer to a TerdutServer. The server's own namespace is
// always allowed. The namespaceLabels argument is only used if needsLabels returns true.
func isAllowed(namespace string, server *v1alpha1.TerdutServer, namespaceLabels map[string]string) bool {
	if namespace == server.Namespace {
		return true
	}
	allowed := server.Spec.AllowedTeams.Namespaces
	switch allowed.From {
	case v1alpha1.FromAll:
		return true
	case v1alpha1.FromSelector:
		// A nil selector matches no namespace.
		selector, err := metav1.LabelSelectorAsSelector(allowed.Selector)
		return err == nil && selector.Matches(labels.Set(namespaceLabels))
	}
	return false
}

// CheckSelector returns an error if the namespace selector in a TerdutServer's spec.allowedTeams is invalid. An invalid
// selector matches no namespace.
//
// The message does not include the parser's error. If several labels are invalid, the parser reports a different one
// each time, so the message would keep changing.
func CheckSelector(server *v1alpha1.TerdutServer) error {
	allowed := server.Spec.AllowedTeams.Namespaces
	if _, err := metav1.LabelSelectorAsSelector(allowed.Selector); err != nil && allowed.From == v1alpha1.FromSelector {
		return status.Stalled(v1alpha1.ConditionReady, v1alpha1.ReasonInvalid,
			"spec.allowedTeams.namespaces.selector is invalid, so it does not match any namespace. Correct its keys, "+
				"operators and values. A label value can contain at most 63 letters, digits, dashes, underscores and "+
				"dots, and cannot contain a slash")
	}
	return nil
}

// needsLabels reports whether the labels of a namespace are needed to decide whether a TerdutServer admits that
// namespace.
func needsLabels(namespace string, server *v1alpha1.TerdutServer) bool {
	return namespace != server.Namespace && server.Spec.AllowedTeams.Namespaces.From == v1alpha1.FromSelector
}

// MayAdopt reports whether the TerdutTeams in a namespace may adopt the existing, unmanaged team with the given name.
// The TerdutServer's own namespace may always do so. Other namespaces need a matching entry in spec.allowedTeams.adopt.
func MayAdopt(namespace string, server *v1alpha1.TerdutServer, name string) bool {
	return namespace == server.Namespace || slices.ContainsFunc(server.Spec.AllowedTeams.Adopt, func(g v1alpha1.AdoptionGrant) bool {
		return g.Namespace == namespace && (len(g.Names) == 0 || slices.Contains(g.Names, name))
	})
}
