// Package figures publishes what test suites measure and count: as a line `FIGURE <name> <value> [unit]` on standard output,
// and in a file below .figures at the root of the source tree, where `make figures` finds it.
package figures

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
)

// Count publishes how many steps of a run were played and passed. It is not for counting tests, which pass or fail.
func Count(suite, name string, passed, total int) error {
	return Value(suite, name, fmt.Sprintf("%d/%d", passed, total), "")
}

// CountSilently is Count for a program whose output is for people: it writes only the file.
func CountSilently(suite, name string, passed, total int) error {
	return save(suite, name, fmt.Sprintf("FIGURE %s %d/%d", name, passed, total))
}

// Value publishes a value. The unit may be empty.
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

// Root returns the root of the source tree.
func Root() string {
	_, file, _, _ := runtime.Caller(0)
	return filepath.Join(filepath.Dir(file), "..", "..", "..")
}
