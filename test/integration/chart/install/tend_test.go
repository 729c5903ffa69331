//go:build integration

package install_test

import (
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	tendv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
)

// as returns a client that impersonates a user.
func (w *world) as(user string, groups ...string) client.Client {
	w.t.Helper()
	config := rest.CopyConfig(plane.Config)
	config.Impersonate = rest.ImpersonationConfig{UserName: user, Groups: groups}
	c, err := client.New(config, client.Options{Scheme: controllers.Scheme()})
	w.Expect(err).NotTo(HaveOccurred())
	return c
}

// idea returns an App requested by creator. If promoter is not empty, the App also includes a promotion request from
// that user.
func idea(name, creator, promoter string, owner *tendv1alpha1.Owner) *tendv1alpha1.App {
	app := &tendv1alpha1.App{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: tendv1alpha1.AppSpec{
		ClassRef: tendv1alpha1.Ref{Name: "sandbox"}, RequestedBy: creator, Owner: owner, DeletionPolicy: tendv1alpha1.Delete,
	}}
	if promoter != "" {
		expiry, people := metav1.Now(), false
		app.Spec.Expiry, app.Spec.Purpose = &expiry, &tendv1alpha1.Purpose{Summary: "Reads invoices.", DecisionsAboutPeople: &people}
		app.Spec.DataScopes = []tendv1alpha1.DataScope{{Name: "invoices"}}
		app.Spec.Promotion = &tendv1alpha1.PromotionRequest{Request: "1", RequestedBy: promoter}
	}
	return app
}

// needMutatingPolicies skips a test on an API server that is too old for MutatingAdmissionPolicies.
func needMutatingPolicies(t *testing.T) {
	t.Helper()
	server, err := discovery.NewDiscoveryClientForConfigOrDie(plane.Config).ServerVersion()
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	if version.MustParseGeneric(server.GitVersion).LessThan(version.MajorMinor(1, 36)) {
		t.Skipf("needs Kubernetes 1.36, and this is %s: make test-release runs it on 1.37", server.GitVersion)
	}
}

// TestTend checks that users can only create Apps in their own name and only change their own Apps. It also checks that
// the operator creates a sandbox for an App.
func TestTend(t *testing.T) {
	w := newWorld(t, "tend")
	notes := w.install(`--set-json=modules.tend={"enabled":true,"users":"system:authenticated","class":{"domain":"box.example.com",` +
		`"caps":{"cpu":"4","memory":"8Gi","storage":"20Gi","pods":20}}}`)
	w.Expect(notes).To(ContainSubstring("set modules.tend.class.domain to __APP__.box.example.com"))
	alice, bob, carol := w.as("alice"), w.as("bob"), w.as("carol", "finance")

	t.Run("names are written on creation", func(t *testing.T) {
		needMutatingPolicies(t)
		for _, name := range []string{"bob", ""} {
			// Retry, because new admission policies take a moment to become effective.
			NewWithT(t).Eventually(func(g Gomega) {
				forged := idea("forged", name, "bob", &tendv1alpha1.Owner{User: "alice"})
				g.Expect(alice.Create(t.Context(), forged, client.DryRunAll)).To(Succeed())
				g.Expect(forged.Spec.RequestedBy).To(Equal("alice"))
				g.Expect(forged.Spec.Promotion.RequestedBy).To(Equal("alice"))
			}).Should(Succeed())
		}
	})
	own := idea("own", "alice", "", nil)
	// Add the finalizer manually, because the operator is not running yet.
	own.Finalizers = []string{"tendtech.io/cleanup"}
	w.Eventually(func() error { return alice.Create(t.Context(), own) }).Should(Succeed(), "once her new role is in force")
	w.Expect(alice.Create(t.Context(), idea("team", "alice", "alice", &tendv1alpha1.Owner{User: "bob", Group: "finance"}))).To(Succeed())
	kept := idea("kept", "alice", "", nil)
	kept.Spec.DeletionPolicy = tendv1alpha1.Retain
	w.Expect(alice.Create(t.Context(), kept)).To(Succeed())
	held := idea("held", "alice", "", &tendv1alpha1.Owner{User: "alice"})
	held.Annotations = map[string]string{"tendtech.io/hold": "audit", "tendtech.io/paused": "true"}
	w.Expect(admin.Create(t.Context(), held)).To(Succeed())
	w.Eventually(func() error { return bob.Delete(t.Context(), idea("own", "", "", nil), client.DryRunAll) }).ShouldNot(Succeed())

	collector := w.as("system:serviceaccount:kube-system:generic-garbage-collector", "system:serviceaccounts", "system:serviceaccounts:kube-system")
	operator := w.as("system:serviceaccount:" + w.system + ":" + release + "-tend")
	const stop = `{"spec":{"suspended":true}}`
	const move = `{"spec":{"classRef":{"name":"large"}}}`
	for _, test := range []struct {
		name, app string
		who       client.Client
		patch     string // if empty, the App is deleted instead
		says      string // the expected error, or empty if the request is allowed
	}{
		{"the creator changes", "own", alice, stop, ""},
		{"the creator deletes", "own", alice, "", ""},
		{"the creator deletes an App whose sandbox is retained", "kept", alice, "", ""},
		{"another user changes", "own", bob, stop, "App own belongs to alice"},
		{"another user deletes", "own", bob, "", "App own belongs to alice"},
		{"the owner changes", "team", bob, stop, ""},
		{"a member of the group deletes", "team", carol, "", ""},
		{"the creator is not the owner", "team", alice, stop, "App team belongs to bob"},
		{"the operator changes", "own", operator, `{"metadata":{"finalizers":["tendtech.io/cleanup"]}}`, ""},
		{"the garbage collector changes", "own", collector, `{"metadata":{"finalizers":null}}`, ""},
		{"the garbage collector deletes", "own", collector, "", ""},
		{"the owner resumes", "own", alice, `{"metadata":{"annotations":{"tendtech.io/resume":""}}}`, ""},
		{"the owner turns off the budget", "own", alice, `{"metadata":{"annotations":{"tendtech.io/resume":"2099-01-01"}}}`, "ask the platform team"},
		{"the owner pauses the operator", "own", alice, `{"metadata":{"annotations":{"tendtech.io/paused":"true"}}}`, "ask the platform team"},
		{"the owner reports a build", "own", alice, `{"metadata":{"annotations":{"tendtech.io/sandbox-image":"example.com/forged"}}}`, "ask the platform team"},
		{"the owner asks for a reconcile", "own", alice, `{"metadata":{"annotations":{"tendtech.io/reconcile":"1"}}}`, ""},
		{"the owner ends a hold", "held", alice, `{"metadata":{"annotations":{"tendtech.io/hold":null}}}`, "only the platform team can change or remove"},
		{"the owner empties a hold", "held", alice, `{"metadata":{"annotations":{"tendtech.io/hold":""}}}`, "only the platform team can change or remove"},
		{"the owner ends a pause", "held", alice, `{"metadata":{"annotations":{"tendtech.io/paused":null}}}`, "only the platform team can change or remove"},
		{"the owner removes all annotations", "held", alice, `{"metadata":{"annotations":null}}`, "only the platform team can change or remove"},
		{"the owner changes a held App", "held", alice, stop, ""},
		{"an administrator ends a hold", "held", admin, `{"metadata":{"annotations":null}}`, ""},
		{"the owner changes the class", "own", alice, move, "ask the platform team to move the App"},
		{"a member of the group changes the class", "team", carol, move, "ask the platform team to move the App"},
		{"an administrator changes the class", "own", admin, move, ""},
		{"the owner prevents the clean-up", "own", alice, `{"metadata":{"finalizers":null}}`, "Leave both fields unchanged"},
		{"the owner has the garbage collector delete", "kept", alice,
			`{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Namespace","name":"gone","uid":"1"}]}}`, "Leave both fields unchanged"},
	} {
		t.Run(test.name, func(t *testing.T) {
			app := idea(test.app, "", "", nil)
			var err error
			if test.patch == "" {
				err = test.who.Delete(t.Context(), app, client.DryRunAll)
			} else {
				err = test.who.Patch(t.Context(), app, client.RawPatch(types.MergePatchType, []byte(test.patch)), client.DryRunAll)
			}
			if test.says == "" {
				NewWithT(t).Expect(err).NotTo(HaveOccurred())
			} else {
				NewWithT(t).Expect(err).To(MatchError(ContainSubstring(test.says)))
			}
		})
	}
	t.Run("names are written on change", func(t *testing.T) {
		needMutatingPolicies(t)
		g := NewWithT(t)
		for patch, promoter := range map[string]string{
			`{"spec":{"requestedBy":"carol","promotion":{"requestedBy":"carol"}}}`: "alice",
			`{"spec":{"promotion":{"request":1}}}`:                                 "alice",
			`{"spec":{"promotion":{"request":"2"}}}`:                               "carol",
		} {
			app := idea("team", "", "", nil)
			g.Expect(carol.Patch(t.Context(), app, client.RawPatch(types.MergePatchType, []byte(patch)), client.DryRunAll)).To(Succeed())
			g.Expect(app.Spec.RequestedBy).To(Equal("alice"))
			g.Expect(app.Spec.Promotion.RequestedBy).To(Equal(promoter), patch)
		}
	})

	t.Run("who declares an image is named", func(t *testing.T) {
		app, patch := idea("team", "", "", nil), `{"spec":{"promotion":{"requestedBy":"carol","image":"a@sha256:`+strings.Repeat("0", 64)+`"}}}`
		NewWithT(t).Expect(carol.Patch(t.Context(), app, client.RawPatch(types.MergePatchType, []byte(patch)), client.DryRunAll)).To(Succeed())
		NewWithT(t).Expect(app.Spec.Promotion.RequestedBy).To(Equal("carol"))
	})

	w.Expect(alice.Delete(t.Context(), held)).To(Succeed())
	_, stopOperator := w.startOperator(release + "-tend")
	w.Eventually(func(g Gomega) {
		g.Expect(w.read(own)).To(Succeed())
		g.Expect(meta.IsStatusConditionTrue(own.Status.Conditions, tendv1alpha1.ConditionReady)).To(BeTrue(), "%+v", own.Status.Conditions)
	}).Should(Succeed())
	moveAs := func(who client.Client) error {
		return who.Patch(t.Context(), idea("own", "", "", nil), client.RawPatch(types.MergePatchType, []byte(move)), client.DryRunAll)
	}
	w.Expect(moveAs(alice)).To(MatchError(MatchRegexp(`Set it back to \S+, or ask the platform team to move the App`)), "with a status too")
	w.Expect(moveAs(admin)).To(Succeed())
	for resource, allowed := range map[string]bool{
		"apps/deployments": true, "/secrets": true, "/resourcequotas": false, "networking.k8s.io/networkpolicies": false, "rbac.authorization.k8s.io/rolebindings": false,
	} {
		group, name, _ := strings.Cut(resource, "/")
		review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: tendv1alpha1.NamespaceName("own"), Group: group, Resource: name, Verb: "create",
		}}}
		w.Expect(alice.Create(t.Context(), review)).To(Succeed())
		w.Expect(review.Status.Allowed).To(Equal(allowed), resource)
	}
	service := func(change func(*corev1.ServiceSpec)) error {
		s := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: tendv1alpha1.NamespaceName("own"), Name: "web"}}
		s.Spec.Ports = []corev1.ServicePort{{Port: 80}}
		change(&s.Spec)
		return alice.Create(t.Context(), s, client.DryRunAll)
	}
	w.Expect(service(func(*corev1.ServiceSpec) {})).To(Succeed())
	for _, change := range []func(*corev1.ServiceSpec){
		func(s *corev1.ServiceSpec) {
			s.Type, s.ExternalName = corev1.ServiceTypeExternalName, "payments.payments.svc"
		},
		func(s *corev1.ServiceSpec) { s.ExternalIPs = []string{"192.0.2.1"} },
	} {
		w.Expect(service(change)).To(MatchError(ContainSubstring("a Service in a sandbox may only point to pods in that sandbox")))
	}
	w.Expect(alice.Delete(t.Context(), own)).To(Succeed())
	w.Expect(bob.Delete(t.Context(), idea("team", "", "", nil))).To(Succeed())
	w.eventuallyGone(own)
	w.eventuallyGone(idea("team", "", "", nil))
	w.eventuallyGone(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: tendv1alpha1.NamespaceName("own")}})
	stopOperator()
	w.run("uninstall")
}

// TestNamesWithoutMutation checks that the requestedBy fields of an App are validated when the API server cannot set
// them through a MutatingAdmissionPolicy. The validating policy comes from the golden file, because Helm assumes that
// mutating policies are unavailable when it renders without a cluster.
func TestNamesWithoutMutation(t *testing.T) {
	w := newWorld(t, "names")
	golden, err := os.ReadFile("../testdata/tend.golden.yaml")
	w.Expect(err).NotTo(HaveOccurred())
	var documents []string
	for document := range strings.SplitSeq(string(golden), "---\n") {
		if strings.Contains(document, "\n  name: terdut-operator-tend-names\n") || strings.Contains(document, "\n  name: tend-user\n") {
			documents = append(documents, document)
		}
	}
	kubectl := func(verb string) {
		cmd := plane.Kubectl(t.Context(), verb, "-f", "-")
		cmd.Stdin = strings.NewReader(strings.Join(documents, "---\n"))
		output, err := cmd.CombinedOutput()
		w.Expect(err).NotTo(HaveOccurred(), "%s", output)
	}
	kubectl("create")
	defer kubectl("delete")
	alice, owner := w.as("alice", "people"), &tendv1alpha1.Owner{User: "alice"}
	try := func(creator, promoter string) error {
		return alice.Create(t.Context(), idea("names", creator, promoter, owner), client.DryRunAll)
	}
	w.Eventually(func() error { return try("bob", "alice") }).Should(MatchError(ContainSubstring(`Set it to "alice"`)))
	w.Expect(try("alice", "bob")).To(MatchError(ContainSubstring(`spec.promotion.requestedBy must be the user who requests the promotion. Set it to "alice"`)))
	w.Expect(try("", "")).To(MatchError(ContainSubstring(`spec.requestedBy must be the user who creates the App. Set it to "alice"`)))
	w.Expect(try("alice", "alice")).To(Succeed())
	w.Expect(try("alice", "")).To(Succeed())
	w.Expect(admin.Create(t.Context(), idea("names", "bob", "bob", owner), client.DryRunAll)).To(Succeed(), "Argo CD writes what Git says")
}
