package alerts

import (
	"fmt"
	"time"
)

// Drill is what the operator knows of the restore drills of an Application.
type Drill struct {
	// Failed is true from a drill that has failed until one passes.
	Failed bool
	// Deadline is when the next drill should have a result, or zero for never.
	Deadline time.Time
}

// drillAlerts returns the alerts on restore drills. The deadline is part of its rule, which so fires without the operator too.
// Neither is urgent: the database serves.
func drillAlerts(drill *Drill) (rules []rule) {
	if drill == nil {
		return nil
	}
	const describe = "See the condition RestoreVerified in " + describeApplication + "."
	if drill.Failed {
		rules = append(rules, rule{
			name: "RestoreDrillFailed", severity: warning, expr: "vector(1)",
			summary:     "the last restore drill of database $db has failed",
			description: "Its backups may not be restorable. " + describe,
		})
	}
	deadline := "Inf"
	if !drill.Deadline.IsZero() {
		deadline = fmt.Sprint(drill.Deadline.Unix())
	}
	return append(rules, rule{
		name: "RestoreDrillOverdue", severity: warning, lasting: "1h", expr: "vector(time()) > " + deadline,
		summary:     "the restore drill of database $db is overdue",
		description: describe + " If that shows no cause, check that the operator is running and the Application is not paused.",
	})
}
