//go:build integration

// Package namespaced_test tests operators that watch a list of namespaces and have a Role in
// each. Every test starts its own: here are the cases in which an operator is stopped,
// killed, or not alone.
package namespaced_test

import (
	"context"
	"errors"
	"flag"
	"net/http"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

var env *testenv.Env

func TestMain(m *testing.M) {
	testenv.Main(m, func(e *testenv.Env) error {
		env = e
		// Each test starts whole operators, which keeps the CPU busy. With more at a time, each would only take longer.
		return errors.Join(flag.Set("test.parallel", "4"), e.Unbind(context.Background()))
	})
}

// bind gives the operator its Role in both namespaces of an Install.
func bind(t *testing.T, x *testenv.Install) {
	t.Helper()
	x.Expect(env.BindIn(t.Context(), x.Platform)).To(Succeed())
	x.Expect(env.BindIn(t.Context(), x.Tenant)).To(Succeed())
}

// start runs an operator in both namespaces until the function that it returns is called,
// which returns an error if it had to be killed. Its requests to both servers go through wrap.
func start(t *testing.T, x *testenv.Install, wrap ...func(http.RoundTripper) http.RoundTripper) (stop func() error) {
	t.Helper()
	return startWithResync(t, x, testenv.Resync, wrap...)
}

// startWithResync is start for the tests that check what a resync does.
func startWithResync(
	t *testing.T, x *testenv.Install, resync time.Duration, wrap ...func(http.RoundTripper) http.RoundTripper,
) (stop func() error) {
	t.Helper()
	options := controllers.Options{Namespaces: []string{x.Platform, x.Tenant}, Resync: resync}
	if len(wrap) > 0 {
		options.Transport = wrap[0](env.Network)
	}
	stop, err := env.StartOperator(options, wrap...)
	x.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() {
		if stopErr := stop(); stopErr != nil { // where it matters, the test has looked at the error
			t.Log("an operator has ended with:", stopErr)
		}
	})
	return stop
}
