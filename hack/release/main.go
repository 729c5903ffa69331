// Command release builds the operator's image and its software bill of materials (SBOM), without a container engine.
// The image contains a static binary on an empty base, by default for amd64 and arm64. It is written as an archive that
// containerd, Podman, kind and Docker 25 or later can load. The build is reproducible: the same source and Go version
// produce the same digest on every machine.
//
//	go -C hack/release run . -version v1.2.3 -out DIRECTORY [-push registry.example.com/team]
//
// With -trial, the command instead builds the image of the reference server, a stand-in for terdut-server. That image
// is never published.
//
// The script release.sh creates the other files that are published with an operator version.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"strings"
)

const repository = "git.ryuvia.com/niklas/terdut-operator"

// trialImage is the image name of the reference server, a stand-in for terdut-server that is used to try out the
// operator. The image does not exist in any registry. The sample config/samples/local/on-call.yaml refers to it by this
// name.
const trialImage = "localhost/terdut-server-stand-in:for-trials"

// program describes the Go program that an image runs.
type program struct {
	// dir is the directory of the program's main package, relative to the root of the source tree.
	dir                string
	title, description string
}

var (
	operator = program{"cmd/terdut-operator", "terdut-operator", "Kubernetes operator for terdut-server"}
	standIn  = program{"test/fake/refserver/cmd/refserver", "terdut-server-stand-in", "A stand-in for trials; not terdut-server"}
)

func main() {
	version := flag.String("version", "", "version of the operator, which the image is tagged with")
	out := flag.String("out", "", "directory for the image and the SBOM")
	registry := flag.String("push", "", "registry and path to push to, with the credentials of docker login or podman login")
	architectures := flag.String("arch", "amd64,arm64", "architectures of the image, separated by commas")
	forTests := flag.Bool("for-tests", false, "link an image for this machine from the packages that go test has compiled; not reproducible")
	trial := flag.Bool("trial", false, "build the stand-in for terdut-server instead of the operator")
	flag.Parse()
	with := reproducibleCompiler
	if *forTests {
		with = testCompiler
		*architectures = runtime.GOARCH
	}
	write := run
	if *trial {
		write = runTrial
	}
	if err := write(with, *version, *out, *registry, strings.Split(*architectures, ",")); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

func run(with compiler, version, out, registry string, architectures []string) error {
	index, sbom, err := build(with, "../..", operator, version, architectures...)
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

// runTrial builds the image of the reference server, a stand-in for terdut-server, and writes it to an archive. It
// returns an error if a registry is given, because this image is never pushed.
func runTrial(with compiler, version, out, registry string, architectures []string) error {
	if registry != "" {
		return errors.New("the stand-in for trials is never pushed: leave out -push, and load its archive into the cluster")
	}
	index, _, err := build(with, "../..", standIn, version, architectures...)
	if err != nil {
		return err
	}
	if err = writeArchive(filepath.Join(out, standIn.title+"-image.tar"), trialImage, index); err != nil {
		return fmt.Errorf("write the image: %w", err)
	}
	fmt.Println(trialImage)
	return nil
}
