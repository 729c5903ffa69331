package refserver

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3filter"
	"github.com/getkin/kin-openapi/routers"

	"git.ryuvia.com/niklas/terdut-operator/openapi"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

var loadDocument = sync.OnceValues(func() (*openapi3.T, error) {
	loader := openapi3.NewLoader()
	document, err := loader.LoadFromData(openapi.Document)
	if err == nil {
		err = document.Validate(loader.Context)
	}
	if err != nil {
		return nil, fmt.Errorf("read openapi/terdut.yaml: %w", err)
	}
	return document, nil
})

// serve handles a request for one of the operations in the OpenAPI document.
func (s *Server) serve(w http.ResponseWriter, r *http.Request, route *routers.Route) {
	s.mu.Lock()
	offered := s.capabilities
	s.mu.Unlock()
	isOff := (slices.Contains(route.Operation.Tags, "service-accounts") && !offered.ServiceAccounts) ||
		(r.Pattern == wire.GetMe && !offered.Me)
	if isOff || operations[route.Operation.OperationID] == nil {
		// Respond like a server that does not have this route at all.
		http.NotFound(w, r)
		return
	}
	status, body, err := s.executeValidated(r, route)
	var rejected *rejection
	switch {
	case errors.As(err, &rejected):
		writeError(w, rejected.status, rejected.message)
		return
	case err != nil:
		log.Printf("%s %s: %v", route.Method, route.Path, err)
		writeError(w, http.StatusInternalServerError, "internal error")
		return
	case !offered.CreatedAt && slices.Contains(route.Operation.Tags, "teams"):
		body = createdAt.ReplaceAll(body, nil)
	}
	write(w, status, body)
}

func write(w http.ResponseWriter, status int, body []byte) {
	if len(body) > 0 {
		w.Header().Set("Content-Type", "application/json")
	}
	w.WriteHeader(status)
	// A write error only means that the client has disconnected.
	_, _ = w.Write(body)
}

func writeError(w http.ResponseWriter, status int, message string) {
	// Marshalling a struct with one string cannot fail.
	body, _ := json.Marshal(terdutapi.ErrorBody{Error: message})
	write(w, status, body)
}

// executeValidated runs an operation and validates both the request and the response against the OpenAPI document,
// unless Options.SkipValidation is set. An invalid request results in a 400 error, and an invalid response is replaced
// with a 500 error.
func (s *Server) executeValidated(r *http.Request, route *routers.Route) (status int, body []byte, err error) {
	if s.options.SkipValidation {
		return s.execute(r, route)
	}
	// Assume JSON by default, because kubectl create --raw does not send a Content-Type header.
	if r.Header.Get("Content-Type") == "" {
		r.Header.Set("Content-Type", "application/json")
	}
	options := &openapi3filter.Options{AuthenticationFunc: openapi3filter.NoopAuthenticationFunc}
	// Leave the invalid value out of validation errors, because it may be a secret key.
	options.WithCustomSchemaErrorFunc(func(e *openapi3.SchemaError) string {
		return "/" + strings.Join(e.JSONPointer(), "/") + ": " + e.Reason
	})
	request := &openapi3filter.RequestValidationInput{Request: r, PathParams: map[string]string{}, Route: route, Options: options}
	for _, p := range route.PathItem.Parameters {
		request.PathParams[p.Value.Name] = r.PathValue(p.Value.Name)
	}
	if err = openapi3filter.ValidateRequest(r.Context(), request); err != nil {
		return 0, nil, reject(http.StatusBadRequest, "the request breaks openapi/terdut.yaml: %v", err)
	}
	if status, body, err = s.execute(r, route); err != nil {
		return 0, nil, err
	}
	err = openapi3filter.ValidateResponse(r.Context(), &openapi3filter.ResponseValidationInput{
		RequestValidationInput: request, Options: options,
		Status: status, Header: http.Header{"Content-Type": {"application/json"}}, Body: io.NopCloser(bytes.NewReader(body)),
	})
	if err != nil {
		return 0, nil, reject(http.StatusInternalServerError, "the answer breaks openapi/terdut.yaml: %v", err)
	}
	return status, body, nil
}

// execute authorizes a request, runs its operation in a transaction, and returns the response status and body.
func (s *Server) execute(r *http.Request, route *routers.Route) (status int, body []byte, err error) {
	run := operations[route.Operation.OperationID]
	// The success status is the smallest response key of the operation, because digits sort before "default".
	success := slices.Min(slices.Collect(maps.Keys(route.Operation.Responses.Map())))
	status, _ = strconv.Atoi(success)
	err = s.transaction(r.Context(), func(d *state) (failure error) {
		c := &call{state: d, server: s, request: r}
		c.sweep()
		if failure = cmp.Or(c.authorize(route), c.checkPathObjects(route)); failure == nil {
			body, failure = encode(run(c))
		}
		return failure
	})
	if status == http.StatusCreated {
		body = createdAt.ReplaceAllFunc(body, addNanoseconds)
	}
	return status, wire.EncodeTimeouts(r.Pattern, body), err
}

func encode(response any, err error) ([]byte, error) {
	if response == nil || err != nil {
		return nil, err
	}
	return json.Marshal(response)
}

// createdAt matches a creation timestamp in a JSON response, including the comma after it. The comma is always present,
// because properties are in alphabetical order and another one always follows.
var createdAt = regexp.MustCompile(`"(` + strings.Join([]string{
	"created_at", wire.TeamCreatedAt, wire.DeadmanSwitchCreatedAt, wire.IntegrationCreatedAt, wire.CreatedIntegrationCreatedAt,
}, "|") + `)":"([^"]+)",`)

// addNanoseconds gives a JSON creation timestamp nanosecond precision, by shifting it by less than a microsecond. This
// imitates the response to a create request, in which a server returns the time as it was before PostgreSQL rounded it
// to microseconds.
func addNanoseconds(field []byte) []byte {
	parts := createdAt.FindSubmatch(field)
	at, err := time.Parse(time.RFC3339Nano, string(parts[2]))
	if err != nil {
		return field
	}
	return fmt.Appendf(nil, "%q:%q,", parts[1], at.Add(-211*time.Nanosecond).Format(time.RFC3339Nano))
}

// authorize rejects a request that requires an API key but does not have a valid one. If the key belongs to a team's
// service account, it also rejects every request that is not about that team.
func (c *call) authorize(route *routers.Route) error {
	given := strings.TrimPrefix(c.request.Header.Get("Authorization"), "Bearer ")
	// In the OpenAPI document, only the operations that need no key have their own security field. The key of
	// Server.Admin is allowed to do everything.
	if route.Operation.Security != nil || given == c.server.adminKey {
		return nil
	}
	key := c.Keys.find(func(k *terdutapi.CreatedAPIKey) bool { return k.Key == given })
	if key == nil {
		return reject(http.StatusUnauthorized, "invalid API key")
	}
	c.caller = c.Users.Rows[key.UserID]
	if account := c.Accounts.Rows[key.UserID]; account != nil && account.TeamID != nil && *account.TeamID != c.id("teamID") {
		return reject(http.StatusForbidden, "this key is for one team only")
	}
	return nil
}

// checkPathObjects returns a 404 error if the request path refers to an object that does not exist.
func (c *call) checkPathObjects(route *routers.Route) error {
	for _, p := range route.PathItem.Parameters {
		if !c.exists(p.Value.Name) {
			return reject(http.StatusNotFound, "there is no %s %s", p.Value.Name, c.request.PathValue(p.Value.Name))
		}
	}
	return nil
}

func (c *call) exists(variable string) bool {
	id := c.id(variable)
	switch variable {
	case "userID":
		return c.Users.Rows[id] != nil
	case "accountID":
		return c.Accounts.Rows[id] != nil
	case "keyID":
		return c.Keys.Rows[id] != nil && c.Keys.Rows[id].UserID == cmp.Or(c.id("userID"), c.id("accountID"))
	case "teamID":
		return c.Teams.Rows[id] != nil
	case "switchID":
		return c.Switches.Rows[id] != nil && c.Switches.Rows[id].TeamID == c.id("teamID")
	case "integrationID":
		return c.Integrations.Rows[id] != nil && c.Integrations.Rows[id].TeamID == c.id("teamID")
	case "incidentID":
		return c.Incidents.Rows[id] != nil
	case "entryID":
		return c.Schedule.Rows[id] != nil
	}
	return true
}
