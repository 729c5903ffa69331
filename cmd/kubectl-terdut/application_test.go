package main

import (
	"strings"
	"testing"
)

func TestApplicationName(t *testing.T) {
	for args, want := range map[string]string{
		"shop":             "shop",
		"Shop":             "shop",
		"sapp/shop":        "shop",
		"application shop": "shop",
		"":                 "specify the name of an Application, such as shop. See --help",
		"tsrv/terdut":      "this command does not support a TerdutServer. Specify an Application",
		"shop bash":        `expected the name of one Application, but got "shop bash"`,
		"sapp/shop ls /":   `expected the name of one Application, but got "sapp/shop ls /"`,
	} {
		got, err := applicationName(strings.Fields(args))
		if err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", args, got, want)
		}
	}
}
