// Command metered is a service with the metrics that its argument names:
//
//	none     no metrics
//	plain    written by hand, without a Content-Type
//	dotted   with the names of OpenTelemetry, which Prometheus' client negotiates
//
// GET / redirects to /healthz. After POST /break, it answers 500, and takes 100 ms for that.
package main

import (
	"fmt"
	"log"
	"net/http"
	"os"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

func main() {
	var broken atomic.Bool
	var failures atomic.Int64
	durations := prometheus.NewHistogramVec(
		prometheus.HistogramOpts{Name: "http.server.request.duration_seconds", Buckets: []float64{0.05, 1}},
		[]string{"http.response.status_code"})
	durations.WithLabelValues("500") // without a first value of 0, Prometheus sees no increase
	prometheus.MustRegister(durations)

	http.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) {
		begin, status := time.Now(), http.StatusFound
		if broken.Load() {
			<-time.After(100 * time.Millisecond)
			status = http.StatusInternalServerError
			failures.Add(1)
		}
		w.Header().Set("Location", "/healthz")
		w.WriteHeader(status)
		durations.WithLabelValues(strconv.Itoa(status)).Observe(time.Since(begin).Seconds())
	})
	http.HandleFunc("GET /healthz", func(http.ResponseWriter, *http.Request) {})
	http.HandleFunc("POST /break", func(http.ResponseWriter, *http.Request) { broken.Store(true) })
	switch os.Args[1] {
	case "dotted":
		http.Handle("GET /metrics", promhttp.Handler())
	case "plain":
		http.HandleFunc("GET /metrics", func(w http.ResponseWriter, _ *http.Request) {
			w.Header()["Content-Type"] = nil                                                 // else Go adds one
			_, _ = fmt.Fprintf(w, "http_requests_total{code=\"500\"} %d\n", failures.Load()) // the client is gone
		})
	}
	log.Fatal(http.ListenAndServe(":8080", nil))
}
