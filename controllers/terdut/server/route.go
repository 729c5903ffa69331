package server

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// routeWanted reports whether the HTTPRoute should be applied. The server must not be exposed before it has an
// administrator, because the first client to bootstrap an empty server becomes its administrator. After that, the route
// is kept even while a key rotation is failing, because alert webhooks arrive through it.
func routeWanted(server *v1alpha1.TerdutServer) bool {
	c := meta.FindStatusCondition(server.Status.Conditions, v1alpha1.ConditionBootstrapped)
	if server.Spec.Networking.GatewayListener == "" || c == nil {
		return false
	}
	hasHadKey := c.Status == metav1.ConditionTrue || server.Status.OperatorCredentialsSecretRef != nil
	reasonsWithAdministrator := []string{
		v1alpha1.ReasonAlreadyBootstrapped, v1alpha1.ReasonBootstrapKeyLost, v1alpha1.ReasonKeyRejected,
	}
	return hasHadKey || slices.Contains(reasonsWithAdministrator, c.Reason)
}

// gatewayListener returns spec.networking.gatewayListener in its fully qualified form. If the field contains only a
// listener name, the default Gateway is prepended. If there is no default Gateway to prepend, the result is "".
func gatewayListener(server *v1alpha1.TerdutServer, defaultGateway string) string {
	switch name := server.Spec.Networking.GatewayListener; {
	case strings.Contains(name, "/"):
		return name
	case name == "" || defaultGateway == "":
		return ""
	default:
		return defaultGateway + "/" + name
	}
}

// observeRoute sets the RouteReady condition according to whether the Gateway has accepted the HTTPRoute.
func (r *Reconciler) observeRoute(ctx context.Context, server *v1alpha1.TerdutServer, found *status.Findings) {
	if server.Spec.Networking.GatewayListener == "" {
		meta.RemoveStatusCondition(&server.Status.Conditions, v1alpha1.ConditionRouteReady)
		return
	}
	if !routeWanted(server) {
		found.Add(status.Waiting(v1alpha1.ConditionRouteReady, v1alpha1.ReasonWaitingForServer,
			"the HTTPRoute will be created after the server is bootstrapped"))
		return
	}
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(route.Kind)
	if err := r.Live.Get(ctx, client.ObjectKeyFromObject(server), object); err != nil {
		if !apply.NotServed(err) {
			found.Add(fmt.Errorf("read HTTPRoute %s: %w", client.ObjectKeyFromObject(server), err))
			return
		}
		e := status.Waiting(v1alpha1.ConditionRouteReady, v1alpha1.ReasonCRDNotInstalled,
			"spec.networking.gatewayListener requires the Gateway API, which is not installed. Install the Gateway "+
				"API, or clear the field")
		e.After = optional.PollInterval
		found.Add(e)
		return
	}
	listener := gatewayListener(server, r.DefaultGateway)
	if problem := route.NotAccepted(object); problem != nil {
		e := status.Waiting(v1alpha1.ConditionRouteReady, v1alpha1.ReasonRouteNotAccepted, "Gateway %s: %s",
			listener, problem.Message).Quotes(problem)
		e.After = optional.PollInterval
		found.Add(e)
		return
	}
	found.SetCondition(status.True(v1alpha1.ConditionRouteReady, v1alpha1.ReasonRouteAccepted,
		fmt.Sprintf("Gateway %s has accepted the route for %s", listener, server.Spec.Networking.Hostname)))
}
