// Package crd embeds the custom resource definitions, which are generated from api/.
package crd

import (
	"embed"
	"fmt"
	"io/fs"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// VersionAnnotation is the annotation with the version of a definition, such as v0.2.0.
const VersionAnnotation = "terdut.ryuvia.com/version"

//go:embed *_*.yaml
var files embed.FS

// modules maps API groups to the modules that reconcile them.
var modules = map[string]string{"terdut.ryuvia.com": "terdut", "platform.steward.sh": "steward", "tendtech.io": "tend"}

// Module returns the module of the definition with this name, or "" for that of another project.
func Module(name string) string {
	_, group, _ := strings.Cut(name, ".")
	return modules[group]
}

// All returns the definitions. They are unstructured, because a typed object has fields that
// the files do not set, and a server-side apply would own them.
func All() ([]*unstructured.Unstructured, error) {
	names, err := fs.Glob(files, "*.yaml")
	if err != nil {
		return nil, fmt.Errorf("list the custom resource definitions: %w", err)
	}
	all := make([]*unstructured.Unstructured, 0, len(names))
	for _, name := range names {
		raw, err := files.ReadFile(name)
		if err != nil {
			return nil, fmt.Errorf("read a custom resource definition: %w", err)
		}
		definition := &unstructured.Unstructured{}
		if err := yaml.Unmarshal(raw, &definition.Object); err != nil {
			return nil, fmt.Errorf("read %s: %w", name, err)
		}
		all = append(all, definition)
	}
	return all, nil
}
