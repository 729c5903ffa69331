package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"

	"git.ryuvia.com/niklas/terdut-operator/test/node"
	"git.ryuvia.com/niklas/terdut-operator/test/postgres"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

const (
	// serverArchive is an environment variable: an archive, as docker save writes it, with the image of terdut-server that
	// the operator runs by default. Without it, the reference server has that name.
	serverArchive = "E2E_SERVER_ARCHIVE"
	// nobody is the user of all images but that of PostgreSQL.
	nobody = "65532:65532"
	// applicationImage is what the seed's manifest runs.
	applicationImage = "ghcr.io/org/payments-api:v1.0.0"
	cloudnativepg    = "github.com/cloudnative-pg/cloudnative-pg"
)

// postgresImage is the image of the databases of Applications. CloudNativePG reads the version from the tag.
var postgresImage string

// buildImages returns archives with all images of the test.
func buildImages(ctx context.Context) ([]string, error) {
	archives := []string{filepath.Join(root, "bin", "release", "terdut-operator-image.tar")} // of make images
	add := func(archive string, err error) error {
		archives = append(archives, archive)
		return err
	}
	cnpg, err := download(ctx, "test/programs/cnpg", cloudnativepg)
	if err != nil {
		return nil, err
	}
	manager, err := programs.Path("manager")
	if err != nil {
		return nil, err
	}
	err = errors.Join(
		add(programImage(filepath.Join(filepath.Dir(manager), "alertmanager"), "terdut-e2e.local/alertmanager:1", nil)),
		add(programImage(manager, "ghcr.io/cloudnative-pg/cloudnative-pg:"+cnpg.Version[1:], map[string]string{
			"/manager": "program", "/operator/manager_" + runtime.GOARCH: "../program",
		})),
		add(buildImage(ctx, "./test/e2e/payments", applicationImage)),
		add(prometheusImage(ctx)),
		add(databaseImage(ctx)),
	)
	if server := os.Getenv(serverArchive); server != "" {
		return append(archives, server), err
	}
	return archives, errors.Join(err, add(buildImage(ctx, "./test/refserver/cmd/refserver", serverImage)))
}

// module is a module of Go that was downloaded.
type module struct{ Dir, Version string }

// download returns a module that another one, in the directory pins, requires.
func download(ctx context.Context, pins, name string) (m module, err error) {
	output, err := exec.CommandContext(ctx, "go", "-C", filepath.Join(root, pins), "mod", "download", "-json", name).Output()
	if err != nil {
		return m, fmt.Errorf("download %s: %w", name, err)
	}
	return m, json.Unmarshal(output, &m)
}

// buildImage builds a program of the source tree, and writes its image.
func buildImage(ctx context.Context, program, image string) (archive string, err error) {
	binary := filepath.Join(dir, filepath.Base(program))
	build := exec.CommandContext(ctx, "go", "build", "-trimpath", "-ldflags=-s -w", "-o", binary, program) // as make images: one cache
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	if err = run(build); err != nil {
		return "", err
	}
	return programImage(binary, image, nil)
}

// programImage writes an image with nothing but a program, and links to it.
func programImage(binary, image string, links map[string]string) (archive string, err error) {
	archive = filepath.Join(dir, filepath.Base(binary)+".tar")
	return archive, node.WriteImage(archive, node.Image{
		Name: image, Files: map[string]string{"/program": binary}, Links: links, Entrypoint: []string{"/program"}, User: nobody,
	})
}

// prometheusImage writes an image with the Prometheus of this machine.
func prometheusImage(ctx context.Context) (archive string, err error) {
	program, err := exec.LookPath("prometheus")
	if err != nil {
		return "", fmt.Errorf("find Prometheus (apt-get install prometheus): %w", err)
	}
	files := map[string]string{"/program": program}
	archive = filepath.Join(dir, "prometheus.tar")
	return archive, errors.Join(addLibraries(ctx, files, program), node.WriteImage(archive, node.Image{
		Name: "terdut-e2e.local/prometheus:1", Files: files, Entrypoint: []string{"/program"}, User: nobody,
	}))
}

// databaseImage writes an image with the PostgreSQL of this machine, as CloudNativePG wants it: its programs are in PATH,
// and user 26 has a name.
func databaseImage(ctx context.Context) (archive string, err error) {
	bin, err := postgres.Programs()
	if err != nil {
		return "", err
	}
	version, err := exec.CommandContext(ctx, filepath.Join(bin, "initdb"), "--version").Output()
	if err != nil {
		return "", fmt.Errorf("read the version of PostgreSQL: %w", err)
	}
	postgresImage = "terdut-e2e.local/postgresql:" + strings.Fields(string(version))[2]
	users := filepath.Join(dir, "passwd")
	if err = os.WriteFile(users, []byte("postgres:x:26:26::/:/bin/sh\n"), 0o600); err != nil {
		return "", err
	}
	files := map[string]string{"/etc/passwd": users, "/bin/sh": "/bin/sh"} // initdb runs postgres through a shell
	links, programs := map[string]string{}, []string{"/bin/sh"}
	home := filepath.Dir(bin)
	for _, tree := range []string{home, strings.Replace(home, "/lib/", "/share/", 1)} {
		err = errors.Join(err, filepath.WalkDir(tree, func(path string, entry fs.DirEntry, err error) error {
			if err != nil || !entry.Type().IsRegular() || compiler.MatchString(path) {
				return err
			}
			files[path] = path
			if filepath.Dir(path) == bin {
				links["/usr/bin/"+entry.Name()] = path
				programs = append(programs, path)
			}
			return nil
		}))
	}
	archive = filepath.Join(dir, "postgresql.tar")
	return archive, errors.Join(err, addLibraries(ctx, files, programs...), node.WriteImage(archive, node.Image{
		Name: postgresImage, Files: files, Links: links, User: "26:26",
	}))
}

var (
	// compiler finds what PostgreSQL compiles queries with: large, and optional.
	compiler = regexp.MustCompile("llvmjit|/bitcode/")
	library  = regexp.MustCompile(`(/\S+) \(0x`)
)

// addLibraries adds the libraries that the programs are linked with.
func addLibraries(ctx context.Context, files map[string]string, programs ...string) error {
	output, err := exec.CommandContext(ctx, "ldd", programs...).Output()
	if err != nil {
		return fmt.Errorf("find the libraries of %v: %w", programs, err)
	}
	for _, found := range library.FindAllStringSubmatch(string(output), -1) {
		files[found[1]] = found[1]
	}
	return nil
}
