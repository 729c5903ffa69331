//go:build integration

package plugin_test

import (
	"fmt"
	"net/http"
	"sync"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/latency"
)

// TestPlanRequests counts the requests to a real API server, and checks that throttling does not change the plan.
func TestPlanRequests(t *testing.T) {
	x := env.New(t, refserver.Options{})
	var changed []string
	for i := range 5 {
		manifest := func(image string) string {
			return application(x.Tenant, fmt.Sprint("shop", i), "tier: development, workload: {image: '"+image+"'}")
		}
		x.Create(parse(x, manifest("shop:1")))
		changed = append(changed, manifest("shop:2"))
	}
	for _, manifest := range changed {
		settle(x, parse(x, manifest), "Ready")
	}
	api := latency.APIServer(t, env.Plane.Config)
	proxy := latency.Start(t, api, 0)
	plan := func(through *latency.Proxy, manifests ...string) string {
		return terdut(t, nil, 0, "plan --kubeconfig %s -f %s", through.Kubeconfig, write(t, manifests...))
	}

	x.Expect(plan(proxy, changed[0])).To(MatchRegexp(`restart +Deployment +shop0`))
	requests := proxy.TakeRequests()
	x.Expect(len(requests)).To(BeNumerically("<=", 60), "%q", requests)
	together := plan(proxy, changed...)
	requests = proxy.TakeRequests()
	x.Expect(len(requests)).To(BeNumerically("<=", 50), "%q", requests)

	var seen sync.Map
	throttling := latency.Start(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, isRetry := seen.LoadOrStore(r.Method+r.URL.String(), true); isRetry {
			api.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Retry-After", "0")
		w.WriteHeader(http.StatusTooManyRequests)
	}), 0)
	x.Expect(plan(throttling, changed...)).To(Equal(together))
}
