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

// epoch is the time of everything in an image: the time of the build would give each build another digest.
var epoch = time.Unix(0, 0).UTC()

// compiler returns a go command that writes a static program to a file.
type compiler func(program, architecture, binary string) *exec.Cmd

// reproducible is the compiler of releases. Its programs contain neither paths of this machine nor the state of its git repository.
func reproducible(program, architecture, binary string) *exec.Cmd {
	build := exec.Command("go", "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w -buildid=", "-o", binary, "./"+program)
	build.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS=linux", "GOARCH="+architecture,
		"GOAMD64=v1", "GOARM64=v8.0", "GOFLAGS=-mod=readonly", "GOWORK=off")
	return build
}

// likeTests is the compiler of test images. It differs from go test only in flags of the linker, so it compiles no library again.
// It needs gcc, and builds only for this machine. The linker warns of glibc's resolver, which Go does not use in an empty image.
func likeTests(program, _, binary string) *exec.Cmd {
	const static = "-ldflags=-s -w -linkmode=external -extldflags=-static"
	return exec.Command("go", "build", "-buildvcs=false", static, "-o", binary, "./"+program)
}

// build returns an image of a program below root, for each architecture, and its SBOM.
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
	image, err := mutate.AppendLayers(mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON), base, top)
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

// compile returns a static program.
func compile(with compiler, root, program, architecture string) ([]byte, error) {
	dir, err := os.MkdirTemp("", "image-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }() // a temporary directory may stay
	binary := filepath.Join(dir, "program")
	build := with(program, architecture, binary)
	build.Dir = root
	if output, buildErr := build.CombinedOutput(); buildErr != nil {
		return nil, fmt.Errorf("compile %s for %s: %w\n%s", program, architecture, buildErr, output)
	}
	return os.ReadFile(binary)
}

// push sends the images of all platforms to a registry, and the SBOM as what refers to them.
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

// file is a file of an image, or a directory if its path ends with a slash. All belong to root.
type file struct {
	path    string
	mode    int64
	content []byte
}

// system returns what a static program needs: certificate roots, and names for its user and group. The roots are
// Mozilla's, as the Go project publishes them; they are a file so that an installation can mount its own over it.
func system() []file {
	var roots bytes.Buffer
	for root := range bundle.Roots() {
		if root.Constraint == nil { // a file cannot say that a root is trusted for some names only
			_ = pem.Encode(&roots, &pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate}) // a buffer never fails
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

// pack returns a tar of the files.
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

// writeArchive writes an OCI image layout as a tar.
func writeArchive(archive, name string, index v1.ImageIndex) error {
	dir, err := os.MkdirTemp("", "layout-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }() // a temporary directory may stay
	target, err := layout.Write(dir, empty.Index)
	if err != nil {
		return err
	}
	// Containerd reads the first name, others the second.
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
