package faults

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func TestSourceReportsTheTestAlert(t *testing.T) {
	var begin time.Time
	request := does(func(r *run) error {
		begin = time.Now()
		return annotate(theirSource, v1alpha1.AnnotationTestAlert, begin.Format(time.RFC3339)).do(r)
	})
	// fire sends the test alert of a source to a webhook, as Alertmanager does.
	fire := func(secret, source string) step {
		return does(func(r *run) error {
			labels := map[string]string{"alertname": v1alpha1.TestAlertName(source, begin)}
			return r.servers["platform/terdut"].Admin().SendAlerts(ctx, secretData(r.find(secret))["key"], terdutapi.AlertmanagerWebhook{
				GroupKey: source, GroupLabels: labels, Status: terdutapi.AlertFiring,
				Alerts: []terdutapi.AlertmanagerAlert{{Status: terdutapi.AlertFiring, Labels: labels}},
			})
		})
	}
	reports := func(want string) step {
		return checks(func(r *run) error {
			test := get[v1alpha1.TerdutAlertSource](r, "payments/alerts").Status.TestAlert
			if got := fmt.Sprint(test.IncidentID, test.Notified, test.NotifyFailed, test.Error != ""); got != want {
				return fmt.Errorf("status.testAlert has %s, want %s", got, want)
			}
			return nil
		})
	}
	readsNoIncident := together(onServer(func(s *refserver.Server) error { s.ResetRequests(); return nil }), passes(resync),
		onServer(func(s *refserver.Server) error {
			if calls := s.Calls(); slices.ContainsFunc(calls, func(call string) bool { return strings.Contains(call, "incidents") }) {
				return fmt.Errorf("the server got %q", calls)
			}
			return nil
		}))
	otherTeam := together(apply(aTeam, "platform", "payments", "Others"), apply(aSource, "platform", "payments"))
	const look = 10 * time.Second
	playOnce(t, settled("Auto", otherTeam, readsNoIncident,
		request, passes(look), reports("0 [] [] false"),
		fire(webhook, "alerts"), fire(theirWebhook, "another"), passes(look), reports("0 [] [] false"),
		withFault(refserver.Below("/api/incidents", refserver.JSONError(http.StatusForbidden, "no"))),
		passes(look), reports("0 [] [] true"), ready(allOfThem...), withFault(nil),
		// This server has no ntfy.
		fire(theirWebhook, "alerts"), passes(look), reports("3 [] [terdut-operator] false"),
		request, passes(look), reports("0 [] [] false"),
		passes(10*time.Minute), readsNoIncident,
	)...)
}
