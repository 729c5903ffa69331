package main

import "testing"

func TestCheckExcerpt(t *testing.T) {
	const transcript = "$ a\none\ntwo (2)\n$ b\nthree\n"
	for excerpt, want := range map[string]bool{
		"$ a\none\ntwo (2)\n$ b\nthree": true,
		"$ a\ntwo (2)\n\n$ b":           true,
		"$ a\ntwo\n$ b":                 false,
		"$ a\ntwo (2)\none\n$ b":        false,
		"$ a\nthree\n$ b":               false,
		"$ b\nthree":                    false,
		"$ a\none":                      false,
	} {
		if err := checkExcerpt("```console\n"+excerpt+"\n```\n", transcript); (err == nil) != want {
			t.Errorf("%q: got %v, want it to be an excerpt: %t", excerpt, err, want)
		}
	}
}
