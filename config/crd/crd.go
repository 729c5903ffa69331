// Package crd embeds the operator's CRDs, which are generated from the types in api/.
package crd

import (
	"embed"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// VersionAnnotation on a CRD contains the operator version that the CRD was generated for, such as v0.2.0.
const VersionAnnotation = "terdut.ryuvia.com/version"

//go:embed *_*.yaml
var files embed.FS

// modules maps each API group to the operator module that reconciles its resources.
var modules = map[string]string{"terdut.ryuvia.com": "terdut", "platform.steward.sh": "steward", "tendtech.io": "tend"}

// Module returns the operator module that a CRD belongs to, given the name of the CRD. It returns "" for a CRD of
// another project.
func Module(name string) string {
	_, group, _ := strings.Cut(name, ".")
	return modules[group]
}

// All returns all of the operator's CRDs as unstructured objects. A typed object would also contain fields that the
// YAML files do not set, and a server-side apply would take ownership of those fields.
func All() ([]*unstructured.Unstructured, error) { return OfGroup("*") }

// Groups returns the API groups of the CRDs.
func Groups() []string { return slices.Sorted(maps.Keys(modules)) }

// OfGroup is like [All], but parses only the CRDs whose API group matches a pattern.
func OfGroup(pattern string) ([]*unstructured.Unstructured, error) {
	names, err := fs.Glob(files, pattern+"_*.yaml")
	if err != nil {
		return nil, fmt.Errorf("list the custom resource definitions: %w", err)
	}
	all := make([]*unstructured.Unstructured, 0, len(names))
	for _, name := range names {
		raw, err := files.ReadFile(name)
		if err != nil {
			return nil, fmt.Errorf("read a custom resource definition: %w", err)
		}
		object := &unstructured.Unstructured{}
		if err := yaml.Unmarshal(raw, &object.Object); err != nil {
			return nil, fmt.Errorf("read %s: %w", name, err)
		}
		all = append(all, object)
	}
	return all, nil
}
