package alerts

import (
	"fmt"
	"time"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// TestDuration is how long a test alert fires. It must be longer than the time that a new rule needs to take effect in
// Prometheus. The kubelet takes up to 90 seconds to update the rule file, and the rule group is evaluated once a
// minute.
const TestDuration = 5 * time.Minute

// testAlerts returns a test alert that starts at the given time. It returns nil for the zero time. The end time is part
// of the rule's expression, so the alert resolves without the operator's help. For the same reason, restoring the
// Application from a backup later does not page anyone.
func testAlerts(app *steward.Application, begin time.Time) []rule {
	if begin.IsZero() {
		return nil
	}
	end := begin.Add(TestDuration)
	return []rule{{
		name: v1alpha1.TestAlertName(app.Name, begin), severity: Critical, labels: map[string]string{"test": "true"},
		expr:    fmt.Sprintf("vector(time()) >= %d < %d", begin.Unix(), end.Unix()),
		summary: "TEST: this alert only tests paging for $namespace/$app, and nothing is wrong",
		description: "A user ran the test-alert command. The alert resolves automatically at " + end.UTC().Format(time.TimeOnly) +
			" UTC. Acknowledge it, so that it does not escalate.",
	}}
}
