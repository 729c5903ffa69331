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

// OperatorArchive is the image of the operator that make test-image or make images writes.
var OperatorArchive = filepath.Join(Root, "bin", "release", "terdut-operator-image.tar")

// TrialArchive is the image of the reference server that make trial-image writes.
var TrialArchive = filepath.Join(Root, "bin", "terdut-server-stand-in-image.tar")

// Load gives images to the node.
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

// ProgramImage returns an image that runs a program, which is /program there, without root.
func ProgramImage(name, binary string) node.Image {
	return node.Image{Name: name, Files: map[string]string{"/program": binary}, Entrypoint: []string{"/program"}, User: "65532:65532"}
}

// Build builds a package of the source tree, and returns the path of a static program.
func Build(ctx context.Context, pkg string) string {
	ginkgo.GinkgoHelper()
	binary := filepath.Join(Dir, filepath.Base(pkg))
	// Only flags of the linker differ from go test, so no library is compiled again.
	const static = "-ldflags=-s -w -linkmode=external -extldflags=-static"
	must(Run(exec.CommandContext(ctx, "go", "build", "-buildvcs=false", static, "-o", binary, pkg)))
	return binary
}

// Source returns the directory and the version of the Go module that a directory of test/programs pins.
func Source(ctx context.Context, program, module string) (dir, version string) {
	ginkgo.GinkgoHelper()
	var found struct{ Dir, Version string }
	output := must(Run(exec.CommandContext(ctx, "go", "-C", "test/programs/"+program, "mod", "download", "-json", module)))
	check(json.Unmarshal([]byte(output), &found))
	return found.Dir, found.Version
}

// LoadServer loads the image that a TerdutServer runs by default: the archive in E2E_SERVER_ARCHIVE, or the reference server.
func LoadServer(ctx context.Context) {
	if archive := os.Getenv("E2E_SERVER_ARCHIVE"); archive != "" {
		check(node.LoadArchive(ctx, archive))
		return
	}
	Load(ctx, ProgramImage("git.ryuvia.com/niklas/terdut-server:v0.10.2", Build(ctx, "./test/fake/refserver/cmd/refserver")))
}

// LoadPayments loads the application of test/e2e/payments.
func LoadPayments(ctx context.Context) {
	Load(ctx, ProgramImage("ghcr.io/org/payments-api:v1.0.0", Build(ctx, "./test/e2e/payments")))
}

// LoadMonitoring loads Alertmanager, and the Prometheus at a path.
func LoadMonitoring(ctx context.Context, prometheus string) {
	Load(ctx, ProgramImage("terdut-e2e.local/prometheus:1", prometheus), ProgramImage("terdut-e2e.local/alertmanager:1", Program("alertmanager")))
}

// PostgresImage returns an image with the PostgreSQL of this machine, as CloudNativePG wants it: its programs are in PATH,
// user 26 has a name, and the tag is the version.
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
			// for kubectl terdut psql and its test
			"/bin/sleep", "/bin/dd", "/bin/mkfifo", "/bin/cat",
		},
		Exclude:  []string{"llvmjit", "/bitcode/"}, // the compiler of queries is large, and optional
		Contents: map[string]string{"/etc/passwd": "postgres:x:26:26::/:/bin/sh\n"},
		Env:      []string{"PATH=/bin:" + bin},
		User:     "26:26",
	}
}

// CondaPostgresImage returns an image with PostgreSQL and pgvector from conda-forge, under the name that the operator renders.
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
			// The modules of the server are files. The links lead to libraries, of which the image gets those that it needs.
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

// LoadSamplePostgres loads the version of PostgreSQL that the samples ask for.
func LoadSamplePostgres(ctx context.Context) {
	InstallOnce("PostgreSQL 18", func() { Load(ctx, CondaPostgresImage(18)) })
}

// PostgresImageName returns the image that the operator renders for a major version.
func PostgresImageName(major int) string {
	return fmt.Sprintf("ghcr.io/cloudnative-pg/postgresql:%d-standard-trixie", major)
}

// PostgresPrefix returns the directory that a major version is installed in.
func PostgresPrefix(major int) string {
	ginkgo.GinkgoHelper()
	return filepath.Dir(filepath.Dir(must(programs.Postgres(major))))
}
