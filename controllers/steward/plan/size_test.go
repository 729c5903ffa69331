package plan_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestOversizedApplicationStalls(t *testing.T) {
	edit := "workers: [{name: a}, {name: b}]\nworkload: {env: [{name: A, value: " + strings.Repeat("x", 750_000) + "}]}"
	NewWithT(t).Expect(changes(t, "workload: {image: a}", edit)).To(And(
		HaveLen(1), HaveKeyWithValue("Application shop", MatchRegexp("^stalled; Invalid: .* would exceed 2 MiB"))))
}
