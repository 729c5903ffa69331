package cluster

import (
	"context"
	"os"
	"path/filepath"
	"runtime"

	"github.com/onsi/ginkgo/v2"
	"github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

// The namespace and the name of the operator's Helm release.
const (
	Namespace = "terdut-system"
	Release   = "terdut-operator"
)

// InstallChart installs or upgrades the chart, and waits until the operator runs.
func InstallChart(ctx context.Context, flags ...string) {
	ginkgo.GinkgoHelper()
	must(Helm.Run(ctx, append([]string{
		"upgrade", "--install", Release, filepath.Join(Root, "charts", Release), "--namespace", Namespace, "--wait", "--timeout", "5m",
	}, flags...)...))
}

// InstallCloudNativePG installs the manifest of its release, with [PostgresImage] as the default, and waits until it runs.
func InstallCloudNativePG(ctx context.Context) {
	source, version := Source(ctx, programs.CloudNativePG(), "github.com/cloudnative-pg/cloudnative-pg")
	operator, database := ProgramImage("ghcr.io/cloudnative-pg/cloudnative-pg:"+version[1:], Program("manager")), PostgresImage(ctx)
	operator.Links = map[string]string{"/manager": "program", "/operator/manager_" + runtime.GOARCH: "../program"}
	Load(ctx, operator, database)
	Kubectl(ctx, "create namespace cnpg-system")
	Kubectl(ctx, "create configmap cnpg-controller-manager-config -n cnpg-system --from-literal=POSTGRES_IMAGE_NAME="+database.Name)
	// There is no registry, and with a tenth of a CPU the operator takes minutes to start.
	Apply(ctx, "", Read(filepath.Join(source, "releases", "cnpg-"+version[1:]+".yaml"),
		"imagePullPolicy: Always", "imagePullPolicy: IfNotPresent", "cpu: 100m\n            memory: 200Mi", "memory: 200Mi"))
	AwaitRollout(ctx, "cnpg-system", "deployment/cnpg-controller-manager")
}

// AwaitRollout waits until all pods of a workload, such as deployment/web, are up to date and ready.
func AwaitRollout(ctx context.Context, namespace, workload string) {
	ginkgo.GinkgoHelper()
	Kubectl(ctx, "rollout status", workload, "--timeout=3m -n", namespace)
}

// InstallOnce calls install, unless it has succeeded on this node before.
func InstallOnce(name string, install func()) {
	record := "/run/installed-" + name
	if _, err := os.Stat(record); err == nil {
		return
	}
	Say("installing %s", name)
	install()
	gomega.Expect(os.WriteFile(record, nil, 0o600)).To(gomega.Succeed())
}

// CreateCertificate writes a Secret with a self-signed certificate.
func CreateCertificate(ctx context.Context, namespace, secret, dnsName string) {
	certificate, key, err := node.WriteCertificate(dnsName)
	check(err)
	Apply(ctx, namespace, Kubectl(ctx, "create secret tls", secret, "--cert", certificate, "--key", key, "--dry-run=client -o yaml"))
}
