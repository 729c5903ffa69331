package monitoring_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestOnCallWithoutTeam(t *testing.T) {
	f := stewardtest.New(t, stewardtest.Web+"onCall: {}")
	f.Expect(f.Field("PrometheusRule shop", `{.spec.groups[0].rules[?(@.alert=="NoReadyPod")].labels.severity}`)).To(Equal("critical"))
	f.Expect(f.Field("TerdutAlertSource shop", "{.kind}")).To(BeEmpty())
	f.Expect(f.Field("AlertmanagerConfig shop", "{.kind}")).To(BeEmpty())
}

func TestRouteRepeatsAlerts(t *testing.T) {
	f := stewardtest.New(t, stewardtest.Web+"onCall: {teamRef: {name: payments}}")
	f.Expect(f.Field("AlertmanagerConfig shop", "{.spec.route.repeatInterval}")).To(Equal("1h"))
}

func TestTestAlert(t *testing.T) {
	const (
		onCall = stewardtest.Web + "onCall: {teamRef: {name: payments}}\n"
		now    = "2026-12-03T09:12:00Z"
		expr   = "critical vector(time()) >= 1796289120 < 1796289420"
	)
	for name, c := range map[string]struct{ spec, value, rule, onSource, warning string }{
		"now":            {onCall, now, expr, now, ""},
		"another zone":   {onCall, "2026-12-03T10:12:00.5+01:00", expr, now, ""},
		"development":    {onCall + "tier: development", now, expr, now, ""},
		"suspended":      {onCall + "suspended: true", now, expr, now, ""},
		"no team":        {stewardtest.Web + "onCall: {}", now, expr, "", ""},
		"no request":     {onCall, "", "", "", ""},
		"no onCall":      {stewardtest.Web, now, "", "", ""},
		"a query":        {onCall, now + " or vector(1)", "", "", "is ignored"},
		"the zero time":  {onCall, "0001-01-01T00:00:00Z", "", "", "is ignored"},
		"the year 10000": {onCall, "9999-12-31T23:00:00-05:00", "", "", "is ignored"},
		"tomorrow": {
			onCall, "2026-12-04T09:12:00Z", "critical vector(time()) >= 1796375520 < 1796375820", "2026-12-04T09:12:00Z",
			"will page the team at 2026-12-04T09:12:00Z",
		},
	} {
		t.Run(name, func(t *testing.T) {
			const rules = "PrometheusRule shop"
			const rule = `{range .spec.groups[0].rules[?(@.labels.test=="true")]}{.labels.severity} {.expr}{end}`
			f := stewardtest.New(t, c.spec)
			f.App.Annotations = map[string]string{v1alpha1.AnnotationTestAlert: c.value}
			f.Expect(strings.TrimSpace(f.Field(rules, rule))).To(Equal(c.rule))
			f.Expect(f.Field("TerdutAlertSource shop", `{.metadata.annotations.terdut\.ryuvia\.com/test-alert}`)).
				To(Equal(c.onSource))
			if c.warning == "" {
				f.Expect(f.Child(rules).Warnings).To(BeEmpty())
			} else {
				f.Expect(f.Child(rules).Warnings).To(ConsistOf(ContainSubstring(c.warning)))
			}
		})
	}
}
