//go:build integration

package terdut_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

func about(x *testenv.Install, name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: x.Platform, Name: name}
}

// The tests of the apply package cover drift correction in detail.
func TestDriftOfChildren(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	x.Ready(x.Server)
	deployment, service := &appsv1.Deployment{ObjectMeta: about(x, "terdut")}, &corev1.Service{ObjectMeta: about(x, "terdut")}
	x.Change(deployment, func() { deployment.Spec.Replicas = ptr.To(int32(3)) })
	x.Event(x.Server, "Warning DriftCorrected", "replicas", "kubectl-edit")
	x.Eventually(func() int32 { _ = x.Read(deployment); return *deployment.Spec.Replicas }).Should(BeEquivalentTo(1))
	x.Delete(service)
	x.Eventually(func() error { return x.Read(service) }).Should(Succeed())
	x.Ready(x.Server)
}

func TestChildOfSomebodyElse(t *testing.T) {
	x := env.New(t, refserver.Options{})
	theirs := &corev1.Service{ObjectMeta: about(x, "terdut"), Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}}}
	x.Create(theirs, testenv.NewSecret(x.Platform, testenv.DatabaseSecret, "password", "opens nothing"), x.Server)
	x.AwaitCondition(x.Server, "Available", "False NameConflict")
	x.Delete(theirs)
	x.Ready(x.Server)
}

func TestFirstUser(t *testing.T) {
	x := env.Install(t, refserver.Options{}, func(s *v1alpha1.TerdutServerSpec) {
		s.Bootstrap = &v1alpha1.ServerBootstrap{FirstUser: &v1alpha1.FirstUser{Username: "alice", Email: "alice@example.com"}}
	})
	x.Ready(x.Server)
	x.Event(x.Server, `Normal Created: created user "alice"`)
	secret := x.Secret(x.Platform, "terdut-first-user")
	x.Expect(secret).To(And(HaveKeyWithValue("username", "alice"), HaveKeyWithValue("password", Not(BeEmpty()))))
	x.Expect(x.Peer.Users()).To(ContainElement(HaveField("Username", "alice")))

	// Later reconciles must not change the user or the password.
	users := x.Peer.Users()
	x.Reconcile(x.Server)
	x.Expect(x.Peer.Users()).To(Equal(users))
	x.Expect(x.Secret(x.Platform, "terdut-first-user")).To(Equal(secret))
}

// If a user has already bootstrapped the server, the operator needs an administrator's key.
func TestAlreadyBootstrapped(t *testing.T) {
	x := env.New(t, refserver.Options{})
	_, admin, err := x.Peer.AddUser("root")
	x.Expect(err).NotTo(HaveOccurred())
	x.Create(testenv.NewSecret(x.Platform, testenv.DatabaseSecret, "password", "opens nothing"), x.Server)
	x.AwaitCondition(x.Server, "Bootstrapped", "False AlreadyBootstrapped")
	x.Expect(x.Condition(x.Server, "Stalled")).To(ContainSubstring("spec.bootstrap.adminKeySecretRef"))
	x.Change(x.Server, func() {
		x.Server.Spec.Bootstrap = &v1alpha1.ServerBootstrap{AdminKeySecretRef: &v1alpha1.SecretKeyRef{Name: "admin"}}
	})
	x.AwaitCondition(x.Server, "Bootstrapped", "False SecretNotFound")
	x.Create(testenv.NewSecret(x.Platform, "admin", "key", "not the key"))
	x.AwaitCondition(x.Server, "Bootstrapped", "False KeyRejected")
	secret := testenv.NewSecret(x.Platform, "admin", "", "")
	x.Change(secret, func() { secret.Data = map[string][]byte{"key": []byte(admin + "\n")} })
	x.Ready(x.Server)
	x.Expect(x.Key()).NotTo(BeElementOf("", admin), "the operator has a key of its own")
}

func TestRotateOperatorKey(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	f := x.CreateTeamResources()
	x.Ready(x.Server)
	key := x.Key()
	x.Annotate(x.Server, v1alpha1.AnnotationRotate, "1")
	x.Eventually(x.Key).ShouldNot(Equal(key))
	x.Event(x.Server, "Normal Revoked")
	x.Expect(x.Peer.KeyID(key)).To(BeZero())
	x.Expect(x.Peer.KeyID(x.Key())).NotTo(BeZero())

	// The operator must recreate its credentials Secret, with the same key, if the Secret is deleted.
	key = x.Key()
	x.Delete(testenv.NewSecret(x.Platform, v1alpha1.CredentialsSecretName("terdut"), "", ""))
	x.Eventually(x.Key).Should(Equal(key))
	x.Change(f.Team, func() { f.Team.Spec.DisplayName = "Paying" })
	x.Ready(f.Team)
}

func TestExternalServer(t *testing.T) {
	x := env.New(t, refserver.Options{})
	_, admin, err := x.Peer.AddUser("root")
	x.Expect(err).NotTo(HaveOccurred())
	x.Server.Name, x.Server.Spec.Database = "elsewhere", v1alpha1.ServerDatabase{}
	x.Server.Spec.External = &v1alpha1.ServerExternal{
		URL: "http://terdut." + x.Platform + ".svc:8080", AdminKeySecretRef: v1alpha1.SecretKeyRef{Name: "admin"},
	}
	x.Create(testenv.NewSecret(x.Platform, "admin", "key", admin), x.Server)
	f := x.CreateTeamResources()
	x.Ready(x.Server)
	x.Expect(x.Read(&appsv1.Deployment{ObjectMeta: about(x, "elsewhere")})).NotTo(Succeed())
	key := x.Key()
	x.Delete(f.Objects()...)
	x.Gone(f.Objects()...)
	x.Delete(x.Server)
	x.Gone(x.Server)
	x.Expect(x.Peer.KeyID(key)).To(BeZero(), "the operator's key is revoked")
	x.Expect(x.Key()).To(BeEmpty())
	x.Expect(x.Peer.KeyID(admin)).NotTo(BeZero())
}

func TestExternalServerWithoutKeyIsProbed(t *testing.T) {
	x := env.New(t, refserver.Options{})
	x.Server.Spec.Database = v1alpha1.ServerDatabase{}
	x.Server.Spec.External = &v1alpha1.ServerExternal{
		URL: "http://terdut." + x.Platform + ".svc:8080", AdminKeySecretRef: v1alpha1.SecretKeyRef{Name: "missing"},
	}
	x.Peer.SetDown(true)
	x.Create(x.Server)
	x.AwaitCondition(x.Server, "Ready", "False SecretNotFound")
	x.Expect(x.Condition(x.Server, "Available")).To(HavePrefix("Unknown ServerUnreachable"))
	x.Peer.SetDown(false)
	x.AwaitCondition(x.Server, "Available", "True Available")
	x.Peer.SetDown(true)
	x.AwaitCondition(x.Server, "Available", "Unknown ServerUnreachable")
}

func TestServerBecomesExternal(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	f := x.CreateTeamResources()
	x.Ready(x.Server)
	_, admin, err := x.Peer.AddUser("root")
	x.Expect(err).NotTo(HaveOccurred())
	x.Create(testenv.NewSecret(x.Platform, "admin", "key", admin))
	x.Change(x.Server, func() {
		x.Server.Spec.Database = v1alpha1.ServerDatabase{}
		x.Server.Spec.External = &v1alpha1.ServerExternal{
			URL: "http://terdut." + x.Platform + ".svc:8080", AdminKeySecretRef: v1alpha1.SecretKeyRef{Name: "admin"},
		}
	})
	x.Gone(&appsv1.Deployment{ObjectMeta: about(x, "terdut")}, &corev1.Service{ObjectMeta: about(x, "terdut")})
	x.Ready(x.Server)
	x.Change(f.Team, func() { f.Team.Spec.DisplayName = "Paying" })
	x.Ready(f.Team)
	x.Expect(x.Peer.Teams()).To(ConsistOf(HaveField("ID", f.Team.Status.TeamID)))
}

// The pods must restart when the ntfy token changes. With a stale token, no pages would be delivered even though
// everything is Ready.
func TestSecretsOfPods(t *testing.T) {
	x := env.Install(t, refserver.Options{}, func(s *v1alpha1.TerdutServerSpec) {
		s.Notify = &v1alpha1.ServerNotify{NtfyURL: "https://ntfy.example.com", TokenSecretRef: &v1alpha1.SecretKeyRef{Name: "ntfy"}}
	})
	x.AwaitCondition(x.Server, "Available", "False SecretNotFound")
	token := testenv.NewSecret(x.Platform, "ntfy", "token", "tk_first")
	x.Create(token)
	x.Ready(x.Server)
	hash := func() string {
		deployment := &appsv1.Deployment{ObjectMeta: about(x, "terdut")}
		x.Expect(x.Read(deployment)).To(Succeed())
		return deployment.Spec.Template.Annotations[v1alpha1.AnnotationSecretsHash]
	}
	first := hash()
	x.Annotate(token, "example.com/touched", "yes")
	x.Reconcile(x.Server)
	x.Expect(hash()).To(Equal(first))

	x.Change(token, func() { token.Data["token"] = []byte("tk_second\n") })
	x.AwaitCondition(x.Server, "Stalled", "True Invalid: spec.notify.tokenSecretRef")
	x.Expect(x.Condition(x.Server, "Stalled")).To(ContainSubstring("without the whitespace"))
	x.Expect(hash()).To(Equal(first), "the running pods stay")
	x.Change(token, func() { token.Data["token"] = []byte("tk_second") })
	x.Eventually(hash).ShouldNot(Equal(first))
	x.Ready(x.Server)
}

func TestReplicasZero(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	x.Ready(x.Server)
	x.Change(x.Server, func() { x.Server.Spec.Replicas = ptr.To(int32(0)) })
	x.AwaitCondition(x.Server, "Ready", "False ScaledToZero")
	x.Expect(x.Condition(x.Server, "Stalled")).To(HavePrefix("True ScaledToZero"))
	x.Change(x.Server, func() { x.Server.Spec.Replicas = nil })
	x.Ready(x.Server)
}

func TestQuotaOnSecrets(t *testing.T) {
	x := env.New(t, refserver.Options{})
	quota := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: x.Platform, Name: "few"}}
	quota.Spec.Hard = corev1.ResourceList{corev1.ResourceSecrets: resource.MustParse("0")}
	x.Create(testenv.NewSecret(x.Platform, testenv.DatabaseSecret, "password", "opens nothing"), quota)
	x.ChangeStatus(quota, func() {
		quota.Status = corev1.ResourceQuotaStatus{Hard: quota.Spec.Hard, Used: corev1.ResourceList{corev1.ResourceSecrets: resource.MustParse("0")}}
	})
	x.Create(x.Server)
	x.AwaitCondition(x.Server, "Bootstrapped", "False QuotaExceeded")
	x.Expect(x.Condition(x.Server, "Ready")).To(ContainSubstring("exceeded quota: few"))
	x.Expect(x.Peer.Users()).To(BeEmpty(), "a key that cannot be kept must not be created")
	x.Delete(quota)
	x.Ready(x.Server)
}

func TestPaused(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	f := x.CreateTeamResources()
	for _, o := range append(f.Objects(), x.Server) {
		x.Annotate(o, v1alpha1.AnnotationPaused, "true")
		x.AwaitCondition(o, "Paused", "True Paused")
	}
	x.Change(f.Team, func() { f.Team.Spec.DisplayName = "Paying" })
	x.Change(x.Server, func() { x.Server.Spec.Replicas = ptr.To(int32(2)) })
	x.AwaitCondition(f.Team, "Ready", "Unknown Paused")
	x.Expect(x.Peer.Teams()).To(ConsistOf(HaveField("Name", "Payments")))
	// A paused resource is still cleaned up when it is deleted.
	x.Delete(f.Source)
	x.Gone(f.Source)
	x.Expect(x.Peer.Integrations(f.Team.Status.TeamID)).To(BeEmpty())
	for _, o := range []client.Object{x.Server, f.Team, f.Rule, f.Switch} {
		x.Annotate(o, v1alpha1.AnnotationPaused, "false")
		x.Ready(o)
	}
	x.Expect(x.Peer.Teams()).To(ConsistOf(HaveField("Name", "Paying")))
}

func TestPostgresCluster(t *testing.T) {
	x := env.New(t, refserver.Options{})
	x.Server.Spec.Database = v1alpha1.ServerDatabase{PostgresClusterRef: &v1alpha1.DatabaseClusterRef{Name: "pg"}}
	x.Create(x.Server)
	x.AwaitCondition(x.Server, "DatabaseReady", "False ClusterNotReady")
	cluster := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "acid.zalan.do/v1", "kind": "postgresql",
		"metadata": map[string]any{"namespace": x.Platform, "name": "pg"},
		"spec": map[string]any{
			"teamId": "oncall", "numberOfInstances": int64(1), "volume": map[string]any{"size": "1Gi"},
			"postgresql": map[string]any{"version": "17"}, "databases": map[string]any{"app": "app_owner", "other": "other"},
		},
	}}
	x.Create(cluster)
	state := func(is string) {
		x.ChangeStatus(cluster, func() { cluster.Object["status"] = map[string]any{"PostgresClusterStatus": is} })
	}
	state("Creating")
	x.AwaitCondition(x.Server, "DatabaseReady", `False ClusterNotReady: postgresql "pg" is not ready (status "Creating")`)
	state("Running")
	x.AwaitCondition(x.Server, "DatabaseReady", "False DatabaseNotFound")
	x.Change(x.Server, func() { x.Server.Spec.Database.PostgresClusterRef.Database = "app" })
	const secretName = "app-owner.pg.credentials.postgresql.acid.zalan.do"
	x.AwaitCondition(x.Server, "DatabaseReady",
		`False SecretNotFound: spec.database: Secret "`+secretName+`" does not exist. The Zalando postgres-operator creates it when you add the user to spec.users`)
	secret := testenv.NewSecret(x.Platform, secretName, "password", "opens nothing")
	x.Create(secret)
	x.Ready(x.Server)
	deployment := &appsv1.Deployment{ObjectMeta: about(x, "terdut")}
	x.Expect(x.Read(deployment)).To(Succeed())
	x.Expect(deployment.Spec.Template.Spec.Containers[0].Env).To(ContainElement(
		corev1.EnvVar{Name: wire.EnvDatabaseURL, Value: "postgres://app_owner@pg." + x.Platform + ".svc:5432/app?sslmode=require"}))
	generation := deployment.Generation

	// Without an explicit database name, the server keeps using its current database, even if the cluster now only
	// declares a different one.
	x.Change(x.Server, func() { x.Server.Spec.Database.PostgresClusterRef.Database = "" })
	x.Ready(x.Server)
	declare := func(databases map[string]string) {
		x.Change(cluster, func() {
			x.Expect(unstructured.SetNestedStringMap(cluster.Object, databases, "spec", "databases")).To(Succeed())
		})
	}
	declare(map[string]string{"other": "app_owner"})
	x.AwaitCondition(x.Server, "DatabaseReady", `False DatabaseNotFound: postgresql "pg" does not declare the database "app"`)
	declare(map[string]string{"app": "app_owner", "other": "other"})
	x.Ready(x.Server)

	const connected = "True Connected: the pods that use the database are ready"
	// The database is still serving in this state.
	state("SyncFailed")
	x.Annotate(x.Server, v1alpha1.AnnotationReconcile, "failed-sync")
	x.Eventually(func() (string, error) { err := x.Read(x.Server); return x.Server.Status.Reconciled, err }).Should(Equal("failed-sync"))
	x.Ready(x.Server)
	x.Expect(x.Read(deployment)).To(Succeed())
	x.Expect(deployment.Generation).To(Equal(generation), "nothing has restarted the pod")

	// With a DSN and Zalando's Secret, the pod must pick up the new user name after a credential rotation changes it.
	x.Change(x.Server, func() {
		x.Server.Spec.Database = v1alpha1.ServerDatabase{
			DSN: "postgres://app_owner@pg/app", PasswordSecretRef: &v1alpha1.SecretKeyRef{Name: secretName},
		}
	})
	x.Ready(x.Server)
	state("Running")
	x.Eventually(func() string { return x.Condition(x.Server, "DatabaseReady") }).Should(Equal(connected))
	x.Change(secret, func() {
		secret.StringData = map[string]string{"username": "app_owner270103", "password": "opens no more"}
	})
	x.Eventually(func() ([]corev1.EnvVar, error) {
		err := x.Read(deployment)
		return deployment.Spec.Template.Spec.Containers[0].Env, err
	}).Should(ContainElements(corev1.EnvVar{Name: wire.EnvDatabaseURL, Value: "postgres://pg/app"}, HaveField("Name", "PGUSER")))
	x.Ready(x.Server)
}

func TestRoute(t *testing.T) {
	x := env.Install(t, refserver.Options{}, func(s *v1alpha1.TerdutServerSpec) {
		s.Networking = v1alpha1.ServerNetworking{Hostname: "terdut.example.com", GatewayListener: "gateways/public/https"}
	})
	x.AwaitCondition(x.Server, "RouteReady", "False RouteNotAccepted")
	route := &unstructured.Unstructured{}
	route.SetAPIVersion("gateway.networking.k8s.io/v1")
	route.SetKind("HTTPRoute")
	route.SetNamespace(x.Platform)
	route.SetName("terdut")
	answer := func(accepted string) {
		condition := func(name string) any {
			return map[string]any{
				"type": name, "status": accepted, "reason": "NotAllowedByListeners", "message": "",
				"observedGeneration": route.GetGeneration(), "lastTransitionTime": time.Now().UTC().Format(time.RFC3339),
			}
		}
		x.ChangeStatus(route, func() {
			route.Object["status"] = map[string]any{"parents": []any{map[string]any{
				"controllerName": "example.com/gateway", "parentRef": map[string]any{"name": "public"}, "conditions": []any{condition("Accepted"), condition("ResolvedRefs")},
			}}}
		})
	}
	answer("False")
	x.AwaitCondition(x.Server, "RouteReady", "False RouteNotAccepted: Gateway gateways/public/https: NotAllowedByListeners")
	answer("True")
	x.Ready(x.Server)
	x.Change(x.Server, func() { x.Server.Spec.Networking.GatewayListener = "" })
	x.Gone(route)
	x.Ready(x.Server)
	x.Expect(x.Condition(x.Server, "RouteReady")).To(BeEmpty())
}

// After a restore from a backup, children have no owner references. The operator must adopt them instead of recreating
// them.
func TestChildrenWithoutOwner(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	x.Ready(x.Server)
	deployment := &appsv1.Deployment{ObjectMeta: about(x, "terdut")}
	x.Expect(x.Read(deployment)).To(Succeed())
	uid := deployment.UID
	patch := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"ownerReferences":null}}`))
	x.Expect(env.Admin.Patch(t.Context(), deployment, patch)).To(Succeed())
	x.Eventually(func() bool { _ = x.Read(deployment); return metav1.IsControlledBy(deployment, x.Server) }).Should(BeTrue())
	x.Expect(deployment.UID).To(Equal(uid))
}
