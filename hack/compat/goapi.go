package main

import (
	"fmt"
	"go/types"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

// goChanges returns the incompatible changes to the public Go packages between the old and the current source tree.
func goChanges(old, current string) ([]string, error) {
	before, err := publicPackages(old)
	if err != nil {
		return nil, err
	}
	after, err := publicPackages(current)
	if err != nil {
		return nil, err
	}
	var changes []string
	for path, p := range before {
		if after[path] == nil {
			changes = append(changes, path+": removed")
			continue
		}
		for _, c := range apidiff.Changes(p, after[path]).Changes {
			if !c.Compatible {
				changes = append(changes, path+" "+c.Message)
			}
		}
	}
	return changes, nil
}

// publicPackages loads the packages that other Go modules are meant to import. The result is keyed by the package path
// relative to the module root.
func publicPackages(root string) (map[string]*types.Package, error) {
	config := &packages.Config{Dir: root, Mode: packages.NeedName | packages.NeedTypes | packages.NeedModule}
	loaded, err := packages.Load(config, "./api/...", "./applyconfig/...", "./terdutapi/...", "./openapi")
	if err != nil {
		return nil, fmt.Errorf("load the packages of %s: %w", root, err)
	}
	public := map[string]*types.Package{}
	for _, p := range loaded {
		if len(p.Errors) > 0 {
			return nil, fmt.Errorf("load the packages of %s: %w", root, p.Errors[0])
		}
		if p.Name != "main" && !strings.Contains(p.PkgPath+"/", "/internal/") && p.Types.Scope().Len() > 0 {
			public[strings.TrimPrefix(p.PkgPath, p.Module.Path+"/")] = p.Types
		}
	}
	if len(public) == 0 {
		return nil, fmt.Errorf("%s has no public package", root)
	}
	return public, nil
}
