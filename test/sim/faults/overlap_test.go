package faults

import (
	"slices"
	"strings"
	"testing"
)

// TestOverlapAtEachReadOfAWebhook lets a second operator do everything while the first reads the Secret of a new alert source.
func TestOverlapAtEachReadOfAWebhook(t *testing.T) {
	s := scenario{
		name:   "source-of-two-operators",
		before: installed(everything, "Auto").and(team("platform")),
		steps:  steps{apply(aSource, "platform", "payments"), ready(ourSource)},
	}
	overlap := &modes[slices.IndexFunc(modes, func(m mode) bool { return m.name == "overlap" })]
	reads := slices.DeleteFunc(slices.Clone(referenceOf(t, &s).reads), func(read string) bool { return !strings.Contains(read, webhook) })
	if len(reads) == 0 {
		t.Fatal("the operator does not read the Secret")
	}
	// The reference names only the first of several reads in a row.
	for _, number := range []string{"#1", "#2", "#3"} {
		f := fault{overlap, "K8S get " + webhook + " " + number}
		t.Run(f.String(), func(t *testing.T) { s.try(t, &f, &tally{}) })
	}
}
