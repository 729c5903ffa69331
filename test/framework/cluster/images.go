package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/onsi/ginkgo/v2"
	"github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/postgres"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

// OperatorArchive is the path of the operator's image archive, which `make test-image` or `make images` builds.
var OperatorArchive = filepath.Join(Root, "bin", "release", "terdut-operator-image.tar")

// TrialArchive is the path of the reference server's image archive, which `make trial-image` builds.
var TrialArchive = filepath.Join(Root, "bin", "terdut-server-stand-in-image.tar")

// Load builds the images and imports them into all nodes.
func Load(ctx context.Context, images ...node.Image) {
	ginkgo.GinkgoHelper()
	for _, image := range images {
		check(node.LoadImage(ctx, image))
	}
}

// Program returns the path of a program that test/programs/install.sh installs.
func Program(name string) string {
	ginkgo.GinkgoHelper()
	return must(programs.Path(name))
}

// ProgramImage returns an image that contains a single binary at /program, and runs it as a non-root user.
func ProgramImage(name, binary string) node.Image {
	return node.Image{Name: name, Files: map[string]string{"/program": binary}, Entrypoint: []string{"/program"}, User: "65532:65532"}
}

// Build compiles a Go package of this repository into a statically linked binary, and returns the binary's path.
func Build(ctx context.Context, pkg string) string {
	ginkgo.GinkgoHelper()
	binary := filepath.Join(Dir, filepath.Base(pkg))
	// Change only linker flags compared with make test, so that the compiled packages in the build cache can be reused.
	build := exec.CommandContext(ctx, "go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", binary, pkg)
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	must(Run(build))
	return binary
}

// Source returns the source directory and the version of a third-party Go module. The program parameter is the
// directory under test/programs whose go.mod pins that module.
func Source(ctx context.Context, program, module string) (dir, version string) {
	ginkgo.GinkgoHelper()
	var found struct{ Dir, Version string }
	output, err := Run(exec.CommandContext(ctx, "go", "-C", "test/programs/"+program, "mod", "download", "-json", module))
	if err != nil {
		check(fmt.Errorf("the node cannot download %s: add %s to the part's programs in test/e2e/run.sh: %w%s",
			module, program, err, output))
	}
	check(json.Unmarshal([]byte(output), &found))
	return found.Dir, found.Version
}

// LoadServer loads the default image of a TerdutServer into the nodes. If E2E_SERVER_ARCHIVE is set, it loads that
// image archive. Otherwise, it loads the reference server under the default image name.
func LoadServer(ctx context.Context) {
	if archive := os.Getenv("E2E_SERVER_ARCHIVE"); archive != "" {
		check(node.LoadArchive(ctx, archive))
		return
	}
	Load(ctx, ProgramImage("git.ryuvia.com/niklas/terdut-server:v0.10.2", Build(ctx, "./test/fake/refserver/cmd/refserver")))
}

// LoadPayments builds the sample application in test/e2e/payments and loads its image into the nodes.
func LoadPayments(ctx context.Context) {
	Load(ctx, ProgramImage("ghcr.io/org/payments-api:v1.0.0", Build(ctx, "./test/e2e/payments")))
}

// LoadMonitoring loads images of Prometheus and Alertmanager into the nodes. The prometheus parameter is the path of
// the Prometheus binary to use.
func LoadMonitoring(ctx context.Context, prometheus string) {
	Load(ctx, ProgramImage("terdut-e2e.local/prometheus:1", prometheus),
		ProgramImage("terdut-e2e.local/alertmanager:1", Program("alertmanager")))
}

// PostgresImage returns an image that contains the locally installed PostgreSQL. The image meets the requirements of
// CloudNativePG: the PostgreSQL binaries are in PATH, UID 26 has an entry in /etc/passwd, and the tag is the PostgreSQL
// version.
func PostgresImage(ctx context.Context) node.Image {
	bin := must(postgres.Programs())
	home := filepath.Dir(bin)
	version := strings.Fields(must(Run(exec.CommandContext(ctx, filepath.Join(bin, "initdb"), "--version"))))[2]
	return node.Image{
		Name: "terdut-e2e.local/postgresql:" + version,
		Paths: []string{
			home, strings.Replace(home, "/lib/", "/share/", 1), "/usr/share/zoneinfo",
			"/bin/sh",                // initdb needs a shell
			"/bin/sleep",             // for the Jobs of a restore drill
			"/usr/lib/locale/C.utf8", // the locale of new databases
			// These programs are needed by kubectl terdut psql and its test.
			"/bin/sleep", "/bin/dd", "/bin/mkfifo", "/bin/cat",
		},
		// Leave out the JIT compiler, which is large and optional.
		Exclude:  []string{"llvmjit", "/bitcode/"},
		Contents: map[string]string{"/etc/passwd": "postgres:x:26:26::/:/bin/sh\n"},
		Env:      []string{"PATH=/bin:" + bin},
		User:     "26:26",
	}
}

// CondaPostgresImage returns an image that contains PostgreSQL and pgvector from conda-forge. The image has the name
// that the operator uses for the given major version.
func CondaPostgresImage(major int) node.Image {
	ginkgo.GinkgoHelper()
	prefix := PostgresPrefix(major)
	paths := []string{
		prefix + "/share",
		"/bin/sh",                // for initdb and pg_upgrade
		"/bin/cp",                // for the Job of an upgrade
		"/usr/lib/locale/C.utf8", // the locale of new databases
	}
	for _, pattern := range []string{"bin/postgres", "bin/initdb", "bin/psql", "bin/vacuumdb", "bin/pg_*", "lib/*.so"} {
		matches, err := filepath.Glob(filepath.Join(prefix, pattern))
		gomega.Expect(matches, err).NotTo(gomega.BeEmpty(), "%s has no %s", prefix, pattern)
		for _, path := range matches {
			// Copy only regular files, which include the server's extension modules. The symbolic links point to shared
			// libraries, and those that are needed are added to the image automatically.
			if info, statErr := os.Lstat(path); statErr == nil && info.Mode().IsRegular() {
				paths = append(paths, path)
			}
		}
	}
	return node.Image{
		Name:     PostgresImageName(major),
		Paths:    paths,
		Exclude:  []string{"/share/doc/", "/share/man/", "/share/terminfo/"},
		Contents: map[string]string{"/etc/passwd": "postgres:x:26:26::/:/bin/sh\n"},
		Env:      []string{"PATH=/bin:" + prefix + "/bin"},
		User:     "26:26",
	}
}

// LoadSamplePostgres loads the image of the PostgreSQL version that the sample manifests use.
func LoadSamplePostgres(ctx context.Context) {
	InstallOnce("PostgreSQL 18", func() { Load(ctx, CondaPostgresImage(18)) })
}

// PostgresImageName returns the name of the image that the operator uses for a PostgreSQL major version.
func PostgresImageName(major int) string {
	return fmt.Sprintf("ghcr.io/cloudnative-pg/postgresql:%d-standard-trixie", major)
}

// PostgresPrefix returns the directory in which a PostgreSQL major version from conda-forge is installed.
func PostgresPrefix(major int) string {
	ginkgo.GinkgoHelper()
	return filepath.Dir(filepath.Dir(must(programs.Postgres(major))))
}
