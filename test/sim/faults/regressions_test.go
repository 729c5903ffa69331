package faults

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

// operationRoutes replaces an operation in the name of a fault with its route. Faults are listed by operation, so that
// correcting a route in the API description does not break them.
var operationRoutes = strings.NewReplacer(
	"CreateIntegration", withIDs(wire.CreateIntegration),
	"CreateServiceAccountKey", withIDs(wire.CreateServiceAccountKey),
	"DeleteDeadmanSwitch", withIDs(wire.DeleteDeadmanSwitch),
	"DeleteServiceAccount", withIDs(wire.DeleteServiceAccount),
	"ListIntegrations", withIDs(wire.ListIntegrations),
	"ListTeams", withIDs(wire.ListTeams),
	"RenameIntegration", withIDs(wire.RenameIntegration),
)

// TestRegressions injects the faults that are listed with the planted bugs, even if TestFaults runs only a sample. The
// command in test/sim/planted proves that each of these faults detects its bug.
func TestRegressions(t *testing.T) {
	all := allScenarios()
	faults := loadRegressionFaults(t)
	for _, name := range slices.Sorted(maps.Keys(faults)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i := slices.IndexFunc(all, func(s scenario) bool { return s.name == name })
			if i < 0 {
				t.Fatal("there is no such scenario: update test/sim/planted/bugs.yaml")
			}
			all[i].runWithNamedFaults(t, faults[name]...)
		})
	}
}

// loadRegressionFaults returns the names of the faults in bugs.yaml, keyed by the name of their scenario.
func loadRegressionFaults(t *testing.T) map[string][]string {
	t.Helper()
	content, err := os.ReadFile("../planted/bugs.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var bugs []struct {
		Faults []string `json:"faults"`
	}
	if err = yaml.Unmarshal(content, &bugs); err != nil {
		t.Fatal(err)
	}
	faults := map[string][]string{}
	for _, bug := range bugs {
		for _, entry := range bug.Faults {
			scenarioName, faultName, _ := strings.Cut(entry, "/")
			if !slices.Contains(faults[scenarioName], faultName) {
				faults[scenarioName] = append(faults[scenarioName], faultName)
			}
		}
	}
	return faults
}

// runWithNamedFaults runs the scenario once with each fault, in a subtest that is named after the fault. A fault that
// cannot be injected fails t instead of the subtest, so that a failed subtest always means that a bug was detected.
func (s *scenario) runWithNamedFaults(t *testing.T, names ...string) {
	t.Helper()
	possible := referenceRun(t, s).faults()
	for _, name := range names {
		i := slices.IndexFunc(possible, func(f fault) bool { return f.String() == operationRoutes.Replace(name) })
		if i < 0 {
			t.Errorf("fault %q matches no request of the scenario: update its name", name)
			continue
		}
		var results faultResults
		t.Run(name, func(t *testing.T) { s.runWithFault(t, &possible[i], &results) })
		if results.notInjected.Load() > 0 {
			t.Errorf("the operator did not send the request, so fault %q tests nothing: choose another one", name)
		}
	}
}
