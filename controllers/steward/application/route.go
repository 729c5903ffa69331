package application

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

func (o *observer) route(ctx context.Context) (string, error) {
	if o.app.Spec.Route == nil {
		return "", nil
	}
	gateway := render.Gateway(o.app, o.inputs.Site)
	live, _ := o.own(render.HTTPRoute.Named(o.app.Name)).(*unstructured.Unstructured)
	if problem := route.NotAccepted(cmp.Or(live, &unstructured.Unstructured{})); problem != "" {
		return "", status.Waiting("", v1alpha1.ReasonRouteNotAccepted, "Gateway %s: %s", gateway, problem)
	}
	message := fmt.Sprintf("Gateway %s routes %s", gateway, strings.Join(o.app.Spec.Route.Hostnames, ", "))
	warning, err := o.hostnameWarning(ctx, live)
	if warning == "" {
		return message, err
	}
	reported := meta.FindStatusCondition(o.app.Status.Conditions, v1alpha1.ConditionRouteReady)
	if reported == nil || !strings.HasPrefix(reported.Message, warning) {
		o.news = append(o.news, warning)
	}
	return warning + "; " + message, nil
}
