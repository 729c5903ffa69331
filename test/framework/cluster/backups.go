package cluster

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"github.com/onsi/ginkgo/v2"
	"github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// InstallBackups installs an S3 server, and installs the Barman Cloud plugin for CloudNativePG from its upstream
// manifest.
func InstallBackups(ctx context.Context) {
	InstallOnce("SeaweedFS", func() {
		Load(ctx, ProgramImage("terdut-e2e.local/seaweedfs:1", Program("weed")))
		Apply(ctx, "s3", Read("test/framework/cluster/testdata/s3.yaml"))
	})
	InstallOnce("the barman-cloud plugin", func() {
		const repository = "ghcr.io/cloudnative-pg/plugin-barman-cloud"
		plugin := Program("plugin-barman-cloud")
		commands, err := filepath.Glob("/usr/bin/barman-cloud-*")
		gomega.Expect(commands, err).NotTo(gomega.BeEmpty(), "apt-get install barman-cli-cloud")
		sidecar := pythonImage(repository + "-sidecar-testing:main")
		sidecar.Paths = append(sidecar.Paths, commands...)
		sidecar.Files, sidecar.Entrypoint = map[string]string{"/manager": plugin}, []string{"/manager"}
		sidecar.Env = []string{"PATH=/usr/bin", "AWS_EC2_METADATA_DISABLED=true", "AWS_DEFAULT_REGION=us-east-1"}
		Load(ctx, ProgramImage(repository+"-testing:main", plugin), sidecar)

		// The upstream manifest relies on cert-manager to issue these two certificates. Create them directly instead.
		CreateCertificate(ctx, "cnpg-system", "barman-cloud-server-tls", "barman-cloud")
		CreateCertificate(ctx, "cnpg-system", "barman-cloud-client-tls", "barman-cloud-client")
		source, _ := Source(ctx, "barman", "github.com/cloudnative-pg/plugin-barman-cloud")
		objects := slices.DeleteFunc(strings.Split(Read(source+"/manifest.yaml"), "\n---\n"), func(object string) bool {
			return strings.HasPrefix(object, "apiVersion: cert-manager.io/")
		})
		Apply(ctx, "", strings.Join(objects, "\n---\n"))
	})
	// A restore specifies the PostgreSQL major version of its backup archive, and the operator then selects the image
	// by that version. Load the local PostgreSQL under that image name.
	database := PostgresImage(ctx)
	_, version, _ := strings.Cut(database.Name, ":")
	major, _, _ := strings.Cut(version, ".")
	database.Name = "ghcr.io/cloudnative-pg/postgresql:" + major + "-standard-trixie"
	Load(ctx, database)
	AwaitRollout(ctx, "s3", "deployment/s3")
	AwaitRollout(ctx, "cnpg-system", "deployment/barman-cloud")
}

// pythonImage returns an image that contains Debian's Python and all Python modules that were installed from Debian
// packages.
func pythonImage(name string) node.Image {
	ginkgo.GinkgoHelper()
	python, err := filepath.EvalSymlinks("/usr/bin/python3")
	gomega.Expect(err).NotTo(gomega.HaveOccurred(), "apt-get install python3")
	// OpenSSL loads these provider modules at run time, so they are not detected as shared libraries.
	providers, err := filepath.Glob("/usr/lib/*/ossl-modules")
	check(err)
	return node.Image{
		Name:  name,
		Paths: append(providers, "/usr/bin/python3", "/usr/lib/"+filepath.Base(python), "/usr/lib/python3/dist-packages"),
		// This directory contains only libraries for linking programs against Python.
		Exclude:    []string{"/config-3."},
		Entrypoint: []string{"/usr/bin/python3"},
		User:       "65532:65532",
	}
}
