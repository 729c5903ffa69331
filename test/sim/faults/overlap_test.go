package faults

import (
	"slices"
	"strings"
	"testing"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// TestOverlapAtEachReadOfAWebhook lets a second operator process reconcile all objects while the first one is reading
// the webhook Secret of a new TerdutAlertSource.
func TestOverlapAtEachReadOfAWebhook(t *testing.T) {
	withTeam := givenServer(fullServer, "Auto").and(applyTeam("platform"))
	createSource := apply(sourceYAML, "platform", "payments")
	// If the source already has the finalizer, no conflicting patch tells the first process about the second one.
	addFinalizer := patch(platformSource, "metadata: {finalizers: ["+v1alpha1.Finalizer+"]}")
	for _, s := range []scenario{
		{name: "source-of-two-operators", before: withTeam, steps: steps{createSource, expectReady(platformSource)}},
		{name: "source-with-a-finalizer-of-two-operators", before: withTeam, steps: steps{
			together(createSource, addFinalizer), expectReady(platformSource),
		}},
	} {
		t.Run(s.name, func(t *testing.T) { overlapAtEachRead(t, &s, platformWebhookSecret) })
	}
}

// overlapAtEachRead runs a scenario once for each of the first reads of a Secret, and starts a second operator process
// during that read.
func overlapAtEachRead(t *testing.T, s *scenario, secret string) {
	t.Helper()
	overlap := &faultModes[slices.IndexFunc(faultModes, func(m faultMode) bool { return m.name == "overlap" })]
	readsSecret := func(read string) bool { return strings.Contains(read, secret) }
	if !slices.ContainsFunc(referenceRun(t, s).reads, readsSecret) {
		t.Fatal("the operator does not read the Secret")
	}
	// Number the reads explicitly, because the fault-free run records only the first of several identical consecutive
	// reads.
	for _, number := range []string{"#1", "#2", "#3"} {
		f := fault{overlap, "K8S get " + secret + " " + number}
		t.Run(f.String(), func(t *testing.T) { s.runWithFault(t, &f, &faultResults{}) })
	}
}
