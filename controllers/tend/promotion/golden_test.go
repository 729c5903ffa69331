package promotion

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/golden"
)

func TestGolden(t *testing.T) {
	g, app, class, application := NewWithT(t), &v1alpha1.App{}, &v1alpha1.AppClass{}, &unstructured.Unstructured{}
	golden.Read(t, "../testdata/app.yaml", app)
	golden.Read(t, "../testdata/class.yaml", class)
	golden.Read(t, "../testdata/application.yaml", application)
	now := &v1alpha1.Promotion{Request: "1", Snapshot: *app.Status.SandboxArtifact}
	record, err := Evidence(app, now)
	g.Expect(err).NotTo(HaveOccurred())
	manifest, err := Manifest(application, class.Spec.Git, now.Snapshot.Image)
	g.Expect(err).NotTo(HaveOccurred())
	golden.Compare(t, "testdata/first.txt", Summary(app, now)+record+manifest)
}
