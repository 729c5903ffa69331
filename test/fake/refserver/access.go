package refserver

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// Transport returns an HTTP transport that passes every request directly to the server, without using the network. It
// ignores the host in the request URL.
func (s *Server) Transport() http.RoundTripper { return inProcess{s} }

// Admin returns an API client with which a test can change the server's state without involving the operator. Its
// requests bypass injected faults, and are not recorded in [Server.Calls].
func (s *Server) Admin() *terdutapi.Client {
	direct := &http.Client{Transport: inProcess{s.mux}}
	api, err := terdutapi.New("http://refserver", terdutapi.WithAPIKey(s.adminKey), terdutapi.WithHTTPClient(direct))
	if err != nil {
		// This cannot happen, because the arguments are always valid.
		panic(err)
	}
	return api
}

type inProcess struct{ http.Handler }

// RoundTrip implements http.RoundTripper.
func (t inProcess) RoundTrip(req *http.Request) (*http.Response, error) {
	in := req.Clone(req.Context())
	if in.Body == nil {
		in.Body = http.NoBody
	}
	responses := make(chan *http.Response, 1)
	go func() {
		defer close(responses)
		// The request body is only read, so a close error does not matter.
		defer func() { _ = in.Body.Close() }()
		defer func() {
			if reason := recover(); reason != nil && reason != any(http.ErrAbortHandler) {
				panic(reason)
			}
		}()
		response := httptest.NewRecorder()
		t.ServeHTTP(response, in)
		responses <- response.Result()
	}()
	select {
	case <-req.Context().Done():
		return nil, req.Context().Err()
	case resp, responded := <-responses:
		if !responded {
			return nil, errors.New("the connection was closed")
		}
		resp.Request = req
		return resp, nil
	}
}

// AddUser creates a user and returns it together with a new API key. Once a user exists, the server rejects bootstrap
// requests.
func (s *Server) AddUser(name string) (*terdutapi.User, string, error) {
	user, err := s.Admin().CreateUser(context.Background(), name, name+"@example.com")
	if err != nil {
		return nil, "", fmt.Errorf("add user %q: %w", name, err)
	}
	key, err := s.Admin().CreateAPIKey(context.Background(), user.ID, terdutapi.CreateKeyRequest{Name: "test"})
	if err != nil {
		return nil, "", fmt.Errorf("add a key of user %q: %w", name, err)
	}
	return user, key.Key, nil
}

// The methods below let tests inspect the server's state. They work only if the state is kept in memory, and not if
// Options.Database is set.

// readState calls a function with the in-memory state while holding the server's lock, and returns the function's
// result.
func readState[T any](s *Server, part func(*state) T) T {
	s.mu.Lock()
	defer s.mu.Unlock()
	return part(&s.state)
}

// Users returns all users, excluding service accounts.
func (s *Server) Users() []terdutapi.User {
	return readState(s, func(d *state) []terdutapi.User { return d.people() })
}

// Accounts returns all service accounts.
func (s *Server) Accounts() []terdutapi.ServiceAccount {
	return readState(s, func(d *state) []terdutapi.ServiceAccount { return d.Accounts.list(nil) })
}

// Teams returns all teams.
func (s *Server) Teams() []terdutapi.Team {
	return readState(s, func(d *state) []terdutapi.Team { return d.Teams.list(nil) })
}

// Escalation returns the escalation policy of a team. If none is set, it returns a policy without levels.
func (s *Server) Escalation(team int64) terdutapi.EscalationPolicy {
	return readState(s, func(d *state) terdutapi.EscalationPolicy { return d.policy(team) })
}

// Switches returns the dead man's switches of a team.
func (s *Server) Switches(team int64) []terdutapi.DeadmanSwitch {
	return readState(s, func(d *state) []terdutapi.DeadmanSwitch { return d.switches(team) })
}

// Integrations returns the integrations of a team.
func (s *Server) Integrations(team int64) []terdutapi.Integration {
	return readState(s, func(d *state) []terdutapi.Integration { return d.integrations(team) })
}

// LiveKeys returns all API keys that have not been revoked.
func (s *Server) LiveKeys() []terdutapi.CreatedAPIKey {
	return readState(s, func(d *state) []terdutapi.CreatedAPIKey { return d.Keys.list(nil) })
}

// KeyID returns the ID of an API key. It returns 0 if the key does not exist.
func (s *Server) KeyID(key string) int64 {
	return readState(s, func(d *state) int64 {
		if found := d.Keys.find(func(k *terdutapi.CreatedAPIKey) bool { return k.Key == key }); found != nil {
			return found.ID
		}
		return 0
	})
}

// IntegrationID returns the ID of the integration that has the given key. It returns 0 if there is none.
func (s *Server) IntegrationID(key string) int64 {
	return readState(s, func(d *state) int64 {
		if found := d.Integrations.find(func(i *terdutapi.CreatedIntegration) bool { return i.Key == key }); found != nil {
			return found.ID
		}
		return 0
	})
}

// Issued returns every key that the server has issued, including revoked keys and integration keys. Tests search logs
// and Kubernetes objects for these values to detect leaked secrets.
func (s *Server) Issued() []string {
	return readState(s, func(*state) []string { return slices.Clone(s.issued) })
}

// Backup returns a serialized copy of the server's state, which can be passed to [Server.Restore].
func (s *Server) Backup() ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return json.Marshal(&s.state)
}

// Restore replaces the server's state with a copy that [Server.Backup] returned.
func (s *Server) Restore(backup []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.state = state{}
	return json.Unmarshal(backup, &s.state)
}
