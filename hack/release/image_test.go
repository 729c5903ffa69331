package main

import (
	"bytes"
	"crypto/x509"
	"errors"
	"io"
	"log"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/CycloneDX/cyclonedx-go"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/remote"
)

// buildHello builds an image of a small program in a temporary directory. It returns the image, its digest and an
// archive of it.
func buildHello(t *testing.T, version string) (image v1.ImageIndex, digest, archive string) {
	t.Helper()
	dir := t.TempDir()
	err := errors.Join(
		os.MkdirAll(filepath.Join(dir, "cmd", "hello"), 0o755),
		os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module example.org/hello\n\ngo 1.27.0\n"), 0o600),
		os.WriteFile(filepath.Join(dir, "cmd", "hello", "main.go"), []byte("package main\n\nfunc main() { println(\"hello\") }\n"), 0o600),
	)
	if err != nil {
		t.Fatal(err)
	}
	if image, _, err = build(reproducibleCompiler, dir, program{dir: "cmd/hello"}, version, "amd64", "arm64"); err != nil {
		t.Fatal(err)
	}
	hash, err := image.Digest()
	if err != nil {
		t.Fatal(err)
	}
	archive = filepath.Join(dir, "hello.tar")
	if err = writeArchive(archive, "example.org/hello:v1", image); err != nil {
		t.Fatal(err)
	}
	return image, hash.String(), archive
}

func TestReproducible(t *testing.T) {
	archive := func(version string) []byte {
		_, _, path := buildHello(t, version)
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return content
	}
	first := archive("v1")
	if !bytes.Equal(first, archive("v1")) {
		t.Error("the same source gives different archives")
	}
	if bytes.Equal(first, archive("v2")) {
		t.Error("two versions give the same archive")
	}
}

func TestImage(t *testing.T) {
	_, digest, archive := buildHello(t, "v1")
	unpacked := t.TempDir()
	if output, err := exec.Command("tar", "-xf", archive, "-C", unpacked).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	top, err := layout.ImageIndexFromPath(unpacked)
	if err != nil {
		t.Fatal(err)
	}
	list, err := top.IndexManifest()
	if err != nil {
		t.Fatal(err)
	}
	if len(list.Manifests) != 1 || list.Manifests[0].Digest.String() != digest ||
		list.Manifests[0].Annotations["io.containerd.image.name"] != "example.org/hello:v1" {
		t.Fatalf("the archive has %+v", list.Manifests)
	}
	index, err := top.ImageIndex(list.Manifests[0].Digest)
	if err != nil {
		t.Fatal(err)
	}
	images, err := index.IndexManifest()
	if err != nil {
		t.Fatal(err)
	}
	for i, architecture := range []string{"amd64", "arm64"} {
		image, err := index.Image(images.Manifests[i].Digest)
		if err != nil {
			t.Fatal(err)
		}
		config, err := image.ConfigFile()
		if err != nil {
			t.Fatal(err)
		}
		if config.Architecture != architecture || config.Config.User != "65532:65532" || !slices.Equal(config.Config.Entrypoint, []string{"/hello"}) {
			t.Errorf("the image for %s has %+v", architecture, config)
		}
	}
}

func TestPush(t *testing.T) {
	server := httptest.NewServer(registry.New(registry.Logger(log.New(io.Discard, "", 0)), registry.WithReferrersSupport(true)))
	t.Cleanup(server.Close)
	index, digest, _ := buildHello(t, "v1")
	image := strings.TrimPrefix(server.URL, "http://") + "/team/hello:v1"
	if err := push(image, index, []byte("{}")); err != nil {
		t.Fatal(err)
	}
	reference, err := name.ParseReference(image)
	if err != nil {
		t.Fatal(err)
	}
	pushed, err := remote.Head(reference)
	if err != nil || pushed.Digest.String() != digest {
		t.Fatalf("the registry has %+v, want %s: %v", pushed, digest, err)
	}
	referrers, err := remote.Referrers(reference.Context().Digest(digest))
	if err != nil {
		t.Fatal(err)
	}
	list, err := referrers.IndexManifest()
	if err != nil || len(list.Manifests) != 1 || list.Manifests[0].ArtifactType != "application/vnd.cyclonedx+json" {
		t.Errorf("%+v refers to the image, want an SBOM: %v", list, err)
	}
}

// TestSBOM generates an SBOM for the test binary, and compares it with the modules in the binary's build information.
func TestSBOM(t *testing.T) {
	build, ok := debug.ReadBuildInfo()
	if !ok || len(build.Deps) == 0 {
		t.Fatal("the test does not know its modules")
	}
	text, err := newSBOM("v1", build, build)
	if err != nil {
		t.Fatal(err)
	}
	var sbom cyclonedx.BOM
	if err = cyclonedx.NewBOMDecoder(bytes.NewReader(text), cyclonedx.BOMFileFormatJSON).Decode(&sbom); err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, module := range *sbom.Components {
		got = append(got, module.Name+"@"+module.Version)
	}
	want := []string{"stdlib@" + strings.TrimPrefix(runtime.Version(), "go")}
	for _, module := range build.Deps {
		want = append(want, module.Path+"@"+module.Version)
	}
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestRoots(t *testing.T) {
	if !x509.NewCertPool().AppendCertsFromPEM(system()[2].content) {
		t.Error("no certificate can be read")
	}
}
