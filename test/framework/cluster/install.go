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

// These are the namespace and the name of the operator's Helm release.
const (
	Namespace = "terdut-system"
	Release   = "terdut-operator"
)

// InstallChart installs or upgrades the operator's Helm chart, and waits until the operator is running.
func InstallChart(ctx context.Context, flags ...string) {
	ginkgo.GinkgoHelper()
	InstallChartOf(ctx, Root, flags...)
}

// InstallChartOf is like [InstallChart], but uses the chart in the given checkout, such as that of an earlier version.
func InstallChartOf(ctx context.Context, checkout string, flags ...string) {
	ginkgo.GinkgoHelper()
	must(Helm.Run(ctx, append([]string{
		"upgrade", "--install", Release, filepath.Join(checkout, "charts", Release), "--namespace", Namespace, "--wait", "--timeout", "5m",
	}, flags...)...))
}

// InstallCloudNativePG installs CloudNativePG from its upstream release manifest, and waits until it is running. It
// configures [PostgresImage] as the default database image.
func InstallCloudNativePG(ctx context.Context) {
	source, version := Source(ctx, programs.CloudNativePG(), "github.com/cloudnative-pg/cloudnative-pg")
	operator, database := ProgramImage("ghcr.io/cloudnative-pg/cloudnative-pg:"+version[1:], Program("manager")), PostgresImage(ctx)
	operator.Links = map[string]string{"/manager": "program", "/operator/manager_" + runtime.GOARCH: "../program"}
	Load(ctx, operator, database)
	Kubectl(ctx, "create namespace cnpg-system")
	Kubectl(ctx, "create configmap cnpg-controller-manager-config -n cnpg-system --from-literal=POSTGRES_IMAGE_NAME="+database.Name)
	// Adapt the manifest in two ways. Do not pull the image, because the cluster has no registry. Remove the CPU limit
	// of 100m, with which CloudNativePG takes minutes to start.
	Apply(ctx, "", Read(filepath.Join(source, "releases", "cnpg-"+version[1:]+".yaml"),
		"imagePullPolicy: Always", "imagePullPolicy: IfNotPresent", "cpu: 100m\n            memory: 200Mi", "memory: 200Mi"))
	AwaitRollout(ctx, "cnpg-system", "deployment/cnpg-controller-manager")
}

// AwaitRollout waits until all pods of a workload, such as deployment/web, are up to date and ready.
func AwaitRollout(ctx context.Context, namespace, workload string) {
	ginkgo.GinkgoHelper()
	Kubectl(ctx, "rollout status", workload, "--timeout=3m -n", namespace)
}

// InstallOnce calls the install function, unless an installation with the same name has already succeeded on this node.
func InstallOnce(name string, install func()) {
	record := "/run/installed-" + name
	if _, err := os.Stat(record); err == nil {
		return
	}
	Progressf("installing %s", name)
	install()
	gomega.Expect(os.WriteFile(record, nil, 0o600)).To(gomega.Succeed())
}

// CreateCertificate creates a TLS Secret with a self-signed certificate for a DNS name.
func CreateCertificate(ctx context.Context, namespace, secret, dnsName string) {
	certificate, key, err := node.WriteCertificate(dnsName)
	check(err)
	Apply(ctx, namespace, Kubectl(ctx, "create secret tls", secret, "--cert", certificate, "--key", key, "--dry-run=client -o yaml"))
}
