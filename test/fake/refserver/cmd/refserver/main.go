// Command refserver runs the reference server, a fake terdut-server for tests and trials. `make trial-image` packages
// it as a container image.
//
// It reads a subset of the environment variables that the operator sets for terdut-server: the listen address, the
// database URL and PGPASSWORD, the ntfy URL and fallback topic, and the time after which alerts expire. If
// REFSERVER_IGNORE_DATABASE is set, it ignores the database and keeps its state in memory.
package main

import (
	"cmp"
	"log"
	"net/http"
	"os"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func main() {
	staleAfter, err := time.ParseDuration(cmp.Or(os.Getenv(wire.EnvStaleAfter), "0"))
	if err != nil {
		log.Fatal(err)
	}
	options := refserver.Options{
		Database:      os.Getenv(wire.EnvDatabaseURL),
		NtfyURL:       os.Getenv(wire.EnvNtfyURL),
		NtfyToken:     os.Getenv(wire.EnvNtfyToken),
		FallbackTopic: os.Getenv(wire.EnvNtfyFallbackTopic),
		StaleAfter:    staleAfter,
	}
	if os.Getenv("REFSERVER_IGNORE_DATABASE") != "" {
		options.Database = ""
	}
	server, err := refserver.New(options)
	if err != nil {
		log.Fatal(err)
	}
	log.Print("this is the reference server, a stand-in for trials and tests: it is not terdut-server, so do not rely on it for pages")
	log.Fatal(http.ListenAndServe(cmp.Or(os.Getenv(wire.EnvListenAddr), ":8080"), server))
}
