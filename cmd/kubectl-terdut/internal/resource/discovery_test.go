package resource

import (
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
)

func TestMapperDiscoversOnce(t *testing.T) {
	const groups = `{"items": [
		{"metadata": {"name": "metrics.k8s.io"}, "versions": [{"version": "v1beta1", "freshness": "Stale"}]},
		{"metadata": {"name": "apps"}, "versions": [{"version": "v1",
			"resources": [{"resource": "deployments", "scope": "Namespaced", "responseKind": {"kind": "Deployment"}}]}]}]}`
	var requests atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		w.Header().Set("Content-Type", discovery.AcceptV2)
		_, _ = io.WriteString(w, map[string]string{"/api": "{}", "/apis": groups}[r.URL.Path])
	}))
	defer server.Close()
	kinds := NewMapper(discovery.NewDiscoveryClientForConfigOrDie(&rest.Config{Host: server.URL}))

	g := NewWithT(t)
	g.Expect(kinds.RESTMapping(schema.GroupKind{Group: "apps", Kind: "Deployment"})).To(HaveField("Resource.Resource", "deployments"))
	for _, k := range Kinds {
		g.Expect(kinds.RESTMapping(k.GroupKind(), k.Version)).Error().To(Satisfy(meta.IsNoMatchError))
	}
	_, err := kinds.RESTMapping(schema.GroupKind{Group: "metrics.k8s.io", Kind: "PodMetrics"})
	g.Expect(err).To(And(HaveOccurred(), Not(Satisfy(meta.IsNoMatchError))), "an API whose server is down is not missing")
	g.Expect(requests.Load()).To(BeEquivalentTo(2))
}
