package paging

import (
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func TestReportOutage(t *testing.T) {
	f := terduttest.New(t)
	team := f.Team("ops")
	available := func(is metav1.ConditionStatus, reason string) {
		f.Server.Status.Conditions = []metav1.Condition{
			{Type: v1alpha1.ConditionAvailable, Status: is, Reason: reason, LastTransitionTime: metav1.NewTime(f.Now)},
		}
		f.Update(f.Server)
	}
	// after advances the clock, and returns whether the server is considered down and the reason of the team's
	// condition.
	after := func(d time.Duration) string {
		f.Now = f.Now.Add(d)
		down, err := ReportOutage(t.Context(), f.Resolver, f.Reporter.For(team), team)
		f.Must(err)
		return fmt.Sprint(down, " ", ptr.Deref(Current(team), metav1.Condition{Reason: "none"}).Reason)
	}

	available(metav1.ConditionFalse, v1alpha1.ReasonSecretNotFound)
	f.Expect(after(time.Hour)).To(Equal("false none"), "the pods run on")
	available(metav1.ConditionFalse, v1alpha1.ReasonAlertsRefused)
	f.Expect(after(time.Hour)).To(Equal("false none"), "the team's own webhooks may work")
	available(metav1.ConditionUnknown, v1alpha1.ReasonServerUnreachable)
	f.Expect(after(time.Second)).To(Equal("true none"), "it may be a restart")
	f.Expect(after(outageGrace)).To(Equal("true ServerDown"))
	available(metav1.ConditionTrue, v1alpha1.ReasonAvailable)
	f.Expect(after(0)).To(Equal("false none"))
}

func TestRejectedKeyLeavesItUnknown(t *testing.T) {
	f := terduttest.New(t)
	team, alerts := f.Team("ops"), sourceOfApplication()
	f.Create(alerts)
	// report returns the status and reason of the team's condition. It also asserts that the condition is copied to the
	// alert source.
	report := func(bootstrapped metav1.ConditionStatus) string {
		f.Now = f.Now.Add(2 * time.Hour)
		f.Server.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionBootstrapped, Status: bootstrapped}}
		f.Update(f.Server)
		w := f.Reporter.For(team)
		_, err := ReportOutage(t.Context(), f.Resolver, w, team)
		f.Must(errors.Join(err, w.Save(t.Context()), CopyToSource(t.Context(), f.Reporter.For(alerts), alerts)))
		c := ptr.Deref(Current(team), metav1.Condition{})
		f.Expect(ptr.Deref(meta.FindStatusCondition(alerts.Status.Conditions, c.Type), metav1.Condition{}).Reason).To(Equal(c.Reason))
		return string(c.Status) + c.Reason
	}

	f.Expect(report(metav1.ConditionFalse)).To(BeEmpty(), "a rotation fails, and the key works")
	f.Remote.SetFault(refserver.Below("/api", refserver.JSONError(http.StatusUnauthorized, "invalid API key")))
	f.Expect(report(metav1.ConditionFalse)).To(Equal("UnknownOperatorKeyRejected"))
	f.Expect(report(metav1.ConditionTrue)).To(BeEmpty())
}

func sourceOfApplication() *v1alpha1.TerdutAlertSource {
	alerts := &v1alpha1.TerdutAlertSource{ObjectMeta: terduttest.Meta("tenant", "shop")}
	alerts.OwnerReferences = []metav1.OwnerReference{{Kind: "Application", Name: "shop", Controller: new(true)}}
	alerts.Spec.TeamRef.Name = "ops"
	alerts.Status.Remote = &v1alpha1.RemoteIdentity{OwnerUID: alerts.UID}
	return alerts
}

func TestObserveAndCopyToSource(t *testing.T) {
	f := terduttest.New(t)
	f.Server.Spec.Notify = &v1alpha1.ServerNotify{NtfyURL: "https://ntfy.example.com"}
	at, err := f.Resolver.Servers.For(t.Context(), f.Server)
	f.Must(err)
	team, alerts := f.Team("ops"), sourceOfApplication()
	f.Create(alerts)
	observe := func() []metav1.Condition {
		f.Remote.ResetRequests()
		w := f.Reporter.For(team)
		f.Must(w.SaveConditions(t.Context(), Observe(t.Context(), w, team, at)...))
		f.Must(CopyToSource(t.Context(), f.Reporter.For(alerts), alerts))
		return alerts.Status.Conditions
	}

	f.Expect(observe()).To(ConsistOf(HaveField("Reason", v1alpha1.ReasonNobodyToPage)))
	f.Expect(observe()).To(ConsistOf(HaveField("Reason", v1alpha1.ReasonNobodyToPage)))
	f.Expect(f.Remote.Calls("GET")).To(BeEmpty(), "a team without a policy costs no request between resyncs")
	f.Now = f.Now.Add(24 * time.Hour)
	f.Expect(observe()).To(ConsistOf(HaveField("Reason", v1alpha1.ReasonNobodyToPage)))
	// In a real reconcile, the team's sync has already cached the list of teams.
	f.Expect(f.Remote.Calls("GET")).To(ConsistOf(wire.ListTeams, wire.GetEscalation),
		"a resync looks for a policy that was set on the server")

	applied := &facts{team: team}
	rule("Ready", v1alpha1.ManagedBy)(applied)
	applied.rules[0].Spec.TeamRef.Name = "ops"
	f.Create(applied.rules[0])
	f.Expect(observe()).To(ConsistOf(HaveField("Message", ContainSubstring(`user "terdut-operator" has no ntfy topic`))))
	f.Must(f.Remote.Admin().SetUserNotify(t.Context(), f.Remote.Users()[0].ID, "topic"))
	f.Expect(observe()).To(BeEmpty())
}
