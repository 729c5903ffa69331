//go:build integration

package namespaced_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

func TestWatchedNamespaces(t *testing.T) {
	x := env.Install(t, refserver.Options{}, func(s *v1alpha1.TerdutServerSpec) {
		s.Credentials = &v1alpha1.ServerCredentials{Mode: v1alpha1.CredentialsMirrored}
	})
	bind(t, x)
	elsewhere := x.NewTeam(x.Namespace("stranger", map[string]string{testenv.AdmittedLabel: "true"}), "Elsewhere")
	x.Create(elsewhere)
	start(t, x)
	f := x.CreateTeamResources()
	x.Ready(x.Server)
	x.Event(x.Server, "Warning NamespaceNotWatched")
	x.Eventually(func() string { return x.Secret(x.Tenant, v1alpha1.MirrorSecretName("terdut", x.Platform))["key"] }).Should(Equal(x.Key()))

	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: x.Tenant}}
	x.Change(namespace, func() { delete(namespace.Labels, testenv.AdmittedLabel) })
	// Trigger a reconcile instead of waiting for the resync. A namespaced operator cannot watch Namespaces, and it does
	// not poll a team that is up to date.
	x.Wake(f.Team)
	x.AwaitCondition(f.Team, "Ready", "False RefNotPermitted")
	x.Change(namespace, func() { namespace.Labels[testenv.AdmittedLabel] = "true" })
	x.Ready(f.Objects()...)

	x.Expect(x.Read(elsewhere)).To(Succeed())
	x.Expect(elsewhere.Status.Conditions).To(BeEmpty())
	x.Delete(append(f.Objects(), x.Server)...)
	x.Gone(append(f.Objects(), x.Server)...)
	x.Expect(x.Peer.Teams()).To(BeEmpty())
}

// Two operator instances, as during an update without leader election, must not create duplicates.
func TestTwoOperators(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	bind(t, x)
	startWithResync(t, x, time.Second)
	stop := startWithResync(t, x, time.Second)
	f := x.CreateTeamResources()
	x.Ready(x.Server)
	once(x, f)
	// Both instances may create an operator key. The instance that cannot store its key must revoke it.
	x.Eventually(x.Peer.LiveKeys).Should(ConsistOf(
		HaveField("Name", "bootstrap"),
		HaveField("Key", x.Key()),
		HaveField("Name", HavePrefix("terdut-team-")),
	))
	x.Expect(x.WritesInResyncs()).To(BeEmpty())
	x.Expect(stop()).To(Succeed())
	x.Delete(f.Objects()...)
	x.Gone(f.Objects()...)
	x.Expect(x.Peer.Teams()).To(BeEmpty())
}

// The operator must pick up a third-party CRD that is installed after it has started.
func TestKindsThatAreNotInstalled(t *testing.T) {
	x := env.New(t, refserver.Options{})
	bind(t, x)
	start(t, x)
	x.Server.Spec.Database = v1alpha1.ServerDatabase{PostgresClusterRef: &v1alpha1.DatabaseClusterRef{Name: "pg"}}
	x.Create(x.Server)
	x.AwaitCondition(x.Server, "DatabaseReady", "False CRDNotInstalled")
	x.Expect(env.InstallCRDs("acid.zalan.do_postgresqls.yaml")).To(Succeed())
	// Trigger a reconcile, because the operator only checks for the CRD every 30 seconds.
	x.Annotate(x.Server, v1alpha1.AnnotationReconcile, "1")
	x.AwaitCondition(x.Server, "DatabaseReady", "False ClusterNotReady")
}

// once checks that each object exists exactly once on the server, and that the stored webhook key and operator key are
// valid.
func once(x *testenv.Install, f *testenv.TeamResources) {
	x.Expect(x.Peer.Teams()).To(ConsistOf(HaveField("Name", "Payments")))
	id := x.Peer.Teams()[0].ID
	x.Expect(x.Peer.Escalation(id).Levels).To(HaveLen(1))
	x.Expect(x.Peer.Switches(id)).To(ConsistOf(HaveField("Name", "watchdog")))
	x.Expect(x.Peer.Integrations(id)).To(ConsistOf(HaveField("Name", "alerts")))
	x.Expect(x.Peer.IntegrationID(x.Secret(x.Tenant, v1alpha1.WebhookSecretName(f.Source.Name))["key"])).To(Equal(x.Peer.Integrations(id)[0].ID))
	x.Expect(x.Peer.Users()).To(HaveLen(1))
	x.Expect(x.Peer.KeyID(x.Key())).NotTo(BeZero())
}
