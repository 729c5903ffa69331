package main

import (
	"archive/tar"
	"bytes"
	"debug/buildinfo"
	"encoding/pem"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"runtime/debug"
	"strings"
	"time"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/partial"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"golang.org/x/crypto/x509roots/fallback/bundle"
)

// epoch is the timestamp of an image and of every file in it. Using the actual build time would give each build a
// different digest.
var epoch = time.Unix(0, 0).UTC()

// compiler returns the go command that builds a program as a static binary and writes it to the given path.
type compiler func(program, architecture, binary string) *exec.Cmd

// reproducibleCompiler is the compiler for published images. Its binaries contain neither file paths of the build
// machine nor information about the Git checkout.
func reproducibleCompiler(program, architecture, binary string) *exec.Cmd {
	build := exec.Command("go", "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w -buildid=", "-o", binary, "./"+program)
	build.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS=linux", "GOARCH="+architecture,
		"GOAMD64=v1", "GOARM64=v8.0", "GOFLAGS=-mod=readonly", "GOWORK=off")
	return build
}

// testCompiler builds the program for a test image, for the local architecture only. It compiles with the same settings
// as make test, so Go reuses the packages in the build cache and only has to link them.
func testCompiler(program, _, binary string) *exec.Cmd {
	build := exec.Command("go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", binary, "./"+program)
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	return build
}

// build compiles a program in the source tree at root for each architecture. It returns the multi-platform image and
// its software bill of materials (SBOM).
func build(with compiler, root string, p program, version string, architectures ...string) (v1.ImageIndex, []byte, error) {
	index := mutate.IndexMediaType(empty.Index, types.OCIImageIndex)
	var builds []*debug.BuildInfo
	for _, architecture := range architectures {
		fmt.Fprintf(os.Stderr, "release: building %s for linux/%s; the first time takes minutes\n", p.dir, architecture)
		binary, err := compile(with, root, p.dir, architecture)
		if err != nil {
			return nil, nil, err
		}
		info, err := buildinfo.Read(bytes.NewReader(binary))
		if err != nil {
			return nil, nil, fmt.Errorf("read the modules of %s: %w", p.dir, err)
		}
		image, err := newImage(p, binary, version, architecture)
		if err != nil {
			return nil, nil, fmt.Errorf("make an image of %s: %w", p.dir, err)
		}
		platform := v1.Descriptor{Platform: &v1.Platform{OS: "linux", Architecture: architecture}}
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: image, Descriptor: platform})
		builds = append(builds, info)
	}
	sbom, err := newSBOM(version, builds...)
	return index, sbom, err
}

func newImage(p program, binary []byte, version, architecture string) (v1.Image, error) {
	entrypoint := "/" + path.Base(p.dir)
	base, err := newLayer(system()...)
	if err != nil {
		return nil, err
	}
	top, err := newLayer(file{entrypoint, 0o755, binary})
	if err != nil {
		return nil, err
	}
	emptyImage := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON)
	image, err := mutate.AppendLayers(emptyImage, base, top)
	if err != nil {
		return nil, err
	}
	config, err := image.ConfigFile()
	if err != nil {
		return nil, err
	}
	config = config.DeepCopy()
	config.Created = v1.Time{Time: epoch}
	config.OS, config.Architecture = "linux", architecture
	config.Config = v1.Config{User: "65532:65532", Entrypoint: []string{entrypoint}, WorkingDir: "/", Labels: map[string]string{
		"org.opencontainers.image.title":       p.title,
		"org.opencontainers.image.description": p.description,
		"org.opencontainers.image.version":     version,
		"org.opencontainers.image.source":      "https://" + repository,
		"org.opencontainers.image.licenses":    "Apache-2.0",
	}}
	return mutate.ConfigFile(image, config)
}

// compile builds a program as a static binary and returns the binary's content.
func compile(with compiler, root, program, architecture string) ([]byte, error) {
	dir, err := os.MkdirTemp("", "image-")
	if err != nil {
		return nil, err
	}
	// A failure to remove the temporary directory is harmless.
	defer func() { _ = os.RemoveAll(dir) }()
	binary := filepath.Join(dir, "program")
	build := with(program, architecture, binary)
	build.Dir = root
	if output, buildErr := build.CombinedOutput(); buildErr != nil {
		return nil, fmt.Errorf("compile %s for %s: %w\n%s", program, architecture, buildErr, output)
	}
	return os.ReadFile(binary)
}

// push uploads a multi-platform image to a registry. It then uploads the SBOM as an OCI artifact that refers to the
// image.
func push(image string, index v1.ImageIndex, sbom []byte) error {
	target, err := name.ParseReference(image)
	if err != nil {
		return err
	}
	access := remote.WithAuthFromKeychain(authn.DefaultKeychain)
	if err = remote.WriteIndex(target, index, access); err != nil {
		return err
	}
	subject, err := partial.Descriptor(index)
	if err != nil {
		return err
	}
	const format = "application/vnd.cyclonedx+json"
	artifact, err := mutate.AppendLayers(mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), format),
		static.NewLayer(sbom, format))
	if err != nil {
		return err
	}
	artifact = mutate.Subject(artifact, *subject).(v1.Image)
	digest, err := artifact.Digest()
	if err != nil {
		return err
	}
	return remote.Write(target.Context().Digest(digest.String()), artifact, access)
}

// file is an entry in a tar archive, such as an image layer. It is a directory if its path ends with a slash. All
// entries are owned by root.
type file struct {
	path    string
	mode    int64
	content []byte
}

// system returns the base files that a static binary needs in an otherwise empty image: the root CA certificates,
// /etc/passwd, /etc/group and /tmp. The certificates are Mozilla's, as published by the Go project. They are stored as
// a file instead of being compiled in, so that users can mount their own CA bundle over them.
func system() []file {
	var roots bytes.Buffer
	for root := range bundle.Roots() {
		// Skip root certificates that are trusted only under constraints, because a PEM file cannot express
		// constraints.
		if root.Constraint == nil {
			// Writing to a bytes.Buffer never fails.
			_ = pem.Encode(&roots, &pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate})
		}
	}
	return []file{
		{"/etc/passwd", 0o644, []byte("root:x:0:0:root:/:/sbin/nologin\nnonroot:x:65532:65532:nonroot:/:/sbin/nologin\n")},
		{"/etc/group", 0o644, []byte("root:x:0:\nnonroot:x:65532:\n")},
		{"/etc/ssl/certs/ca-certificates.crt", 0o644, roots.Bytes()},
		{"/tmp/", 0o1777, nil},
	}
}

func newLayer(files ...file) (v1.Layer, error) {
	content, err := pack(files)
	if err != nil {
		return nil, err
	}
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content)), nil }
	return tarball.LayerFromOpener(open, tarball.WithMediaType(types.OCILayer), tarball.WithCompressedCaching)
}

// pack returns a tar archive that contains the files.
func pack(files []file) ([]byte, error) {
	var content bytes.Buffer
	w := tar.NewWriter(&content)
	for _, f := range files {
		err := w.WriteHeader(&tar.Header{Name: f.path[1:], Mode: f.mode, Size: int64(len(f.content)), ModTime: epoch, Format: tar.FormatPAX})
		if err == nil {
			_, err = w.Write(f.content)
		}
		if err != nil {
			return nil, fmt.Errorf("write %s: %w", f.path, err)
		}
	}
	err := w.Close()
	return content.Bytes(), err
}

// writeArchive writes an image to a tar file in the OCI image layout format.
func writeArchive(archive, name string, index v1.ImageIndex) error {
	dir, err := os.MkdirTemp("", "layout-")
	if err != nil {
		return err
	}
	// A failure to remove the temporary directory is harmless.
	defer func() { _ = os.RemoveAll(dir) }()
	target, err := layout.Write(dir, empty.Index)
	if err != nil {
		return err
	}
	// containerd reads the image name from the first annotation, and other tools read it from the second.
	names := map[string]string{"io.containerd.image.name": name, "org.opencontainers.image.ref.name": name}
	if err = target.AppendIndex(index, layout.WithAnnotations(names)); err != nil {
		return err
	}
	var files []file
	err = filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		files = append(files, file{strings.TrimPrefix(path, dir), 0o644, content})
		return err
	})
	if err != nil {
		return err
	}
	content, err := pack(files)
	if err != nil {
		return err
	}
	return os.WriteFile(archive, content, 0o644)
}
