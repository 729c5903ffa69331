package route

import (
	"cmp"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// attachment is the part of an HTTPRoute that says where it takes requests.
type attachment struct {
	Metadata struct {
		Namespace string `json:"namespace"`
	} `json:"metadata"`
	Spec struct {
		ParentRefs []struct {
			Namespace   string `json:"namespace"`
			Name        string `json:"name"`
			SectionName string `json:"sectionName"`
		} `json:"parentRefs"`
	} `json:"spec"`
	Status struct {
		Parents []struct {
			Conditions []metav1.Condition `json:"conditions"`
		} `json:"parents"`
	} `json:"status"`
}

func (a *attachment) isAccepted() bool {
	for _, parent := range a.Status.Parents {
		if meta.IsStatusConditionTrue(parent.Conditions, "Accepted") {
			return true
		}
	}
	return false
}

// sharesListener reports whether two routes join the same listener of a Gateway. One that names none joins all.
func (a *attachment) sharesListener(b *attachment) bool {
	for _, p := range a.Spec.ParentRefs {
		for _, q := range b.Spec.ParentRefs {
			sameGateway := p.Name == q.Name && cmp.Or(p.Namespace, a.Metadata.Namespace) == cmp.Or(q.Namespace, b.Metadata.Namespace)
			if sameGateway && (p.SectionName == q.SectionName || p.SectionName == "" || q.SectionName == "") {
				return true
			}
		}
	}
	return false
}

// otherOwner says whose a route is, or returns "" for one of this Application and one that its team has written beside it.
func otherOwner(app *v1alpha1.Application, other client.Object) string {
	switch {
	case other.GetNamespace() != app.Namespace:
		return "another namespace"
	case live.ControllerOf(other) != nil && other.GetName() != app.Name:
		return "Application " + other.GetName()
	}
	return ""
}

// competes reports whether another route is accepted where a route is. An Ingress and an HTTPRoute always may be:
// one proxy can serve both.
func competes(ours, other client.Object) bool {
	ourIngress, _ := ours.(*networkingv1.Ingress)
	if theirs, isIngress := other.(*networkingv1.Ingress); isIngress {
		return route.HasAddress(theirs) && (ourIngress == nil || ptr.Equal(ourIngress.Spec.IngressClassName, theirs.Spec.IngressClassName))
	}
	var here, there *attachment
	if live.Decode(ours, &here) != nil || live.Decode(other, &there) != nil {
		return false
	}
	return there.isAccepted() && (ourIngress != nil || there.sharesListener(here))
}
