package app

import (
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

func newReconciler(c client.Client) *Reconciler {
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(priorityKind, meta.RESTScopeRoot)
	return &Reconciler{
		watches: optional.NewWatches(mapper, func(context.Context, schema.GroupVersionKind) error { return nil }),
		Client:  c, Live: c, Applier: &apply.Applier{Client: c, Live: c, Now: time.Now},
		Status: &status.Reporter{Client: c, Live: c, Recorder: &events.FakeRecorder{}, Now: time.Now},
	}
}

// TestForeignPolicies checks that a NetworkPolicy owned by another controller, such as the policy for an Application's
// cache, is not reported as manually created.
func TestForeignPolicies(t *testing.T) {
	g, yes := NewWithT(t), true
	byHand := &networkingv1.NetworkPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "box", Name: "by-hand"}}
	cache := &networkingv1.NetworkPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "box", Name: "shop-cache", OwnerReferences: []metav1.OwnerReference{
		{APIVersion: "platform.steward.sh/v1alpha1", Kind: "Application", Name: "shop", UID: "1", Controller: &yes},
	}}}
	r := &Reconciler{Live: fake.NewClientBuilder().WithScheme(clientgoscheme.Scheme).WithObjects(byHand, cache).Build()}
	g.Expect(r.prunePolicies(t.Context(), nil, "box", nil)).To(ConsistOf("NetworkPolicy by-hand"))
}

// TestProject checks that the AppProject does not let a sandbox's owner deploy anything through Argo CD that they could
// not create directly.
func TestProject(t *testing.T) {
	g := NewWithT(t)
	app := &v1alpha1.App{ObjectMeta: metav1.ObjectMeta{Name: "idea", UID: "1"}}
	scheme := clientgoscheme.Scheme
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(app).Build()
	r, class := newReconciler(c), &v1alpha1.AppClass{Spec: v1alpha1.AppClassSpec{ArgoCD: &v1alpha1.ArgoCD{Namespace: "argocd"}}}
	g.Expect(r.applyProject(t.Context(), r.Status.For(app), sandbox.Sandbox{App: app, Class: class})).To(Succeed())
	project := &unstructured.Unstructured{}
	project.SetGroupVersionKind(sandbox.ProjectKind)
	g.Expect(c.Get(t.Context(), client.ObjectKey{Namespace: "argocd", Name: "tend-app-idea"}, project)).To(Succeed())
	spec, ok := project.Object["spec"].(map[string]any)
	g.Expect(ok).To(BeTrue())
	g.Expect(spec).To(HaveKeyWithValue("destinations", ConsistOf(map[string]any{"server": "https://kubernetes.default.svc", "namespace": "tend-app-idea"})))
	allowed, ok := spec["namespaceResourceWhitelist"].([]any)
	g.Expect(ok).To(BeTrue(), "Argo CD deploys everything that is not forbidden")
	g.Expect(allowed).To(ContainElement(map[string]any{"group": "apps", "kind": "Deployment"}))
	// These kinds could bypass the network isolation, raise the quota, read other teams' Secrets, or keep running
	// during a suspension.
	for _, kind := range [][2]string{
		{"networking.k8s.io", "NetworkPolicy"}, {"projectcalico.org", "NetworkPolicy"}, {"discovery.k8s.io", "EndpointSlice"}, {"", "ResourceQuota"},
		{"external-secrets.io", "ExternalSecret"}, {"apps", "DaemonSet"},
	} {
		g.Expect(allowed).NotTo(ContainElement(map[string]any{"group": kind[0], "kind": kind[1]}))
	}
}

func TestProjectOfAnEarlierAppStays(t *testing.T) {
	g := NewWithT(t)
	app := &v1alpha1.App{ObjectMeta: metav1.ObjectMeta{Name: "idea", CreationTimestamp: metav1.Unix(200, 0)}}
	project := &unstructured.Unstructured{}
	project.SetFinalizers([]string{argoFinalizer})
	project.SetDeletionTimestamp(new(metav1.Unix(100, 0)))
	r := newReconciler(fake.NewClientBuilder().Build())
	g.Expect(r.finishProjectDeletion(t.Context(), app, project)).To(MatchError(ContainSubstring("belongs to an earlier App")))
	g.Expect(project.GetFinalizers()).To(ConsistOf(argoFinalizer))
}

// TestQuotaBeforeAccess checks that the owner is granted access only after the ResourceQuota has a status. Until then,
// Kubernetes does not enforce the quota.
func TestQuotaBeforeAccess(t *testing.T) {
	g := NewWithT(t)
	app := &v1alpha1.App{ObjectMeta: metav1.ObjectMeta{Name: "idea", UID: "1"}, Spec: v1alpha1.AppSpec{Owner: &v1alpha1.Owner{User: "alice"}}}
	scheme := clientgoscheme.Scheme
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(app).Build()
	caps := v1alpha1.ClassCaps{Caps: v1alpha1.Caps{CPU: "4", Memory: "8Gi", Storage: "20Gi", Pods: 20}}
	r, box := newReconciler(c), sandbox.Sandbox{App: app, Class: &v1alpha1.AppClass{Spec: v1alpha1.AppClassSpec{Caps: caps}}}
	provision := func() error { return r.provision(t.Context(), r.Status.For(app), box, false).Err }
	quota, binding := &corev1.ResourceQuota{}, &rbacv1.RoleBinding{}
	g.Expect(provision()).To(MatchError("Progressing: waiting for Kubernetes to enforce ResourceQuota tend-caps"))
	g.Expect(c.Get(t.Context(), client.ObjectKey{Namespace: "tend-app-idea", Name: "tend-owner"}, binding)).To(MatchError(ContainSubstring("not found")))

	for _, name := range []string{sandbox.QuotaName, sandbox.PriorityQuotaName} {
		g.Expect(provision()).To(MatchError(HaveSuffix("enforce ResourceQuota " + name)))
		g.Expect(c.Get(t.Context(), client.ObjectKey{Namespace: "tend-app-idea", Name: name}, quota)).To(Succeed())
		quota.Status.Hard = quota.Spec.Hard
		g.Expect(c.Update(t.Context(), quota)).To(Succeed())
	}
	g.Expect(provision()).To(MatchError(ContainSubstring("ClusterRole tend-sandbox-owner, which is not installed")))
	g.Expect(c.Create(t.Context(), &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: sandbox.OwnerRole}})).To(Succeed())
	g.Expect(provision()).To(Succeed())
	g.Expect(c.Get(t.Context(), client.ObjectKey{Namespace: "tend-app-idea", Name: "tend-owner"}, binding)).To(Succeed())
}

func TestPlainErrorReplacesReady(t *testing.T) {
	g, app := NewWithT(t), &v1alpha1.App{ObjectMeta: metav1.ObjectMeta{Name: "idea"}}
	app.Spec.ClassRef.Name = "sandbox"
	app.Status.Conditions = []metav1.Condition{status.False(v1alpha1.ConditionReady, v1alpha1.ReasonOwnerUnknown, "solved long ago")}
	g.Expect(v1alpha1.AddToScheme(clientgoscheme.Scheme)).To(Succeed())
	live := fake.NewClientBuilder().WithObjects(app).WithStatusSubresource(app).Build()
	broken := interceptor.NewClient(live, interceptor.Funcs{Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
		return errors.New("etcd is full")
	}})
	r := &Reconciler{Client: broken, Live: live, Status: &status.Reporter{Client: live, Recorder: &events.FakeRecorder{}}}
	// Reconcile twice, because a single failure is not reported in the status.
	for _, at := range []time.Time{time.Now(), time.Now().Add(time.Minute)} {
		r.Status.Now = func() time.Time { return at }
		_, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(app)})
		g.Expect(err).To(HaveOccurred())
	}
	g.Expect(live.Get(t.Context(), client.ObjectKeyFromObject(app), app)).To(Succeed())
	g.Expect(app.Status.Conditions[0].Message).To(HaveSuffix("etcd is full"))
}

func TestIngressWithoutDomain(t *testing.T) {
	g := NewWithT(t)
	box := sandbox.Sandbox{App: &v1alpha1.App{ObjectMeta: metav1.ObjectMeta{Name: "idea"}}, Class: &v1alpha1.AppClass{}}
	c := fake.NewClientBuilder().WithObjects(&networkingv1.Ingress{
		ObjectMeta: metav1.ObjectMeta{Namespace: box.Name(), Name: "web"},
		Spec:       networkingv1.IngressSpec{Rules: []networkingv1.IngressRule{{Host: "idea.example.com"}}},
	}).Build()
	g.Expect(newReconciler(c).observeRoutes(t.Context(), box)).Error().To(MatchError(ContainSubstring("has no domain")))
	g.Expect(box.App.Status.URL).To(Equal("http://idea.example.com"))

	// If the operator is not allowed to list Ingresses, it reports a hint.
	r := newReconciler(interceptor.NewClient(c, interceptor.Funcs{
		List: func(_ context.Context, _ client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
			if _, isIngress := list.(*networkingv1.IngressList); isIngress {
				return apierrors.NewForbidden(networkingv1.Resource("ingresses"), "", errors.New("no permission"))
			}
			return nil
		},
	}))
	g.Expect(r.observeRoutes(t.Context(), box)).To(HaveField("Text", ContainSubstring("not checked")))
}
