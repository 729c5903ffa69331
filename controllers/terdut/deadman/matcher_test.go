package deadman

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func newSwitch(matcher string) *v1alpha1.TerdutDeadmanSwitch {
	return &v1alpha1.TerdutDeadmanSwitch{ObjectMeta: terduttest.Meta("tenant", "dog"), Spec: v1alpha1.TerdutDeadmanSwitchSpec{
		TeamRef: v1alpha1.LocalRef{Name: "ops"}, Name: "dog", Matcher: matcher, Timeout: "15m", Severity: "critical",
	}}
}

// sentAsWritten creates a switch on the server with the matcher exactly as it is written in the spec. It returns the
// resource as operator version 0.6 would have left it.
func sentAsWritten(f *terduttest.Fixture, team int64, matcher string) *v1alpha1.TerdutDeadmanSwitch {
	sw := newSwitch(matcher)
	sw.Status.Applied = &v1alpha1.AppliedSwitch{Name: "dog", Matcher: matcher, Timeout: "15m", Severity: "critical"}
	made, err := f.Remote.Admin().CreateDeadmanSwitch(f.Context(), team, request(*sw.Status.Applied))
	f.Must(err)
	sw.Finalizers = []string{v1alpha1.Finalizer}
	sw.Status.ObservedGeneration = sw.Generation
	sw.Status.Remote = &v1alpha1.RemoteIdentity{
		Server: "home/pager", TeamID: team, ID: made.ID, CreatedAt: record.MetaTime(*made.CreatedAt), Name: "dog", OwnerUID: sw.UID,
	}
	return sw
}

// showsQuotes is a fault that simulates a server that returns matchers in Prometheus syntax, with quoted values.
func showsQuotes(w http.ResponseWriter, r *http.Request, next http.Handler) {
	answer := httptest.NewRecorder()
	next.ServeHTTP(answer, r)
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(answer.Code)
	_, _ = w.Write(bytes.ReplaceAll(answer.Body.Bytes(), []byte(`alertname=Watchdog`), []byte(`alertname=\"Watchdog\"`)))
}

func TestSwitchFiresInEverySpelling(t *testing.T) {
	for _, matcher := range []string{`alertname=Watchdog`, `alertname="Watchdog"`, `alertname = Watchdog`, `alertname="Watchdog", env="a b"`} {
		terduttest.Run(t, matcher, func(f *terduttest.Fixture) {
			ctx, api, team := f.Context(), f.Remote.Admin(), f.Team("ops").Status.TeamID
			sw := newSwitch(matcher)
			f.Create(sw)
			f.Expect(f.Reconcile(lifecycle.NewReconciler(&Kind{}, f.Resolver, f.Reporter), sw)).To(Equal("True Ready"))

			source, err := api.CreateIntegration(ctx, team, terdutapi.CreateIntegrationRequest{Kind: "alertmanager", Name: "alerts"})
			f.Must(err)
			heartbeat := terdutapi.AlertmanagerAlert{Status: "firing", Labels: map[string]string{"alertname": "Watchdog", "env": "a b"}}
			f.Must(api.SendAlerts(ctx, source.Key, terdutapi.AlertmanagerWebhook{Alerts: []terdutapi.AlertmanagerAlert{heartbeat}}))
			f.Expect(api.ListIncidents(ctx, nil)).To(BeEmpty())
			f.Sleep(16 * time.Minute)
			f.Expect(api.ListIncidents(ctx, nil)).To(ConsistOf(HaveField("Title", "dog")))
		})
	}
}

func TestNeedlessQuotesAreReplacedOnce(t *testing.T) {
	for name, c := range map[string]struct {
		adopted bool
		fault   refserver.FaultFunc
	}{
		"stored":                            {},
		"adopted":                           {adopted: true},
		"stored, and the server has quotes": {fault: refserver.Below("", showsQuotes)},
		"adopted from such a server":        {adopted: true, fault: refserver.Below("", showsQuotes)},
	} {
		terduttest.Run(t, name, func(f *terduttest.Fixture) {
			team := f.Team("ops").Status.TeamID
			switches := lifecycle.NewReconciler(&Kind{}, f.Resolver, f.Reporter)
			sw := sentAsWritten(f, team, `alertname="Watchdog"`)
			if c.adopted {
				sw = newSwitch(sw.Spec.Matcher)
			}
			f.Create(sw)
			f.Remote.SetFault(c.fault)
			for range 3 {
				f.Expect(f.Reconcile(switches, sw)).To(Equal("True Ready"))
				f.Sleep(2 * time.Hour)
			}
			f.Expect(f.Remote.Writes()).To(
				HaveExactElements(HavePrefix("POST"), HavePrefix("DELETE"), HavePrefix("POST"), HavePrefix("DELETE")))
			f.Expect(f.Remote.Switches(team)).To(ConsistOf(HaveField("Matcher", "alertname=Watchdog")))
			f.Expect(sw.Status.Applied.Matcher).To(Equal("alertname=Watchdog"))
			f.Expect(f.TakeEvents()).To(And(HaveEach(HavePrefix("Normal")),
				ContainElement(`Normal Updated updated matcher of dead man's switch "dog" by replacing the object on the server (new ID 3, previous ID 1)`)))
		})
	}
}

func TestStoredSwitchStays(t *testing.T) {
	for matcher, says := range map[string]string{
		`a=b`: "matches the spec$", `a=b, c=d`: "matches the spec$", `a="b,c"`: "would never fire",
	} {
		terduttest.Run(t, matcher, func(f *terduttest.Fixture) {
			sw := sentAsWritten(f, f.Team("ops").Status.TeamID, matcher)
			f.Create(sw)
			f.Expect(f.Reconcile(lifecycle.NewReconciler(&Kind{}, f.Resolver, f.Reporter), sw)).To(Equal("True Ready"))
			f.Expect(f.Remote.Writes()).To(BeEmpty())
			f.Expect(sw.Status.Conditions).To(ContainElement(And(HaveField("Type", "Synced"), HaveField("Message", MatchRegexp(says)))))
		})
	}
}
