package main

import (
	"bytes"
	"maps"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/CycloneDX/cyclonedx-go"
)

// newSBOM returns a software bill of materials in CycloneDX JSON format. It lists every Go module that is linked into
// any of the given builds of a program.
func newSBOM(version string, builds ...*debug.BuildInfo) ([]byte, error) {
	program := component(builds[0].Main.Path, version)
	program.Type = cyclonedx.ComponentTypeApplication
	modules := map[string]cyclonedx.Component{}
	add := func(path, version string) {
		module := component(path, version)
		modules[module.BOMRef] = module
	}
	for _, build := range builds {
		// Vulnerability databases list the Go standard library under the name "stdlib".
		add("stdlib", strings.TrimPrefix(build.GoVersion, "go"))
		for _, module := range build.Deps {
			if module.Replace != nil {
				module = module.Replace
			}
			add(module.Path, module.Version)
		}
	}
	names := slices.Sorted(maps.Keys(modules))
	components := make([]cyclonedx.Component, 0, len(names))
	for _, name := range names {
		components = append(components, modules[name])
	}
	sbom := cyclonedx.NewBOM()
	sbom.Metadata = &cyclonedx.Metadata{Component: &program}
	sbom.Components = &components
	sbom.Dependencies = &[]cyclonedx.Dependency{{Ref: program.BOMRef, Dependencies: &names}}
	var out bytes.Buffer
	err := cyclonedx.NewBOMEncoder(&out, cyclonedx.BOMFileFormatJSON).SetPretty(true).Encode(sbom)
	return out.Bytes(), err
}

func component(path, version string) cyclonedx.Component {
	url := "pkg:golang/" + path + "@" + version
	return cyclonedx.Component{BOMRef: url, Type: cyclonedx.ComponentTypeLibrary, Name: path, Version: version, PackageURL: url}
}
