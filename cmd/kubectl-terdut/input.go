package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/manifest"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// input are the flags that name manifests.
type input struct {
	manifest.Input
	strict, strictAll bool
}

func (in *input) addFlags(flags *pflag.FlagSet) {
	flags.StringArrayVarP(&in.Filenames, "filename", "f", nil,
		fmt.Sprintf("file, directory, URL, or - for the standard input; can be repeated, up to %d MiB in all", manifest.MaxSize>>20))
	flags.StringVarP(&in.Kustomize, "kustomize", "k", "", "directory with a kustomization")
	flags.BoolVarP(&in.Recursive, "recursive", "R", false, "also read the subdirectories of -f")
}

func (in *input) addStrictFlag(flags *pflag.FlagSet) {
	const usage = "fail for a warning about the YAML, such as a repeated key. --strict=all also fails for a mistake in the spec, " +
		"and for a danger to data or protection"
	flags.BoolFunc("strict", usage, func(value string) error {
		isSet, err := strconv.ParseBool(value)
		in.strictAll = value == "all"
		in.strict = isSet || in.strictAll
		if err != nil && !in.strictAll {
			return errors.New("use true, false or all")
		}
		return nil
	})
}

// checkStrict returns an error with the warnings that fail --strict=all, or nil.
func (p *plugin) checkStrict(in *input) error {
	if !in.strictAll || len(p.severe) == 0 {
		return nil
	}
	return fmt.Errorf("the manifest fails --strict=all: correct the following, or use --strict if it is intended\n  %s",
		strings.Join(p.severe, "\n  "))
}

// read returns the manifests, and prints the warnings about them. namespace is that of objects without one.
func (p *plugin) read(ctx context.Context, in *input, namespace string) ([]manifest.Manifest, error) {
	manifests, warnings, err := in.Read(ctx, namespace)
	p.warn(warnings...)
	if in.strict && len(warnings) > 0 {
		return nil, fmt.Errorf("the manifest has %s: correct it, or remove --strict", counted(len(warnings), "warning"))
	}
	return manifests, err
}

// printNotes prints the warnings that only the plugin finds in manifests.
func (p *plugin) printNotes(manifests []manifest.Manifest) {
	for _, m := range manifests {
		for _, note := range warning.Sort(m.Notes()) {
			p.note(m.Key(), note.Text)
		}
	}
}

// place gives an object of the operator its namespace. It refuses one that contradicts --namespace.
func (p *plugin) place(m manifest.Manifest, namespace string) error {
	return m.Place(namespace, p.overrides.Context.Namespace != "")
}
