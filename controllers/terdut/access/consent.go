package access

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// isAllowed reports whether TerdutTeams of a namespace may refer to a server. The labels of
// the namespace count only if needsLabels says so.
func isAllowed(namespace string, server *v1alpha1.TerdutServer, namespaceLabels map[string]string) bool {
	if namespace == server.Namespace {
		return true
	}
	allowed := server.Spec.AllowedTeams.Namespaces
	switch allowed.From {
	case v1alpha1.FromAll:
		return true
	case v1alpha1.FromSelector:
		selector, err := metav1.LabelSelectorAsSelector(allowed.Selector) // nil selects nothing
		return err == nil && selector.Matches(labels.Set(namespaceLabels))
	}
	return false
}

// CheckSelector returns an error if the selector of allowedTeams is invalid, and so admits no namespace. The message leaves out the
// parser's error, which names another label each time if several are invalid.
func CheckSelector(server *v1alpha1.TerdutServer) error {
	allowed := server.Spec.AllowedTeams.Namespaces
	if _, err := metav1.LabelSelectorAsSelector(allowed.Selector); err != nil && allowed.From == v1alpha1.FromSelector {
		return status.Stalled(v1alpha1.ConditionReady, v1alpha1.ReasonInvalid,
			"spec.allowedTeams.namespaces.selector is invalid, and admits no namespace: correct its keys, operators and values. "+
				"A label value has at most 63 letters, digits, dashes, underscores and dots, and no slash")
	}
	return nil
}

// needsLabels reports whether isAllowed looks at the labels of the namespace.
func needsLabels(namespace string, server *v1alpha1.TerdutServer) bool {
	return namespace != server.Namespace && server.Spec.AllowedTeams.Namespaces.From == v1alpha1.FromSelector
}

// MayAdopt reports whether TerdutTeams of a namespace may take over an existing team that
// no TerdutTeam has.
func MayAdopt(namespace string, server *v1alpha1.TerdutServer, name string) bool {
	return namespace == server.Namespace || slices.ContainsFunc(server.Spec.AllowedTeams.Adopt, func(g v1alpha1.AdoptionGrant) bool {
		return g.Namespace == namespace && (len(g.Names) == 0 || slices.Contains(g.Names, name))
	})
}
