package programs

import (
	"os"
	"testing"
)

// Need skips or fails a test that depends on an external program. The missing parameter is the error from looking up
// that program, and is nil if the program was found.
//
// With -short, the test is always skipped. Otherwise, a missing program skips the test, or fails it if the
// REQUIRE_PROGRAMS environment variable is set.
func Need(t testing.TB, missing error) {
	t.Helper()
	if testing.Short() {
		t.Skip("this runs an installed program: make test-all")
	}
	if missing == nil {
		return
	}
	if os.Getenv("REQUIRE_PROGRAMS") != "" {
		t.Fatal(missing)
	}
	t.Skip(missing)
}
