package app

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider/gitea"
)

// TestTakenBack: a request that is removed after its pull request was merged has been promoted, not rejected.
func TestTakenBack(t *testing.T) {
	for merged, state := range map[bool]v1alpha1.State{true: v1alpha1.StatePromoted, false: v1alpha1.StateRejected} {
		g := NewWithT(t)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			answer := fmt.Sprintf(`{"number": 1, "state": "closed", "merged": %t, "head": {"sha": "1a2b"}}`, merged)
			if strings.HasSuffix(r.URL.Path, "/reviews") {
				answer = "[]"
			}
			_, err := w.Write([]byte(answer))
			g.Expect(err).NotTo(HaveOccurred())
		}))
		token := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "tend-system", Name: "gitea"}, Data: map[string][]byte{"token": []byte("t")}}
		c := fake.NewClientBuilder().WithObjects(token).Build()
		app := &v1alpha1.App{Status: v1alpha1.AppStatus{Promotion: &v1alpha1.Promotion{Branch: "promote/idea/1", SnapshotRef: "1a2b", URL: "https://git/1"}}}
		p := &pass{
			Reconciler: &Reconciler{Live: c, HTTP: server.Client()}, app: app, w: (&status.Reporter{}).For(app),
			class: &v1alpha1.AppClass{Spec: v1alpha1.AppClassSpec{Git: &v1alpha1.Git{
				URL: server.URL, Repository: "platform/apps", BaseBranch: "main", TokenSecretRef: v1alpha1.NamespacedRef{Namespace: "tend-system", Name: "gitea"},
			}}},
		}
		p.promote(t.Context())
		server.Close()
		g.Expect(app.Status.State).To(Equal(state), "%+v", p.Good)
	}
}

// TestTextsOfOwners: what an owner writes is in a pull request only as code, and not in a commit message. Elsewhere, Gitea
// would carry out "closes #1", and show links.
func TestTextsOfOwners(t *testing.T) {
	g, texts := NewWithT(t), ""
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet {
			w.WriteHeader(http.StatusNotFound)
			return
		}
		asked := struct{ Message, Title, Body string }{}
		g.Expect(json.NewDecoder(r.Body).Decode(&asked)).To(Succeed())
		texts += asked.Message + "\n" + asked.Title + "\n" + asked.Body + "\n"
		_, _ = w.Write([]byte(`{"number": 1, "html_url": "https://git/1", "commit": {"sha": "1a2b"}}`)) // the client notices
	}))
	defer server.Close()
	const order = "\n\ncloses #1 and https://git/platform/apps/issues/1"
	app := &v1alpha1.App{ObjectMeta: metav1.ObjectMeta{Name: "idea"}, Spec: v1alpha1.AppSpec{
		Owner: &v1alpha1.Owner{User: order}, Purpose: &v1alpha1.Purpose{Summary: order}, Expiry: &metav1.Time{},
	}}
	p := &pass{
		Reconciler: &Reconciler{Live: fake.NewClientBuilder().Build(), HTTP: server.Client()}, app: app,
		w:     (&status.Reporter{Recorder: events.NewFakeRecorder(1)}).For(app),
		class: &v1alpha1.AppClass{Spec: v1alpha1.AppClassSpec{Git: &v1alpha1.Git{Repository: "platform/apps"}}},
	}
	now := &v1alpha1.Promotion{Request: order, RequestedBy: order, Snapshot: v1alpha1.Artifact{Model: order}}
	g.Expect(p.propose(t.Context(), &gitea.Client{URL: server.URL, HTTP: server.Client()}, now)).To(Succeed())
	g.Expect(texts).To(ContainSubstring("    Purpose                 closes # 1 and https://git/platform/apps/issues/ 1\n"))
	for line := range strings.Lines(texts) {
		g.Expect(strings.Contains(line, "closes") && !strings.HasPrefix(line, "    ")).To(BeFalse(), line)
	}
}
