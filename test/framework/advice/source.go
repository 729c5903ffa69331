package advice

import (
	"errors"
	"fmt"
	"go/ast"
	"go/build"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"strings"
)

const module = "git.ryuvia.com/niklas/terdut-operator/"

// Sample returns an example value for a Go expression whose real value is known only at run time, such as
// "app.Namespace".
type Sample func(expression string) string

// InSource returns the kubectl commands in the strings of Go source code. It searches all packages in and below the
// given directories, which are relative to the module's root directory.
//
// It evaluates string concatenations and format strings as the program would. Constants are replaced with their real
// values, and all other expressions with the values that the sample function returns.
func InSource(root string, sample Sample, directories ...string) (commands []Command, err error) {
	s := &source{
		root: root, sample: sample, positions: token.NewFileSet(),
		packages: map[string]*types.Package{}, files: map[string][]*ast.File{}, initializers: map[types.Object]ast.Expr{},
		info: &types.Info{
			Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
		},
	}
	for _, directory := range directories {
		err = errors.Join(err, filepath.WalkDir(filepath.Join(root, directory), func(path string, entry fs.DirEntry, err error) error {
			if err != nil || !entry.IsDir() {
				return err
			}
			return s.search(path)
		}))
	}
	return s.commands, err
}

// source contains the parsed and type-checked packages of this module. Other modules are not loaded, because that would
// take several seconds, so their constants are replaced with sample values.
type source struct {
	root      string
	sample    Sample
	positions *token.FileSet
	info      *types.Info
	// packages and files are keyed by directory.
	packages map[string]*types.Package
	files    map[string][]*ast.File
	// initializers maps each local variable to the expression that initializes it.
	initializers map[types.Object]ast.Expr
	commands     []Command
}

// search collects the commands from the Go package in a directory. It ignores directories without Go files.
func (s *source) search(directory string) error {
	_, err := s.load(directory)
	if none := new(*build.NoGoError); errors.As(err, none) {
		return nil
	}
	for _, file := range s.files[directory] {
		ast.Inspect(file, s.visit)
	}
	return err
}

// Import implements [types.Importer].
func (s *source) Import(path string) (*types.Package, error) {
	directory, isOurs := strings.CutPrefix(path, module)
	if !isOurs {
		return nil, errors.New("not loaded")
	}
	return s.load(filepath.Join(s.root, directory))
}

func (s *source) load(directory string) (*types.Package, error) {
	if loaded := s.packages[directory]; loaded != nil {
		return loaded, nil
	}
	listed, err := build.ImportDir(directory, 0)
	if err != nil {
		return nil, err
	}
	for _, name := range listed.GoFiles {
		file, err := parser.ParseFile(s.positions, filepath.Join(directory, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		s.files[directory] = append(s.files[directory], file)
	}
	// Ignore type errors. Other modules are not loaded, so every reference to one of them is an error.
	config := types.Config{Importer: s, Error: func(error) {}}
	s.packages[directory], _ = config.Check(directory, s.positions, s.files[directory], s.info)
	return s.packages[directory], nil
}

// visit is the callback for ast.Inspect. If the node is an expression that builds a complete string, it collects the
// commands in that string. It returns true if the node's children still need to be visited.
func (s *source) visit(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.GenDecl:
		if node.Tok == token.CONST {
			s.visitConstants(node)
			return false
		}
	case *ast.AssignStmt:
		s.define(node)
	case *ast.BasicLit:
		s.add(node, s.text(node))
	case *ast.BinaryExpr:
		if node.Op == token.ADD {
			return !s.add(node, s.text(node))
		}
	case *ast.CallExpr:
		for i, argument := range node.Args {
			if format := s.text(argument); strings.Contains(format, "%") && program.MatchString(format) {
				s.add(argument, s.format(format, node.Args[i+1:]))
				for _, rest := range node.Args[i+1:] {
					ast.Inspect(rest, s.visit)
				}
				return false
			}
		}
	}
	return true
}

// visitConstants collects the commands in a const declaration. It skips format strings, which are evaluated together
// with their arguments at the place where they are used.
func (s *source) visitConstants(declaration *ast.GenDecl) {
	for _, spec := range declaration.Specs {
		for _, value := range spec.(*ast.ValueSpec).Values {
			if text := s.text(value); !strings.Contains(text, "%s") {
				s.add(value, text)
			}
		}
	}
}

// add collects the commands in a text, and reports whether it found any.
func (s *source) add(node ast.Node, text string) bool {
	at := s.positions.Position(node.Pos())
	found := inText(text, fmt.Sprintf("%s:%d", at.Filename, at.Line))
	s.commands = append(s.commands, found...)
	return len(found) > 0
}

func (s *source) define(assignment *ast.AssignStmt) {
	if len(assignment.Lhs) != len(assignment.Rhs) {
		return
	}
	for i, left := range assignment.Lhs {
		if name, ok := left.(*ast.Ident); ok && s.info.Defs[name] != nil {
			s.initializers[s.info.Defs[name]] = assignment.Rhs[i]
		}
	}
}

// text returns the string value of an expression. Parts that cannot be evaluated statically are replaced with sample
// values.
func (s *source) text(expression ast.Expr) string {
	value := s.info.Types[expression].Value
	// Evaluate literals directly, because the type checker skips some of the code that contains errors.
	if literal, ok := expression.(*ast.BasicLit); ok {
		value = constant.MakeFromLiteral(literal.Value, literal.Kind, 0)
	}
	if value != nil && value.Kind() == constant.String {
		return constant.StringVal(value)
	}
	switch e := ast.Unparen(expression).(type) {
	case *ast.BinaryExpr:
		return s.text(e.X) + s.text(e.Y)
	case *ast.Ident:
		if initializer := s.initializers[s.info.Uses[e]]; initializer != nil {
			return s.text(initializer)
		}
	case *ast.CallExpr:
		if types.ExprString(e.Fun) == "fmt.Sprintf" {
			return s.format(s.text(e.Args[0]), e.Args[1:])
		}
	}
	return s.sample(types.ExprString(expression))
}

func (s *source) format(format string, arguments []ast.Expr) string {
	values := make([]any, len(arguments))
	for i, argument := range arguments {
		values[i] = word(s.text(argument))
	}
	return fmt.Sprintf(strings.ReplaceAll(format, "%w", "%v"), values...)
}

// word is a string that can be used as the argument for any formatting verb, including %d.
type word string

// Format implements [fmt.Formatter].
func (w word) Format(out fmt.State, verb rune) {
	if verb != 'q' {
		verb = 's'
	}
	// The output goes to an in-memory buffer, so the write cannot fail.
	_, _ = fmt.Fprintf(out, "%"+string(verb), string(w))
}
