// Command refserver runs the reference server with some of the environment variables that the operator sets for terdut-server:
// TERDUT_LISTEN_ADDR, TERDUT_DATABASE_URL with PGPASSWORD, TERDUT_NTFY_URL, TERDUT_NTFY_FALLBACK_TOPIC and TERDUT_STALE_AFTER.
// REFSERVER_IGNORE_DATABASE keeps the state in memory. make trial-image packs it.
package main

import (
	"cmp"
	"log"
	"net/http"
	"os"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func main() {
	staleAfter, err := time.ParseDuration(cmp.Or(os.Getenv("TERDUT_STALE_AFTER"), "0"))
	if err != nil {
		log.Fatal(err)
	}
	options := refserver.Options{
		Database:      os.Getenv("TERDUT_DATABASE_URL"),
		NtfyURL:       os.Getenv("TERDUT_NTFY_URL"),
		FallbackTopic: os.Getenv("TERDUT_NTFY_FALLBACK_TOPIC"),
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
	log.Fatal(http.ListenAndServe(cmp.Or(os.Getenv("TERDUT_LISTEN_ADDR"), ":8080"), server))
}
