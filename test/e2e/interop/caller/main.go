// Command caller connects once to each address in its arguments, at once and without a second attempt. It prints a line
// for each, "address reached" or "address refused", and fails if one is refused. A name that does not resolve is "unknown".
//
// With -listen, it accepts connections instead, until it is stopped.
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"time"
)

func main() {
	listen := flag.String("listen", "", "serve HTTP at this address")
	flag.Parse()
	if *listen != "" {
		log.Fatal(http.ListenAndServe(*listen, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})))
	}
	code := 0
	for _, address := range flag.Args() {
		result := call(address)
		fmt.Println(address, result)
		if result != "reached" {
			code = 1
		}
	}
	os.Exit(code)
}

func call(address string) string {
	connection, err := net.DialTimeout("tcp", address, 10*time.Second)
	if _, isDNS := errors.AsType[*net.DNSError](err); isDNS {
		return "unknown"
	}
	if err != nil {
		return "refused"
	}
	_ = connection.Close() // nothing was sent
	return "reached"
}
