//go:build integration

package steward_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
)

func TestMajorUpgrade(t *testing.T) {
	const image = "ghcr.io/cloudnative-pg/postgresql:"
	w := newWorld(t, "database: {version: '17'}\n"+web).start()
	cluster := w.frozenCluster()
	imageName := func() string { return w.get("postgresql.cnpg.io/v1", "Cluster", "shop-db", "{.spec.imageName}") }

	w.Change(w.app, func() { w.app.Spec.Database.Version = unknownVersion })
	w.AwaitCondition(w.app, "DatabaseReady", "False ImagePullFailed: "+image+"81-standard-trixie")
	w.Expect(imageName()).To(Equal(image + "17-standard-trixie"))

	w.Change(w.app, func() { w.app.Spec.Database.Version = "18" })
	w.Eventually(func() string {
		return w.get(cnpg.APIVersion, "Cluster", "shop-db", `{.metadata.annotations.cnpg\.io/hibernation} {.spec.imageName}`)
	}).Should(Equal("on "+image+"17-standard-trixie"), "it stops first, which completes the old archive")
	w.patchStatus(cluster, "{readyInstances: 0, conditions: [{type: Ready, status: 'True'}, {type: cnpg.io/hibernation, status: 'True'}]}")
	w.AwaitCondition(w.app, "DatabaseReady", "False Progressing: the database is stopped while its data is upgraded from PostgreSQL 17")
	w.Expect(imageName()).To(Equal(image + "18-standard-trixie"))
	w.Gone(w.object("batch/v1", "Job", "shop-db-image"))
	w.Expect(w.get("platform.steward.sh/v1alpha1", "Application", "shop", "{.status.database.version} {.status.database.image}")).
		To(Equal("17 " + image + "17-standard-trixie"))

	labels := map[string]string{"cnpg.io/cluster": "shop-db", "cnpg.io/jobRole": "major-upgrade"}
	w.addPod("shop-db-1-major-upgrade-x", labels, corev1.PodSpec{}, "{phase: Failed}")
	w.AwaitCondition(w.app, "Stalled", "True UpgradeFailed")
	w.Expect(w.Condition(w.app, "Stalled")).To(ContainSubstring(`set spec.database.version to "17"`))
	w.Change(w.app, func() { w.app.Spec.Database.Version = "17" })
	w.Eventually(imageName).Should(Equal(image + "17-standard-trixie"))
	w.Annotate(cluster, cnpg.AnnotationLoop, "enabled")
	w.Ready(w.app)
	w.Expect(imageName()).To(Equal(image + "17-standard-trixie"))
}

// The tags in the catalog state no version, so the Cluster keeps referring to the catalog. Otherwise the operator would
// replace that reference with a pinned image, at any moment during the test.
func TestMajorUpgradeFromACatalog(t *testing.T) {
	w := newWorld(t, "database: {}").start()
	catalog := w.object("postgresql.cnpg.io/v1", "ClusterImageCatalog", w.Tenant)
	catalog.SetNamespace("")
	w.Expect(yaml.Unmarshal([]byte("spec: {images: [{major: 17, image: 'mirror/pg:old'}, {major: 18, image: 'mirror/pg:new'}]}"),
		&catalog.Object)).To(Succeed())
	w.Create(catalog)
	cluster := w.object("postgresql.cnpg.io/v1", "Cluster", "shop-db")
	w.Change(cluster, func() {
		ref := map[string]any{"apiGroup": "postgresql.cnpg.io", "kind": "ClusterImageCatalog", "name": w.Tenant, "major": int64(17)}
		w.Expect(unstructured.SetNestedMap(cluster.Object, ref, "spec", "imageCatalogRef")).To(Succeed())
	})
	major := func() string {
		return w.get("postgresql.cnpg.io/v1", "Cluster", "shop-db", "{.spec.imageCatalogRef.major}")
	}

	w.Change(w.app, func() { w.app.Spec.Database.Version = "19" })
	w.AwaitCondition(w.app, "Stalled", "True Invalid: ClusterImageCatalog "+w.Tenant+" has no image for the requested version")
	w.Expect(major()).To(Equal("17"))
	w.Change(w.app, func() { w.app.Spec.Database.Version = "18" })
	w.Eventually(major).Should(Equal("18"))
}
