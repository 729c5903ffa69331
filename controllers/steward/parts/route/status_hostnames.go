package route

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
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

// hostnameWarning returns a warning if another namespace or Application competes for the requests of an accepted route,
// or "". Applications of one namespace compete only for equal paths. The warning names neither another namespace nor its
// paths, which are no business of this one.
func hostnameWarning(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, ours client.Object,
) (string, error) {
	var shared []string
	rivals := sets.New[string]()
	for _, hostname := range route.Hostnames(ours) {
		others, err := routesOf(ctx, reader, hostname)
		if err != nil {
			return "", err
		}
		for _, other := range others {
			if rival := rivalOf(app, ours, other); rival != "" && competes(ours, other) {
				rivals.Insert(rival)
				shared = append(shared, hostname)
			}
		}
	}
	if len(shared) == 0 {
		return "", nil
	}
	return fmt.Sprintf("spec.route.hostnames: %s routes %s too, and the longer path or else the older route wins: "+
		"unless that is agreed, choose another hostname or ask the platform team",
		sets.List(rivals)[0], status.Shorten(strings.Join(slices.Compact(shared), ", "))), nil
}

// rivalOf says whose another route is. It returns "" for the route of this Application, for routes that its team has
// written, and for an Application of the namespace that has only other paths.
func rivalOf(app *v1alpha1.Application, ours, other client.Object) string {
	isOurPath := func(path route.Path) bool { return hasSamePrefix(route.PathsOf(ours), path.Prefix) }
	switch {
	case other.GetNamespace() != app.Namespace:
		return "another namespace"
	case live.ControllerOf(other) != nil && other.GetName() != app.Name && slices.ContainsFunc(route.PathsOf(other), isOurPath):
		return "Application " + other.GetName()
	}
	return ""
}

// competes reports whether another route is accepted by the same proxy as ours. An Ingress and an HTTPRoute always may
// be: one proxy can serve both.
func competes(ours, other client.Object) bool {
	ourIngress, _ := ours.(*networkingv1.Ingress)
	if theirs, isIngress := other.(*networkingv1.Ingress); isIngress {
		mayShareProxy := ourIngress == nil || ptr.Equal(ourIngress.Spec.IngressClassName, theirs.Spec.IngressClassName)
		return route.HasAddress(theirs) && mayShareProxy
	}
	var here, there *attachment
	if live.Decode(ours, &here) != nil || live.Decode(other, &there) != nil {
		return false
	}
	return there.isAccepted() && (ourIngress != nil || there.sharesListener(here))
}

func (a *attachment) isAccepted() bool {
	for _, parent := range a.Status.Parents {
		if meta.IsStatusConditionTrue(parent.Conditions, "Accepted") {
			return true
		}
	}
	return false
}

// sharesListener reports whether two routes join the same listener of a Gateway. A route that names none joins all.
func (a *attachment) sharesListener(b *attachment) bool {
	for _, p := range a.Spec.ParentRefs {
		for _, q := range b.Spec.ParentRefs {
			sameNamespace := cmp.Or(p.Namespace, a.Metadata.Namespace) == cmp.Or(q.Namespace, b.Metadata.Namespace)
			sameGateway := p.Name == q.Name && sameNamespace
			if sameGateway && (p.SectionName == q.SectionName || p.SectionName == "" || q.SectionName == "") {
				return true
			}
		}
	}
	return false
}
