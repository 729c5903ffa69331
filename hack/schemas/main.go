// Command schemas writes a JSON schema for each CRD. Editors use these schemas to complete and validate manifests.
//
//	schemas DEFINITIONS_DIRECTORY SCHEMAS_DIRECTORY
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: schemas DEFINITIONS_DIRECTORY SCHEMAS_DIRECTORY")
		os.Exit(2)
	}
	if err := run(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "schemas:", err)
		os.Exit(1)
	}
}

func run(crdDir, schemas string) error {
	files, err := filepath.Glob(filepath.Join(crdDir, "*_*.yaml"))
	if err != nil {
		return err
	}
	if len(files) == 0 {
		return fmt.Errorf("%s has no definitions", crdDir)
	}
	if err = os.MkdirAll(schemas, 0o755); err != nil {
		return err
	}
	for _, file := range files {
		if err = writeSchema(file, schemas); err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
	}
	return nil
}

// writeSchema converts the CRD in the given file to a JSON schema, and writes the schema to the given directory.
func writeSchema(file, directory string) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	var crd apiextensionsv1.CustomResourceDefinition
	if err = yaml.Unmarshal(content, &crd); err != nil {
		return err
	}
	var out bytes.Buffer
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	if err = encoder.Encode(manifestSchema(&crd.Spec)); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(directory, crd.Spec.Names.Singular+".schema.json"), out.Bytes(), 0o644)
}
