package main

import (
	"bytes"
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// variable names the bug that is active in a build with many.
const variable = "PLANTED_BUG"

// overlay has the contents of source files by their absolute paths.
type overlay map[string][]byte

// mutant is a function with a bug, beside its original.
type mutant struct {
	// offset is where the body of the original begins, and call is what is inserted there.
	offset int
	call   string
	// declaration is the function with the bug, under another name.
	declaration string
}

// plantTogether returns the files with as many bugs as possible, each active only while [variable] names it. One build then
// serves them all. alone are the bugs that need a build of their own, because they change more than the body of a function.
func plantTogether(root string, bugs []bug) (files overlay, alone []string, err error) {
	files = overlay{}
	mutants := map[string][]mutant{}
	for i := range bugs {
		s := &bugs[i]
		path := filepath.Join(root, s.File)
		if files[path], err = os.ReadFile(path); err != nil {
			return nil, nil, err
		}
		parsed, parseErr := parser.ParseFile(token.NewFileSet(), path, files[path], parser.SkipObjectResolution)
		if parseErr != nil {
			return nil, nil, parseErr
		}
		m, found := s.mutate(files[path], parsed, fmt.Sprint("Planted", i))
		if !found {
			alone = append(alone, s.Name)
			continue
		}
		mutants[path] = append(mutants[path], m)
		files[filepath.Join(filepath.Dir(path), "planted.go")] = fmt.Appendf(nil,
			"package %s\n\nimport \"os\"\n\nvar plantedBug = os.Getenv(%q)\n", parsed.Name.Name, variable)
	}
	for path, all := range mutants {
		slices.SortFunc(all, func(a, b mutant) int { return cmp.Compare(b.offset, a.offset) }) // so that the offsets stay
		for _, m := range all {
			files[path] = slices.Concat(files[path][:m.offset], []byte(m.call), files[path][m.offset:], []byte(m.declaration))
		}
	}
	return files, alone, nil
}

// mutate returns the function that has the bug's text, with the bug and with a suffix on its name.
func (s *bug) mutate(source []byte, file *ast.File, suffix string) (m mutant, found bool) {
	offset := func(p token.Pos) int { return int(p - file.FileStart) }
	at := bytes.Index(source, []byte(s.Old))
	for _, declaration := range file.Decls {
		f, isFunction := declaration.(*ast.FuncDecl)
		if !isFunction || at <= offset(f.Body.Lbrace) || at+len(s.Old) > offset(f.Body.Rbrace) {
			continue
		}
		call, possible := forward(f, f.Name.Name+suffix)
		name := offset(f.Name.End())
		rest := strings.Replace(string(source[name:offset(f.End())]), s.Old, s.New, 1)
		return mutant{
			offset:      offset(f.Body.Lbrace) + 1,
			call:        fmt.Sprintf("if plantedBug == %q { %s };", s.Name, call),
			declaration: "\n" + string(source[offset(f.Pos()):name]) + suffix + rest + "\n",
		}, possible
	}
	return mutant{}, false
}

// forward returns the statements with which a function passes its call on to another. That needs a name for each argument.
func forward(f *ast.FuncDecl, target string) (statements string, possible bool) {
	fields := f.Type.Params.List
	if f.Recv != nil {
		fields = slices.Concat(f.Recv.List, fields)
	}
	var arguments []string
	for _, field := range fields {
		if len(field.Names) == 0 {
			return "", false
		}
		for _, name := range field.Names {
			arguments = append(arguments, name.Name)
		}
		if _, isVariadic := field.Type.(*ast.Ellipsis); isVariadic {
			arguments[len(arguments)-1] += "..."
		}
	}
	if f.Type.TypeParams != nil || slices.Contains(arguments, "_") {
		return "", false
	}
	if f.Recv != nil {
		target = arguments[0] + "." + target
		arguments = arguments[1:]
	}
	call := target + "(" + strings.Join(arguments, ", ") + ")"
	if f.Type.Results == nil {
		return call + "; return", true
	}
	return "return " + call, true
}
