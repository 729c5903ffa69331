package alerts

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// fullDiskAlerts returns the alert for a database instance that has stopped because its disk is full. The alert is
// based on the operator's observation, so it works without volume metrics. The function returns nil if description is
// empty.
func fullDiskAlerts(app *v1alpha1.Application, description string) []rule {
	if description == "" {
		return nil
	}
	return []rule{{
		name: "DatabaseOutOfSpace", severity: urgent(app), lasting: "1m", expr: "vector(1)",
		summary:     "an instance of database $db has stopped, because its disk is full",
		description: verbatim(description),
	}}
}

// failoverAlerts returns the alert for a database that has not been backed up within the grace period after a change of
// its primary. The rule exists only until that backup has succeeded.
func failoverAlerts(app *v1alpha1.Application, grace time.Duration) []rule {
	if grace == 0 {
		return nil
	}
	return []rule{{
		name: "NoBackupSinceFailover", severity: urgent(app), lasting: fmt.Sprintf("%dm", grace/time.Minute), expr: "vector(1)",
		summary: "database $db has not been backed up since its primary changed",
		description: "Until a new backup succeeds, a restore may lose all writes since the primary changed. See the " +
			"BackupReady condition in " + describeApplication + ".",
	}}
}

// verbatim quotes a text as a Prometheus template, so that an alert's annotation shows the text unchanged.
func verbatim(text string) string {
	return "{{ " + strings.ReplaceAll(strconv.Quote(text), "$", `\x24`) + " }}"
}
