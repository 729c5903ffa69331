package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// flagFunction matches the names of the functions that define a flag in the flag and pflag packages.
var flagFunction = regexp.MustCompile(`^((?:String|Bool|Duration|Float64|Int|Int64|Uint|Uint64)(?:Slice|Array)?)(Var|Func)?(P)?$`)

// flagChanges returns the flags and commands that exist in the old source tree but not in the current one. A flag whose
// type has changed is reported as removed.
func flagChanges(old, current string) ([]string, error) {
	before, err := flags(old)
	if err != nil {
		return nil, err
	}
	after, err := flags(current)
	if err != nil {
		return nil, err
	}
	var changes []string
	for _, name := range before {
		// Changing a String flag to a repeatable StringArray flag is compatible. Unlike a StringSlice, a StringArray
		// does not split its values at commas.
		repeatable := strings.Replace(name, "(String)", "(StringArray)", 1)
		if i := max(slices.Index(after, name), slices.Index(after, repeatable)); i >= 0 {
			// Several commands may define a flag with the same name, so each current flag may match only one old flag.
			after = slices.Delete(after, i, i+1)
		} else {
			changes = append(changes, name+": removed")
		}
	}
	return changes, nil
}

// sitePackage is the package that defines the site settings flags, which several programs share. A program is assumed
// to have these flags if it calls AddFlags on an expression whose name ends in "site".
const sitePackage = "controllers/steward/site"

// flags returns the flags and cobra commands that are defined by the programs in the cmd directory, including their
// subpackages. It parses the source code, because building every earlier version would take minutes. As a result, it
// does not find flags that are registered by libraries.
func flags(root string) ([]string, error) {
	programs, err := os.ReadDir(filepath.Join(root, "cmd"))
	if err != nil {
		return nil, err
	}
	var all []string
	for _, program := range programs {
		names, readErr := namesBelow(root, filepath.Join("cmd", program.Name()))
		if readErr != nil {
			return nil, readErr
		}
		for _, name := range names {
			all = append(all, program.Name()+" "+name)
		}
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("%s defines no flags in cmd", root)
	}
	return all, nil
}

// namesBelow returns the flags and commands that are defined by the Go files in a directory and its subdirectories. It
// includes the flags from sitePackage if the code registers them.
func namesBelow(root, directory string) ([]string, error) {
	var names []string
	hasSiteFlags := false
	err := filepath.WalkDir(filepath.Join(root, directory), func(file string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") {
			return err
		}
		syntax, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
		if err != nil {
			return err
		}
		for node := range ast.Preorder(syntax) {
			names = append(names, flagNames(node)...)
			names = append(names, commandNames(node)...)
			hasSiteFlags = hasSiteFlags || addsSiteFlags(node)
		}
		return nil
	})
	if err != nil || !hasSiteFlags {
		return names, err
	}
	shared, err := namesBelow(root, sitePackage)
	return append(names, shared...), err
}

func addsSiteFlags(node ast.Node) bool {
	call, ok := node.(*ast.CallExpr)
	return ok && strings.HasSuffix(strings.ToLower(types.ExprString(call.Fun)), "site.addflags")
}

// flagNames returns the long name and, if there is one, the short name of the flag that an AST node defines. Each name
// includes the flag's type. It returns nil if the node does not define a flag.
func flagNames(node ast.Node) []string {
	call, ok := node.(*ast.CallExpr)
	if !ok || len(call.Args) < 3 {
		return nil
	}
	function, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return nil
	}
	// A flag defined with Func takes a single string, so it is treated as a String flag.
	if function.Sel.Name == "Func" {
		return []string{fmt.Sprintf("--%s (String)", literal(call.Args[0]))}
	}
	match, args := flagFunction.FindStringSubmatch(function.Sel.Name), call.Args
	if match == nil {
		return nil
	}
	if match[2] == "Var" {
		args = args[1:]
	}
	names := []string{fmt.Sprintf("--%s (%s)", literal(args[0]), match[1])}
	if match[3] == "P" {
		names = append(names, fmt.Sprintf("-%s (%s)", literal(args[1]), match[1]))
	}
	return names
}

// commandNames returns the name of a cobra command if the AST node is that command's Use field. It returns nil for any
// other node.
func commandNames(node ast.Node) []string {
	field, ok := node.(*ast.KeyValueExpr)
	if !ok || fmt.Sprint(field.Key) != "Use" {
		return nil
	}
	words := strings.Fields(literal(field.Value))
	return words[:min(len(words), 1)]
}

// literal returns the text of a string literal. It returns "" if the expression is not a literal.
func literal(e ast.Expr) string {
	if text, ok := e.(*ast.BasicLit); ok {
		return strings.Trim(text.Value, "\"`")
	}
	return ""
}
