package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/manifest"
	"git.ryuvia.com/niklas/terdut-operator/controllers/plural"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// input holds the flags that specify which manifests to read, and how strictly to check them.
type input struct {
	manifest.Input
	strict, strictAll bool
}

func (in *input) addFlags(flags *pflag.FlagSet) {
	flags.StringArrayVarP(&in.Filenames, "filename", "f", nil,
		fmt.Sprintf("file, directory, URL, or - for standard input; can be repeated, up to %d MiB in total",
			manifest.MaxSize>>20))
	flags.StringVarP(&in.Kustomize, "kustomize", "k", "", "directory with a kustomization")
	flags.BoolVarP(&in.Recursive, "recursive", "R", false, "also read the subdirectories of -f")
}

func (in *input) addStrictFlag(flags *pflag.FlagSet) {
	const usage = "fail on warnings about the YAML, such as a duplicate key. --strict=all also fails on mistakes in " +
		"the spec, and on changes that could lose data or remove a safeguard"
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

// checkStrict returns an error if --strict=all is set and severe warnings have been recorded. The error lists those
// warnings.
func (p *plugin) checkStrict(in *input) error {
	if !in.strictAll || len(p.severe) == 0 {
		return nil
	}
	return fmt.Errorf("the manifest fails --strict=all. Correct the following problems, or use --strict if they are intentional:\n  %s",
		strings.Join(p.severe, "\n  "))
}

// read reads the manifests, and prints the warnings about their YAML. With --strict, any such warning is an error. When
// it looks for duplicates, it assumes that objects without a namespace are in the given namespace.
func (p *plugin) read(ctx context.Context, in *input, namespace string) ([]manifest.Manifest, error) {
	manifests, warnings, err := in.Read(ctx, namespace)
	p.warn(warnings...)
	if in.strict && len(warnings) > 0 {
		return nil, fmt.Errorf("the manifest has %s and --strict is set. Correct the manifest, or remove --strict",
			plural.Count(len(warnings), "warning", "warnings"))
	}
	return manifests, err
}

// printNotes prints warnings about likely mistakes in the manifests. Only the plugin detects these mistakes; the
// operator does not report them.
func (p *plugin) printNotes(manifests []manifest.Manifest) {
	for _, m := range manifests {
		for _, note := range warning.Sort(m.Notes()) {
			p.note(m.Key(), note.Text)
		}
	}
}

// place sets the namespace of one of the operator's resources if it has none. It returns an error if the resource's
// namespace conflicts with --namespace.
func (p *plugin) place(m manifest.Manifest, namespace string) error {
	return m.Place(namespace, p.overrides.Context.Namespace != "")
}
