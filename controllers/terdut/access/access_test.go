package access_test

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func TestAdmits(t *testing.T) {
	selector := func(s *metav1.LabelSelector) v1alpha1.AllowedNamespaces {
		return v1alpha1.AllowedNamespaces{From: v1alpha1.FromSelector, Selector: s}
	}
	unusable := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "a", Operator: "Near"}}}
	f := terduttest.New(t)
	f.Create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "labelled", Labels: map[string]string{"team": "a"}}})
	for name, c := range map[string]struct {
		allowed v1alpha1.AllowedNamespaces
		want    bool
	}{
		"not set":           {v1alpha1.AllowedNamespaces{}, false},
		"Same":              {v1alpha1.AllowedNamespaces{From: v1alpha1.FromSame}, false},
		"All":               {v1alpha1.AllowedNamespaces{From: v1alpha1.FromAll}, true},
		"matching labels":   {selector(&metav1.LabelSelector{MatchLabels: map[string]string{"team": "a"}}), true},
		"other labels":      {selector(&metav1.LabelSelector{MatchLabels: map[string]string{"team": "b"}}), false},
		"empty selector":    {selector(&metav1.LabelSelector{}), true},
		"no selector":       {selector(nil), false},
		"unusable selector": {selector(unusable), false},
	} {
		f.Server.Spec.AllowedTeams.Namespaces = c.allowed
		f.Expect(f.Resolver.Admits(t.Context(), f.Server, "home", false)).To(BeTrue(), name)
		f.Expect(f.Resolver.Admits(t.Context(), f.Server, "labelled", false)).To(Equal(c.want), name)
		f.Expect(access.CheckSelector(f.Server) != nil).To(Equal(c.allowed.Selector == unusable), name)
	}
}

func TestMayAdopt(t *testing.T) {
	server := &v1alpha1.TerdutServer{ObjectMeta: metav1.ObjectMeta{Namespace: "home"}}
	server.Spec.AllowedTeams.Adopt = []v1alpha1.AdoptionGrant{{Namespace: "a", Names: []string{"ops"}}, {Namespace: "b"}}
	for who, want := range map[string]bool{"home/ops": true, "a/ops": true, "a/dev": false, "b/dev": true, "c/ops": false} {
		namespace, name, _ := strings.Cut(who, "/")
		NewWithT(t).Expect(access.MayAdopt(namespace, server, name)).To(Equal(want), who)
	}
}

func TestResolve(t *testing.T) {
	f := terduttest.New(t)
	resolve := func(team string) (*access.Target, error) {
		rule := &v1alpha1.TerdutEscalationRule{ObjectMeta: terduttest.Meta("tenant", "policy")}
		rule.Spec.TeamRef.Name = team
		return f.Resolver.Resolve(t.Context(), rule)
	}
	refuses := func(team, text string) {
		t.Helper()
		f.Expect(resolve(team)).Error().To(MatchError(ContainSubstring(text)))
	}
	ops, lost := f.Team("ops"), f.Team("lost")
	f.Must(f.Remote.Admin().DeleteTeam(t.Context(), lost.Status.TeamID))
	f.Delete(f.Team("deleted"))
	f.Create(terduttest.NewTeam("tenant", "new"))

	at, err := resolve("ops")
	f.Must(err)
	f.Expect(at.Place()).To(Equal(record.PlaceOf(ops)))
	refuses("typo", "does not exist in this namespace")
	refuses("new", "has not been created on the server yet")
	refuses("deleted", "is being deleted")
	refuses("lost", "no longer exists on the server")

	f.Server.Spec.AllowedTeams.Namespaces.From = v1alpha1.FromSame
	f.Update(f.Server)
	f.Remote.ResetRequests()
	refuses("ops", "does not exist or does not admit")
	f.Expect(f.Remote.Calls("GET")).To(BeEmpty(), "no call without consent")
	f.Delete(f.Server)
	refuses("ops", "does not exist or does not admit")
}

func TestConfirmConsent(t *testing.T) {
	f := terduttest.New(t)
	team, cached := f.Team("ops"), f.Server.DeepCopy()
	f.Expect(f.Resolver.ConfirmConsent(t.Context(), team, cached)).To(Succeed())

	f.Server.Spec.AllowedTeams.Namespaces.From = v1alpha1.FromSame
	f.Update(f.Server)
	f.Expect(f.Resolver.ConfirmConsent(t.Context(), team, cached)).To(MatchError(status.Later(time.Second)))
}

func TestEffectiveMode(t *testing.T) {
	for name, c := range map[string]struct {
		requested, want v1alpha1.CredentialsMode
		server          refserver.Capabilities
	}{
		"with service accounts":    {"", v1alpha1.CredentialsScoped, refserver.AllCapabilities()},
		"without service accounts": {"", v1alpha1.CredentialsOperatorOnly, refserver.Capabilities{}},
		"chosen":                   {v1alpha1.CredentialsMirrored, v1alpha1.CredentialsMirrored, refserver.AllCapabilities()},
	} {
		f := terduttest.New(t)
		f.Remote.SetCapabilities(c.server)
		f.Server.Spec.Credentials = &v1alpha1.ServerCredentials{Mode: c.requested}
		at, err := f.Resolver.Servers.For(t.Context(), f.Server)
		f.Must(err)
		f.Expect(access.EffectiveMode(t.Context(), at)).To(Equal(c.want), name)
	}
}
