package faults

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

const (
	gitHost   = "git.example.com"
	costsHost = "costs.example.com"
)

// serveHTTP passes one of the operator's HTTP requests to the simulated terdut-server, Gitea or OpenCost.
func (r *run) serveHTTP(req *http.Request) (resp *http.Response, err error) {
	operation, keys := req.Method+" "+routeOf(req), []string{}
	switch host := strings.SplitN(req.URL.Hostname()+"..", ".", 3); req.URL.Hostname() {
	case gitHost:
		if resp, err = r.git.RoundTrip(req); err != nil {
			return nil, errRefused
		}
	case costsHost:
		resp = jsonResponse(req, r.costResponse)
	default:
		server := r.servers[host[1]+"/"+host[0]]
		if server == nil || !isAvailable(r.find("Deployment "+host[1]+"/"+host[0])) {
			return nil, errRefused
		}
		// Record which keys are valid before a write, to detect a premature revocation. Skip this when a team is
		// deleted, because its keys are expected to be revoked with it.
		if req.Method != http.MethodGet && operation != "DELETE /api/teams/{id}" {
			keys = r.validKeys()
		}
		if resp, err = server.Transport().RoundTrip(req); err != nil {
			return nil, err
		}
	}
	// The operator calls a webhook only to test its key, and never sends alerts, so such a request is not a change.
	_, triesKey := wire.WebhookKey(req.URL.Path)
	if req.Method == http.MethodGet || triesKey || resp.StatusCode >= http.StatusMultipleChoices {
		return resp, nil
	}
	r.changes++
	r.counts[operation]++
	for _, key := range keys {
		r.revokedKeys[key] = r.describeSecretValue(key) == invalidKeyText
	}
	if operation == withIDs(wire.DeleteDeadmanSwitch) {
		r.violations = append(r.violations, r.missingSwitches()...)
	}
	if kind := kindByCreateRequest[operation]; kind != "" && !r.anyHasFinalizer(kind) {
		r.violations = append(r.violations, operation+" was sent while no "+kind+" had a finalizer")
	}
	return resp, nil
}

// isAvailable reports whether a Deployment has an available pod. It returns false if the Deployment is nil.
func isAvailable(deployment *unstructured.Unstructured) bool {
	if deployment == nil {
		return false
	}
	available, _, _ := unstructured.NestedInt64(deployment.Object, "status", "availableReplicas")
	return available > 0
}

// missingSwitches returns a message for each TerdutDeadmanSwitch whose team has no dead man's switch on the server.
func (r *run) missingSwitches() (out []string) {
	for _, o := range r.world.Objects() {
		if o.GetKind() != "TerdutDeadmanSwitch" || o.GetDeletionTimestamp() != nil {
			continue
		}
		if is := recordedRemote(o); is.server != "" && len(r.servers[is.server].Switches(is.team)) == 0 {
			out = append(out, "the team of TerdutDeadmanSwitch "+o.GetName()+" has no switch")
		}
	}
	return out
}

// kindByCreateRequest maps each request that creates a server object to the kind of custom resource that manages the
// object.
var kindByCreateRequest = map[string]string{
	"POST /api/teams":                 "TerdutTeam",
	withIDs(wire.CreateDeadmanSwitch): "TerdutDeadmanSwitch",
	withIDs(wire.CreateIntegration):   "TerdutAlertSource",
}

var idPattern = regexp.MustCompile(`/\d+\b`)

// routeOf returns the path of a request, with each number replaced by {id}. A webhook key is replaced by {key}, because
// it differs between runs.
func routeOf(req *http.Request) string {
	if _, isWebhook := wire.WebhookKey(req.URL.Path); isWebhook {
		return wire.WebhookPath("{key}")
	}
	return idPattern.ReplaceAllString(req.URL.Path, "/{id}")
}

// withIDs replaces each path parameter in an API route template with {id}.
func withIDs(template string) string { return wire.Fill(template, "{id}") }

func jsonResponse(req *http.Request, answer func(*http.Request) (code int, content any)) *http.Response {
	code, content := answer(req)
	body, err := json.Marshal(content)
	must(err)
	return &http.Response{
		StatusCode: code, Header: http.Header{"Content-Type": {"application/json"}, "Retry-After": {"1"}},
		Body: io.NopCloser(bytes.NewReader(body)), Request: req,
	}
}

// costResponse simulates OpenCost. It reports the same daily cost for every sandbox.
func (r *run) costResponse(*http.Request) (code int, content any) {
	costs := map[string]any{"kube-system": map[string]any{"totalCost": 1}}
	for _, o := range r.world.Objects() {
		if o.GetKind() == "Namespace" {
			costs[o.GetName()] = map[string]any{"totalCost": r.dailyCost}
		}
	}
	return http.StatusOK, map[string]any{"code": http.StatusOK, "data": []any{costs}}
}

// gitContents returns one line of text for each branch and pull request in the fake Git repository.
func (r *run) gitContents() (out []string) {
	for name, commit := range r.git.Branches {
		out = append(out, maskVariableParts(fmt.Sprint("branch ", name, " has ", commit.Files)))
	}
	for _, p := range r.git.Pulls {
		out = append(out, maskVariableParts("pull request for "+p.Branch+": "+p.State))
	}
	return out
}
