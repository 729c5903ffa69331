package app

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// No event announces that Tekton was installed, so an App must poll for it. Its first build would otherwise wait for
// the next resync.
func TestAppPollsUntilTektonIsInstalled(t *testing.T) {
	g := NewWithT(t)
	scheme := runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	app := &v1alpha1.App{ObjectMeta: metav1.ObjectMeta{Name: "idea"}}
	class := &v1alpha1.AppClass{Spec: v1alpha1.AppClassSpec{Build: &v1alpha1.Build{Namespace: "builds"}}}
	r := newReconciler(fake.NewClientBuilder().WithScheme(scheme).WithObjects(app).WithStatusSubresource(app).Build())
	r.Status.Resync = time.Hour
	mapper := meta.NewDefaultRESTMapper(nil)
	r.watches = optional.NewWatches(mapper, func(context.Context, schema.GroupVersionKind) error { return nil })
	nextReconcile := func() time.Duration {
		w := r.Status.For(app)
		result, err := w.Finish(t.Context(), r.recordBuild(t.Context(), w, sandbox.Sandbox{App: app, Class: class}))
		g.Expect(err).NotTo(HaveOccurred())
		return result.RequeueAfter
	}

	g.Expect(nextReconcile()).To(Equal(status.PollInterval))
	g.Expect(meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionBuild)).
		To(HaveField("Reason", v1alpha1.ReasonDependencyNotInstalled))
	g.Expect(meta.IsStatusConditionTrue(app.Status.Conditions, v1alpha1.ConditionReady)).To(BeTrue())

	mapper.Add(runKind, meta.RESTScopeNamespace)
	g.Expect(nextReconcile()).To(BeNumerically(">", time.Minute))
	g.Expect(r.watches.Has(runKind)).To(BeTrue())
	g.Expect(meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionBuild)).To(BeNil())
}
