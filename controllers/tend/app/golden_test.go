package app

import (
	"context"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/test/golden"
)

// TestGolden compares what is applied to a sandbox, and what a promotion proposes, with files.
func TestGolden(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	app, class, application := &v1alpha1.App{}, &v1alpha1.AppClass{}, &unstructured.Unstructured{}
	golden.Read(t, "../testdata/app.yaml", app)
	golden.Read(t, "../testdata/class.yaml", class)
	golden.Read(t, "../testdata/application.yaml", application)
	g.Expect(v1alpha1.AddToScheme(clientgoscheme.Scheme)).To(Succeed())
	got := ""
	c := fake.NewClientBuilder().WithObjects(app, application).WithInterceptorFuncs(interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			if key.Name != app.Name { // no child exists
				return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
			}
			return c.Get(ctx, key, o)
		},
		Apply: func(_ context.Context, _ client.WithWatch, config runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
			o := apply.As[unstructured.Unstructured](config)
			annotations := o.GetAnnotations()
			delete(annotations, apply.HashAnnotation)
			if delete(annotations, apply.OwnerAnnotation); len(annotations) == 0 {
				annotations = nil
			}
			o.SetAnnotations(annotations)
			o.SetResourceVersion("")
			text, err := yaml.Marshal(o)
			got += "---\n" + string(text)
			return err
		},
	}).Build()
	p := &pass{
		Reconciler: &Reconciler{Client: c, Live: c, Applier: &apply.Applier{Client: c, Live: c, Now: time.Now}}, app: app, class: class,
		w: (&status.Reporter{Recorder: &events.FakeRecorder{}}).For(app),
	}
	for name, stop := range map[string]string{"running": "", "stopped": v1alpha1.ReasonExpired} {
		got, p.stop = "", stop
		for _, step := range []func(context.Context) error{p.namespace, p.caps, p.perimeter, p.data, p.project, p.access} {
			g.Expect(client.IgnoreNotFound(step(ctx))).To(Succeed())
		}
		golden.Compare(t, "../sandbox/testdata/"+name+".yaml", got)
	}
	now := &v1alpha1.Promotion{Request: "1", Snapshot: *app.Status.SandboxArtifact}
	record, err := evidence(app, now)
	g.Expect(err).NotTo(HaveOccurred())
	manifest, err := p.production(ctx, now.Snapshot.Image)
	g.Expect(err).NotTo(HaveOccurred())
	golden.Compare(t, "../promotion/testdata/first.txt", summary(app, now)+record+manifest)
}
