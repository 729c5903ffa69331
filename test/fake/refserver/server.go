// Package refserver implements the reference server, which replaces terdut-server in tests because the source of the
// real server is not available.
//
// It implements the operations in openapi/terdut.yaml that the operator calls, as well as the on-call schedule and the
// acknowledgement and resolution of incidents. For all other operations, it responds as if the route did not exist.
// Requests and responses are validated against the OpenAPI document. Because the operator's client follows the same
// document, tests with this server cannot show that the document matches the real server.
//
// Start reading at [Server], and at the table of handlers in operations.go. Tests inject failures with
// [Server.SetFault].
//
// The server imitates the details of a Go server that is backed by PostgreSQL:
//   - created_at has nanosecond precision in the response to a create request, and is rounded to microseconds in later
//     responses.
//   - IDs are never reused.
//   - Lists are sorted newest first, except for the on-call schedule and the timeline of an incident.
//   - Durations are formatted as by time.Duration.String.
package refserver

import (
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/getkin/kin-openapi/routers"
	"github.com/jackc/pgx/v5/pgxpool"
)

// Options configures a reference server. With the zero value, the server supports all optional features and keeps its
// state in memory.
type Options struct {
	// Capabilities selects the optional API features that the server supports. If it is nil, all are enabled.
	Capabilities *Capabilities
	// Database is the URL of a PostgreSQL database in which the server stores its state. Several servers may share one
	// database. The password is read from the PGPASSWORD environment variable.
	Database string
	// NtfyURL is the URL of the ntfy server through which pages are sent.
	NtfyURL string
	// NtfyToken is the access token for that server. It may be empty.
	NtfyToken string
	// NtfyTransport is an optional HTTP transport for requests to the ntfy server, so that a test can intercept them.
	NtfyTransport http.RoundTripper
	// FallbackTopic is the ntfy topic that is paged in place of a user who has no topic. A fallback topic in the team's
	// escalation policy takes precedence.
	FallbackTopic string
	// StaleAfter is the time after which a firing alert expires if Alertmanager does not send it again. It defaults to
	// six hours.
	StaleAfter time.Duration
	// FoldNames makes the server normalize the names of teams, dead man's switches and integrations, by trimming spaces
	// and converting to lower case.
	FoldNames bool
	// Latency is an artificial delay that is added to every request.
	Latency time.Duration
	// SkipValidation turns off the validation of requests and responses against the OpenAPI document. That validation
	// accounts for most of the time that a request takes.
	SkipValidation bool
}

// Capabilities lists the optional API features, which not every version of terdut-server supports.
type Capabilities struct {
	// ServiceAccounts enables the routes under /api/service-accounts.
	ServiceAccounts bool
	// Me enables the /api/me route.
	Me bool
	// CreatedAt includes the created_at property in responses about teams, dead man's switches and integrations.
	CreatedAt bool
}

// AllCapabilities returns a Capabilities value with every optional feature enabled.
func AllCapabilities() Capabilities {
	return Capabilities{ServiceAccounts: true, Me: true, CreatedAt: true}
}

// Server is a fake terdut-server that follows openapi/terdut.yaml. It implements http.Handler and is safe for
// concurrent use.
type Server struct {
	options Options
	mux     *http.ServeMux
	// database is nil if the state is kept in memory.
	database *pgxpool.Pool
	// adminKey is the API key of the client that [Server.Admin] returns.
	adminKey string

	mu           sync.Mutex
	state        state
	issued       []string
	capabilities Capabilities
	fault        FaultFunc
	calls        []string
}

// New returns a reference server with the given options.
func New(options Options) (*Server, error) {
	s := &Server{options: options, mux: http.NewServeMux(), adminKey: newKey(), capabilities: AllCapabilities()}
	if options.Capabilities != nil {
		s.capabilities = *options.Capabilities
	}
	document, err := loadDocument()
	if err != nil {
		return nil, err
	}
	for path, item := range document.Paths.Map() {
		for method, operation := range item.Operations() {
			route := &routers.Route{Spec: document, Path: path, PathItem: item, Method: method, Operation: operation}
			s.mux.HandleFunc(method+" "+path, func(w http.ResponseWriter, r *http.Request) { s.serve(w, r, route) })
		}
	}
	if options.Database != "" {
		s.database, err = openDatabase(options.Database)
	}
	return s, err
}

// ServeHTTP records a request and handles it. If a fault is configured for the request, the fault handles it instead.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	_, route := s.mux.Handler(r)
	s.mu.Lock()
	s.calls = append(s.calls, route)
	choose := s.fault
	s.mu.Unlock()
	if s.options.Latency > 0 {
		<-time.After(s.options.Latency)
	}
	if choose != nil {
		if fault := choose(r, route); fault != nil {
			fault(w, r, s.mux)
			return
		}
	}
	s.mux.ServeHTTP(w, r)
}

// SetCapabilities changes the optional features that the server supports, to simulate an upgrade or a downgrade.
func (s *Server) SetCapabilities(c Capabilities) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.capabilities = c
}

// Calls returns the routes of the requests that used one of the given HTTP methods since the last call of
// ResetRequests. Each entry consists of the method and the path template, such as "POST /api/teams".
func (s *Server) Calls(methods ...string) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	var out []string
	for _, route := range s.calls {
		if method, _, _ := strings.Cut(route, " "); slices.Contains(methods, method) {
			out = append(out, route)
		}
	}
	return out
}

// Writes returns the routes of the POST, PUT, PATCH and DELETE requests since the last call of ResetRequests.
func (s *Server) Writes() []string { return s.Calls("POST", "PUT", "PATCH", "DELETE") }

// ResetRequests clears the recorded requests that Calls and Writes return.
func (s *Server) ResetRequests() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.calls = nil
}
