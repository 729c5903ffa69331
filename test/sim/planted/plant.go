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

// bugEnvVar is the environment variable that selects the active bug in a test binary that contains several bugs.
const bugEnvVar = "PLANTED_BUG"

// overlay maps the absolute path of a source file to the content that replaces it during a build.
type overlay map[string][]byte

// mutant is a copy of a function with a bug planted in it. The original function remains in the file, and calls the
// copy when the bug is active.
type mutant struct {
	// offset is the position in the source file at which the body of the original function begins. The call field
	// contains the statement to insert there, which calls the faulty copy if the bug is active.
	offset int
	call   string
	// declaration is the source code of the faulty copy of the function, which has a different name than the original.
	declaration string
}

// plantTogether returns source files that contain as many of the bugs as possible, so that one build can test them all.
// Each bug is active only if the PLANTED_BUG environment variable is set to its name. The alone result lists the bugs
// that need a separate build, for example because they change code outside a function body.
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
			"package %s\n\nimport \"os\"\n\nvar plantedBug = os.Getenv(%q)\n", parsed.Name.Name, bugEnvVar)
	}
	for path, all := range mutants {
		// Insert from the end of the file to the start, so that the remaining offsets stay valid.
		slices.SortFunc(all, func(a, b mutant) int { return cmp.Compare(b.offset, a.offset) })
		for _, m := range all {
			files[path] = slices.Concat(files[path][:m.offset], []byte(m.call), files[path][m.offset:], []byte(m.declaration))
		}
	}
	return files, alone, nil
}

// mutate finds the function whose body contains the text that the bug replaces. It returns a copy of that function with
// the bug planted and the suffix appended to its name. It returns false if there is no such function, or if calls
// cannot be forwarded to the copy.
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

// forward returns the statements that make function f pass its arguments to the target function and return the results.
// It returns false if f is generic or has an unnamed or blank parameter.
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
