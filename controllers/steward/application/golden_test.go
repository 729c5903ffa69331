package application

import (
	"context"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// recording is a cluster that has the Application and all Secrets, and records what is applied.
type recording struct {
	client.Client
	scheme  *runtime.Scheme
	applied map[string][]byte
}

func (r *recording) Scheme() *runtime.Scheme { return r.scheme }

func (r *recording) Get(_ context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	if secret, ok := o.(*corev1.Secret); ok {
		secret.Data = map[string][]byte{}
		for _, name := range []string{"uri", "connection_string", "host", "port", "username", "password", "dbname"} {
			secret.Data[name] = []byte(name + " of " + key.Name)
		}
		return nil
	}
	if kind := o.GetObjectKind().GroupVersionKind().Kind; kind == "Application" || kind == "Secret" {
		return nil
	}
	return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
}

func (r *recording) Apply(_ context.Context, config runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
	o := &unstructured.Unstructured{}
	raw, err := json.Marshal(config)
	if err == nil {
		err = o.UnmarshalJSON(raw)
	}
	if err != nil {
		return err
	}
	annotations := o.GetAnnotations()
	delete(annotations, apply.HashAnnotation)
	delete(annotations, apply.OwnerAnnotation)
	if len(annotations) == 0 {
		annotations = nil
	}
	o.SetAnnotations(annotations)
	o.SetOwnerReferences(nil)
	o.SetResourceVersion("")
	r.applied[o.GetKind()+" "+o.GetName()], err = yaml.Marshal(o)
	return err
}

func TestGolden(t *testing.T) {
	g := NewWithT(t)
	specs, err := filepath.Glob("../render/testdata/*.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	for _, file := range specs {
		spec, readErr := os.ReadFile(file)
		g.Expect(readErr).NotTo(HaveOccurred())
		p, c := passOf(t, string(spec)), &recording{scheme: runtime.NewScheme(), applied: map[string][]byte{}}
		g.Expect(v1alpha1.AddToScheme(c.scheme)).To(Succeed())
		p.Reconciler = &Reconciler{Client: c, Live: c, Applier: &apply.Applier{Client: c, Live: c}, Site: Site{Gateway: "infra/public", BackupStore: "backups", StorageClass: "fast"}}
		p.Site.Monitoring.Labels = map[string]string{"release": "prometheus"}
		p.w = (&status.Reporter{Recorder: &events.FakeRecorder{}, Now: time.Now}).For(p.app)
		for _, part := range []func(context.Context){p.dataServices, p.cache, p.workload, p.route, p.monitoring, p.onCall} {
			part(t.Context())
		}
		var got []byte
		for _, name := range slices.Sorted(maps.Keys(c.applied)) {
			got = slices.Concat(got, []byte("---\n"), c.applied[name])
		}
		golden := filepath.Join("../render/testdata/0.2", filepath.Base(file))
		if os.Getenv("UPDATE") != "" {
			g.Expect(os.WriteFile(golden, got, 0o600)).To(Succeed())
		}
		g.Expect(os.ReadFile(golden)).To(Equal(got))
	}
}
