package logging

import (
	"context"
	"errors"
	"net"
	"net/http"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/controller"
)

// Changes returns a transport that logs, at the default level, each request that changes an external system. It uses the
// logger of the request's context, which names the object that is being reconciled. The path of the request is logged,
// so a request with a secret in its path must be sent with a [Silent] context.
func Changes(system string, next http.RoundTripper) http.RoundTripper {
	return changes{system: system, next: next}
}

type changes struct {
	system string
	next   http.RoundTripper
}

// RoundTrip implements http.RoundTripper.
func (t changes) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	if !isWrite(request) || wasNotSent(err) {
		return response, err
	}
	log := logr.FromContextOrDiscard(request.Context())
	target := request.URL.Host + request.URL.Path
	if err != nil || response.StatusCode >= http.StatusInternalServerError {
		log.Info("Could not confirm a change on the "+t.system, "method", request.Method, "url", target)
		return response, err
	}
	if response.StatusCode < http.StatusMultipleChoices {
		log.Info("Made a change on the "+t.system, "reason", reasons[request.Method], "method", request.Method, "url", target)
	}
	return response, nil
}

// reasons maps each HTTP method that modifies an object to the corresponding Event reason.
var reasons = map[string]string{
	http.MethodPost:   "Created",
	http.MethodPut:    "Updated",
	http.MethodPatch:  "Updated",
	http.MethodDelete: "Deleted",
}

// Silent returns a context whose requests are not logged.
func Silent(ctx context.Context) context.Context { return logr.NewContext(ctx, logr.Discard()) }

// KubernetesWrites returns a transport that logs, at the debug level, each write that a reconcile sends to the API server.
// Writes outside a reconcile, such as the renewal of the leader lease, are not logged.
func KubernetesWrites(next http.RoundTripper) http.RoundTripper { return kubernetesWrites{next: next} }

type kubernetesWrites struct{ next http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (t kubernetesWrites) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	if !isWrite(request) || controller.ReconcileIDFromContext(request.Context()) == "" {
		return response, err
	}
	code := 0
	if err == nil {
		code = response.StatusCode
	}
	log := logr.FromContextOrDiscard(request.Context()).V(debug)
	log.Info("Sent a write to the API server", "method", request.Method, "path", request.URL.Path, "code", code)
	return response, err
}

// WrappedRoundTripper lets client-go reach the underlying transport, for example to cancel a request.
func (t kubernetesWrites) WrappedRoundTripper() http.RoundTripper { return t.next }

func isWrite(request *http.Request) bool { return reasons[request.Method] != "" }

// wasNotSent reports whether a request failed before a connection was established, so that it cannot have had an effect.
func wasNotSent(err error) bool {
	failure, ok := errors.AsType[*net.OpError](err)
	return ok && (failure.Op == "dial" || failure.Op == "proxyconnect")
}
