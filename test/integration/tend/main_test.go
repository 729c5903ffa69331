//go:build integration

// Package tend_test tests Apps on a real API server, with the real controllers of namespaces, quotas, Deployments and
// StatefulSets, and the custom resource definitions of Argo CD, Cilium and Tekton.
package tend_test

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/controlplane"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

const suite = "tend"

var (
	env *testenv.Env
	now clock
	api traffic
)

func TestMain(m *testing.M) {
	testenv.Main(m, func(e *testenv.Env) error {
		env = e
		ctx := context.Background()
		if err := e.InstallCRDs("argoproj.io_*", "cilium.io_*", "gateway.networking.k8s.io_*"); err != nil {
			return err
		}
		if err := errors.Join(e.Admin.Create(ctx, testenv.NewOwnerRole()), e.Grant(ctx, "config", "rbac", "tend", "role.yaml")); err != nil {
			return err
		}
		_, err := e.StartOperator(controllers.Options{Modules: []string{"tend"}, Resync: time.Second, Now: now.read, Transport: http.DefaultTransport}, api.wrap)
		return errors.Join(err, e.InstallCRDs("tekton.dev_*")) // see TestTektonInstalledLater
	}, append(controlplane.WorkloadControllers(), "resourcequota-controller", "statefulset-controller")...)
}

// clock is that of the operator. It starts at noon, so that no test crosses midnight.
type clock struct{ ahead atomic.Int64 }

var started = time.Now()

func (c *clock) read() time.Time {
	return started.UTC().Truncate(24 * time.Hour).Add(12*time.Hour + time.Since(started) + time.Duration(c.ahead.Load()))
}

func (c *clock) advance(d time.Duration) { c.ahead.Add(int64(d)) }

// traffic are the requests of the operator to the API server.
type traffic struct {
	mu       sync.Mutex
	requests []string
}

func (t *traffic) wrap(next http.RoundTripper) http.RoundTripper {
	return testenv.RoundTripper(func(req *http.Request) (*http.Response, error) {
		t.mu.Lock()
		t.requests = append(t.requests, req.Method+" "+req.URL.Path)
		t.mu.Unlock()
		return next.RoundTrip(req)
	})
}

// about returns the requests whose path contains a name.
func (t *traffic) about(name string) []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(t.requests), func(r string) bool { return !strings.Contains(r, name) })
}
