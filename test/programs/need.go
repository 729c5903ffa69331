package programs

import (
	"os"
	"testing"
)

// Need guards a test that runs an installed program; missing is the error of looking for that program. The test is skipped with
// -short, and if the program is missing. With REQUIRE_PROGRAMS set, a missing program fails it instead.
func Need(t testing.TB, missing error) {
	t.Helper()
	switch {
	case testing.Short():
		t.Skip("this runs an installed program: make test-all")
	case missing == nil:
	case os.Getenv("REQUIRE_PROGRAMS") != "":
		t.Fatal(missing)
	default:
		t.Skip(missing)
	}
}
