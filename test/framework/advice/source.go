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

// Sample returns a value for an expression that is known only when the program runs, such as "app.Namespace".
type Sample func(expression string) string

// InSource returns the commands in the strings of all packages in and below some directories of the module at root. It joins
// strings and fills in formats as the program does, with the real constants, and with samples for the rest.
func InSource(root string, sample Sample, directories ...string) (commands []Command, err error) {
	s := &source{
		root: root, sample: sample, positions: token.NewFileSet(),
		packages: map[string]*types.Package{}, files: map[string][]*ast.File{}, definitions: map[types.Object]ast.Expr{},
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

// source is the code of the module. Other modules are not loaded, which would take seconds: their constants get samples.
type source struct {
	root      string
	sample    Sample
	positions *token.FileSet
	info      *types.Info
	// packages and files are by directory.
	packages map[string]*types.Package
	files    map[string][]*ast.File
	// definitions are the first values of local variables.
	definitions map[types.Object]ast.Expr
	commands    []Command
}

// search adds the commands of the package in a directory, if it has one.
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
	config := types.Config{Importer: s, Error: func(error) {}} // each use of another module is one
	s.packages[directory], _ = config.Check(directory, s.positions, s.files[directory], s.info)
	return s.packages[directory], nil
}

// visit adds the commands of a node that is a whole string. It returns whether its parts are still to be visited.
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

// visitConstants leaves out formats, which get their arguments where they are used.
func (s *source) visitConstants(declaration *ast.GenDecl) {
	for _, spec := range declaration.Specs {
		for _, value := range spec.(*ast.ValueSpec).Values {
			if text := s.text(value); !strings.Contains(text, "%s") {
				s.add(value, text)
			}
		}
	}
}

// add adds the commands of a text, and reports whether it has any.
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
			s.definitions[s.info.Defs[name]] = assignment.Rhs[i]
		}
	}
}

// text returns the value of an expression, or a sample of it.
func (s *source) text(expression ast.Expr) string {
	value := s.info.Types[expression].Value
	if literal, ok := expression.(*ast.BasicLit); ok { // the checker skips some of the code that has errors
		value = constant.MakeFromLiteral(literal.Value, literal.Kind, 0)
	}
	if value != nil && value.Kind() == constant.String {
		return constant.StringVal(value)
	}
	switch e := ast.Unparen(expression).(type) {
	case *ast.BinaryExpr:
		return s.text(e.X) + s.text(e.Y)
	case *ast.Ident:
		if definition := s.definitions[s.info.Uses[e]]; definition != nil {
			return s.text(definition)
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

// word is an argument that fits each verb of a format.
type word string

// Format implements [fmt.Formatter].
func (w word) Format(out fmt.State, verb rune) {
	if verb != 'q' {
		verb = 's'
	}
	_, _ = fmt.Fprintf(out, "%"+string(verb), string(w)) // into memory
}
