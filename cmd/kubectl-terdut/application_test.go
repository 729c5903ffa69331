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
		"":                 "name an Application, such as shop: see --help",
		"tsrv/terdut":      "this command is not for a TerdutServer: name an Application",
		"shop bash":        `"shop bash" is more than the name of one Application`,
		"sapp/shop ls /":   `"sapp/shop ls /" is more than the name of one Application`,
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
