package server_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

const (
	withRoute = "networking: {hostname: pager.example.com, gatewayListener: edge/public/https}"
	forAll    = "allowedTeams: {namespaces: {from: All}}"
	theRoute  = "HTTPRoute home/pager"
)

// A new server makes the first client that bootstraps it an administrator. Its route must therefore not be created
// until the operator has bootstrapped it.
func TestRouteComesAfterTheBootstrap(t *testing.T) {
	s := newSite(t)
	s.podsRun = false
	s.install(plainDatabase, withRoute)
	s.Expect(s.find(theDeployment)).NotTo(BeNil())
	s.Expect(s.find(theRoute)).To(BeNil())
	s.Expect(s.condition(v1alpha1.ConditionBootstrapped)).To(Equal("False WaitingForServer"))
	s.Expect(s.remote.Writes()).To(BeEmpty())

	s.podsRun = true
	s.settle()
	s.Expect(s.condition(v1alpha1.ConditionBootstrapped)).To(Equal("True Bootstrapped"))
	s.Expect(s.condition(v1alpha1.ConditionRouteReady)).To(Equal("False RouteNotAccepted"))

	s.report(theRoute, `parents: [{conditions: [
  {type: Accepted, status: "True", observedGeneration: 1}, {type: ResolvedRefs, status: "True", observedGeneration: 1}]}]`)
	s.settle()
	s.Expect(s.condition(v1alpha1.ConditionReady)).To(Equal("True Ready"))
	s.Expect(s.server().Status.URL).To(Equal("https://pager.example.com"))

	s.patch(theServer, "spec: {networking: {gatewayListener: null}}")
	s.Expect(s.find(theRoute)).To(BeNil())
	s.Expect(s.condition(v1alpha1.ConditionRouteReady)).To(BeEmpty())
}

func TestSettledServerCostsNoWrite(t *testing.T) {
	s := newSite(t)
	s.install(plainDatabase, forAll)
	s.addTeam()
	s.Expect(s.server().Status.AttachedTeams).To(BeEquivalentTo(1))

	before := s.world.Revision
	s.remote.ResetRequests()
	s.settle()
	s.Expect(s.world.Revision).To(Equal(before))
	s.Expect(s.remote.Writes()).To(BeEmpty())
}

func TestServerThatDoesNotAnswerIsNotAvailable(t *testing.T) {
	s := newSite(t)
	s.install(plainDatabase)
	s.takeDown()
	s.look()
	s.Expect(s.condition(v1alpha1.ConditionAvailable)).To(Equal("Unknown ServerUnreachable"), "although its pod is ready")

	s.remote.SetFault(nil)
	s.settle()
	s.Expect(s.condition(v1alpha1.ConditionReady)).To(Equal("True Ready"))
}

// A pod whose template refers to a missing Secret could not start.
func TestPodsStayWhileASecretIsUnusable(t *testing.T) {
	s := newSite(t)
	s.install(plainDatabase)
	before := s.podTemplate()

	s.patch(theServer, `spec: {notify: {ntfyURL: "https://ntfy.example.com", tokenSecretRef: {name: ntfy, key: token}}}`)
	s.Expect(s.condition(v1alpha1.ConditionAvailable)).To(Equal("False SecretNotFound"))
	s.create("v1", "Secret home/ntfy", `stringData: {token: "tk_1\n"}`)
	s.settle()
	s.Expect(s.condition(v1alpha1.ConditionAvailable)).To(Equal("False Invalid"))
	s.Expect(s.podTemplate()).To(Equal(before))

	s.patch("Secret home/ntfy", "stringData: {token: tk_1}")
	s.Expect(s.condition(v1alpha1.ConditionReady)).To(Equal("True Ready"))
	s.Expect(s.podTemplate()).NotTo(Equal(before))
}

func TestChangedPassword(t *testing.T) {
	for _, restarts := range []string{"true", "false"} {
		t.Run("restartOnRotation "+restarts, func(t *testing.T) {
			s := newSite(t)
			s.create("v1", "Secret home/db", "stringData: {password: first}")
			s.install(`database: {dsn: "postgres://terdut@db:5432/terdut", passwordSecretRef: {name: db}, restartOnRotation: ` + restarts + `}`)
			before := s.podTemplate()
			pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "home", Name: "pager-1", Labels: before.Labels}, Spec: before.Spec}
			s.Expect(s.user.Create(s.ctx, pod)).To(Succeed())
			s.world.SetTypedStatus(idOf("Pod home/pager-1"), new(workload.Healthy(&pod.Spec, pod.CreationTimestamp.Time)))

			s.patch("Secret home/db", "stringData: {password: second}")
			if restarts == "true" {
				s.Expect(s.podTemplate()).NotTo(Equal(before))
				s.Expect(s.events).To(ContainElement(HavePrefix("Normal DatabasePasswordChanged")))
				return
			}
			s.Expect(s.podTemplate()).To(Equal(before))
			s.Expect(s.events).To(ContainElement(HavePrefix("Warning DatabasePasswordChanged")))
			s.Expect(s.server().Status.Database.OutdatedPods).To(ConsistOf("pager-1/0"))
			s.delete("Pod home/pager-1")
			s.Expect(s.server().Status.Database.OutdatedPods).To(BeEmpty())
		})
	}
}

func TestServerWaitsForItsDatabaseCluster(t *testing.T) {
	s := newSite(t)
	s.install("database: {cnpgClusterRef: {name: pg}}")
	s.Expect(s.condition(v1alpha1.ConditionDatabaseReady)).To(Equal("False ClusterNotReady"))
	s.Expect(s.find(theDeployment)).To(BeNil())

	s.create("postgresql.cnpg.io/v1", "Cluster home/pg", "spec: {instances: 1}")
	s.report("Cluster home/pg", "readyInstances: 1")
	s.create("v1", "Secret home/pg-app", "stringData: {password: first}")
	s.settle()
	s.Expect(s.condition(v1alpha1.ConditionDatabaseReady)).To(Equal("True Connected"))
	s.Expect(s.podTemplate().Spec.Containers[0].Env).To(ContainElement(HaveField("Value", ContainSubstring("app@pg-rw.home.svc:5432/app"))))
}

func TestServiceOfOthersStays(t *testing.T) {
	s := newSite(t)
	s.create("v1", "Service home/pager", "spec: {selector: {app: other}}")
	s.install(plainDatabase)
	s.Expect(s.condition(v1alpha1.ConditionAvailable)).To(Equal("False NameConflict"))
	s.Expect(world.View[corev1.Service](s.world, idOf("Service home/pager")).Spec.Selector).To(Equal(map[string]string{"app": "other"}))
}

func TestCopyOfTheKeyFollowsConsent(t *testing.T) {
	const mirror = "Secret tenant/pager.home-terdut-credentials"
	s := newSite(t)
	s.install(plainDatabase, forAll, "credentials: {mode: Mirrored}")
	s.Expect(s.find(mirror)).To(BeNil(), "the namespace has no team")
	s.addTeam()
	key := string(world.View[corev1.Secret](s.world, idOf(mirror)).Data[v1alpha1.KeyKey])
	s.Expect(s.remote.KeyID(key)).NotTo(BeZero())

	s.patch(theServer, "spec: {allowedTeams: {namespaces: {from: Same}}}")
	s.Expect(s.find(mirror)).To(BeNil())
	s.Expect(s.remote.KeyID(key)).To(BeZero(), "the key that the namespace has seen is revoked")
}
