//go:build integration

package apply_test

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/client-go/util/csaupgrade"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

var _ = Describe("a refused write", func() {
	var w *world
	BeforeEach(func(ctx SpecContext) {
		w = newWorld(ctx)
	})

	DescribeTable("removes only the field that is in its way",
		func(ctx SpecContext, change func(*appsv1.Deployment)) {
			w.recreate = true
			w.probe = corev1ac.Probe().WithTCPSocket(corev1ac.TCPSocketAction().WithPort(intstr.FromString("http")))
			w.applyDeployment(ctx)
			w.edit(ctx, "somebody", func(d *appsv1.Deployment) {
				d.Labels["theirs"] = "1"
				pod := &d.Spec.Template.Spec
				pod.Containers[0].Ports = append(pod.Containers[0].Ports, corev1.ContainerPort{Name: "debug", ContainerPort: 6060})
				pod.Containers[0].ReadinessProbe.TimeoutSeconds = 9
				pod.Containers = append(pod.Containers, corev1.Container{
					Name: "sidecar", Image: "registry.test/sidecar:1", Ports: []corev1.ContainerPort{{Name: "http", ContainerPort: 7070}},
				})
			})
			before := w.live(ctx)
			w.edit(ctx, "somebody", change)
			Expect(w.applyDeployment(ctx)).To(HaveField("Action", apply.Corrected))

			after := w.live(ctx)
			containers := after.Spec.Template.Spec.Containers
			Expect(after.Labels).To(Equal(before.Labels))
			Expect(after.Spec.Strategy).To(Equal(before.Spec.Strategy))
			Expect(containers).To(HaveLen(2))
			Expect(containers[0].Ports).To(ConsistOf(before.Spec.Template.Spec.Containers[0].Ports))
			Expect(containers[0].ReadinessProbe).To(Equal(before.Spec.Template.Spec.Containers[0].ReadinessProbe))
			Expect(containers[1]).To(Equal(before.Spec.Template.Spec.Containers[1]))
			Expect(w.applyDeployment(ctx)).To(BeNil())
		},
		Entry("a port number", func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Ports[0].ContainerPort = 9999 }),
		Entry("a strategy", func(d *appsv1.Deployment) {
			d.Spec.Strategy.Type = appsv1.RollingUpdateDeploymentStrategyType
			d.Spec.Strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{MaxSurge: new(intstr.FromInt32(2))}
		}),
		Entry("a kind of probe", func(d *appsv1.Deployment) {
			d.Spec.Template.Spec.Containers[0].ReadinessProbe.ProbeHandler = corev1.ProbeHandler{
				HTTPGet: &corev1.HTTPGetAction{Path: "/", Port: intstr.FromInt32(8080)},
			}
		}),
	)

	Describe("of a claim", func() {
		const bound = "pv.kubernetes.io/bind-completed"
		live := func(ctx context.Context) *corev1.PersistentVolumeClaim {
			claim := &corev1.PersistentVolumeClaim{}
			Expect(admin.Get(ctx, client.ObjectKey{Namespace: w.owner.Namespace, Name: "demo"}, claim)).To(Succeed())
			return claim
		}
		write := func(ctx context.Context, class, team string) error {
			config := corev1ac.PersistentVolumeClaim("demo", w.owner.Namespace).WithLabels(map[string]string{"team": team}).
				WithSpec(corev1ac.PersistentVolumeClaimSpec().WithAccessModes(corev1.ReadWriteOnce).WithStorageClassName(class).
					WithResources(corev1ac.VolumeResourceRequirements().
						WithRequests(corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")})))
			var seen client.Object
			stored := &unstructured.Unstructured{}
			stored.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim"))
			if admin.Get(ctx, client.ObjectKey{Namespace: w.owner.Namespace, Name: "demo"}, stored) == nil {
				seen = stored
			}
			_, err := w.For(w.owner).ApplyData(ctx, config, seen)
			return err
		}
		BeforeEach(func(ctx SpecContext) {
			Expect(write(ctx, "fast", "a")).To(Succeed())
			claim := live(ctx)
			claim.Spec.VolumeName = "disk"
			metav1.SetMetaDataAnnotation(&claim.ObjectMeta, bound, "yes")
			Expect(admin.Update(ctx, claim, client.FieldOwner("binder"))).To(Succeed())
		})
		takesTheNextWrite := func(ctx context.Context) {
			Expect(write(ctx, "fast", "b")).To(Succeed())
			claim := live(ctx)
			Expect(claim.Labels).To(HaveKeyWithValue("team", "b"))
			Expect(claim.Annotations).To(HaveKeyWithValue(bound, "yes"))
			Expect(claim.Spec.VolumeName).To(Equal("disk"))
			Expect(apply.Owns(claim, "spec", "volumeName")).To(BeFalse())
		}

		It("changes nothing", func(ctx SpecContext) {
			before := live(ctx)
			Expect(write(ctx, "slow", "a")).To(MatchError(apierrors.IsInvalid, "IsInvalid"))
			Expect(live(ctx)).To(Equal(before))
			takesTheNextWrite(ctx)
		})

		It("is undone if release 0.3 has taken over the binding", func(ctx SpecContext) {
			claim := live(ctx)
			Expect(csaupgrade.UpgradeManagedFields(claim, sets.New("binder"), apply.FieldManager)).To(Succeed())
			delete(claim.Annotations, apply.HashAnnotation)
			Expect(admin.Update(ctx, claim, client.FieldOwner(apply.FieldManager))).To(Succeed())
			Expect(apply.Owns(live(ctx), "spec", "volumeName")).To(BeTrue())
			takesTheNextWrite(ctx)
		})
	})
})
