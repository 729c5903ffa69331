package main

import (
	"context"
	"fmt"

	"github.com/spf13/pflag"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/manifest"
)

// input are the flags that name manifests.
type input struct {
	manifest.Input
	strict bool
}

func (in *input) addFlags(flags *pflag.FlagSet) {
	flags.StringArrayVarP(&in.Filenames, "filename", "f", nil,
		fmt.Sprintf("file, directory, URL, or - for the standard input; can be repeated, up to %d MiB in all", manifest.MaxSize>>20))
	flags.StringVarP(&in.Kustomize, "kustomize", "k", "", "directory with a kustomization")
	flags.BoolVarP(&in.Recursive, "recursive", "R", false, "also read the subdirectories of -f")
}

func (in *input) addStrictFlag(flags *pflag.FlagSet) {
	flags.BoolVar(&in.strict, "strict", false, "fail for a warning about the manifest, such as a repeated key or an empty block")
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

// printNotes prints the hints about manifests. They do not fail --strict.
func (p *plugin) printNotes(manifests []manifest.Manifest) {
	for _, m := range manifests {
		for _, note := range m.Notes() {
			p.note(m.Key(), note)
		}
	}
}

// place gives an object of the operator its namespace. It refuses one that contradicts --namespace.
func (p *plugin) place(m manifest.Manifest, namespace string) error {
	return m.Place(namespace, p.overrides.Context.Namespace != "")
}
