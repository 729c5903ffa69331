package application

import (
	"context"
	"errors"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// workload keeps the pods and everything around them. The Deployment is not created before
// its credentials exist, and not touched while one of them is missing.
func (p *pass) workload(ctx context.Context) {
	if p.app.Spec.Workload == nil {
		p.drop(v1alpha1.ConditionWorkloadReady)
		return
	}
	in := &inputs{app: p.app, labels: p.labels()}
	account := &corev1.ServiceAccount{}
	err := p.Live.Get(ctx, client.ObjectKey{Namespace: p.app.Namespace, Name: "default"}, account)
	if client.IgnoreNotFound(err) != nil {
		p.incomplete = true
		p.Add(fmt.Errorf("read ServiceAccount %s/default: %w", p.app.Namespace, err))
		return
	}
	in.pullSecrets = account.ImagePullSecrets
	if err = errors.Join(p.createSecret(ctx), p.apply(ctx, v1alpha1.ConditionWorkloadReady, in.around()...)); err == nil {
		in.credentials, in.secretsHash, err = p.environment(ctx)
	}
	if err == nil {
		in.scaled, err = p.scaled(ctx)
	}
	if err != nil {
		p.rendered = append(p.rendered, in.deployment())
		p.Add(err)
		return
	}
	if err = p.apply(ctx, v1alpha1.ConditionWorkloadReady, in.deployment()); err != nil {
		p.Add(err)
		return
	}
	if p.app.Status.Effective.Replicas == 0 {
		p.Add(status.Stalled(v1alpha1.ConditionWorkloadReady, v1alpha1.ReasonSuspended, "the application has no pods: spec.suspended is true, or spec.workload.replicas is 0"))
		return
	}
	p.observePods(ctx, p.app.Name, v1alpha1.ConditionWorkloadReady)
}

// scaled reports whether an autoscaler has set the number of pods. It is called right before the
// Deployment is applied: an older answer would undo what the autoscaler has done meanwhile.
func (p *pass) scaled(ctx context.Context) (bool, error) {
	if p.app.Spec.Scaling == nil || p.app.Spec.Suspended {
		return false, nil
	}
	live := &appsv1.Deployment{}
	if err := p.Live.Get(ctx, client.ObjectKeyFromObject(p.app), live); client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("read Deployment %s: %w", client.ObjectKeyFromObject(p.app), err)
	}
	return apply.Owner(live, "spec", "replicas") != "", nil
}

// createSecret makes the Secret of the application once, empty and without owner: people or
// other tools fill it, and its values are in the environment of the pods.
func (p *pass) createSecret(ctx context.Context) error {
	if p.w.IsApplied() {
		return nil
	}
	err := p.Applier.CreateSecret(ctx, corev1ac.Secret(p.app.Name, p.app.Namespace).WithLabels(p.dataLabels()))
	return status.Refused(err, v1alpha1.ConditionWorkloadReady, "the Secret of the application")
}

// observePods reports whether all pods of a Deployment are ready.
func (p *pass) observePods(ctx context.Context, name, condition string) {
	d := &appsv1.Deployment{}
	if err := p.reader().Get(ctx, client.ObjectKey{Namespace: p.app.Namespace, Name: name}, d); err != nil {
		p.Add(fmt.Errorf("read Deployment %s/%s: %w", p.app.Namespace, name, err))
		return
	}
	problem, err := pods.Unavailable(ctx, p.Live, d, condition)
	switch {
	case err != nil:
		p.Add(err)
	case problem != nil:
		p.Add(problem)
	default:
		p.Holds(status.True(condition, v1alpha1.ReasonReady, fmt.Sprintf("%d pods are ready", d.Status.ReadyReplicas)))
	}
}

// gateway returns the Gateway of the spec, else that of the site.
func (p *pass) gateway() types.NamespacedName {
	if g := p.app.Spec.Route.Gateway; g != nil {
		if g.Namespace == "" {
			return types.NamespacedName{Namespace: p.app.Namespace, Name: g.Name}
		}
		return types.NamespacedName{Namespace: g.Namespace, Name: g.Name}
	}
	namespace, name, _ := strings.Cut(p.Site.Gateway, "/")
	return types.NamespacedName{Namespace: namespace, Name: name}
}

// route keeps the HTTPRoute, and reports whether the Gateway routes to the application.
func (p *pass) route(ctx context.Context) {
	r := p.app.Spec.Route
	if r == nil {
		p.drop(v1alpha1.ConditionRouteReady)
		return
	}
	if p.gateway().Name == "" {
		// The HTTPRoute stays with the Gateway that it had: people may use it.
		p.rendered = append(p.rendered, client.ApplyConfigurationFromUnstructured(p.object(route.Kind, nil)))
		p.Add(status.Stalled(v1alpha1.ConditionRouteReady, v1alpha1.ReasonRouteNotAccepted, "the operator has no default Gateway: set spec.route.gateway"))
		return
	}
	err := p.apply(ctx, v1alpha1.ConditionRouteReady, route.Render(&route.Route{
		Namespace: p.app.Namespace, Name: p.app.Name, Labels: p.labels(), Hostnames: r.Hostnames,
		Gateway: p.gateway(), Port: p.app.Spec.Workload.Ports[0].ContainerPort,
	}))
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(route.Kind)
	if err == nil {
		err = p.Live.Get(ctx, client.ObjectKeyFromObject(p.app), object)
	}
	if apply.NotServed(err) {
		p.Add(missing(v1alpha1.ConditionRouteReady, "route", "the Gateway API"))
		return
	} else if err != nil {
		p.Add(err)
		return
	}
	if problem := route.NotAccepted(object); problem != "" {
		e := status.Waiting(v1alpha1.ConditionRouteReady, v1alpha1.ReasonRouteNotAccepted, "Gateway %s: %s", p.gateway(), problem)
		e.After = lookAgain
		p.Add(e)
		return
	}
	p.Holds(status.True(v1alpha1.ConditionRouteReady, v1alpha1.ReasonReady, fmt.Sprintf("Gateway %s routes %s", p.gateway(), strings.Join(p.app.Spec.Route.Hostnames, ", "))))
}
