package alerts

import (
	"fmt"
	"time"
)

// Drill describes the state of an Application's restore drills. A drill tests the backups by restoring them into a
// temporary database.
type Drill struct {
	// Failed is true if the most recent completed drill failed.
	Failed bool
	// Deadline is the time by which the next drill should have finished. It is zero if there is no deadline.
	Deadline time.Time
}

// drillAlerts returns the alerts for failed and overdue restore drills. The deadline is written into the rule's
// expression, so the alert for an overdue drill fires even if the operator is not running. Both alerts are warnings,
// because the database itself still works.
func drillAlerts(drill *Drill) (rules []rule) {
	if drill == nil {
		return nil
	}
	const describe = "See the RestoreVerified condition in " + describeApplication + "."
	if drill.Failed {
		rules = append(rules, rule{
			name: "RestoreDrillFailed", severity: warning, expr: "vector(1)",
			summary:     "the last restore drill of database $db has failed",
			description: "A restore drill tests the backups, so they may not be restorable. " + describe,
		})
	}
	deadline := "Inf"
	if !drill.Deadline.IsZero() {
		deadline = fmt.Sprint(drill.Deadline.Unix())
	}
	return append(rules, rule{
		name: "RestoreDrillOverdue", severity: warning, lasting: "1h", expr: "vector(time()) > " + deadline,
		summary: "the restore drill of database $db is overdue",
		description: describe + " If the condition does not show a cause, check that the operator is running and " +
			"that the Application is not paused.",
	})
}
