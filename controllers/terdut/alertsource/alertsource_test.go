package alertsource

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

func TestRetiringIntegrationsAreAStack(t *testing.T) {
	g := NewWithT(t)
	alerts := &v1alpha1.TerdutAlertSource{ObjectMeta: terduttest.Meta("tenant", "alerts")}
	m := &member{Recorder: record.Recorder{Resource: alerts}, source: alerts}
	m.Store(remote.State{Current: &remote.Record{ID: 2}, Retiring: &remote.Record{ID: 1}})
	m.Store(remote.State{Current: &remote.Record{ID: 3}, Retiring: &remote.Record{ID: 2}})
	m.Store(m.Load())
	g.Expect(alerts.Status.IntegrationID).To(BeEquivalentTo(3))
	for _, id := range []int64{2, 1} {
		g.Expect(m.Load().Retiring).To(HaveField("ID", id))
		m.Store(remote.State{})
	}
	g.Expect(m.Load().Retiring).To(BeNil())
}

func TestIsOurs(t *testing.T) {
	alerts := &v1alpha1.TerdutAlertSource{ObjectMeta: terduttest.Meta("tenant", "alerts")}
	controlledBy := func(name string) []metav1.OwnerReference {
		return []metav1.OwnerReference{{Kind: "TerdutAlertSource", Name: name, Controller: new(true)}}
	}
	labelled := map[string]string{v1alpha1.LabelManagedBy: v1alpha1.ManagedBy}
	for name, c := range map[string]struct {
		secret metav1.ObjectMeta
		want   bool
	}{
		"controlled":                     {metav1.ObjectMeta{OwnerReferences: controlledBy("alerts")}, true},
		"controlled by another source":   {metav1.ObjectMeta{OwnerReferences: controlledBy("other")}, false},
		"orphaned":                       {metav1.ObjectMeta{Annotations: map[string]string{apply.OwnerAnnotation: "TerdutAlertSource/alerts"}}, true},
		"restored with the default name": {metav1.ObjectMeta{Name: "alerts-terdut-webhook", Labels: labelled}, true},
		"another Secret of the operator": {metav1.ObjectMeta{Name: "pager-operator-credentials", Labels: labelled}, false},
		"made by hand":                   {metav1.ObjectMeta{Name: "alerts-terdut-webhook"}, false},
	} {
		NewWithT(t).Expect((&member{source: alerts}).isOurs(&corev1.Secret{ObjectMeta: c.secret})).To(Equal(c.want), name)
	}
}

func TestUsersOf(t *testing.T) {
	timeline := []terdutapi.TimelineEvent{
		{Type: terdutapi.EventNotified, Username: "alice"},
		{Type: terdutapi.EventNotifyFailed, Username: "bob"},
		{Type: terdutapi.EventNotified, Username: "alice"},
	}
	NewWithT(t).Expect(usersOf(timeline, terdutapi.EventNotified)).To(ConsistOf("alice"))
}
