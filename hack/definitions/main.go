// Command definitions finishes the custom resource definitions that controller-gen has written, and gives them and the
// Kustomize image the version of the chart. It edits lines, so that the files keep the layout of controller-gen.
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
	// exponent is the end of the usual pattern of quantities. It permits 1e1.5, which Go cannot read.
	exponent = regexp.MustCompile(`\|\(\[eE\].*`)
	// unboundedInt32 matches a field without a minimum or a maximum. Not every API server checks the range of int32, and one
	// value outside of it would fail the list of the whole kind.
	unboundedInt32 = regexp.MustCompile(`(format: int32\n)( *)type:`)
	// generatorAnnotation is the only annotation that controller-gen writes.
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
		isOfTerdut := strings.HasPrefix(filepath.Base(file), "terdut")
		err = errors.Join(err, edit(file, func(text string) string { return finish(text, version, isOfTerdut) }))
	}
	setTag := func(text string) string { return imageTag.ReplaceAllLiteralString(text, "newTag: "+version) }
	return errors.Join(err, edit(filepath.Join(config, "manager", "kustomization.yaml"), setTag))
}

// finish returns a definition with stricter numbers, its version, and annotations against pruning, which would delete all its objects.
func finish(text, version string, isOfTerdut bool) string {
	patternEnd := `)?$`
	if isOfTerdut { // this module has always admitted 129e6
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
