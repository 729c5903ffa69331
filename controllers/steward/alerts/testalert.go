package alerts

import (
	"fmt"
	"time"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// TestDuration is how long a test alert fires. It has to outlast the way of its rule into Prometheus: the kubelet takes up
// to 90 seconds to update the file, and the group is evaluated once a minute.
const TestDuration = 5 * time.Minute

// testAlerts returns the alert that begins at a time, or none for the zero time. Its end is part of its rule, so it ends
// without the operator, and an Application that is restored later pages nobody.
func testAlerts(app *steward.Application, begin time.Time) []rule {
	if begin.IsZero() {
		return nil
	}
	end := begin.Add(TestDuration)
	return []rule{{
		name: v1alpha1.TestAlertName(app.Name, begin), severity: Critical, labels: map[string]string{"test": "true"},
		expr:    fmt.Sprintf("vector(time()) >= %d < %d", begin.Unix(), end.Unix()),
		summary: "TEST: this is a test of the pager of $namespace/$app, and nothing is wrong",
		description: "Somebody ran the command test-alert. The alert ends by itself at " + end.UTC().Format(time.TimeOnly) +
			" UTC. Acknowledge it, so that it does not escalate.",
	}}
}
