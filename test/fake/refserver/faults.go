package refserver

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"time"
)

// Fault is middleware that handles a request in place of the server, usually to simulate a failure. It can pass the
// request to next, which is the server without any faults.
type Fault func(w http.ResponseWriter, r *http.Request, next http.Handler)

// FaultFunc selects the fault for a request. It returns nil if the request should be handled normally. The route
// parameter consists of the HTTP method and the path template, such as "POST /api/teams".
type FaultFunc func(r *http.Request, route string) Fault

// SetFault sets the function that selects a fault for each subsequent request. Pass nil to stop injecting faults.
func (s *Server) SetFault(f FaultFunc) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.fault = f
}

// Below applies a fault to all requests at or below a URL path. For example, "" selects every request, and
// "/api/teams/7" selects the requests for one team.
func Below(path string, fault Fault) FaultFunc {
	return func(r *http.Request, _ string) Fault {
		if strings.HasPrefix(r.URL.Path+"/", path+"/") {
			return fault
		}
		return nil
	}
}

// On applies a fault to all requests for one route, such as wire.CreateTeam.
func On(route string, fault Fault) FaultFunc {
	return func(_ *http.Request, requested string) Fault {
		if requested == route {
			return fault
		}
		return nil
	}
}

// JSONError returns a fault that responds with the given status and a JSON error body. The request does not reach the
// server.
func JSONError(status int, message string) Fault {
	return func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { writeError(w, status, message) }
}

// TooManyRequests returns a fault that responds with 429 Too Many Requests and a Retry-After header.
func TooManyRequests(retryAfter time.Duration) Fault {
	return func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
		w.Header().Set("Retry-After", strconv.Itoa(int(retryAfter/time.Second)))
		writeError(w, http.StatusTooManyRequests, "too many requests")
	}
}

// BadGateway is a fault that responds with an HTML 502 page, as a reverse proxy does while the server behind it is
// being deployed.
func BadGateway(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
	w.Header().Set("Content-Type", "text/html")
	w.WriteHeader(http.StatusBadGateway)
	// A write error only means that the client has disconnected.
	_, _ = io.WriteString(w, "<html><h1>502 Bad Gateway</h1></html>")
}

// Hang is a fault that blocks until the client cancels the request. The request does not reach the server.
func Hang(_ http.ResponseWriter, r *http.Request, _ http.Handler) {
	<-r.Context().Done()
	panic(http.ErrAbortHandler)
}

// LoseResponse is a fault that simulates a lost response. The server processes the request, but the connection is closed
// before the client receives a response.
func LoseResponse(_ http.ResponseWriter, r *http.Request, next http.Handler) {
	next.ServeHTTP(httptest.NewRecorder(), r)
	panic(http.ErrAbortHandler)
}
