package gitprovider

import (
	"errors"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/sony/gobreaker/v2"
)

const (
	// MaxSessions is the maximum number of callers that may use one Git server concurrently.
	MaxSessions = 4
	// timeoutsToOpen is the number of consecutive timeouts that opens the circuit breaker of a Git server. probePause
	// is how long the breaker stays open before it allows one trial request.
	timeoutsToOpen = 3
	probePause     = time.Second
)

// errNoResponse is the error for a request to a Git server that timed out.
var errNoResponse = errors.New("no response")

// server contains the state that all accounts on one Git host share. The sessions limit how many workers a slow server
// can occupy. The circuit breaker makes requests fail immediately while the server is unresponsive, so that callers do
// not each wait for a timeout.
type server struct {
	sessions chan struct{}
	breaker  *gobreaker.CircuitBreaker[bufferedResponse]
	// lastTimeout is the most recent timeout error. Requests that the circuit breaker blocks return this error, so that
	// an App's condition message stays the same throughout an outage.
	lastTimeout atomic.Pointer[error]
}

// server returns the shared state for the Git host in the given URL, and creates it on first use.
func (c *Clients) server(address string) *server {
	if parsed, err := url.Parse(address); err == nil {
		address = strings.ToLower(parsed.Host)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.servers[address] == nil {
		c.servers[address] = &server{
			sessions: make(chan struct{}, MaxSessions),
			breaker: gobreaker.NewCircuitBreaker[bufferedResponse](gobreaker.Settings{
				Timeout:     probePause,
				ReadyToTrip: func(n gobreaker.Counts) bool { return n.ConsecutiveFailures >= timeoutsToOpen },
				// Only timeouts count as failures. Other errors do not keep workers waiting, and they may affect only
				// one account, for example if its ca.crt is wrong.
				IsSuccessful: func(err error) bool { return !errors.Is(err, errNoResponse) },
			}),
		}
	}
	return c.servers[address]
}

// Session reserves one of a Git server's MaxSessions sessions, and returns a function that frees it. It does not wait,
// and returns nil if all sessions are in use.
func (c *Clients) Session(address string) (end func()) {
	s := c.server(address)
	select {
	case s.sessions <- struct{}{}:
		return func() { <-s.sessions }
	default:
		return nil
	}
}

// call runs send through the server's circuit breaker. If the breaker is open, it returns the last timeout error
// instead.
func (s *server) call(send func() (bufferedResponse, error)) (bufferedResponse, error) {
	result, err := s.breaker.Execute(func() (bufferedResponse, error) {
		result, err := send()
		if errors.Is(err, errNoResponse) {
			s.lastTimeout.Store(&err)
		}
		return result, err
	})
	if errors.Is(err, gobreaker.ErrOpenState) || errors.Is(err, gobreaker.ErrTooManyRequests) {
		return bufferedResponse{}, *s.lastTimeout.Load()
	}
	return result, err
}
