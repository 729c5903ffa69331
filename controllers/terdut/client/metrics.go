package client

import (
	"net/http"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"k8s.io/apimachinery/pkg/types"
)

// Requests is a histogram of the duration of all requests to terdut-servers. It is exposed with the manager's metrics.
var Requests = prometheus.NewHistogramVec(prometheus.HistogramOpts{
	Name:    "terdut_operator_server_request_duration_seconds",
	Help:    "Duration of requests to terdut-servers, by HTTP status code. The code is \"none\" if there was no response.",
	Buckets: []float64{.01, .05, .1, .5, 1, callTimeout.Seconds()},
}, []string{"namespace", "name", "code"})

func labelsOf(server types.NamespacedName) prometheus.Labels {
	return prometheus.Labels{"namespace": server.Namespace, "name": server.Name}
}

// measured wraps a transport so that each request to the server is recorded in the Requests histogram.
func measured(server types.NamespacedName, next http.RoundTripper) http.RoundTripper {
	requests := Requests.MustCurryWith(labelsOf(server))
	return promhttp.RoundTripperFunc(func(req *http.Request) (*http.Response, error) {
		begin, code := time.Now(), "none"
		response, err := next.RoundTrip(req)
		if err == nil {
			code = strconv.Itoa(response.StatusCode)
		}
		requests.WithLabelValues(code).Observe(time.Since(begin).Seconds())
		return response, err
	})
}
