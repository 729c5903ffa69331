package alertsource

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

func TestKeyFollowsTheSpec(t *testing.T) {
	terduttest.Run(t, "another name or Secret keeps the key", func(base *terduttest.Fixture) {
		f := withSource(base)
		before := f.webhook()
		f.source.Spec.Name, f.source.Spec.WebhookSecretName = "renamed", "elsewhere"
		f.Expect(f.edit()).To(Equal(isReady))
		f.Expect(f.names()).To(ConsistOf("renamed"))
		f.Expect(f.webhook().Data).To(Equal(before.Data))
		f.Expect(f.Read(before)).To(BeFalse())
	})
	terduttest.Run(t, "a Secret of somebody else is left alone", func(base *terduttest.Fixture) {
		f := newFixture(base)
		f.Create(&corev1.Secret{ObjectMeta: terduttest.Meta("tenant", f.source.WebhookSecret())}, f.source)
		f.Expect(f.sync()).To(Equal("False NameConflict"))
		f.Expect(f.Remote.Writes()).To(BeEmpty())

		f.Remote.ResetRequests()
		f.Sleep(status.PollInterval)
		f.Expect(f.sync()).To(Equal("False NameConflict"))
		f.Expect(f.Remote.Calls("GET")).To(BeEmpty(), "polling the conflict must not query the server")
	})
	terduttest.Run(t, "a deleted Secret gets a new key", func(base *terduttest.Fixture) {
		f := withSource(base)
		old := f.key()
		f.Delete(f.webhook())
		f.Expect(f.sync()).To(Equal(isReady))
		f.Expect(f.key()).To(And(Satisfy(f.works), Not(Equal(old))))
		f.Expect(f.works(old)).To(BeTrue(), "senders have not read the Secret yet")
	})
	terduttest.Run(t, "the key in the previous team works for the grace period", func(base *terduttest.Fixture) {
		f := withSource(base)
		old, dev := f.key(), f.Team("dev").Status.TeamID
		f.source.Spec.TeamRef.Name = "dev"
		f.Expect(f.edit()).To(Equal(isReady))
		f.Expect(f.Remote.Integrations(dev)).To(ConsistOf(HaveField("ID", f.Remote.IntegrationID(f.key()))))
		f.Expect(f.works(old)).To(BeTrue())
		f.Expect(f.resync()).To(Equal(isReady))
		f.Expect(f.works(old)).To(BeFalse())
	})
	terduttest.Run(t, "a rotation ends that period", func(base *terduttest.Fixture) {
		f := withSource(base)
		old := f.key()
		f.Team("dev")
		f.source.Spec.TeamRef.Name = "dev"
		f.edit()
		f.Expect(f.annotate(v1alpha1.AnnotationRotate, "1")).To(Equal(isReady))
		f.Expect(f.works(old)).To(BeFalse())
	})
}

func TestTestAlertIsFollowed(t *testing.T) {
	terduttest.Run(t, "until its page has failed", func(base *terduttest.Fixture) {
		f := withSource(base)
		user := f.Remote.Users()[0]
		level := terdutapi.EscalationLevel{Timeout: "5m", Targets: []terdutapi.EscalationTarget{{Kind: "user", UserID: &user.ID}}}
		_, err := f.Remote.Admin().PutEscalation(f.Context(), f.team, terdutapi.EscalationPolicy{Levels: []terdutapi.EscalationLevel{level}})
		f.Must(err)
		f.Expect(f.annotate(v1alpha1.AnnotationTestAlert, f.Now.Format(time.RFC3339))).To(Equal(isReady))
		f.Expect(f.source.Status.TestAlert.IncidentID).To(BeZero())

		labels := map[string]string{"alertname": v1alpha1.TestAlertName("alerts", f.Now)}
		f.Must(f.Remote.Admin().SendAlerts(f.Context(), f.key(), terdutapi.AlertmanagerWebhook{
			GroupLabels: labels, Alerts: []terdutapi.AlertmanagerAlert{{Status: "firing", Labels: labels}},
		}))
		f.Expect(f.sync()).To(Equal(isReady))
		f.Expect(f.source.Status.TestAlert).To(And(HaveField("Notified", BeEmpty()), HaveField("NotifyFailed", ConsistOf(user.Username))))
	})
}
