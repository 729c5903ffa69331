package monitoring

import (
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// testAlertStart returns when the test alert begins, or the zero time for none. Only the parsed time reaches a rule.
func testAlertStart(app *v1alpha1.Application, snap *live.Snapshot) (begin time.Time, warnings []string) {
	const annotation = "the annotation " + v1alpha1.AnnotationTestAlert
	value := app.Annotations[v1alpha1.AnnotationTestAlert]
	// Without onCall, Alertmanager would send the alert to its default receiver.
	if value == "" || app.Spec.OnCall == nil {
		return time.Time{}, nil
	}
	begin, err := time.Parse(time.RFC3339, value)
	if err != nil || begin.Unix() <= 0 || begin.UTC().Year() > 9999 {
		return time.Time{}, []string{annotation + " is ignored, because it is no time such as 2026-12-03T09:12:00Z: remove it"}
	}
	begin = begin.UTC()
	if begin.After(snap.Now.Add(time.Minute)) {
		warnings = []string{annotation + " pages the team at " + begin.Format(time.RFC3339) + ": remove it to prevent that"}
	}
	return begin, warnings
}
