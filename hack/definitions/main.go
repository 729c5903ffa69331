// Command definitions post-processes the CRDs that controller-gen has generated. It also writes the given chart version
// into the CRDs and into the image tag of the Kustomize manifests. It edits the files as text, so that they keep
// controller-gen's formatting.
//
//	definitions VERSION CONFIG_DIRECTORY
package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

var (
	// exponent matches the end of the regular expression that controller-gen generates for quantities. That part allows
	// fractional exponents such as 1e1.5, which the Go Quantity type cannot parse.
	exponent = regexp.MustCompile(`\|\(\[eE\].*`)
	// unboundedInt32 matches an int32 field that has neither a minimum nor a maximum. Such a field needs explicit
	// bounds, because not every API server version checks the int32 range. A single stored value outside the range
	// could not be decoded, so listing the objects of that kind would fail.
	unboundedInt32 = regexp.MustCompile(`(format: int32\n)( *)type:`)
	// generatorAnnotation matches the only annotation that controller-gen writes. The other annotations are inserted
	// around it.
	generatorAnnotation = regexp.MustCompile(`(?m)^    controller-gen.kubebuilder.io/.*\n`)
	imageTag            = regexp.MustCompile(`newTag: .*`)
)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: definitions VERSION CONFIG_DIRECTORY")
		os.Exit(2)
	}
	if err := run(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "definitions:", err)
		os.Exit(1)
	}
}

func run(version, config string) error {
	files, err := filepath.Glob(filepath.Join(config, "crd", "*_*.yaml"))
	if err != nil {
		return err
	}
	if len(files) == 0 {
		return fmt.Errorf("%s/crd has no definitions", config)
	}
	for _, file := range files {
		isTerdutCRD := strings.HasPrefix(filepath.Base(file), "terdut")
		err = errors.Join(err, edit(file, func(text string) string { return finish(text, version, isTerdutCRD) }))
	}
	setTag := func(text string) string { return imageTag.ReplaceAllLiteralString(text, "newTag: "+version) }
	return errors.Join(err, edit(filepath.Join(config, "manager", "kustomization.yaml"), setTag))
}

// finish returns the text of a CRD with these changes:
//   - Quantities and int32 fields are validated more strictly.
//   - An annotation records the operator version.
//   - Annotations prevent Argo CD and Flux from pruning the CRD, which would delete all of its custom resources.
func finish(text, version string, isTerdutCRD bool) string {
	patternEnd := `)?$`
	// The CRDs of the terdut module have always accepted integer exponents such as 129e6, so they must continue to.
	if isTerdutCRD {
		patternEnd = `|[eE][-+]?[0-9]{1,2})?$`
	}
	text = exponent.ReplaceAllLiteralString(text, patternEnd)
	text = unboundedInt32.ReplaceAllString(text, "${1}${2}maximum: 2147483647\n${2}minimum: -2147483648\n${2}type:")
	return generatorAnnotation.ReplaceAllString(text, "    argocd.argoproj.io/sync-options: Prune=false\n${0}"+
		"    kustomize.toolkit.fluxcd.io/prune: disabled\n    terdut.ryuvia.com/version: "+version+"\n")
}

func edit(file string, change func(string) string) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return os.WriteFile(file, []byte(change(string(content))), 0o644)
}
