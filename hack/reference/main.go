// Command reference generates the reference documentation: a page with the fields of each CRD, an index of those pages,
// and the page for the operator's flags. Run it in the repository root.
//
//	reference DEFINITIONS_DIRECTORY PAGES_DIRECTORY
package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

const notice = "<!-- Generated from the comments in api/ by make generate. Do not edit. -->\n\n"

const introduction = `# Field reference

Each page lists the fields of a kind, with their defaults, limits and validation rules. ` + "`kubectl explain`" + ` shows
the same descriptions, and also lists the fields of standard Kubernetes types. The regular expressions that validate
string fields appear only in the [CRDs](../../config/crd).

For completion and validation in your editor, use the [JSON schemas](../../config/schemas). They are also published with
each operator version.

| Kind | API version | Short name |
|---|---|---|
`

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: reference DEFINITIONS_DIRECTORY PAGES_DIRECTORY")
		os.Exit(2)
	}
	if err := run(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "reference:", err)
		os.Exit(1)
	}
}

func run(crdDir, pages string) error {
	scheme := runtime.NewScheme()
	if err := errors.Join(steward.AddToScheme(scheme), tend.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)); err != nil {
		return err
	}
	files, err := filepath.Glob(filepath.Join(crdDir, "*_*.yaml"))
	if err != nil {
		return err
	}
	if len(files) == 0 {
		return fmt.Errorf("%s has no definitions", crdDir)
	}
	index := introduction
	for _, file := range files {
		crd, readErr := readCRD(file)
		if readErr != nil {
			return readErr
		}
		kind := schema.GroupVersionKind{Group: crd.Group, Version: crd.Versions[0].Name, Kind: crd.Names.Kind}
		goType, ok := scheme.AllKnownTypes()[kind]
		if !ok {
			return fmt.Errorf("%s has no Go type: add its package to the scheme in hack/reference", kind)
		}
		if err = write(pages, kind.Kind, notice+page(crd, goType)); err != nil {
			return err
		}
		index += fmt.Sprintf("| [%s](%[1]s.md) | `%s` | %s |\n", kind.Kind, kind.GroupVersion(), codes(crd.Names.ShortNames))
	}
	if err = write(pages, "README", notice+index); err != nil {
		return err
	}
	return writeFlagsPage(pages)
}

func readCRD(file string) (*apiextensionsv1.CustomResourceDefinitionSpec, error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var crd apiextensionsv1.CustomResourceDefinition
	if err = yaml.Unmarshal(content, &crd); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return &crd.Spec, nil
}

func write(directory, name, text string) error {
	return os.WriteFile(filepath.Join(directory, name+".md"), []byte(text), 0o644)
}
