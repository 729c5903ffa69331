package monitoring

import (
	"time"

	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	terdutac "git.ryuvia.com/niklas/terdut-operator/applyconfig/terdut/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// repeatInterval is how often Alertmanager resends a firing alert. terdut-server expires an alert that is not resent.
// Without this setting, the interval of Alertmanager's root route would apply, which is often 12 hours.
const repeatInterval = "1h"

// alertmanagerConfigSpec contains the fields of an AlertmanagerConfig spec that the operator sets.
type alertmanagerConfigSpec struct {
	Route     alertRoute `json:"route"`
	Receivers []receiver `json:"receivers"`
}

type alertRoute struct {
	Receiver       string    `json:"receiver"`
	GroupBy        []string  `json:"groupBy"`
	Matchers       []matcher `json:"matchers"`
	RepeatInterval string    `json:"repeatInterval"`
}

type matcher struct {
	Name      string `json:"name"`
	MatchType string `json:"matchType"`
	Value     string `json:"value"`
}

type receiver struct {
	Name     string    `json:"name"`
	Webhooks []webhook `json:"webhookConfigs"`
}

type webhook struct {
	URLSecret *corev1ac.SecretKeySelectorApplyConfiguration `json:"urlSecret"`
}

// hasTeam reports whether spec.onCall names a TerdutTeam. If it does not, routing the alerts is left to the cluster's
// own Alertmanager configuration.
func hasTeam(app *steward.Application) bool {
	return app.Spec.OnCall != nil && app.Spec.OnCall.TeamRef.Name != ""
}

// RenderOnCall returns a TerdutAlertSource for the on-call team, and the AlertmanagerConfig that sends the
// Application's critical alerts to that source. It returns nil if spec.onCall does not name a team.
func RenderOnCall(app *steward.Application, snap *live.Snapshot) []child.Child {
	if !hasTeam(app) {
		return nil
	}
	name := app.Name
	alertSource := terdutac.TerdutAlertSource(name, app.Namespace).
		WithLabels(child.Labels(app)).
		WithSpec(terdutac.TerdutAlertSourceSpec().
			WithTeamRef(terdutac.LocalRef().WithName(app.Spec.OnCall.TeamRef.Name)).
			WithKind("alertmanager").
			WithName(name))
	if begin, _ := testAlertStart(app, snap); !begin.IsZero() {
		alertSource.WithAnnotations(map[string]string{v1alpha1.AnnotationTestAlert: begin.Format(time.RFC3339)})
	}
	address := corev1ac.SecretKeySelector().WithName(name + "-terdut-webhook").WithKey("internalURL")
	// Match the namespace explicitly. A namespace matcher is added automatically only if Alertmanager uses the default
	// matcher strategy.
	matchers := []matcher{{"application", "=", name}, {"severity", "=", alerts.Critical}, {"namespace", "=", app.Namespace}}
	return []child.Child{
		{Ref: kinds.AlertSource.Named(app.Name), Object: alertSource},
		child.Custom(app, kinds.AlertmanagerConfig.Named(app.Name), objectMeta(app, snap), alertmanagerConfigSpec{
			Route:     alertRoute{Receiver: "team", GroupBy: []string{"alertname"}, Matchers: matchers, RepeatInterval: repeatInterval},
			Receivers: []receiver{{Name: "team", Webhooks: []webhook{{address}}}},
		}, kinds.AlertSource.Named(app.Name)),
	}
}

// testAlertStart returns the start time of the test alert that a user has requested with an annotation on the
// Application. It returns the zero time if there is no test alert. The annotation's text is never copied into a
// Prometheus rule; only the parsed time is used.
func testAlertStart(app *steward.Application, snap *live.Snapshot) (begin time.Time, warnings []warning.Warning) {
	const annotation = "the annotation " + steward.AnnotationTestAlert
	value := app.Annotations[steward.AnnotationTestAlert]
	// There is no test alert without spec.onCall. A real outage may then raise only a warning, so a critical test alert
	// would not prove that the team gets paged.
	if value == "" || app.Spec.OnCall == nil {
		return time.Time{}, nil
	}
	begin, err := time.Parse(time.RFC3339, value)
	if err != nil || begin.Unix() <= 0 || begin.UTC().Year() > 9999 {
		return time.Time{}, []warning.Warning{
			warning.Mistake(
				"%s is ignored, because its value is not a time such as 2026-12-03T09:12:00Z. Remove the annotation",
				annotation),
		}
	}
	begin = begin.UTC()
	if begin.After(snap.Now.Add(time.Minute)) {
		warnings = append(warnings, warning.Hint(
			"the annotation %s schedules a test alert that will page the team at %s. Remove the annotation to cancel "+
				"the test alert",
			annotation, begin.Format(time.RFC3339)))
	}
	return begin, warnings
}
