package controllers

import (
	"slices"
	"testing"

	"k8s.io/client-go/rest"

	"git.ryuvia.com/niklas/terdut-operator/controllers/release"
)

// A kind without metrics of its conditions fails without an alert. TestEachKindIsListed compares release.Kinds with the definitions.
func TestEachKindHasMetrics(t *testing.T) {
	exported := map[string]bool{}
	for _, kinds := range kindsByModule {
		for name := range kinds {
			exported[name] = true
		}
	}
	for _, kind := range release.Kinds {
		if kind.Group != "" && !exported[kind.Kind] { // release also visits Secrets
			t.Errorf("add %s to kindsByModule in controllers/controllers.go", kind.Kind)
		}
	}
}

// No TerdutServer may lead to the API server, neither by the operator's address nor by that of pods.
func TestAPIServers(t *testing.T) {
	t.Setenv("KUBERNETES_SERVICE_HOST", "10.96.0.1")
	t.Setenv("KUBERNETES_SERVICE_PORT", "443")
	for host, want := range map[string]string{
		"https://api.example.com:6443": "api.example.com:6443", "https://api.example.com/k8s": "api.example.com:443", "[fd00::1]:6443": "[fd00::1]:6443",
	} {
		if got := apiServers(&rest.Config{Host: host}); !slices.Equal(got, []string{want, "10.96.0.1:443"}) {
			t.Errorf("%s: %v", host, got)
		}
	}
}
