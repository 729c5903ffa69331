package latency

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

func TestProxyForwardsAndRecords(t *testing.T) {
	g := NewWithT(t)
	body := strings.Repeat("0123456789", 100_000)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, body) }))
	defer server.Close()
	proxy := Start(t, APIServer(t, &rest.Config{Host: server.URL}), time.Millisecond)
	config, err := clientcmd.BuildConfigFromFlags("", proxy.Kubeconfig)
	g.Expect(err).NotTo(HaveOccurred())
	client, err := rest.HTTPClientFor(config)
	g.Expect(err).NotTo(HaveOccurred())

	response, err := client.Get(proxy.URL + "/api?limit=1")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(response).To(And(HaveField("ProtoMajor", 2), HaveHTTPBody(body)))
	g.Expect(proxy.TakeRequests()).To(ConsistOf("GET /api?limit=1"))
	g.Expect(proxy.TakeRequests()).To(BeEmpty())
}
