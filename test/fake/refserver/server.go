// Package refserver is a reference server in place of terdut-server, whose source is not available. It implements the
// operations of openapi/terdut.yaml that the operator calls, the schedule, and acknowledging and resolving. It answers
// the others as a server without their route. All traffic is checked against that document.
//
// It answers like a Go server with PostgreSQL: created_at has nanoseconds in the answer to a create call and is rounded to
// microseconds afterwards, no id is used twice, lists are newest first, and durations are written as Go prints them.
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

// Options configure a server. The zero value has all capabilities and keeps its state in memory.
type Options struct {
	// Capabilities are the optional parts of the API; nil is all.
	Capabilities *Capabilities
	// Database is the URL of a PostgreSQL database for the state, which several servers may share. The password is in
	// PGPASSWORD.
	Database string
	// NtfyURL is the server for pages.
	NtfyURL string
	// NtfyTransport replaces the network towards that server. It may be nil.
	NtfyTransport http.RoundTripper
	// FallbackTopic is paged in place of a person without a topic, unless the team's policy has its own.
	FallbackTopic string
	// StaleAfter is the time after which an alert that was not repeated expires; 0 is six hours.
	StaleAfter time.Duration
	// FoldNames trims the names of teams, switches and integrations and makes them lower case.
	FoldNames bool
	// Latency delays every request.
	Latency time.Duration
	// SkipValidation turns off the validation against the OpenAPI document, which takes most of the time of a request.
	SkipValidation bool
}

// Capabilities are the parts of the API that not every terdut-server has.
type Capabilities struct {
	ServiceAccounts bool // /api/service-accounts
	Me              bool // /api/me
	CreatedAt       bool // created_at of teams, switches and integrations
}

// AllCapabilities returns all capabilities.
func AllCapabilities() Capabilities {
	return Capabilities{ServiceAccounts: true, Me: true, CreatedAt: true}
}

// Server is the reference server. It is an http.Handler and safe for concurrent use.
type Server struct {
	options  Options
	mux      *http.ServeMux
	database *pgxpool.Pool // nil if the state is in memory
	adminKey string        // of Admin

	mu           sync.Mutex
	state        state
	issued       []string
	capabilities Capabilities
	fault        FaultFunc
	calls        []string
}

// New returns a server.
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

// ServeHTTP answers a request, or lets a fault do it.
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

// SetCapabilities changes the capabilities, as an upgrade or a downgrade does.
func (s *Server) SetCapabilities(c Capabilities) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.capabilities = c
}

// Calls returns the requests with one of the methods since the last ResetRequests, as "METHOD path template".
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

// Writes returns the requests since the last ResetRequests that can change something.
func (s *Server) Writes() []string { return s.Calls("POST", "PUT", "PATCH", "DELETE") }

// ResetRequests forgets all requests.
func (s *Server) ResetRequests() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.calls = nil
}
