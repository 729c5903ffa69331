// Package figures reports the measurements that test suites take, which the project calls figures. Each figure is
// printed to standard output as a line `FIGURE <name> <value> [unit]`. It is also saved in the .figures directory at
// the repository root, from which `make figures` reads it.
package figures

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
)

// Count reports a measurement of the form passed/total, such as how many injected crashes the operator survived. Do not
// use it to count tests, whose results go test already reports.
func Count(suite, name string, passed, total int) error {
	return Value(suite, name, fmt.Sprintf("%d/%d", passed, total), "")
}

// CountSilently saves a passed/total measurement like [Count], but does not print it. It is intended for programs whose
// output is read by people.
func CountSilently(suite, name string, passed, total int) error {
	return save(suite, name, fmt.Sprintf("FIGURE %s %d/%d", name, passed, total))
}

// Value prints and saves a single measured value. The unit may be empty.
func Value(suite, name string, value any, unit string) error {
	if number, ok := value.(float64); ok {
		value = strconv.FormatFloat(number, 'f', -1, 64)
	}
	line := strings.TrimSpace(fmt.Sprintf("FIGURE %s %v %s", name, value, unit))
	fmt.Println(line)
	return save(suite, name, line)
}

func save(suite, name, line string) error {
	dir := filepath.Join(Root(), ".figures")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, suite+"."+name), []byte(line+"\n"), 0o600)
}

// Root returns the path of the repository root.
func Root() string {
	_, file, _, _ := runtime.Caller(0)
	return filepath.Join(filepath.Dir(file), "..", "..", "..")
}
