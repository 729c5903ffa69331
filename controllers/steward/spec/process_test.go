package spec_test

import (
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

// shop returns the Application prod/shop with a spec.
func shop(t *testing.T, manifest string) *v1alpha1.Application {
	t.Helper()
	return stewardtest.New(t, "{"+manifest+"}").App
}

func TestWorkerInheritsFromTheWorkload(t *testing.T) {
	g := NewWithT(t)
	const workload = "workload: {image: shop, command: [run], args: [web], ports: [{name: http}], env: [{name: A}, {name: B}]}"
	for own, want := range map[string]string{
		"":                                      "{image: shop, command: [run], env: [{name: A}, {name: B}]}",
		"image: mail":                           "{image: mail, env: [{name: A}, {name: B}]}",
		"env: [{name: C}, {name: A, value: a}]": "{image: shop, command: [run], env: [{name: A, value: a}, {name: B}, {name: C}]}",
	} {
		app := shop(t, workload+", workers: [{name: mail, "+own+"}]")
		g.Expect(spec.Processes(app)[1].Workload).To(Equal(objects.Parse[v1alpha1.Workload](t, want)), own)
		g.Expect(app.Spec.Workload).To(Equal(shop(t, workload).Spec.Workload), "the spec is unchanged")
	}
}

func TestSidecarsHaveTheirOwnFiles(t *testing.T) {
	g := NewWithT(t)
	app := shop(t, "workload: {files: {/a: one}, sidecars: [{name: proxy, files: {/a: three}}]}")
	g.Expect(spec.AllFiles(app)).To(Equal(map[string]string{"/a": "one", "workload.sidecars[proxy]:/a": "three"}))
	g.Expect(spec.FilesSize(app)).To(Equal(8))
}

func TestHeldRevisionDecidesPortsAndSidecars(t *testing.T) {
	g := NewWithT(t)
	p := spec.WorkloadOf(shop(t, "workload: {ports: [{name: new, containerPort: 81}], sidecars: [{name: new}]}"))
	g.Expect(p.SidecarNames()).To(Equal([]string{"new"}))
	p.Held = objects.Parse[spec.HeldProcess](t, `
deployment:
  template:
    metadata: {annotations: {platform.steward.sh/app-protocol.old: h2c}}
    spec:
      containers: [{ports: [{name: old, containerPort: 80}]}]
      initContainers: [{name: wait}, {name: old, restartPolicy: Always}]`)
	g.Expect(p.SidecarNames()).To(Equal([]string{"old"}))
	g.Expect(spec.PortsOf(p)).To(Equal([]v1alpha1.Port{{Name: "old", ContainerPort: 80, AppProtocol: "h2c"}}))
}
