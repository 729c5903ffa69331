package application

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

func withSidecar(fields string) string {
	return "database: {}\nworkload: {image: shop, ports: [{name: http, containerPort: 80}], sidecars: [{name: proxy, image: proxy, " + fields + "}]}"
}

func TestSidecarGetsOnlyWhatItNames(t *testing.T) {
	for fields, want := range map[string]string{
		"args: [a]":           "",
		"args: ['$(PGHOST)']": "PGHOST",
		"env: [{name: PASSWORD, value: $(PGPASSWORD)}]":       "PGPASSWORD PASSWORD",
		"env: [{name: DATABASE_URL, value: $(DATABASE_URL)}]": "STEWARD_DATABASE_URL DATABASE_URL",
	} {
		f := newFixture(t, withSidecar(fields))
		f.Expect(f.field(workloadChild, "{..initContainers[0].env[*].name}{..initContainers[0].envFrom}")).To(Equal(want), fields)
	}
}

func TestSourcesOfSidecarsAreUses(t *testing.T) {
	for fields, want := range map[string]string{
		"env: [{name: A, valueFrom: {secretKeyRef: {name: more, key: uri}}}]": "spec.workload.sidecars[proxy].env",
		"secretFiles: {/tls: more}": "spec.workload.sidecars[proxy].secretFiles",
	} {
		f := newFixture(t, withSidecar(fields))
		f.Expect(f.child(workloadChild).SkipApply).To(BeNil())
		f.applied()
		f.Expect(spec.SourcesOfPod(&f.in.Workload.Deployment.Spec.Template.Spec)).To(ContainElement(kinds.Secret.Named("more")), fields)
		f.Expect(rollout.EarlierUses(f.app, f.in)).To(ContainElement(HaveField("Ref", kinds.Secret.Named("more"))), fields)
		delete(f.in.Keys, kinds.Secret.Named("more"))
		f.Expect(f.child(workloadChild).SkipApply).To(HaveField("Message", HavePrefix(want+`: Secret "more" does not exist`)))
	}
}

func TestInvalidSidecarsBlockTheirProcess(t *testing.T) {
	for manifest, want := range map[string]string{
		"workload: {sidecars: [{name: shop, image: a}]}":                                       "spec.workload.sidecars[shop]: the operator gives this name",
		"workload: {sidecars: [{name: wait, image: a}]}":                                       "spec.workload.sidecars[wait]: the operator gives this name",
		"workload: {sidecars: [{name: a, image: 'a:1:2'}]}":                                    "spec.workload.sidecars[a].image is not an image reference",
		withSidecar("ports: [{name: http, containerPort: 81}]"):                                "sidecars[proxy].ports[http] has the name or number of another port",
		withSidecar("ports: [{name: web, containerPort: 80}]"):                                 "sidecars[proxy].ports[web] has the name or number of another port",
		withSidecar("files: {/a: b}, secretFiles: {/a/: b}"):                                   "spec.workload.sidecars[proxy] mounts /a twice",
		"{workload: {scratch: [{name: a, path: /a}]}, volume: {storage: 1Gi, paths: {a: /a}}}": "spec.workload mounts /a twice",
	} {
		f := newFixture(t, manifest)
		f.Expect(f.child(workloadChild).SkipApply).To(And(HaveField("Reason", "Invalid"), HaveField("Message", ContainSubstring(want))), manifest)
	}
}

// The wait for NetworkPolicies comes first: a sidecar may connect as soon as it starts.
func TestWaitComesBeforeSidecars(t *testing.T) {
	f := newFixture(t, "{workload: {image: shop}, cache: {}, migration: {sidecars: [{name: proxy, image: proxy}]}}")
	f.in.Site.WaitImage = "operator"
	f.Expect(f.field("Job shop-migration", "{..initContainers[*].name}")).To(Equal("wait proxy"))
}

func TestFilesOfSidecarsCount(t *testing.T) {
	f := newFixture(t, "{workload: {files: {/a: a}}, workers: [{name: mail, sidecars: [{name: a, files: {/a: bb}}]}, {name: other}]}")
	f.Expect(spec.FilesSize(f.app)).To(Equal(3))
}

func TestScalingOfWorkers(t *testing.T) {
	const worker, scaler = "Deployment shop-mail", "HorizontalPodAutoscaler shop-mail"
	f := newFixture(t, "{workload: {image: shop}, workers: [{name: mail, scaling: {maxReplicas: 8}}]}")
	f.Expect(f.field(worker, "{.spec.replicas} {.spec.strategy.type}")).To(Equal("1 RollingUpdate"))
	f.Expect(f.field(scaler, "{.spec.scaleTargetRef.name} {.spec.maxReplicas}")).To(Equal("shop-mail 8"))

	f.app.Spec.Suspended = true
	f.Expect(f.child(scaler).Object).To(BeNil())

	f.app.Spec.Suspended = false
	f.in.Processes[kinds.Deployment.Named("shop-mail")] = live.Pods{Autoscaler: "keda-mail"}
	f.Expect(f.child(scaler).Object).To(BeNil())
	f.Expect(slices.Concat(f.child(workloadChild).Warnings, f.child(worker).Warnings)).To(
		ConsistOf(HavePrefix("spec.workers[mail].scaling has no effect, because HorizontalPodAutoscaler keda-mail")))
}
