package application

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
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// byHostname is the index that finds the routes of all namespaces by a hostname: all HTTPRoutes, and the Ingresses of Applications.
const byHostname = "steward.hostname"

func hostnamesOf(o client.Object) []string { return route.Hostnames(o) }

// watchHostnames has an Application reconciled when a rival of a kind takes or leaves one of its hostnames.
func watchHostnames(ctx context.Context, reader *live.Reader, mgr ctrl.Manager, c controller.Controller, kind *kinds.Kind) error {
	o := live.NewObject(kind)
	if err := mgr.GetFieldIndexer().IndexField(ctx, o, byHostname, hostnamesOf); err != nil {
		return err
	}
	rivals := func(ctx context.Context, changed client.Object) []reconcile.Request {
		return sharingHostnames(ctx, reader, changed)
	}
	return c.Watch(source.Kind(mgr.GetCache(), o, handler.EnqueueRequestsFromMapFunc(rivals)))
}

// sharingHostnames returns the Applications whose routes have a hostname of a route.
func sharingHostnames(ctx context.Context, reader *live.Reader, changed client.Object) (requests []reconcile.Request) {
	for _, hostname := range hostnamesOf(changed) {
		others, err := routesOf(ctx, reader, hostname)
		if err != nil {
			logf.FromContext(ctx).Error(err, "find the Applications that a route concerns")
		}
		for _, other := range others {
			requests = append(requests, reader.RequestsForOwner(ctx, other)...)
		}
	}
	return requests
}

// routesOf returns the routes of the watched kinds that have a hostname. They belong to the cache.
func routesOf(ctx context.Context, reader *live.Reader, hostname string) (routes []client.Object, err error) {
	for _, kind := range kinds.Routes {
		if !reader.Watches.Has(kind) {
			continue
		}
		list := live.NewList(kind)
		if err = reader.Cached.List(ctx, list, client.MatchingFields{byHostname: hostname}, client.UnsafeDisableDeepCopy); err != nil {
			return nil, fmt.Errorf("list the routes of %s: %w", hostname, err)
		}
		items, _ := meta.ExtractList(list) // it is a list
		for _, item := range items {
			routes = append(routes, item.(client.Object))
		}
	}
	return routes, nil
}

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

// hostnameWarning returns a warning if another namespace or Application competes for the requests of an accepted route, or "".
// It names neither that namespace nor its paths, which are no business of this one.
func hostnameWarning(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, ours client.Object) (string, error) {
	var shared []string
	rivals := sets.New[string]()
	for _, hostname := range hostnamesOf(ours) {
		others, err := routesOf(ctx, reader, hostname)
		if err != nil {
			return "", err
		}
		for _, other := range others {
			if rival := otherOwner(app, other); rival != "" && competes(ours, other) {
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
