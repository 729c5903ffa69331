//go:build integration

package tend_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

// pod returns a pod for the sandbox that meets the restricted Pod Security Standard. `spec` and `container` are
// additional YAML fields.
func (w *world) pod(name, spec, container string) *unstructured.Unstructured {
	return manifest(w, w.box, fmt.Sprintf("{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {"+
		"securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}, containers: [{name: web, image: example.com/web:1, "+
		"securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}, %s}], %s}}", name, container, spec))
}

// TestExtraCaps checks that an AppClass can limit object counts, GPUs, ephemeral storage and priority classes, and can
// remove those limits again.
func TestExtraCaps(t *testing.T) {
	w := newWorld(t, alice).start()
	low := &schedulingv1.PriorityClass{ObjectMeta: metav1.ObjectMeta{Name: w.Platform}}
	w.Create(low, manifest(w, w.box, workloads[0].manifest))
	change := func(spec string) {
		w.Expect(env.Admin.Patch(t.Context(), w.class, client.RawPatch(types.MergePatchType, []byte(`{"spec":`+spec+`}`)))).To(Succeed())
	}
	admit := func(o *unstructured.Unstructured) error {
		return env.Admin.Create(t.Context(), o.DeepCopy(), client.DryRunAll)
	}
	refusedBy := func(quota string) OmegaMatcher { return MatchError(ContainSubstring("exceeded quota: " + quota)) }
	extra := []*unstructured.Unstructured{
		manifest(w, w.box, strings.Replace(workloads[0].manifest, "name: web", "name: second", 1)),
		w.pod("gpu", "", "resources: {limits: {nvidia.com/gpu: 8}}"),
		w.pod("disk", "", "resources: {limits: {ephemeral-storage: 2Ti}}"),
	}
	urgent, patient := w.pod("urgent", "priorityClassName: system-node-critical", ""), w.pod("patient", "priorityClassName: "+low.Name, "")

	change(`{"extraCaps":{"count/deployments.apps":1,"requests.nvidia.com/gpu":0,"limits.ephemeral-storage":"20Gi"},` +
		`"priorityClasses":["` + low.Name + `"]}`)
	for _, o := range extra {
		w.Eventually(admit).WithArguments(o).Should(refusedBy("tend-extra-caps"), o.GetName())
	}
	w.Eventually(admit).WithArguments(urgent).Should(refusedBy("tend-priority-classes"))
	w.Eventually(admit).WithArguments(patient).Should(Succeed())
	plain := w.pod("plain", "", "")
	w.Create(plain)
	w.shows(plain, "{.spec.containers[0].resources.limits.ephemeral-storage}", "1Gi")
	w.Ready(w.app)
	w.Expect(w.writes()).To(BeEmpty())

	// A misspelled resource name must not remove the existing limits, and must not block the other quota or a
	// suspension.
	change(`{"extraCaps":{"gpus":0},"priorityClasses":[]}`)
	w.AwaitCondition(w.app, "CapsEnforced", "False ApplyFailed")
	w.Eventually(admit).WithArguments(patient).Should(refusedBy("tend-priority-classes"))
	w.Expect(admit(w.pod("other", "", ""))).To(Succeed())
	w.Expect(admit(extra[1])).To(refusedBy("tend-extra-caps"))
	w.Change(w.app, func() { w.app.Spec.Suspended = true })
	w.Eventually(admit).WithArguments(w.pod("other", "", "")).Should(refusedBy("tend-caps"))
	w.Change(w.app, func() { w.app.Spec.Suspended = false })

	change(`{"extraCaps":null,"priorityClasses":null}`)
	for _, o := range extra {
		w.Eventually(admit).WithArguments(o).Should(Succeed(), o.GetName())
	}
	w.Expect(admit(urgent)).To(refusedBy("tend-priority-classes"))
	w.Ready(w.app)
}

func TestHeld(t *testing.T) {
	w := newWorld(t, alice).start().busy()
	w.Annotate(w.app, v1alpha1.AnnotationHold, "under review")
	w.AwaitCondition(w.app, "Running", `False Requested: the platform team has suspended the sandbox ("under review")`)
	w.run(false)
	w.Annotate(w.app, v1alpha1.AnnotationHold, "")
	w.AwaitCondition(w.app, "Running", "True Ready")
	w.run(true)
}

// onNode is a pod spec fragment that assigns the pod to a node without a kubelet, so a deleted pod stays in
// Terminating. The caller appends the grace period.
const onNode = "nodeName: silent, terminationGracePeriodSeconds: "

// hasGrace waits until a pod is being deleted with the given grace period. An empty value means that the pod must not
// be terminating.
func (w *world) hasGrace(pod, seconds string) {
	w.t.Helper()
	w.shows(objects.New("v1", "Pod", w.box, pod), "{.metadata.name} {.metadata.deletionGracePeriodSeconds}", pod+" "+seconds)
}

// TestSuspensionBoundsGrace checks that an owner cannot delay a suspension with a long termination grace period.
func TestSuspensionBoundsGrace(t *testing.T) {
	// Run as a subtest so that it does not overlap with other tests that move the clock.
	t.Run("alone", suspensionBoundsGrace)
}

func suspensionBoundsGrace(t *testing.T) {
	w := newWorld(t, alice).start()
	data := objects.New("v1", "ConfigMap", w.box, "tend-sandbox-data")
	w.Expect(w.Read(data)).To(Succeed())
	database, leaving := w.pod("database", onNode+"1800", ""), w.pod("leaving", onNode+"30", "")
	database.SetOwnerReferences([]metav1.OwnerReference{
		{APIVersion: "postgresql.cnpg.io/v1", Kind: "Cluster", Name: "shop-db", UID: "1", Controller: new(true)},
		// A second owner that exists keeps the garbage collector from deleting the pod.
		{APIVersion: "v1", Kind: "ConfigMap", Name: data.GetName(), UID: data.GetUID()},
	})
	web := manifest(w, w.box, strings.Replace(workloads[0].manifest, "spec: {securityContext", "spec: {"+onNode+"86400, securityContext", 1))
	w.Create(web, database, leaving, w.pod("slow", onNode+"86400", ""), w.pod("quick", onNode+"30", ""))
	w.Expect(env.Admin.Delete(t.Context(), leaving, client.GracePeriodSeconds(86400))).To(Succeed())
	pods := &corev1.PodList{}
	w.Eventually(func() ([]corev1.Pod, error) {
		err := env.Admin.List(t.Context(), pods, client.InNamespace(w.box), client.MatchingLabels{"app": "web"})
		return pods.Items, err
	}).Should(HaveLen(3))

	w.Change(w.app, func() { w.app.Spec.Suspended = true })
	w.AwaitCondition(w.app, "Running", "False Requested")
	w.shows(web, "{.spec.replicas}", "0")
	w.hasGrace("slow", "300")
	w.hasGrace("leaving", "300")
	w.hasGrace("quick", "")
	w.hasGrace("database", "")
	for _, pod := range pods.Items {
		w.hasGrace(pod.Name, "300")
	}
	order := `(?s)DELETE \S+/pods/` + pods.Items[0].Name + `.*PATCH \S+/deployments/web`
	w.Expect(strings.Join(env.Requests.About(w.box), "\n")).To(MatchRegexp(order), "a kubelet keeps to the first grace period")

	w.advance(time.Minute)
	w.hasGrace("quick", "30")
	w.hasGrace("database", "300")
	w.advance(5 * time.Minute)
	w.AwaitCondition(w.app, "Running", "False Requested: the sandbox is suspended, because spec.suspended is true; "+
		"these pods were deleted, but their nodes have not stopped them yet: database, leaving, quick, slow, web-")
	w.Expect(env.Admin.DeleteAllOf(t.Context(), &corev1.Pod{}, client.InNamespace(w.box), client.GracePeriodSeconds(0))).To(Succeed())
	w.Eventually(func() string {
		return w.Field(objects.New("tendtech.io/v1alpha1", "App", "", w.app.Name), `{.status.conditions[?(@.type=="Running")].message}`)
	}).Should(HaveSuffix("spec.suspended is true"))
}

// TestDeletionBoundsGrace checks that a long termination grace period cannot keep a sandbox running after its App is
// deleted, when no budget applies any more.
func TestDeletionBoundsGrace(t *testing.T) {
	w := newWorld(t, alice+"\ndeletionPolicy: Delete").start()
	w.Create(w.pod("slow", onNode+"86400", ""))
	w.Expect(env.Admin.Delete(t.Context(), w.app)).To(Succeed())
	w.hasGrace("slow", "300")
	w.Expect(env.Admin.DeleteAllOf(t.Context(), &corev1.Pod{}, client.InNamespace(w.box), client.GracePeriodSeconds(0))).To(Succeed())
}
