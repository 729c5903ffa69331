//go:build integration

package terdut_test

import (
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// podTemplate returns the pod template of the server's Deployment.
func podTemplate(x *testenv.Install) corev1.PodTemplateSpec {
	deployment := &appsv1.Deployment{ObjectMeta: about(x, "terdut")}
	x.Expect(x.Read(deployment)).To(Succeed())
	return deployment.Spec.Template
}

// foreignObject returns a third-party object in the server's namespace.
func foreignObject(x *testenv.Install, apiVersion, kind, name string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetAPIVersion(apiVersion)
	o.SetKind(kind)
	o.SetNamespace(x.Platform)
	o.SetName(name)
	return o
}

func TestCloudNativePG(t *testing.T) {
	x := env.Install(t, refserver.Options{}, func(s *v1alpha1.TerdutServerSpec) {
		s.Database = v1alpha1.ServerDatabase{CNPGClusterRef: &v1alpha1.DatabaseClusterRef{Name: "pg"}, SSLMode: "verify-full"}
	})
	x.AwaitCondition(x.Server, "DatabaseReady", `False ClusterNotReady: Cluster "pg" does not exist`)
	cluster := foreignObject(x, "postgresql.cnpg.io/v1", "Cluster", "pg")
	cluster.Object["spec"] = map[string]any{"instances": int64(1)}
	password := testenv.NewSecret(x.Platform, "pg-app", "password", "opens nothing")
	x.Create(cluster, password)
	x.AwaitCondition(x.Server, "DatabaseReady", `False ClusterNotReady: Cluster "pg" has no ready instance`)
	x.ChangeStatus(cluster, func() { cluster.Object["status"] = map[string]any{"readyInstances": int64(1)} })
	x.AwaitCondition(x.Server, "DatabaseReady", `False SecretNotFound: spec.database: Secret "pg-ca"`)
	x.Create(testenv.NewSecret(x.Platform, "pg-ca", "ca.crt", "signs nothing"))
	x.Ready(x.Server)
	before := podTemplate(x)
	x.Expect(before.Spec.Containers[0].Env).To(ContainElement(corev1.EnvVar{
		Name:  wire.EnvDatabaseURL,
		Value: "postgres://app@pg-rw." + x.Platform + ".svc:5432/app?sslmode=verify-full&sslrootcert=/etc/terdut-database-ca/ca.crt",
	}))
	x.Expect(x.Server.Status.Database.PasswordSecretRef).To(Equal(v1alpha1.SecretKeyRef{Name: "pg-app", Key: "password"}))

	x.Change(password, func() { password.Data["password"] = []byte("opens nothing either") })
	x.Event(x.Server, "Normal DatabasePasswordChanged")
	x.Expect(podTemplate(x).Annotations).NotTo(Equal(before.Annotations))
	x.Expect(x.Events(x.Server)).NotTo(ContainElement(ContainSubstring("DriftCorrected")))
}

func TestNoRestartOnRotation(t *testing.T) {
	x := env.Install(t, refserver.Options{}, func(s *v1alpha1.TerdutServerSpec) { s.Database.RestartOnRotation = new(false) })
	x.Ready(x.Server)
	before := podTemplate(x)
	pod := &corev1.Pod{ObjectMeta: about(x, "terdut-a"), Spec: *before.Spec.DeepCopy()}
	pod.Labels, pod.Spec.ServiceAccountName = before.Labels, "pod"
	x.Create(&corev1.ServiceAccount{ObjectMeta: about(x, "pod")}, pod)
	run := func(restarts int32) {
		x.ChangeStatus(pod, func() {
			pod.Status.ContainerStatuses = []corev1.ContainerStatus{
				{Name: "terdut-server", RestartCount: restarts, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}},
			}
		})
	}
	outdated := func() []string {
		x.Expect(x.Read(x.Server)).To(Succeed())
		return x.Server.Status.Database.OutdatedPods
	}
	run(0)

	password := &corev1.Secret{ObjectMeta: about(x, testenv.DatabaseSecret)}
	x.Change(password, func() { password.Data["password"] = []byte("opens nothing either") })
	x.Event(x.Server, "Warning DatabasePasswordChanged", "rollout restart deployment/terdut")
	x.Reconcile(x.Server)
	x.Expect(outdated()).To(ConsistOf("terdut-a/0"))
	x.Expect(podTemplate(x)).To(Equal(before))
	run(1)
	x.WhileWaking(x.Server, func() { x.Eventually(outdated).Should(BeEmpty()) })
}

func TestOverriddenVariables(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	x.Ready(x.Server)
	before := podTemplate(x)
	x.Change(x.Server, func() {
		x.Server.Spec.Args = []string{"serve"}
		x.Server.Spec.ExtraEnv = []v1alpha1.ServerEnvVar{{Name: "PGPASSWORD"}, {Name: wire.EnvListenAddr, Value: "$(TERDUT_BASE_URL)"}}
	})
	x.Ready(x.Server)
	container := podTemplate(x).Spec.Containers[0]
	x.Expect(container.Args).To(ConsistOf("serve"))
	x.Expect(container.Env).To(HaveLen(len(before.Spec.Containers[0].Env)))
	x.Expect(container.Env[len(container.Env)-2:]).To(Equal([]corev1.EnvVar{{Name: "PGPASSWORD"},
		{Name: wire.EnvListenAddr, Value: "$(TERDUT_BASE_URL)"}}),
		"the kubelet expands only earlier variables")

	x.Change(x.Server, func() { x.Server.Spec.Args, x.Server.Spec.ExtraEnv = nil, nil })
	x.Ready(x.Server)
	x.Expect(podTemplate(x)).To(Equal(before))
}

func TestDefaultGateway(t *testing.T) {
	x := env.Install(t, refserver.Options{}, func(s *v1alpha1.TerdutServerSpec) {
		s.Networking = v1alpha1.ServerNetworking{Hostname: "terdut.example.com", GatewayListener: "https"}
	})
	x.AwaitCondition(x.Server, "RouteReady", "False RouteNotAccepted: Gateway infra/edge/https")
	route := foreignObject(x, "gateway.networking.k8s.io/v1", "HTTPRoute", "terdut")
	x.Expect(x.Read(route)).To(Succeed())
	x.Expect(route.Object["spec"]).To(HaveKeyWithValue("parentRefs", ConsistOf(And(
		HaveKeyWithValue("namespace", "infra"), HaveKeyWithValue("name", "edge"), HaveKeyWithValue("sectionName", "https")))))
}
