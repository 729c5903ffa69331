package process_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func withSidecar(fields string) string {
	return "database: {}\nworkload: {image: shop, ports: [{name: http, containerPort: 80}], " +
		"sidecars: [{name: proxy, image: proxy, " + fields + "}]}"
}

func TestSidecarGetsOnlyWhatItNames(t *testing.T) {
	for fields, want := range map[string]string{
		"args: [a]":           "",
		"args: ['$(PGHOST)']": "PGHOST",
		"env: [{name: PASSWORD, value: $(PGPASSWORD)}]":       "PGPASSWORD PASSWORD",
		"env: [{name: DATABASE_URL, value: $(DATABASE_URL)}]": "STEWARD_DATABASE_URL DATABASE_URL",
	} {
		f := stewardtest.New(t, withSidecar(fields))
		f.Expect(f.Field(stewardtest.Workload, "{..initContainers[0].env[*].name}{..initContainers[0].envFrom}")).
			To(Equal(want), fields)
	}
}

func TestSourcesOfSidecarsAreUses(t *testing.T) {
	for fields, want := range map[string]string{
		"env: [{name: A, valueFrom: {secretKeyRef: {name: more, key: uri}}}]": "spec.workload.sidecars[proxy].env",
		"envFrom: [{secretRef: {name: more}}]":                                "spec.workload.sidecars[proxy].envFrom",
		"secretFiles: {/tls: more}":                                           "spec.workload.sidecars[proxy].secretFiles",
	} {
		f := stewardtest.New(t, withSidecar(fields))
		f.Expect(f.Child(stewardtest.Workload).SkipApply).To(BeNil())
		f.Applied()
		f.Expect(spec.SourcesOfPod(&f.Snap.Workload.Deployment.Spec.Template.Spec)).
			To(ContainElement(kinds.Secret.Named("more")), fields)
		f.Expect(rollout.HeldUses(f.App, f.Snap)).To(ContainElement(HaveField("Ref", kinds.Secret.Named("more"))), fields)
		delete(f.Snap.Keys, kinds.Secret.Named("more"))
		f.Expect(f.Child(stewardtest.Workload).SkipApply).
			To(HaveField("Message", HavePrefix(want+`: Secret "more" does not exist`)))
	}
}

func TestInvalidSidecarsBlockTheirProcess(t *testing.T) {
	for _, c := range []struct{ spec, want string }{
		{"workload: {sidecars: [{name: shop, image: a}]}", "spec.workload.sidecars[shop] has a name that the operator uses"},
		{"workload: {sidecars: [{name: wait, image: a}]}", "spec.workload.sidecars[wait] has a name that the operator uses"},
		{
			"workload: {sidecars: [{name: a, image: 'a:1:2'}]}",
			"spec.workload.sidecars[a].image is not an image reference",
		},
		{
			withSidecar("ports: [{name: http, containerPort: 81}]"),
			"sidecars[proxy].ports[http] has the same name or number as another port",
		},
		{
			withSidecar("ports: [{name: web, containerPort: 80}]"),
			"sidecars[proxy].ports[web] has the same name or number as another port",
		},
		{
			withSidecar("ports: [{name: web, containerPort: 8080, servicePort: 80}]"),
			"sidecars[proxy].ports[web] would use the same port number on the Service",
		},
		{withSidecar("files: {/a: b}, secretFiles: {/a/: b}"), "spec.workload.sidecars[proxy] mounts /a twice"},
		{
			"{workload: {scratch: [{name: a, path: /a}]}, volume: {storage: 1Gi, paths: {a: /a}}}",
			"spec.workload mounts /a twice",
		},
	} {
		f := stewardtest.New(t, c.spec)
		f.Expect(f.Child(stewardtest.Workload).SkipApply).
			To(And(HaveField("Reason", "Invalid"), HaveField("Message", ContainSubstring(c.want))), c.spec)
	}
}

func TestFilesOfSidecarsCount(t *testing.T) {
	f := stewardtest.New(t, "{workload: {files: {/a: a}}, workers: [{name: mail, sidecars: [{name: a, files: {/a: bb}}]}, {name: other}]}")
	f.Expect(spec.FilesSize(f.App)).To(Equal(3))
}
