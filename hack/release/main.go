// Command release builds the image of the operator without a container engine, and the list of what is in it. The image is
// a static program on an empty base, for two architectures. Containerd, Podman, kind and Docker 25 or later load the
// archive. The same source gives the same digest on every machine with the same Go.
//
//	go -C hack/release run . -version v1.2.3 -out DIRECTORY [-push registry.example.com/team]
//
// release.sh makes the other files of a release.
package main

import (
	"flag"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"strings"
)

const repository = "git.ryuvia.com/niklas/terdut-operator"

func main() {
	version := flag.String("version", "", "version of the operator, which the image is tagged with")
	out := flag.String("out", "", "directory for the image and the SBOM")
	registry := flag.String("push", "", "registry and path to push to, with the credentials of docker login or podman login")
	architectures := flag.String("arch", "amd64,arm64", "architectures of the image, separated by commas")
	forTests := flag.Bool("for-tests", false, "link an image for this machine from the packages that go test has compiled; not reproducible")
	flag.Parse()
	with := reproducible
	if *forTests {
		with = likeTests
		*architectures = runtime.GOARCH
	}
	if err := run(with, *version, *out, *registry, strings.Split(*architectures, ",")); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

func run(with compiler, version, out, registry string, architectures []string) error {
	index, sbom, err := build(with, "../..", "cmd/terdut-operator", version, architectures...)
	if err != nil {
		return err
	}
	image := repository + ":" + version
	if err = writeArchive(filepath.Join(out, "terdut-operator-image.tar"), image, index); err != nil {
		return fmt.Errorf("write the image: %w", err)
	}
	if err = os.WriteFile(filepath.Join(out, "terdut-operator.cdx.json"), sbom, 0o644); err != nil {
		return fmt.Errorf("write the SBOM: %w", err)
	}
	if registry != "" {
		image = strings.TrimSuffix(registry, "/") + "/" + path.Base(image)
		if err = push(image, index, sbom); err != nil {
			return fmt.Errorf("push %s: %w", image, err)
		}
	}
	digest, err := index.Digest()
	fmt.Printf("%s@%s\n", image, digest)
	return err
}
