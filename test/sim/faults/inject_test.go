package faults

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// fault is a failure that is injected into one of the operator's requests, such as "crash-after @ REST POST /api/teams
// #1". The number selects the nth request with that name.
type fault struct {
	*faultMode
	request string
}

// String returns the name of the fault's subtest.
func (f fault) String() string { return f.name + " @ " + f.request }

// faultMode is one way in which a request can fail.
type faultMode struct {
	name  string
	class faultClass
	// losesResponse is true if the server executes the request, but the operator never receives the response.
	// staleCache is true if the mode only makes the operator's cache stale.
	losesResponse, staleCache bool
	inject                    func(context.Context, *operatorProcess, apiRequest) error
}

// faultClass is a category of fault modes. It determines whether a mode applies to reads or to writes, and whether it
// counts as a crash.
type faultClass int

const (
	classCrash faultClass = iota
	classFailedWrite
	classAroundWrite
	classFailedRead
)

var faultModes = []faultMode{
	// The operator crashes just before or just after the API server or terdut-server executes the request.
	{"crash-before", classCrash, false, false, func(_ context.Context, p *operatorProcess, _ apiRequest) error {
		return p.crash()
	}},
	{"crash-after", classCrash, true, false, func(ctx context.Context, p *operatorProcess, e apiRequest) error {
		_ = e.send(ctx)
		return p.crash()
	}},
	// The response is lost. In the "late" mode, the request times out, and the server executes it only after the
	// operator's retry.
	{"lost-response", classFailedWrite, true, false, func(ctx context.Context, _ *operatorProcess, e apiRequest) error {
		_ = e.send(ctx)
		return errReset
	}},
	{"late", classFailedWrite, true, false, func(ctx context.Context, p *operatorProcess, e apiRequest) error {
		p.run.delayed = append(p.run.delayed, delayedRequest{e.name, func() { _ = e.send(context.WithoutCancel(ctx)) }})
		return errTimeout
	}},
	// The server rejects the request, or refuses the connection.
	{"409", classFailedWrite, false, false, failWithStatus(http.StatusConflict)},
	{"422", classFailedWrite, false, false, failWithStatus(http.StatusUnprocessableEntity)},
	{"429", classFailedWrite, false, false, failWithStatus(http.StatusTooManyRequests)},
	{"refused", classFailedWrite, false, false, func(context.Context, *operatorProcess, apiRequest) error {
		return errRefused
	}},

	// A second operator process reconciles all objects while the first one's request is still in flight.
	{"overlap", classAroundWrite, false, false, func(ctx context.Context, p *operatorProcess, e apiRequest) error {
		p.run.startOperator()
		p.run.reconcileDue()
		p.run.reconcileDue()
		p.run.enqueueAll()
		return e.send(ctx)
	}},
	// The operator receives SIGTERM just after the response.
	{"stop", classAroundWrite, false, false, func(ctx context.Context, p *operatorProcess, e apiRequest) error {
		defer p.terminate()
		return e.send(ctx)
	}},
	// The cache becomes stale. It either lags several writes behind, stops updating the operator's custom resources,
	// stops updating all other kinds, or lags behind after a crash.
	{"lagging-cache", classAroundWrite, false, true, func(ctx context.Context, p *operatorProcess, e apiRequest) error {
		p.run.cache.Lag = cacheLag
		return e.send(ctx)
	}},
	{"frozen-cache", classAroundWrite, false, true, func(ctx context.Context, p *operatorProcess, e apiRequest) error {
		p.run.freezeCache(true)
		return e.send(ctx)
	}},
	{"frozen-children", classAroundWrite, false, true,
		func(ctx context.Context, p *operatorProcess, e apiRequest) error {
			p.run.freezeCache(false)
			return e.send(ctx)
		}},
	{"old-cache", classCrash, true, false, func(ctx context.Context, p *operatorProcess, e apiRequest) error {
		_ = e.send(ctx)
		p.run.cache.Lag = cacheLag
		return p.crash()
	}},

	{"read-refused", classFailedRead, false, false, func(context.Context, *operatorProcess, apiRequest) error {
		return errRefused
	}},
	{"read-timeout", classFailedRead, false, false, func(ctx context.Context, _ *operatorProcess, _ apiRequest) error {
		<-ctx.Done()
		return ctx.Err()
	}},
	{"read-500", classFailedRead, false, false, failWithStatus(http.StatusInternalServerError)},
	{"read-503", classFailedRead, false, false, failWithStatus(http.StatusServiceUnavailable)},
}

var (
	errCrashed = errors.New("the operator process has crashed")
	errReset   = errors.New("read: connection reset by peer")
	errRefused = errors.New("dial tcp: connection refused")
	errTimeout = errors.New("net/http: request canceled (Client.Timeout exceeded)")
)

func failWithStatus(code int) func(context.Context, *operatorProcess, apiRequest) error {
	return func(_ context.Context, _ *operatorProcess, e apiRequest) error { return e.respond(code) }
}

func (p *operatorProcess) crash() error {
	p.crashed = true
	return errCrashed
}

// apiRequest is one request from the operator to any server. The send function executes the request. The respond
// function instead fails it with the given HTTP status code.
type apiRequest struct {
	name    string
	isRead  bool
	send    func(context.Context) error
	respond func(code int) error
}

// delayedRequest is a request that has timed out for the operator, but has not reached the server yet.
type delayedRequest struct {
	name string
	send func()
}

// send records a request and executes it. If the run's fault targets this request, it injects the fault instead.
func (p *operatorProcess) send(ctx context.Context, e apiRequest) error {
	if p.crashed {
		return errCrashed
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	r := p.run
	if r.randomFault != nil {
		if mode := r.randomFault(e); mode != nil {
			return mode.inject(ctx, p, e)
		}
	}
	if r.recording {
		r.requests[e.name]++
		numbered := fmt.Sprintf("%s #%d", e.name, r.requests[e.name])
		if !e.isRead {
			r.writes = append(r.writes, numbered)
			clear(r.readSinceWrite)
			// Record a repeated read only if the operator has written something since the previous identical read.
			// Otherwise, injecting a fault into it would test the same situation twice.
		} else if !r.readSinceWrite[e.name] {
			r.readSinceWrite[e.name] = true
			r.reads = append(r.reads, numbered)
		}
		if r.fault != nil && r.fault.request == numbered {
			f := r.fault
			r.fault = nil
			return f.inject(ctx, p, e)
		}
	}
	err := e.send(ctx)
	r.deliverDelayed(e.name)
	return err
}

// deliverDelayed executes the delayed requests with the given name, or all of them if the name is empty. It reports
// whether it executed any.
func (r *run) deliverDelayed(name string) bool {
	waiting := r.delayed
	r.delayed = nil
	for _, l := range waiting {
		if name == "" || l.name == name {
			l.send()
		} else {
			r.delayed = append(r.delayed, l)
		}
	}
	return len(r.delayed) < len(waiting)
}

// sendToKubernetes sends a request to the API server.
func (p *operatorProcess) sendToKubernetes(ctx context.Context, request string, do func() error) error {
	if kind := p.run.forbiddenKind; kind != "" && strings.Contains(request, " "+kind+" ") {
		return apierrors.NewForbidden(schema.GroupResource{Resource: kind}, "", errors.New("no rights"))
	}
	return p.send(ctx, apiRequest{
		name: "K8S " + request, isRead: world.IsRead(request), send: func(context.Context) error { return do() },
		respond: func(code int) error {
			return apierrors.NewGenericServerResponse(code, "put", schema.GroupResource{}, request, "injected", 1,
				false)
		},
	})
}

// RoundTrip sends a request to a terdut-server, Gitea or OpenCost.
func (p *operatorProcess) RoundTrip(req *http.Request) (resp *http.Response, err error) {
	var body []byte
	if req.Body != nil {
		if body, err = io.ReadAll(req.Body); err != nil {
			return nil, err
		}
	}
	err = p.send(req.Context(), apiRequest{
		name: "REST " + req.Method + " " + routeOf(req), isRead: req.Method == http.MethodGet,
		send: func(ctx context.Context) (err error) {
			again := req.Clone(ctx)
			again.Body = io.NopCloser(bytes.NewReader(body))
			resp, err = p.run.serveHTTP(again) //nolint:bodyclose // the caller closes the body
			return err
		},
		respond: func(code int) error {
			resp = jsonResponse(req, func(*http.Request) (int, any) {
				return code, map[string]string{"error": "injected"}
			}) //nolint:bodyclose // the caller closes the body
			return nil
		},
	})
	if err != nil {
		return nil, err
	}
	return resp, nil
}
