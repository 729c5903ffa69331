//go:build e2e

package registry_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
)

func TestRegistry(t *testing.T) {
	if os.Getenv("INTEROP") == "" {
		t.Skip("this needs a node: make interop PARTS=registry")
	}
	cluster.RunSuite(t, "A published release", 3*time.Minute)
}

var _ = It("has workflows that actionlint accepts", func(ctx SpecContext) {
	output, err := cluster.Run(exec.CommandContext(ctx, cluster.Program("actionlint")))
	Expect(err).NotTo(HaveOccurred(), output)
})

var _ = It("has sample workflows that actionlint accepts", func(ctx SpecContext) {
	workflows, err := filepath.Glob(filepath.Join(cluster.Root, "config/samples/stages/workflows/*.yaml"))
	Expect(workflows, err).NotTo(BeEmpty())
	output, err := cluster.Run(exec.CommandContext(ctx, cluster.Program("actionlint"), workflows...))
	Expect(err).NotTo(HaveOccurred(), output)
})

var _ = It("installs from the registry that it was pushed to", func(ctx SpecContext) {
	registry := startRegistry(ctx) + "/team"
	output, err := cluster.Run(exec.CommandContext(ctx, "make", "publish", "REGISTRY="+registry, "IMAGE_ARCH="+runtime.GOARCH))
	Expect(err).NotTo(HaveOccurred(), output)

	manifests, err := filepath.Glob(filepath.Join(cluster.Root, "bin/release/terdut-operator-[st]*.yaml"))
	Expect(err).NotTo(HaveOccurred())
	Expect(manifests).To(HaveLen(3))
	image := registry + "/terdut-operator:" + charts.Version()
	for _, manifest := range manifests {
		Expect(cluster.Read(manifest)).To(And(ContainSubstring(image), Not(ContainSubstring("niklas/terdut-operator:"))))
	}

	cluster.Start(ctx, "interop")
	_, err = cluster.Helm.Run(ctx, "install", cluster.Release, "oci://"+registry+"/charts/terdut-operator", "--plain-http",
		"--namespace", cluster.Namespace, "--create-namespace", "--set", "modules.steward.enabled=true", "--wait", "--timeout", "5m")
	Expect(err).NotTo(HaveOccurred())
	pulled := cluster.Kubectl(ctx, "get events --field-selector=reason=Pulled -o jsonpath={..message} -n", cluster.Namespace)
	Expect(pulled).To(ContainSubstring("Successfully pulled image %q", image))

	cluster.Apply(ctx, "default", "{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {name: a}, "+
		"spec: {team: a, owner: a, suspended: true, workload: {image: example.com/a:1}}}")
	cluster.Kubectl(ctx, "wait sapp/a --for=condition=Ready --timeout=3m -n default")
})

// startRegistry starts an empty registry until the end of the spec, and returns its address.
func startRegistry(ctx context.Context) string {
	program, err := exec.LookPath("docker-registry")
	Expect(err).NotTo(HaveOccurred(), "install the Debian package docker-registry")
	address := process.FreeAddress("127.0.0.1")
	directory := GinkgoT().TempDir()
	config := filepath.Join(directory, "config.yaml")
	content := fmt.Appendf(nil, "{version: 0.1, http: {addr: %q}, storage: {filesystem: {rootdirectory: %q}}}", address, directory)
	Expect(os.WriteFile(config, content, 0o600)).To(Succeed())
	server, err := process.Start(exec.Command(program, "serve", config))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(server.Stop, time.Second)
	Eventually(ctx, func() error {
		response, getErr := cluster.HTTP.Get("http://" + address + "/v2/")
		if getErr != nil {
			return getErr
		}
		return response.Body.Close()
	}).WithTimeout(time.Minute).Should(Succeed())
	return address
}
