package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// project holds the files of a minimal repository with one example of each kind of interface that the compatibility
// check compares.
var project = map[string]string{
	"go.mod":                 "module example.com/p\ngo 1.27",
	"go.sum":                 "",
	"api/a.go":               "package api\nconst Reason = `Ready`\ntype Spec struct{ Size int }",
	"applyconfig/a.go":       "package applyconfig\nfunc Builder() {}",
	"terdutapi/a.go":         "package terdutapi",
	"openapi/a.go":           "package openapi",
	"cmd/op/main.go":         `package main; func main() { flag.IntVar(&n, "qps", 1, ""); f.StringP("output", "o", "", ""); _ = Command{Use: "plan FILE"} }`,
	"cmd/op/internal/a/a.go": `package a; func add() { f.Bool("deep", false, ""); s.site.AddFlags(f) }`,
	sitePackage + "/a.go":    `package site; func add() { f.String("shared", "", "") }`,
	"config/crd/a_things.yaml": `{metadata: {name: things}, spec: {versions: [{name: v1, served: true, schema: {openAPIV3Schema: {required: [], properties: {
  mode: {enum: [A, B], default: A}, free: {x-kubernetes-preserve-unknown-fields: true},
  list: {maxItems: 5, items: {properties: {port: {type: integer, minimum: 1}}}}}}}}]}}`,
	"charts/terdut-operator/values.schema.json": `{"additionalProperties": false, "properties": {"image": {"$ref": "#/definitions/i"}},
  "definitions": {"i": {"properties": {"tag": {"type": ["string", "null"]}}}}}`,
	releasesFile:   `{releases: [{version: "1.0", commit: HEAD}], exceptions: []}`,
	"CHANGELOG.md": "- In Go, stop\n  setting Size.",
}

// write writes the files of project under root. edits holds pairs of old and new strings to replace in them.
func write(t *testing.T, root string, edits ...string) {
	t.Helper()
	for name, content := range project {
		path := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(strings.NewReplacer(edits...).Replace(content)), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// commit writes the edited project under root, and commits it.
func commit(t *testing.T, root string, edits ...string) {
	t.Helper()
	write(t, root, edits...)
	for _, args := range []string{"init", "add .", "-c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -m release"} {
		if _, err := output(root, nil, "git", strings.Fields(args)...); err != nil {
			t.Fatal(err)
		}
	}
}

func TestOnlyTheDefinitionsOfEarlierReleasesCount(t *testing.T) {
	root := t.TempDir()
	commit(t, root, "Size int", "Size, Old int", `"qps"`, `"old"`, `"tag"`, `"old"`, "mode:", "old: {}, mode:")
	commit(t, root)
	write(t, root, "releases: [", `releases: [{version: "0.9", commit: HEAD~1}, `)
	err := run(root, io.Discard)
	if err == nil || !strings.HasSuffix(err.Error(), ":\n  things/v1.old: removed (in 0.9)") {
		t.Errorf("got %v, want only the removed field of the CRD", err)
	}
}

func TestRun(t *testing.T) {
	root := t.TempDir()
	commit(t, root)
	const excepted = `exceptions: [{changelog: stop setting Size, changes: ["api Spec.Size: removed"]}]`
	for _, edits := range [][]string{
		nil,
		{"Size int", "Size, More int", "[A, B]", "[A, B, C]", "maxItems: 5", "maxItems: 6", "minimum: 1", "minimum: 0", "mode:", "more: {}, mode:"},
		{"StringP", "StringArrayP"},
		{"Size int", "", "exceptions: []", excepted},
	} {
		write(t, root, edits...)
		if err := run(root, io.Discard); err != nil {
			t.Errorf("%q: %v", edits, err)
		}
	}
	for _, c := range []struct{ old, new, want string }{
		{"Size int", "Size *int", "api Spec.Size: changed from int to *int"},
		{"`Ready`", "`Done`", "api Reason: value changed"},
		{"Builder", "Other", "applyconfig Builder: removed"},
		{"func Builder() {}", "", "applyconfig: removed"},
		{"Size int", "Size unknown", "undefined: unknown"},
		{`"deep"`, `"other"`, "op --deep (Bool): removed"},
		{`"shared"`, `"other"`, "op --shared (String): removed"},
		{"s.site.AddFlags(f)", "", "op --shared (String): removed"},
		{"served: true", "served: false", "things/v1: removed"},
		{"port:", "number:", "things/v1.list[].port: removed"},
		{"type: integer", "type: string", "port: type changed"},
		{"[A, B]", "[A]", "mode: enum changed"},
		{"default: A", "default: B", "mode: default changed"},
		{"required: []", "required: [list]", "list: now required"},
		{"fields: true", "fields: false", "free: unknown fields are pruned"},
		{"maxItems: 5", "maxItems: 4", "list: maxItems tightened to 4"},
		{"minimum: 1", "minimum: 2", "port: minimum tightened to 2"},
		{"minimum: 1", "maximum: 9", "port: maximum tightened to 9"},
		{`"tag"`, `"version"`, "values.image.tag: removed"},
		{`["string", "null"]`, `"string"`, "values.image.tag: type changed"},
		{`"qps"`, `"rate"`, "op --qps (Int): removed"},
		{"IntVar", "DurationVar", "op --qps (Int): removed"},
		{`"o"`, `"f"`, "op -o (String): removed"},
		{"StringP", "StringSliceP", "op -o (String): removed"},
		{"plan FILE", "diff FILE", "op plan: removed"},
		{"exceptions: []", excepted, "stale exception"},
		{"exceptions: []", "exceptions: [{changelog: Rename it}]", `CHANGELOG.md lacks "Rename it"`},
		{"exceptions: []", "exceptions: [{}]", "must quote its upgrade step"},
		{"HEAD", "abcdef1", "git fetch --depth=1 origin abcdef1"},
	} {
		write(t, root, c.old, c.new)
		if err := run(root, io.Discard); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s -> %s: got %v, want %q", c.old, c.new, err, c.want)
		}
	}
}
